//! Protobuf messages from the JSON of clients, with the rules of wasmd's REST gateway, and its error texts for
//! valid JSON.

use std::collections::BTreeMap;

use prost::Message as _;
use prost_reflect::{
    DynamicMessage, EnumDescriptor, FieldDescriptor, Kind, MapKey, MessageDescriptor, Value,
};

use super::{ACCESS_TYPE, Codec, GoType, MAX_DEPTH, Plan, access_name};
use crate::coin;
use crate::gotext::{self, bytes, kind_of, mismatch_of, text};
use crate::time::{GO_ZERO, NANOS};
use crate::tx::{go_full_name, go_name};

/// Parses a number, with or without quotes.
fn number<T: std::str::FromStr + Default>(json: &str, go: &str) -> Result<T, String> {
    let quoted = json.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    gotext::number(quoted.unwrap_or(json), go)
}

/// The known members of an object. `null` has none.
fn members(json: &str, is_known: impl Fn(&str) -> bool) -> Result<BTreeMap<String, &str>, String> {
    match kind_of(json) {
        "object" => gotext::known_members(json, is_known),
        "null" => Ok(BTreeMap::new()),
        _ => Err(mismatch_of(json, "map[string]json.RawMessage")),
    }
}

/// Removes white space from valid JSON, and escapes the same characters as Go.
fn compact(json: &str) -> String {
    let mut out = String::with_capacity(json.len());
    let (mut quoted, mut escaped) = (false, false);
    for character in json.chars() {
        match character {
            ' ' | '\t' | '\r' | '\n' if !quoted => continue,
            '<' | '>' | '&' | '\u{2028}' | '\u{2029}' => {
                out.push_str(&format!("\\u{:04x}", u32::from(character)));
                escaped = false;
                continue;
            }
            '"' if !escaped => quoted = !quoted,
            _ => {}
        }
        escaped = quoted && character == '\\' && !escaped;
        out.push(character);
    }
    out
}

impl Codec {
    /// Reads a message from the first JSON value in `body`. An empty body gives an empty message.
    ///
    /// # Errors
    /// The JSON is invalid or does not match the message type.
    pub fn read(&self, kind: &MessageDescriptor, body: &[u8]) -> Result<DynamicMessage, String> {
        let body = String::from_utf8_lossy(body);
        match gotext::first(&body)? {
            Some(json) => self.read_message(kind, json, MAX_DEPTH),
            None => Ok(DynamicMessage::new(kind.clone())),
        }
    }

    fn read_message(
        &self,
        kind: &MessageDescriptor,
        json: &str,
        depth: u32,
    ) -> Result<DynamicMessage, String> {
        let depth = depth
            .checked_sub(1)
            .ok_or_else(|| format!("more than {MAX_DEPTH} messages within each other"))?;
        match kind.full_name() {
            "google.protobuf.Any" => return self.read_any(kind, json, depth),
            "google.protobuf.Timestamp" => return timestamp(kind, json),
            "google.protobuf.Duration" => return duration(kind, json),
            _ => {}
        }
        let mut fields = members(json, |name| {
            kind.get_field_by_name(name).is_some() || kind.get_field_by_json_name(name).is_some()
        })?;
        let mut message = DynamicMessage::new(kind.clone());
        for plan in &*self.plan(kind) {
            let name = plan.field.name();
            let by_proto_name = fields.remove(name);
            // If both names of a field are given, its JSON name wins.
            let Some(json) = fields.remove(plan.field.json_name()).or(by_proto_name) else {
                // Fields that are not pointers in Go always exist.
                if !plan.nullable && !plan.field.is_list() {
                    message.set_field(&plan.field, zero_value(plan)?);
                }
                continue;
            };
            self.read_field(&mut message, plan, json, depth)?;
        }
        Ok(message)
    }

    fn read_field(
        &self,
        message: &mut DynamicMessage,
        plan: &Plan,
        json: &str,
        depth: u32,
    ) -> Result<(), String> {
        let field = &plan.field;
        let is_null = kind_of(json) == "null";
        if field.is_list() {
            if is_null {
                return Ok(());
            }
            if kind_of(json) != "array" {
                return Err(mismatch_of(json, "[]json.RawMessage"));
            }
            let read: Result<Vec<Value>, String> = gotext::elements(json)
                .map(|item| self.read_value(plan, &field.kind(), item?, depth))
                .collect();
            message.set_field(field, Value::List(read?));
            return Ok(());
        }
        if field.is_map() {
            let entries = self.read_map(plan, json, depth)?;
            message.set_field(field, Value::Map(entries));
            return Ok(());
        }
        if is_null && matches!(field.kind(), Kind::Message(_)) && plan.nullable {
            return Ok(());
        }
        let value = self.read_value(plan, &field.kind(), json, depth)?;
        message.set_field(field, value);
        Ok(())
    }

    fn read_map(
        &self,
        plan: &Plan,
        json: &str,
        depth: u32,
    ) -> Result<std::collections::HashMap<MapKey, Value>, String> {
        let Kind::Message(entry) = plan.field.kind() else { return Ok(Default::default()) };
        let (key, value) = (entry.map_entry_key_field(), entry.map_entry_value_field());
        members(json, |_| true)?
            .into_iter()
            .map(|(name, json)| {
                let name = match key.kind() {
                    Kind::String => MapKey::String(name),
                    _ => MapKey::U64(number(&name, "uint64")?),
                };
                Ok((name, self.read_value(plan, &value.kind(), json, depth)?))
            })
            .collect()
    }

    fn read_value(&self, plan: &Plan, kind: &Kind, json: &str, depth: u32) -> Result<Value, String> {
        Ok(match (plan.go_type, kind) {
            (GoType::Json, Kind::Bytes) => Value::Bytes(compact(json).into_bytes().into()),
            (GoType::Hex, Kind::Bytes) => Value::Bytes(gotext::hex(&text(json)?)?.into()),
            (GoType::Integer, Kind::String | Kind::Bytes) => {
                string_or_bytes(kind, coin::integer_digits(&text(json)?)?)
            }
            (GoType::Decimal, Kind::String | Kind::Bytes) => {
                string_or_bytes(kind, coin::decimal_atomics(&text(json)?)?)
            }
            (_, Kind::String) => Value::String(text(json)?),
            (_, Kind::Bytes) => Value::Bytes(bytes(json)?.into()),
            (_, Kind::Bool) => Value::Bool(gotext::boolean(json)?),
            (_, Kind::Int32 | Kind::Sint32 | Kind::Sfixed32) => Value::I32(number(json, "int32")?),
            (_, Kind::Int64 | Kind::Sint64 | Kind::Sfixed64) => Value::I64(number(json, "int64")?),
            (_, Kind::Uint32 | Kind::Fixed32) => Value::U32(number(json, "uint32")?),
            (_, Kind::Uint64 | Kind::Fixed64) => Value::U64(number(json, "uint64")?),
            (_, Kind::Float) => Value::F32(number(json, "float32")?),
            (_, Kind::Double) => Value::F64(number(json, "float64")?),
            (_, Kind::Enum(names)) => Value::EnumNumber(enum_number(names, json)?),
            (_, Kind::Message(kind)) => Value::Message(self.read_message(kind, json, depth)?),
        })
    }

    fn read_any(&self, kind: &MessageDescriptor, json: &str, depth: u32) -> Result<DynamicMessage, String> {
        let mut fields = members(json, |name| matches!(name, "@type" | "value"))?;
        let Some(type_url) = fields.remove("@type").filter(|type_url| *type_url != "null") else {
            return Err("Any JSON doesn't have '@type'".to_owned());
        };
        let url: String =
            gotext::parse(type_url).map_err(|_| format!("can't unmarshal Any's '@type': {type_url:?}"))?;
        let name = url.rsplit('/').next().unwrap_or_default();
        let inner = kind
            .parent_pool()
            .get_message_by_name(name)
            .ok_or_else(|| format!("unknown message type {name:?}"))?;
        let contents = match inner.full_name().starts_with("google.protobuf.") {
            true => fields.remove("value").ok_or("Any JSON doesn't have 'value'")?,
            false => json,
        };
        let message = self
            .read_message(&inner, contents, depth)
            .map_err(|error| format!("can't unmarshal Any nested proto {}: {error}", go_name(&inner)))?;
        let mut any = DynamicMessage::new(kind.clone());
        any.set_field_by_name("type_url", Value::String(url));
        any.set_field_by_name("value", Value::Bytes(message.encode_to_vec().into()));
        Ok(any)
    }
}

fn string_or_bytes(kind: &Kind, text: String) -> Value {
    if *kind == Kind::Bytes { Value::Bytes(text.into_bytes().into()) } else { Value::String(text) }
}

fn enum_number(names: &EnumDescriptor, json: &str) -> Result<i32, String> {
    let Some(name) = json.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) else {
        return match kind_of(json) {
            "number" => gotext::number(json, "int32"),
            "null" => Ok(0),
            _ => Err(mismatch_of(json, &go_full_name(names.full_name()))),
        };
    };
    if names.full_name() == ACCESS_TYPE {
        // Its Go type has its own parser, which reads unknown names as 0.
        return Ok(names.values().find(|value| access_name(value.name()) == name).map_or(0, |v| v.number()));
    }
    let value = names.get_value_by_name(name);
    value
        .map(|value| value.number())
        .ok_or_else(|| format!("unknown value {name:?} for enum {}", names.full_name()))
}

fn field_named(kind: &MessageDescriptor, name: &str) -> Result<FieldDescriptor, String> {
    kind.get_field_by_name(name).ok_or_else(|| format!("{} has no field {name}", kind.full_name()))
}

fn time_message(kind: &MessageDescriptor, seconds: i64, nanos: i32) -> Result<DynamicMessage, String> {
    let mut message = DynamicMessage::new(kind.clone());
    message.set_field(&field_named(kind, "seconds")?, Value::I64(seconds));
    message.set_field(&field_named(kind, "nanos")?, Value::I32(nanos));
    Ok(message)
}

/// What Go encodes for an omitted field.
fn zero_value(plan: &Plan) -> Result<Value, String> {
    Ok(match (plan.go_type, plan.field.kind()) {
        (GoType::Integer | GoType::Decimal, kind @ (Kind::String | Kind::Bytes)) => {
            string_or_bytes(&kind, "0".into())
        }
        // Go's zero time is in the year 1. An upgrade's plan with any other is refused.
        (_, Kind::Message(kind)) if kind.full_name() == "google.protobuf.Timestamp" => {
            Value::Message(time_message(&kind, GO_ZERO.seconds, 0)?)
        }
        _ => Value::default_value_for_field(&plan.field),
    })
}

fn timestamp(kind: &MessageDescriptor, json: &str) -> Result<DynamicMessage, String> {
    let text = text(json)?;
    let time = tendermint::Time::parse_from_rfc3339(&text).map_err(|_| {
        format!("bad Timestamp, should be RFC 3339 encoded: parsing time {text:?} as \"2006-01-02T15:04:05.999999999Z07:00\"")
    })?;
    let nanos = time.unix_timestamp_nanos().rem_euclid(1_000_000_000);
    time_message(kind, time.unix_timestamp(), i32::try_from(nanos).unwrap_or_default())
}

fn duration(kind: &MessageDescriptor, json: &str) -> Result<DynamicMessage, String> {
    let text = text(json)?;
    let invalid = || format!("bad Duration: time: invalid duration {text:?}");
    let (sign, digits) = text.strip_prefix('-').map_or((1, text.as_str()), |digits| (-1, digits));
    let nanos = sign * nanos_of(digits).ok_or_else(invalid)?;
    let seconds = i64::try_from(nanos / NANOS).map_err(|_| invalid())?;
    time_message(kind, seconds, i32::try_from(nanos % NANOS).unwrap_or_default())
}

/// Reads a duration as Go prints it, such as `48h0m0s` or `1.5s`.
fn nanos_of(mut text: &str) -> Option<i128> {
    let mut total = 0i128;
    loop {
        let (number, rest) = text.split_at(text.find(char::is_alphabetic)?);
        text = rest.trim_start_matches(char::is_alphabetic);
        let unit = match rest.strip_suffix(text)? {
            "h" => 3_600 * NANOS,
            "m" => 60 * NANOS,
            "s" => NANOS,
            "ms" => 1_000_000,
            "us" | "µs" => 1_000,
            "ns" => 1,
            _ => return None,
        };
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        let billionths = format!("{fraction:0<9}").parse::<u32>().ok().filter(|_| fraction.len() <= 9)?;
        let whole = i128::from(whole.parse::<u64>().ok()?);
        total = total.checked_add(whole * unit + i128::from(billionths) * unit / NANOS)?;
        if text.is_empty() {
            return Some(total);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::interface::Interface;

    fn read(name: &str, json: &str) -> Result<String, String> {
        let pool = Interface::recorded().unwrap().pool();
        let codec = Codec::new(pool.clone());
        let kind = pool.get_message_by_name(name).unwrap();
        codec
            .read(&kind, json.as_bytes())
            .map(|message| codec.write(&kind, &message.encode_to_vec()).unwrap())
    }

    #[test]
    fn json_round_trips() {
        for (name, json) in [
            (
                "cosmos.tx.v1beta1.Tx",
                r#"{"body":{"messages":[{"@type":"/cosmwasm.wasm.v1.MsgExecuteContract","sender":"a","contract":"b","msg":{"z":{"<":1},"a":[]},"funds":[{"denom":"u","amount":"5"}]}],"memo":"m","timeout_height":"7","unordered":false,"timeout_timestamp":"2026-01-31T12:00:00.500Z","extension_options":[],"non_critical_extension_options":[]},"auth_info":{"signer_infos":[],"fee":{"amount":[],"gas_limit":"200000","payer":"","granter":""},"tip":null},"signatures":["AQI="]}"#,
            ),
            ("cosmwasm.wasm.v1.AccessConfig", r#"{"permission":"AnyOfAddresses","addresses":["a"]}"#),
            (
                "cosmos.staking.v1beta1.CommissionRates",
                r#"{"rate":"0.100000000000000000","max_rate":"1.000000000000000000","max_change_rate":"-0.010000000000000000"}"#,
            ),
            ("cosmos.gov.v1.VotingParams", r#"{"voting_period":"172800s"}"#),
        ] {
            let json = json.replace("\"<\"", "\"\\u003c\"");
            assert_eq!(read(name, &json).as_deref(), Ok(json.as_str()), "{name}");
        }
    }

    #[test]
    fn times_are_read_as_in_go() {
        let plan = read("cosmos.upgrade.v1beta1.Plan", "{}").unwrap();
        assert!(plan.contains(r#""time":"0001-01-01T00:00:00Z""#), "{plan}");
        assert_eq!(nanos_of("1.5h2m3s14ms"), Some(5_523_014_000_000));
        for wrong in ["", "5", "s", "14d", "1h5", "-1s", "0.0000000001s"] {
            assert_eq!(nanos_of(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn an_omitted_number_is_encoded_as_zero() {
        let pool = Interface::recorded().unwrap().pool();
        for (name, zero) in [
            ("cosmos.base.v1beta1.Coin", r#"{"amount":"0"}"#),
            ("cosmos.staking.v1beta1.Params", r#"{"min_commission_rate":"0"}"#),
            ("cosmos.slashing.v1beta1.Params", r#"{"min_signed_per_window":"0"}"#),
        ] {
            let (codec, kind) = (Codec::new(pool.clone()), pool.get_message_by_name(name).unwrap());
            let encoded = |json: &str| codec.read(&kind, json.as_bytes()).unwrap().encode_to_vec();
            assert_eq!(encoded("{}"), encoded(zero), "{name}");
        }
    }

    #[test]
    fn errors_match_the_gateway() {
        let tx = "cosmos.tx.v1beta1.BroadcastTxRequest";
        let number = |go: &str| format!("json: cannot unmarshal number into Go value of type {go}");
        for (name, json, reason) in [
            (tx, "{", "EOF while parsing an object at line 1 column 1".to_owned()),
            (tx, "5", number("map[string]json.RawMessage")),
            (tx, r#"{"tx_bytes":5}"#, number("[]uint8")),
            (tx, r#"{"tx_bytes":"!"}"#, "illegal base64 data at input byte 0".to_owned()),
            (
                tx,
                r#"{"mode":"NO"}"#,
                "unknown value \"NO\" for enum cosmos.tx.v1beta1.BroadcastMode".to_owned(),
            ),
            ("cosmos.base.v1beta1.Coin", r#"{"denom":5}"#, number("string")),
            (
                "cosmos.base.v1beta1.Coin",
                r#"{"amount":"x"}"#,
                "math/big: cannot unmarshal \"x\" into a *big.Int".to_owned(),
            ),
            (
                "cosmos.tx.v1beta1.Fee",
                r#"{"gas_limit":-1}"#,
                "json: cannot unmarshal number -1 into Go value of type uint64".to_owned(),
            ),
        ] {
            assert_eq!(read(name, json), Err(reason), "{json}");
        }
    }
}

//! Rejects transactions with unknown fields, as the SDK does: signers must not sign anything that the chain
//! ignores.

use std::collections::{BTreeMap, HashMap};
use std::sync::{LazyLock, OnceLock, PoisonError, RwLock};

use prost::Message;
use prost_reflect::{FieldDescriptor, Kind, MessageDescriptor};

use crate::coin;
use crate::error::{Error, Result, sdk};
use crate::interface::{Interface, set_option};
use crate::proto::{Any, AnyRef, Timestamp, TxBody};
use crate::time;

/// Maximum nesting of messages and groups, as in `prost`. Go's limit of 10,000 would overflow the stack.
const MAX_DEPTH: u32 = 100;
/// Maximum nesting of packed messages.
const MAX_PACKED_DEPTH: u32 = 10;
/// Unknown fields whose number has this bit set are non-critical, and may be ignored where the SDK allows it.
const NON_CRITICAL: u32 = 1 << 10;
/// The highest field number.
const MAX_FIELDS: u64 = (1 << 31) - 1;
const VARINT: u64 = 0;
const FIXED64: u64 = 1;
const BYTES: u64 = 2;
const START_GROUP: u64 = 3;
const END_GROUP: u64 = 4;
const FIXED32: u64 = 5;

/// Why bytes are not valid protobuf, with the texts of Go.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Malformed {
    Truncated,
    FieldNumber,
    Overflow,
    Reserved,
    EndGroup,
}

impl std::fmt::Display for Malformed {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Truncated => "unexpected EOF",
            Self::FieldNumber => "proto: invalid field number",
            Self::Overflow => "proto: variable length integer overflow",
            Self::Reserved => "proto: cannot parse reserved wire type",
            Self::EndGroup => "proto: mismatching end group marker",
        })
    }
}

/// Reads a varint from the start of `bytes`, and returns the number of bytes read.
///
/// # Errors
/// The bytes end early, or the number has more than 64 bits.
pub fn varint(bytes: &[u8]) -> Result<(u64, usize), Malformed> {
    let mut value = 0_u64;
    for (index, byte) in bytes.iter().take(10).enumerate() {
        let part = u64::from(byte & 0x7f);
        let shift = index * 7;
        if shift == 63 && *byte > 1 {
            return Err(Malformed::Overflow);
        }
        value |= part << shift;
        if byte & 0x80 == 0 {
            return Ok((value, index + 1));
        }
    }
    Err(Malformed::Truncated)
}

/// The number and wire type of the first field in `bytes`, and the number of bytes read.
///
/// # Errors
/// The bytes do not start with a valid tag.
pub fn tag(bytes: &[u8]) -> Result<(u32, u64, usize), Malformed> {
    let (tag, used) = varint(bytes)?;
    let number = tag >> 3;
    if number == 0 || number > MAX_FIELDS {
        return Err(Malformed::FieldNumber);
    }
    Ok((u32::try_from(number).map_err(|_| Malformed::FieldNumber)?, tag & 7, used))
}

/// Splits `bytes` after the value of a field with the given number and wire type.
///
/// # Errors
/// The bytes do not start with such a value.
pub fn value(number: u32, wire: u64, bytes: &[u8]) -> Result<(&[u8], &[u8]), Malformed> {
    value_with_depth(number, wire, bytes, MAX_DEPTH)
}

fn value_with_depth(number: u32, wire: u64, bytes: &[u8], depth: u32) -> Result<(&[u8], &[u8]), Malformed> {
    let split = |size: usize| bytes.split_at_checked(size).ok_or(Malformed::Truncated);
    match wire {
        VARINT => split(varint(bytes)?.1),
        FIXED64 => split(8),
        FIXED32 => split(4),
        BYTES => {
            let (size, used) = varint(bytes)?;
            let size = usize::try_from(size).map_err(|_| Malformed::Truncated)?;
            split(used.checked_add(size).ok_or(Malformed::Truncated)?)
        }
        START_GROUP => {
            let depth = depth.checked_sub(1).ok_or(Malformed::Truncated)?;
            let mut rest = bytes;
            loop {
                let (inner, wire, used) = tag(rest)?;
                let after = rest.get(used..).unwrap_or_default();
                if wire == END_GROUP {
                    let taken = bytes.len().saturating_sub(after.len());
                    return if inner == number { split(taken) } else { Err(Malformed::EndGroup) };
                }
                rest = value_with_depth(inner, wire, after, depth)?.1;
            }
        }
        END_GROUP => Err(Malformed::EndGroup),
        _ => Err(Malformed::Reserved),
    }
}

fn wire_name(wire: u64) -> String {
    match wire {
        VARINT => "varint".to_owned(),
        FIXED64 => "fixed64".to_owned(),
        BYTES => "bytes".to_owned(),
        START_GROUP => "start_group".to_owned(),
        END_GROUP => "end_group".to_owned(),
        FIXED32 => "fixed32".to_owned(),
        other => format!("unknown type: {other}"),
    }
}

/// The fields of a message.
struct Schema {
    kind: MessageDescriptor,
    go_name: String,
    fields: BTreeMap<u32, Field>,
}

struct Field {
    /// The wire type.
    wire: u64,
    go_name: String,
    contents: Contents,
    go_time: Option<GoTime>,
}

/// Go's time types, which some messages are converted to.
#[derive(Debug, Clone, Copy)]
enum GoTime {
    Time,
    Duration,
}

impl GoTime {
    /// Checks that Go can represent the time.
    fn check(self, message: &[u8]) -> Result<(), String> {
        // Durations have the same fields.
        let read = Timestamp::decode(message).map_err(|error| error.to_string())?;
        match self {
            Self::Time => time::validate(&read),
            Self::Duration => time::validate_duration(read.seconds, read.nanos),
        }
    }
}

/// The contents of a field, as far as they must be checked.
enum Contents {
    /// Contents that need no check.
    Plain,
    /// A big integer, as text.
    Integer,
    Nested(Nested),
    /// A packed message, and the interface that it must implement.
    Packed(Option<String>),
}

/// The type of a nested message. Its schema is looked up on first use, because messages can contain each other.
struct Nested(MessageDescriptor, OnceLock<&'static Schema>);

impl Nested {
    fn schema(&self, interface: &Interface) -> &'static Schema {
        self.1.get_or_init(|| Schema::of(interface, &self.0))
    }
}

/// By full name. A schema is made once and never freed, like the interface with its fixed number of types.
static SCHEMAS: LazyLock<RwLock<HashMap<String, &'static Schema>>> = LazyLock::new(RwLock::default);

impl Schema {
    /// The schema of the type with this name or type URL, if there is one.
    fn named(interface: &Interface, name: &str) -> Option<&'static Self> {
        let name = name.strip_prefix('/').unwrap_or(name);
        let known = SCHEMAS.read().unwrap_or_else(PoisonError::into_inner).get(name).copied();
        known.or_else(|| Some(Self::of(interface, &interface.pool().get_message_by_name(name)?)))
    }

    fn of(interface: &Interface, kind: &MessageDescriptor) -> &'static Self {
        let mut known = SCHEMAS.write().unwrap_or_else(PoisonError::into_inner);
        known.entry(kind.full_name().to_owned()).or_insert_with(|| {
            let fields = kind.fields().map(|field| (field.number(), Field::of(interface, &field))).collect();
            Box::leak(Box::new(Self { kind: kind.clone(), go_name: go_name(kind), fields }))
        })
    }

    fn is_repeated(&self, number: u32) -> bool {
        self.kind.get_field(number).is_some_and(|field| field.is_list())
    }
}

impl Field {
    fn of(interface: &Interface, field: &FieldDescriptor) -> Self {
        let options = field.options();
        let text = |name: &str| {
            let value = set_option(&options, interface.option(name).as_ref());
            value.and_then(|value| value.as_str().map(str::to_owned))
        };
        let contents = match field.kind() {
            Kind::Message(kind) if kind.full_name() == "google.protobuf.Any" => {
                // The descriptors of these fields do not name the interface.
                let known_interface = match field.full_name() {
                    "cosmos.tx.v1beta1.TxBody.messages" => Some("cosmos.base.v1beta1.Msg"),
                    "cosmos.tx.v1beta1.SignerInfo.public_key"
                    | "cosmos.crypto.multisig.LegacyAminoPubKey.public_keys" => Some("cosmos.crypto.PubKey"),
                    _ => None,
                };
                let known_interface = known_interface.map(str::to_owned);
                Contents::Packed(known_interface.or_else(|| text("cosmos_proto.accepts_interface")))
            }
            Kind::Message(kind) => Contents::Nested(Nested(kind, OnceLock::new())),
            Kind::String if text("gogoproto.customtype").is_some_and(|name| name.ends_with("math.Int")) => {
                Contents::Integer
            }
            _ => Contents::Plain,
        };
        let wire = match field.kind() {
            Kind::Fixed64 | Kind::Sfixed64 | Kind::Double => FIXED64,
            Kind::Fixed32 | Kind::Sfixed32 | Kind::Float => FIXED32,
            Kind::String | Kind::Bytes | Kind::Message(_) => BYTES,
            _ => VARINT,
        };
        let go_name = text("gogoproto.customname").unwrap_or_else(|| camel(field.name()));
        let flag = |name: &str| {
            let value = set_option(&options, interface.option(name).as_ref());
            value.is_some_and(|value| value.as_bool() == Some(true))
        };
        let go_time = match (flag("gogoproto.stdtime"), flag("gogoproto.stdduration")) {
            (true, _) => Some(GoTime::Time),
            (_, true) => Some(GoTime::Duration),
            _ => None,
        };
        Self { wire, go_name, contents, go_time }
    }

    /// Whether the field may have this wire type: its own, or bytes with packed numbers, which the SDK's
    /// first check accepts even for a single number.
    fn can_encode(&self, wire: u64) -> bool {
        wire == self.wire || wire == BYTES && self.wire != FIXED32
    }
}

/// `snake_case` as `SnakeCase`.
pub fn camel(name: &str) -> String {
    let words = name.split('_').map(|word| {
        let mut letters = word.chars();
        letters
            .next()
            .map(|first| first.to_ascii_uppercase().to_string() + letters.as_str())
            .unwrap_or_default()
    });
    words.collect()
}

/// The name of the Go type of `type_url`, for error texts.
pub fn go_type(type_url: &str) -> String {
    let kind = Interface::recorded().ok().and_then(|interface| interface.message(type_url));
    kind.map_or_else(|| type_url.to_owned(), |kind| go_name(&kind))
}

/// The name of a message's Go type, as a pointer.
pub fn go_name(kind: &MessageDescriptor) -> String {
    format!("*{}", go_full_name(kind.full_name()))
}

/// The Go name of a protobuf type: its package and its own name.
pub fn go_full_name(full_name: &str) -> String {
    let parts: Vec<&str> = full_name.split('.').collect();
    let package = match parts.as_slice() {
        ["cosmos", "crypto", "multisig", "v1beta1", ..] => "types",
        ["cosmos", "crypto", package, ..]
        | ["cosmos", "base", package @ "query", ..]
        | ["cosmos", package @ ("tx" | "authz" | "feegrant" | "group" | "nft"), ..] => package,
        ["cosmos", "gov", version, ..] => version,
        _ => "types",
    };
    let named = parts.iter().skip_while(|part| part.chars().next().is_none_or(char::is_lowercase));
    format!("{package}.{}", named.copied().collect::<Vec<_>>().join("_"))
}

/// The Go name of a protobuf interface.
fn go_interface(interface: &str) -> String {
    let parts: Vec<&str> = interface.split('.').collect();
    let name = parts.last().copied().unwrap_or_default();
    match parts.as_slice() {
        ["cosmos", package @ ("tx" | "authz" | "feegrant" | "group"), ..] => format!("{package}.{name}"),
        ["cosmos", "gov", version, ..] => format!("{version}.{name}"),
        ["cosmos", "evidence", ..] => format!("exported.{name}"),
        ["cosmos", "base", ..] => "interface { ProtoMessage(); Reset(); String() string }".to_owned(),
        _ => format!("types.{name}"),
    }
}

/// Go's error for decoding `bytes` as the message `name`. `None` if they are valid.
pub fn decode_error(name: &str, bytes: &[u8]) -> Option<String> {
    let interface = Interface::recorded().ok()?;
    check_gogoproto(interface, Schema::named(interface, name)?, bytes, MAX_DEPTH).err()
}

/// Checks `bytes` like the decoder that gogoproto generates for a message.
fn check_gogoproto(
    interface: &Interface,
    schema: &Schema,
    mut bytes: &[u8],
    depth: u32,
) -> Result<(), String> {
    let malformed = |error| match error {
        Malformed::Overflow => "proto: integer overflow".to_owned(),
        _ => Malformed::Truncated.to_string(),
    };
    let depth = depth.checked_sub(1).ok_or("recursion limit reached")?;
    while !bytes.is_empty() {
        let (tag, used) = varint(bytes).map_err(malformed)?;
        let (number, wire) = (tag >> 3, tag & 7);
        if wire == END_GROUP {
            return Err(format!("proto: {}: wiretype end group for non-group", schema.kind.name()));
        }
        let Some(number) = u32::try_from(number).ok().filter(|number| *number > 0) else {
            return Err(format!("proto: {}: illegal tag {number} (wire type {tag})", schema.kind.name()));
        };
        let field = schema.fields.get(&number);
        if let Some(field) =
            field.filter(|field| wire != field.wire && !(wire == BYTES && schema.is_repeated(number)))
        {
            return Err(format!("proto: wrong wireType = {wire} for field {}", field.go_name));
        }
        if wire > FIXED32 {
            return Err(format!("proto: illegal wireType {wire}"));
        }
        let (contents, rest) =
            value(number, wire, bytes.get(used..).unwrap_or_default()).map_err(malformed)?;
        bytes = rest;
        if let Some(Contents::Nested(nested)) = field.map(|field| &field.contents) {
            let prefix = varint(contents).map_or(0, |(_, used)| used);
            check_gogoproto(
                interface,
                nested.schema(interface),
                contents.get(prefix..).unwrap_or_default(),
                depth,
            )?;
        }
    }
    Ok(())
}

/// Checks a part of a transaction, the encoded message `name`, as strictly as the SDK: there may be no
/// unknown fields, also in nested and packed messages, and all types and numbers must be valid. Returns
/// whether there were unknown non-critical fields, which are errors unless `lenient` is set.
///
/// # Errors
/// `tx parse error` with the reason.
pub fn check(name: &str, bytes: &[u8], lenient: bool) -> Result<bool> {
    let interface = Interface::recorded()?;
    let schema = Schema::named(interface, name)
        .ok_or_else(|| Error::unregistered(format!("the recorded interface of wasmd has no {name}")))?;
    let checker = Checker { interface, lenient };
    let parse = |text: String| sdk::TX_DECODE.wrap(text);
    let ignored = checker.fields(schema, bytes, MAX_DEPTH).map_err(parse)?;
    checker.contents(schema, bytes, MAX_DEPTH).map_err(parse)?;
    checker.packed(schema, bytes, MAX_PACKED_DEPTH).map_err(parse)?;
    Ok(ignored)
}

/// Whether the SDK can unpack a message that a contract sends, with all messages inside it.
pub fn can_unpack(message: &Any) -> bool {
    let body = TxBody { messages: vec![message.clone()], ..TxBody::default() }.encode_to_vec();
    Interface::recorded().is_ok_and(|interface| {
        Schema::named(interface, "cosmos.tx.v1beta1.TxBody").is_some_and(|schema| {
            Checker { interface, lenient: true }.packed(schema, &body, MAX_PACKED_DEPTH).is_ok()
        })
    })
}

/// Checks the encoded messages of a transaction.
struct Checker {
    interface: &'static Interface,
    lenient: bool,
}

/// An encoded field.
struct WireField<'a> {
    number: u32,
    wire: u64,
    /// The value, without a length prefix.
    value: &'a [u8],
    /// The bytes after the field.
    rest: &'a [u8],
}

fn next(bytes: &[u8]) -> Result<WireField<'_>, String> {
    let (number, wire, used) = tag(bytes).map_err(|_| "invalid length")?;
    let rest = bytes.get(used..).unwrap_or_default();
    let (contents, rest) = value(number, wire, rest).map_err(|error| {
        format!(
            "could not consume field value for tagNum: {number}, wireType: {:?}; {error}",
            wire_name(wire)
        )
    })?;
    let prefix = if wire == BYTES { varint(contents).map_or(0, |(_, used)| used) } else { 0 };
    Ok(WireField { number, wire, value: contents.get(prefix..).unwrap_or_default(), rest })
}

fn any(bytes: &[u8]) -> Result<AnyRef<'_>, String> {
    AnyRef::decode(bytes).map_err(|error| error.to_string())
}

impl Checker {
    /// Checks for unknown fields.
    fn fields(&self, schema: &Schema, mut bytes: &[u8], depth: u32) -> Result<bool, String> {
        if bytes.is_empty() {
            return Ok(false);
        }
        let depth = depth.checked_sub(1).ok_or("recursion limit reached")?;
        let mut ignored = false;
        while !bytes.is_empty() {
            let (number, wire, _) = tag(bytes).map_err(|_| "invalid length")?;
            let field = schema.fields.get(&number);
            match field {
                Some(field) if !field.can_encode(wire) => {
                    return Err(format!(
                        "Mismatched {:?}: {{TagNum: {number}, GotWireType: {:?} != WantWireType: {:?}}}",
                        schema.go_name,
                        wire_name(wire),
                        wire_name(field.wire)
                    ));
                }
                Some(_) => {}
                None => {
                    let critical = number & NON_CRITICAL == 0;
                    ignored |= !critical;
                    if critical || !self.lenient {
                        return Err(format!(
                            "errUnknownField {:?}: {{TagNum: {number}, WireType:{:?}}}",
                            schema.go_name,
                            wire_name(wire)
                        ));
                    }
                }
            }
            let WireField { value: contents, rest, .. } = next(bytes)?;
            bytes = rest;
            ignored |= match field.map(|field| &field.contents) {
                Some(Contents::Nested(nested)) => {
                    self.fields(nested.schema(self.interface), contents, depth)?
                }
                Some(Contents::Packed(_)) => {
                    let ignored = Schema::named(self.interface, "google.protobuf.Any")
                        .map_or(Ok(false), |any| self.fields(any, contents, depth.saturating_sub(1)))?;
                    let any = any(contents)?;
                    let packed = Some(&*any.type_url)
                        .filter(|type_url| self.interface.is_registered(type_url))
                        .and_then(|type_url| Schema::named(self.interface, type_url))
                        .ok_or_else(|| format!("unable to resolve type URL {}", any.type_url))?;
                    self.fields(packed, &any.value, depth)? || ignored
                }
                _ => false,
            };
        }
        Ok(ignored)
    }

    /// Checks the values of a message, except for packed messages.
    fn contents(&self, schema: &Schema, mut bytes: &[u8], depth: u32) -> Result<(), String> {
        let depth = depth.checked_sub(1).ok_or("recursion limit reached")?;
        while !bytes.is_empty() {
            let WireField { number, wire, value: contents, rest } = next(bytes)?;
            bytes = rest;
            let Some(field) = schema.fields.get(&number) else { continue };
            if wire != field.wire && !schema.is_repeated(number) {
                return Err(format!("proto: wrong wireType = {wire} for field {}", field.go_name));
            }
            match &field.contents {
                Contents::Integer => {
                    coin::integer(&String::from_utf8_lossy(contents))?;
                }
                Contents::Nested(nested) => {
                    self.contents(nested.schema(self.interface), contents, depth)?;
                    field.go_time.map_or(Ok(()), |time| time.check(contents))?;
                }
                Contents::Plain | Contents::Packed(_) => {}
            }
        }
        Ok(())
    }

    /// Checks the packed messages in a message.
    fn packed(&self, schema: &Schema, mut bytes: &[u8], depth: u32) -> Result<(), String> {
        let depth = depth.checked_sub(1).ok_or("max depth exceeded")?;
        while !bytes.is_empty() {
            let WireField { number, value: contents, rest, .. } = next(bytes)?;
            bytes = rest;
            match schema.fields.get(&number).map(|field| &field.contents) {
                Some(Contents::Nested(nested)) => {
                    self.packed(nested.schema(self.interface), contents, depth.saturating_add(1))?
                }
                Some(Contents::Packed(Some(expected))) => {
                    self.unpack(&any(contents)?, expected, depth).map_err(|error| {
                        // The only message whose errors name the field.
                        match schema
                            .kind
                            .get_field(number)
                            .filter(|_| schema.kind.full_name() == "cosmwasm.wasm.v1.ContractGrant")
                        {
                            Some(field) => format!("{}: {error}", field.name()),
                            None => error,
                        }
                    })?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn unpack(&self, any: &AnyRef<'_>, expected: &str, depth: u32) -> Result<(), String> {
        if any.type_url.is_empty() {
            return Ok(());
        }
        if !self.interface.has_implementations(expected) {
            return Err(format!("no registered implementations of type {}", go_interface(expected)));
        }
        if !self.interface.implements(&any.type_url, expected) {
            return Err(format!(
                "no concrete type registered for type URL {} against interface *{}",
                any.type_url,
                go_interface(expected)
            ));
        }
        let Some(schema) = Schema::named(self.interface, &any.type_url) else { return Ok(()) };
        self.contents(schema, &any.value, MAX_DEPTH)?;
        self.packed(schema, &any.value, depth)
    }
}

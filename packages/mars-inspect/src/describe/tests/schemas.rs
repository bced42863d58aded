//! Properties of all messages in the contracts' schemas.

use std::collections::HashMap;

use mars_client::protocol::decode;
use mars_client::protocol::units::unit;
use rand::rngs::StdRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};

use super::*;

/// Texts that resemble each other, or our own words.
const TEXTS: [&str; 18] = [
    "",
    "none",
    "unchanged",
    "removed",
    "treasury",
    "mars1treasury",
    "mars1xms",
    "cw20:mars1xms",
    "uusdc",
    "USDC",
    "a",
    "a, a",
    "a\na",
    "a\\na",
    "1000",
    "01000",
    "1,000",
    "{}",
];

fn schema(name: &str) -> Value {
    let file = format!("{}/../../schema/{name}.json", env!("CARGO_MANIFEST_DIR"));
    serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap()
}

fn name_of(contract: Contract) -> String {
    contract.info().wasm.trim_end_matches(".wasm").replace('_', "-")
}

pub fn schema_of(contract: Contract) -> Value {
    schema(&name_of(contract))
}

struct Generator<'a> {
    contract: &'a str,
    root: &'a Value,
    random: StdRng,
}

impl Generator<'_> {
    /// A random value, followed by values that differ from it in one place.
    fn values(&mut self, schema: &Value, path: &str) -> Vec<Value> {
        let mut values = self.in_order(schema, path);
        if !values.is_empty() && !values[0].is_object() {
            values.shuffle(&mut self.random);
        }
        values
    }

    fn in_order(&mut self, schema: &Value, path: &str) -> Vec<Value> {
        let texts = |texts: &[&str]| texts.iter().map(|text| json!(text)).collect();
        if let Some(name) = schema["$ref"].as_str().and_then(|link| link.rsplit('/').next()) {
            return match name {
                "Uint128" | "Uint64" => {
                    self.assert_unit(path, |unit| !["bps", "duration", "time", "number"].contains(&unit));
                    texts(&["0", "1", "1000000", "1000001", "18446744073709551614", "18446744073709551615"])
                }
                "Bps" => {
                    self.assert_unit(path, |unit| unit == "bps");
                    [0, 1, 100, 101].map(Value::from).into()
                }
                "Decimal" | "Decimal256" => texts(&["1", "1.000000000000000001", "1000"]),
                "HexBinary" => texts(&["", "00", "0000", "1000"]),
                "Binary" => texts(&["", "e30=", "e30g", "/w==", "/g=="]),
                // Price sources contain price sources.
                _ if path.matches("sources").count() > 1 => vec![],
                _ => self.values(&self.root["definitions"][name], path),
            };
        }
        if let Some(forms) = ["allOf", "anyOf", "oneOf"].iter().find_map(|key| schema[key].as_array()) {
            let mut forms: Vec<_> = forms.iter().map(|form| self.values(form, path)).collect();
            forms.shuffle(&mut self.random);
            return forms.concat();
        }
        if let Some(names) = schema["enum"].as_array() {
            return names.clone();
        }
        let kinds = schema["type"].as_array().cloned().unwrap_or_else(|| vec![schema["type"].clone()]);
        let of_kind = |kind: &Value| match kind.as_str() {
            Some("object") => self.objects(schema, path),
            Some("array") => self.lists(schema, path),
            Some("string") => texts(&TEXTS),
            Some("boolean") => vec![true.into(), false.into()],
            Some("null") => vec![Value::Null],
            Some(_) => {
                self.assert_unit(path, |_| true);
                let bits: u32 =
                    schema["format"].as_str().unwrap().trim_start_matches("uint").parse().unwrap();
                let max = u64::MAX >> (64 - bits);
                let any = self.random.gen_range(0..max.min(4_000_000_000));
                [0, 1, any, any + 1, max - 1, max].map(Value::from).into()
            }
            None => vec![json!({"exit_fee": 1}), json!({"exit_fee": "1"}), json!({"exit_fee": 2}), json!({})],
        };
        kinds.iter().flat_map(of_kind).collect()
    }

    fn objects(&mut self, schema: &Value, path: &str) -> Vec<Value> {
        let fields = schema["properties"].as_object().into_iter().flatten();
        let fields: Vec<_> =
            fields.map(|(name, field)| (name, self.values(field, &format!("{path}.{name}")))).collect();
        let first: Value = fields.iter().map(|(name, values)| (*name, values[0].clone())).collect();
        let mut objects = vec![first.clone()];
        for (name, values) in fields {
            objects.extend(values.into_iter().skip(1).map(|value| {
                let mut object = first.clone();
                object[name] = value;
                object
            }));
        }
        objects
    }

    fn lists(&mut self, schema: &Value, path: &str) -> Vec<Value> {
        let entries = self.values(&schema["items"], path);
        let lengths = schema["minItems"].as_u64().map_or(0..=2, |length| length..=length);
        let lists = lengths
            .flat_map(|length| entries.iter().map(move |entry| (0..length).map(|_| entry.clone()).collect()));
        let mut lists: Vec<Value> = lists.collect();
        lists.dedup();
        if lists.is_empty() { vec![json!([])] } else { lists }
    }

    fn assert_unit(&self, path: &str, fits: impl Fn(&str) -> bool) {
        let unit = unit(self.contract, path);
        // The messages of a proposal are not shown field by field.
        assert!(
            path.contains(".messages.") || unit.is_some_and(fits),
            "units.json gives {}{path} {unit:?}",
            self.contract
        );
    }
}

#[test]
fn every_number_has_a_unit_and_different_messages_never_look_alike() {
    let (mars, protocol) = (mars(), schema("protocol"));
    let mut seen = HashMap::new();
    for (seed, contract) in (0..).zip(Contract::ALL) {
        let key = contract.info().key;
        let schemas =
            [(false, &schema_of(contract)["execute"]), (true, &protocol["receive"][name_of(contract)])];
        for (is_hook, root) in schemas.into_iter().filter(|(_, root)| !root.is_null()) {
            for message in
                (Generator { contract: key, root, random: StdRng::seed_from_u64(seed) }).values(root, "")
            {
                let decode = if is_hook { decode::hook } else { decode::execute };
                let decoded = decode(contract, message.to_string().as_bytes());
                let read = match decoded.message {
                    Ok(read) => read,
                    // The schema lists kinds of chain messages that the DAO is built without.
                    Err(_) if message.to_string().contains("\"messages\"") => continue,
                    Err(error) => panic!("{key} {message}: {error}"),
                };
                assert_eq!(decoded.unknown, [], "{key} {message}");
                let message = if is_hook { send(key, &message) } else { call(key, message) };
                let line = describe_all(&mars, &mut Facts::default(), &[message]).remove(0).line;
                assert!(!line.contains('\n'), "{line}");
                assert_eq!(*seen.entry(line.clone()).or_insert(read.clone()), read, "{line}");
            }
        }
    }
    assert!(seen.len() > 4_000, "{}", seen.len());
}

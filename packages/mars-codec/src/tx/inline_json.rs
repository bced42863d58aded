//! A contract message inside an Amino JSON document.
//!
//! Go parses the message and writes it again, so different messages can give the same document, and share a signature.
//! Like `marschaind`, and unlike wasmd 0.61.15, this refuses them (CWA-2026-008).

use std::fmt::Display;

use serde_json::{Map, Number, Value};

use crate::error::{Error, Result, sdk};
use crate::gotext;

/// Contracts parse no deeper than this. Go's limit of 10,000 would overflow the stack.
const MAX_DEPTH: u32 = 128;

/// Parses a message as Go does without a target type: every number becomes a float.
pub fn parse(json: &[u8]) -> Result<Value> {
    gotext::check(json).map_err(invalid)?;
    let text = str::from_utf8(json).map_err(|_| refused("is not JSON in UTF-8"))?;
    if let Some(escape) = gotext::unpaired_surrogates(text).into_iter().find_map(|at| text.get(at)) {
        return Err(refused(format_args!("has the unpaired surrogate {escape}")));
    }
    value(text.trim(), 0)
}

/// `json` must be valid. `depth` counts the arrays and objects around it.
fn value(json: &str, depth: u32) -> Result<Value> {
    match gotext::kind_of(json) {
        "object" | "array" if depth == MAX_DEPTH => {
            Err(refused(format_args!("has more than {MAX_DEPTH} levels of nesting")))
        }
        "object" => {
            let mut object = Map::new();
            for member in gotext::members(json) {
                let (key, member) = member.map_err(invalid)?;
                if object.contains_key(&key) {
                    return Err(refused(format_args!("repeats the key {}", gotext::quote(key.as_bytes()))));
                }
                object.insert(key, value(member, depth + 1)?);
            }
            Ok(object.into())
        }
        "array" => {
            gotext::elements(json).map(|element| value(element.map_err(invalid)?, depth + 1)).collect()
        }
        "number" => json.parse().ok().and_then(Number::from_f64).map(Value::from).ok_or_else(|| invalid(())),
        _ => serde_json::from_str(json).map_err(invalid),
    }
}

/// The SDK's error, which omits the cause.
fn invalid<Cause>(_: Cause) -> Error {
    Error::unregistered("could not normalize JSON: invalid JSON bytes")
}

fn refused(flaw: impl Display) -> Error {
    sdk::INVALID_REQUEST.wrap(format_args!("a contract message {flaw}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gojson;

    fn signed(json: impl AsRef<[u8]>) -> String {
        match parse(json.as_ref()) {
            Ok(value) => String::from_utf8(gojson::to_vec(&gojson::sorted(value)).unwrap()).unwrap(),
            Err(error) => error.abci().log,
        }
    }

    #[test]
    fn numbers_become_floats() {
        assert_eq!(
            signed(r#" {"b": [1.0,1e3,-0,12345678901234567890,1E21,0.000001,1.5e-7, -2.50 ],"a":"1.0"} "#),
            r#"{"a":"1.0","b":[1,1000,-0,12345678901234567000,1e+21,0.000001,1.5e-7,-2.5]}"#
        );
        assert_eq!(signed("[1e400]"), "could not normalize JSON: invalid JSON bytes");
    }

    #[test]
    fn only_paired_surrogates_are_signed() {
        assert_eq!(signed(r#"["\ud83d\uDE00","\\ud83d","\ufffd"]"#), "[\"😀\",\"\\\\ud83d\",\"\u{fffd}\"]");
        for (json, escape) in [
            (r#"{"note":"\ud83d\n\ude00"}"#, r"\ud83d"),
            (r#"{"\uDE00":1}"#, r"\uDE00"),
            (r#"["\ud83d","\ude00"]"#, r"\ud83d"),
            (r#""\ud83d\ud83d\ude00""#, r"\ud83d"),
            (r#""\\\ude00""#, r"\ude00"),
        ] {
            let reason = format!("a contract message has the unpaired surrogate {escape}: invalid request");
            assert_eq!(signed(json), reason);
        }
    }

    #[test]
    fn repeated_keys_and_other_encodings_are_refused() {
        assert!(signed(r#"[{"a":1,"\u0061":2}]"#).contains(r#"repeats the key "a""#));
        assert!(signed(b"\"\xff\"").contains("is not JSON in UTF-8"));
    }

    #[test]
    fn nesting_is_limited() {
        let nested = |depth: usize| "[".repeat(depth) + &"]".repeat(depth);
        assert_eq!(signed(nested(128)), nested(128));
        for depth in [129, 10_000] {
            assert!(signed(nested(depth)).contains("has more than 128 levels of nesting"));
        }
    }
}

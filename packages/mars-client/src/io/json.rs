//! Strict JSON parsing. It rejects what other parsers silently change: duplicate fields, of which they use
//! only one, and integers beyond 64 bits, which they round.

use std::collections::BTreeSet;
use std::fmt;
use std::path::Path;

use serde::Serialize;
use serde::de::{DeserializeOwned, DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor};

use crate::Result;
use crate::io::text;

pub use serde_json::value::RawValue;

/// `serde_json` replaces an object with this field by the JSON in the field's text.
const RAW_VALUE: &str = "$serde_json::private::RawValue";

/// Why a text is not valid, unambiguous JSON.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct JsonError(String);

/// Loads a JSON file, or standard input if `path` is `-`. `what` describes the file in errors, like `network
/// file`.
///
/// # Errors
/// `Config` if the file does not exist or cannot be parsed.
pub fn load<T: DeserializeOwned>(what: &str, path: &Path) -> Result<T> {
    parse(&text::read(what, path)?).map_err(|error| text::file_error(what, path, &error))
}

/// Parses JSON.
///
/// # Errors
/// If this is not valid JSON or not a `T`, or if it has a duplicate field or an integer beyond 64 bits, which
/// has to be quoted.
pub fn parse<T: DeserializeOwned>(text: &str) -> Result<T, JsonError> {
    checked(text, &Check { exact: true }, |text| serde_json::from_str(text))
}

/// Parses a contract message and removes the white space between its parts. Numbers are kept exactly as
/// typed.
///
/// # Errors
/// If this is not valid JSON, or has a duplicate field.
pub fn message(text: &str) -> Result<Box<RawValue>, JsonError> {
    checked(text, &Check { exact: false }, |text| RawValue::from_string(compact(text)))
}

fn checked<T>(
    text: &str,
    check: &Check,
    read: impl Fn(&str) -> serde_json::Result<T>,
) -> Result<T, JsonError> {
    // `"$(cat message.json)"` keeps the file's byte-order mark.
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut json = serde_json::Deserializer::from_str(text);
    let valid = check.deserialize(&mut json).and_then(|()| json.end());
    valid.and_then(|()| read(text)).map_err(|error| {
        // An unusual quote character causes a syntax error, or an unexpected end if it does not close a
        // string.
        let is_malformed = error.is_syntax() || error.is_eof();
        let cause =
            is_malformed.then(|| text::find_special_character(text, error.line(), error.line())).flatten();
        JsonError(cause.map_or_else(|| error.to_string(), |cause| format!("{error}: {cause}")))
    })
}

/// Validates JSON without storing it.
#[derive(Clone, Copy)]
struct Check {
    /// Whether to refuse integers beyond 64 bits.
    exact: bool,
}

impl<'de> DeserializeSeed<'de> for &Check {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, json: D) -> Result<(), D::Error> {
        json.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for &Check {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let mut names = BTreeSet::new();
        while let Some(name) = map.next_key::<String>()? {
            if names.contains(&name) {
                return Err(A::Error::custom(format_args!("the field {name:?} appears twice")));
            }
            if name == RAW_VALUE {
                return Err(A::Error::custom(format_args!("the field name {name:?} is reserved")));
            }
            names.insert(name);
            map.next_value_seed(self)?;
        }
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        while list.next_element_seed(self)?.is_some() {}
        Ok(())
    }

    fn visit_f64<E: serde::de::Error>(self, number: f64) -> Result<(), E> {
        /// Integers that fit into 64 bits are not visited as floats.
        const MIN_ROUNDED: f64 = 9_223_372_036_854_775_808.0;
        match self.exact && number.abs() >= MIN_ROUNDED {
            true => Err(E::custom(format_args!(
                "the number {number} does not fit 64 bits and would be rounded; write it in quotes"
            ))),
            false => Ok(()),
        }
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_bool<E>(self, _: bool) -> Result<(), E> {
        Ok(())
    }

    fn visit_i64<E>(self, _: i64) -> Result<(), E> {
        Ok(())
    }

    fn visit_u64<E>(self, _: u64) -> Result<(), E> {
        Ok(())
    }

    fn visit_str<E>(self, _: &str) -> Result<(), E> {
        Ok(())
    }
}

/// Removes white space between the parts of valid JSON.
fn compact(json: &str) -> String {
    let (mut quoted, mut escaped) = (false, false);
    let kept = json.chars().filter(|c| {
        let keep = quoted || !c.is_ascii_whitespace();
        (quoted, escaped) = match c {
            '"' if !escaped => (!quoted, false),
            '\\' => (quoted, !escaped),
            _ => (quoted, false),
        };
        keep
    });
    kept.collect()
}

/// Serializes to a JSON value.
pub fn json_of(value: &impl Serialize) -> Result<serde_json::Value> {
    serde_json::to_value(value).map_err(crate::Error::internal)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn refused(text: &str) -> String {
        parse::<Value>(text).unwrap_err().to_string()
    }

    #[test]
    fn duplicate_fields_are_refused() {
        let twice = "{\n  \"pay\": {\"sum\": \"1\",\n  \"sum\": \"100\"}}";
        for error in [refused(twice), message(twice).unwrap_err().to_string()] {
            assert!(error.starts_with("the field \"sum\" appears twice at line 3 "), "{error}");
        }
        assert!(refused(r#"[{"a": 1, "\u0061": 2}]"#).contains("\"a\" appears twice"));
        assert_eq!(parse::<Value>(r#"[{"a": 1}, {"a": {"a": 2}}]"#), Ok(json!([{"a": 1}, {"a": {"a": 2}}])));
    }

    #[test]
    fn an_object_is_never_read_as_the_json_in_its_text() {
        let disguised = json!({"set_guardian": {RAW_VALUE: r#"{"guardian": "mars1a"}"#}}).to_string();
        assert!(refused(&disguised).contains("is reserved"), "{}", refused(&disguised));
    }

    #[test]
    fn numbers_never_change_silently() {
        let typed = "{\"most\": 340282366920938463463374607431768211455, \"one\": 1.0, \"many\":1e3, \"least\": -9223372036854775809}";
        let as_typed = typed.replace(' ', "");
        assert_eq!(message(typed).unwrap().get(), as_typed);
        assert!(refused(typed).contains("write it in quotes"));
        for fits in ["18446744073709551615", "-9223372036854775808", "0.025"] {
            assert_eq!(parse::<Value>(fits).unwrap().to_string(), fits);
        }
    }

    #[test]
    fn strings_in_messages_do_not_change() {
        let typed = "\u{feff} { \"a b\" : [ \"c \\\" d \\\\\" , null ] }\r\n";
        assert_eq!(message(typed).unwrap().get(), r#"{"a b":["c \" d \\",null]}"#);
    }

    #[test]
    fn errors_mention_curly_quotes() {
        for text in ["{“title”: 1}", "{\"title”: 1}", "{\"title\": ‘x’}", "{\"title\":\u{a0}1}"] {
            assert!(refused(text).contains("line 1 has a"), "{}", refused(text));
        }
        assert_eq!(parse::<Value>("{\"title\": \"“x”\"}"), Ok(json!({"title": "“x”"})));
        assert!(!refused("{\"title\": 1,}").contains("line 1 has"));
        assert!(refused("{} {}").contains("trailing"));
    }
}

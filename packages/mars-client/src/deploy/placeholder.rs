//! Placeholders for numbers that are only known when a contract is created: `"${code lp}"` for the id of a code,
//! `"${in 10m}"` for a time after the latest block.

use serde_json::Value;

use super::map_strings;
use crate::moment::{Moment, MomentError};
use crate::{Error, Result};

const CODE: &str = "code ";
const TIME: &str = "in ";

#[derive(Debug, PartialEq)]
pub(super) enum Placeholder<'a> {
    Code(&'a str),
    Time(Moment),
}

/// Whether `${NAME}` is one of them.
pub(super) fn is_late(name: &str) -> bool {
    name.starts_with(CODE) || name.starts_with(TIME)
}

impl<'a> Placeholder<'a> {
    /// The placeholder that is the whole text, if it is one.
    pub fn parse(text: &'a str) -> Result<Option<Self>> {
        let Some(name) = text.strip_prefix("${").and_then(|text| text.strip_suffix('}')) else {
            return Ok(None);
        };
        if let Some(code) = name.strip_prefix(CODE) {
            return Ok(Some(Self::Code(code)));
        }
        let time = name.starts_with(TIME).then(|| name.parse().map(Self::Time)).transpose();
        time.map_err(|error: MomentError| Error::Config(format!("{text}: {error}")))
    }
}

/// Replaces all placeholders of `value` by numbers.
pub(super) fn replace_all(value: &Value, number: &dyn Fn(Placeholder<'_>) -> Result<u64>) -> Result<Value> {
    map_strings(value, &|text| match Placeholder::parse(text)? {
        Some(placeholder) => Ok(number(placeholder)?.into()),
        None => Ok(text.into()),
    })
}

/// Whether a setting is given as a time after the deployment, which any time fulfils.
pub(super) fn is_time(value: &Value) -> bool {
    let text = value.as_str().unwrap_or_default();
    matches!(Placeholder::parse(text), Ok(Some(Placeholder::Time(_))))
}

/// The earliest time that a placeholder in `value` stands for.
pub(super) fn earliest_time(value: &Value, now: u64) -> Option<u64> {
    match value {
        Value::Array(items) => items.iter().filter_map(|item| earliest_time(item, now)).min(),
        Value::Object(fields) => fields.values().filter_map(|field| earliest_time(field, now)).min(),
        _ => match Placeholder::parse(value.as_str()?) {
            Ok(Some(Placeholder::Time(moment))) => Some(moment.after(now)),
            _ => None,
        },
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn placeholders_become_numbers() {
        let number = |placeholder: Placeholder<'_>| match placeholder {
            Placeholder::Code(name) => Ok(if name == "lp" { 7 } else { 0 }),
            Placeholder::Time(moment) => Ok(moment.after(1_000)),
        };
        let message = json!({"code_id": "${code lp}", "terms": {"start": "${in 1m}", "name": "in 1m"}});
        let expected = json!({"code_id": 7, "terms": {"start": 1_060, "name": "in 1m"}});
        assert_eq!(replace_all(&message, &number).unwrap(), expected);
        assert_eq!(earliest_time(&json!(["${in 1h}", message]), 1_000), Some(1_060));
        let refused = replace_all(&json!(["${in a minute}"]), &number).unwrap_err().to_string();
        assert!(refused.contains("${in a minute}"), "{refused}");
    }
}

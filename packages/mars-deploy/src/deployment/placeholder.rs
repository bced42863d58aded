//! The placeholders of deployment files: `${NAME}` for an address, `${denom USDC}`, and blanks for people to fill
//! in. Two stand for numbers that are only known when a contract is created: `"${code lp}"` for the id of a code,
//! `"${in 10m}"` for a time after the latest block.

use mars_client::io::moment::{Moment, MomentError};
use mars_client::io::substitution::map_strings;
use mars_client::network::Asset;
use mars_client::network::amount::find_asset;
use mars_client::{Error, Result};
use serde_json::Value;

const CODE: &str = "code ";
const TIME: &str = "in ";
const DENOM: &str = "denom ";
const BLANK: &str = "FILL IN";

#[derive(Debug, PartialEq)]
pub(super) enum Placeholder<'a> {
    Code(&'a str),
    Time(Moment),
}

/// Whether `${NAME}` stands for a number that is not known yet.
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

/// The denom that `${NAME}` stands for, if it has the form `${denom SYMBOL}`.
pub(super) fn denom(name: &str, assets: &[Asset]) -> Option<Result<String>> {
    name.strip_prefix(DENOM).map(|symbol| Ok(find_asset(symbol, assets)?.base.clone()))
}

/// Rejects a file that still has blanks, and names them all.
pub(super) fn require_filled(file: &Value) -> Result<()> {
    let blanks: Vec<String> =
        strings(file).into_iter().filter(|(_, text)| text.contains(BLANK)).map(|(path, _)| path).collect();
    match blanks.is_empty() {
        true => Ok(()),
        false => Err(Error::Config(format!("replace the placeholder {BLANK:?} in {}", blanks.join(", ")))),
    }
}

/// All strings of `value` with their paths, like `sources[0].asset`.
pub(super) fn strings(value: &Value) -> Vec<(String, &str)> {
    fn below<'a>(path: &str, value: &'a Value) -> Vec<(String, &'a str)> {
        match value {
            Value::String(text) => vec![(path.trim_start_matches('.').into(), text)],
            Value::Array(list) => {
                list.iter().enumerate().flat_map(|(at, item)| below(&format!("{path}[{at}]"), item)).collect()
            }
            Value::Object(map) => {
                map.iter().flat_map(|(name, item)| below(&format!("{path}.{name}"), item)).collect()
            }
            _ => vec![],
        }
    }
    below("", value)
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

//! Finds a price and its time in what a source returns. Errors do not quote that, because it may echo a key.

use std::fmt;

use cosmwasm_std::Decimal;
use mars_client::io::moment::{Moment, MomentError};
use mars_client::io::{decimal, json, text};
use serde::Deserialize;
use serde_json::Value;

/// JSON pointers, like `/data/amount`. A `*` stands for the only member of an object.
#[derive(Debug, Clone, Default)]
pub struct Fields {
    pub price: String,
    pub time: Option<String>,
    pub exponent: Option<Exponent>,
    /// Where a service that takes no key explains a missing price.
    pub error: Option<&'static str>,
}

/// The power of ten that the price is multiplied by.
#[derive(Debug, Clone, Deserialize)]
#[serde(untagged, expecting = "expected a number like -8, or a path like \"/expo\"")]
pub enum Exponent {
    Fixed(i16),
    At(String),
}

impl Fields {
    pub fn read(&self, bytes: &[u8]) -> Result<(Decimal, Option<u64>), String> {
        let invalid = |error: &dyn fmt::Display| format!("not JSON: {error}");
        let text = text::decode(bytes).map_err(|error| invalid(&error))?;
        // Unlike `json::parse`, this accepts huge numbers, which other fields of a response may have.
        let checked = json::message(&text).map_err(|error| invalid(&error))?;
        let json: Value = serde_json::from_str(checked.get()).map_err(|error| invalid(&error))?;
        let missing = |what: &str, path: &str| match self.error.and_then(|path| field(&json, path)) {
            Some(error) if !error.is_empty() => format!("it responds {:?}", format!("{error:.100}")),
            _ => format!("there is no {what} at {path}"),
        };
        let exponent = match &self.exponent {
            None => 0,
            Some(Exponent::Fixed(exponent)) => *exponent,
            Some(Exponent::At(path)) => field(&json, path)
                .and_then(|text| text.parse().ok())
                .ok_or_else(|| missing("exponent", path))?,
        };
        let price = field(&json, &self.price).and_then(|text| number(&text, exponent));
        let price = price.ok_or_else(|| missing("price", &self.price))?;
        let time = self.time.as_deref().map(|path| {
            field(&json, path).and_then(seconds).ok_or_else(|| missing("date or time since 1970", path))
        });
        Ok((price, time.transpose()?))
    }
}

fn field(json: &Value, path: &str) -> Option<String> {
    match json.pointer(path) {
        Some(Value::String(text)) => Some(text.clone()),
        Some(Value::Number(number)) => Some(number.to_string()),
        Some(_) => None,
        None => {
            let (before, after) = path.split_once("/*")?;
            let object = json.pointer(before)?.as_object().filter(|object| object.len() == 1)?;
            field(object.values().next()?, after)
        }
    }
}

/// The number times 10^`exponent`, rounded down to 18 decimals.
pub fn number(text: &str, exponent: i16) -> Option<Decimal> {
    let (mantissa, own) = text.trim().split_once(['e', 'E']).unwrap_or((text.trim(), "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let mut digits = [whole, fraction].concat();
    if whole.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let power = exponent.checked_add(own.parse().ok()?)?.checked_sub(i16::try_from(fraction.len()).ok()?)?;
    let kept = power.max(-18);
    digits.truncate(digits.len().saturating_sub(kept.abs_diff(power).into()));
    decimal::parse(&format!("0{digits}e{kept}")).ok()
}

/// Reads a date with its zone, or a time since 1970 in seconds or a smaller unit.
fn seconds(text: String) -> Option<u64> {
    let whole = number(&text, 0).map_or(text, |time| time.to_uint_floor().to_string());
    match whole.parse() {
        Ok(Moment::At(seconds)) | Err(MomentError::Unit { seconds, .. }) => Some(seconds),
        _ => None,
    }
}

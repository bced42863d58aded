//! Parses decimals such as `0.25` and `2.5e-1`.

use cosmwasm_std::Decimal;
use serde::de::{Deserialize, Deserializer, Error as _};

/// Maximum number of decimals in contracts.
const MAX_DECIMALS: usize = 18;
/// Exponents beyond this are always out of range.
const MAX_SHIFT: i32 = 60;

/// Why a text is not a valid decimal.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DecimalError {
    #[error("{text:?} is not a number like 0.25 or 2.5e-1")]
    Form { text: String },
    #[error("{text:?} has a comma; use a decimal point and no thousands separators")]
    Comma { text: String },
    #[error("{text:?} has {found} decimals; the maximum is {MAX_DECIMALS}")]
    Places { text: String, found: usize },
    #[error("{text:?} is too large; the maximum is 340282366920938463463")]
    Large { text: String },
}

/// Parses a number exactly, without rounding.
pub fn parse(text: &str) -> Result<Decimal, DecimalError> {
    let owned = || text.to_string();
    let form = || DecimalError::Form { text: owned() };
    if text.contains(',') {
        return Err(DecimalError::Comma { text: owned() });
    }
    let (mantissa, exponent) = match text.trim().split_once(['e', 'E']) {
        Some((mantissa, exponent)) => (mantissa, exponent.parse::<i32>().map_err(|_| form())?),
        None => (text.trim(), 0),
    };
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let is_number = !whole.is_empty() && [whole, fraction].concat().bytes().all(|byte| byte.is_ascii_digit());
    if !is_number || mantissa.ends_with('.') {
        return Err(form());
    }
    let digits = [whole, fraction].concat();
    let digits = digits.trim_start_matches('0');
    if digits.is_empty() {
        return Ok(Decimal::zero());
    }
    // The number is `significant` × 10^`power`.
    let significant = digits.trim_end_matches('0');
    let count = |length: usize| i32::try_from(length).unwrap_or(i32::MAX);
    let power = exponent
        .clamp(-MAX_SHIFT, MAX_SHIFT)
        .saturating_sub(count(fraction.len()))
        .saturating_add(count(digits.len().saturating_sub(significant.len())));
    let found = usize::try_from(power.saturating_neg()).unwrap_or(0);
    if found > MAX_DECIMALS {
        return Err(DecimalError::Places { text: owned(), found });
    }
    let zeros = usize::try_from(power.saturating_add(count(MAX_DECIMALS))).unwrap_or(0);
    let atomics = format!("{significant}{}", "0".repeat(zeros)).parse::<u128>();
    atomics.map(|atomics| Decimal::new(atomics.into())).map_err(|_| DecimalError::Large { text: owned() })
}

/// Deserializes an optional field that is a number or a string.
pub fn optional<'de, D: Deserializer<'de>>(file: D) -> Result<Option<Decimal>, D::Error> {
    #[derive(serde::Deserialize)]
    #[serde(untagged)]
    enum Input {
        Text(String),
        Integer(u64),
        Float(f64),
    }
    let text = match Input::deserialize(file)? {
        Input::Text(text) => text,
        Input::Integer(number) => number.to_string(),
        Input::Float(number) => number.to_string(),
    };
    parse(&text).map(Some).map_err(D::Error::custom)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn parses_numbers_exactly() {
        for (text, number) in [
            ("0.25", "0.25"),
            ("2.5e-1", "0.25"),
            ("2.5E-01", "0.25"),
            ("6e4", "60000"),
            ("6.0E+4", "60000"),
            ("0.000000000000000001", "0.000000000000000001"),
            ("1.50000000000000000000000", "1.5"),
            ("10e-19", "0.000000000000000001"),
            ("0e-99", "0"),
            ("007", "7"),
            ("340282366920938463463", "340282366920938463463"),
        ] {
            assert_eq!(parse(text).map(|number| number.to_string()).as_deref(), Ok(number), "{text}");
        }
    }

    #[test]
    fn refuses_invalid_numbers_with_the_reason() {
        for text in [
            "",
            ".",
            "1.",
            ".5",
            "-1",
            "+1",
            "1.2.3",
            "e5",
            "1e",
            "1e5.5",
            "1e99999999999",
            "0x10",
            "1 000",
            "inf",
        ] {
            assert_eq!(parse(text), Err(DecimalError::Form { text: text.into() }), "{text}");
        }
        assert!(matches!(parse("0,25"), Err(DecimalError::Comma { .. })));
        assert!(matches!(parse("1e-19"), Err(DecimalError::Places { found: 19, .. })));
        assert!(matches!(parse("1e-2000000000"), Err(DecimalError::Places { .. })));
        for text in ["340282366920938463464", "1e21", "1e2000000000"] {
            assert!(matches!(parse(text), Err(DecimalError::Large { .. })), "{text}");
        }
    }

    proptest! {
        #[test]
        fn displayed_decimals_can_be_parsed(atomics: u128, shift in 0i32..6) {
            let number = Decimal::new(atomics.into());
            prop_assert_eq!(parse(&number.to_string()), Ok(number));
            let shifted = parse(&format!("{}e-{shift}", atomics / 10u128.pow(18)));
            prop_assert_eq!(shifted, Ok(Decimal::from_ratio(atomics / 10u128.pow(18), 10u128.pow(shift.unsigned_abs()))));
        }

        #[test]
        fn parsing_never_panics(text in "[0-9eE.,+-]{0,30}") {
            let _ = parse(&text);
        }
    }
}

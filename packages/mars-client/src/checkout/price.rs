//! Prices in a shop's own currency. The buyer always owes USDM.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;
use std::sync::LazyLock;

use cosmwasm_std::Uint128;
use serde::{Deserialize, Serialize};

use super::number::{MAX_DIGITS, Notation, is_digits};
use super::{CheckoutError, Rate};

const CURRENCIES: &str = include_str!("../../../mars-types/meanings/currencies.json");
const CENT: u128 = 10_000;
const MAX_CENTS: u128 = 100_000_000_000;

/// By code.
static NOTATIONS: LazyLock<BTreeMap<String, Notation>> = LazyLock::new(|| {
    #[derive(Deserialize)]
    struct Group {
        codes: String,
        #[serde(flatten)]
        notation: Notation,
    }
    let groups: Vec<Group> = serde_json::from_str(CURRENCIES).unwrap_or_default();
    groups.iter().flat_map(|group| group.codes.split(' ').map(|code| (code.into(), group.notation))).collect()
});

/// A currency in which a shop can price, parsed from its ISO 4217 code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Currency {
    pub(super) code: String,
    notation: Notation,
}

impl FromStr for Currency {
    type Err = CheckoutError;

    fn from_str(text: &str) -> Result<Self, CheckoutError> {
        let code = text.to_ascii_uppercase();
        let notation = *NOTATIONS.get(&code).ok_or_else(|| CheckoutError::Currency(text.into()))?;
        Ok(Self { code, notation })
    }
}

impl Currency {
    /// Whether this is the code of a currency, in any case.
    pub(crate) fn is_code(text: &str) -> bool {
        text.len() == 3 && NOTATIONS.contains_key(&text.to_ascii_uppercase())
    }
}

impl fmt::Display for Currency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.code)
    }
}

/// A price as a link carries it, in plain decimals.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalPrice {
    pub currency: String,
    pub amount: String,
    /// Units of the currency per USDM.
    pub rate: String,
}

impl LocalPrice {
    /// Reads an amount as the users of the rate's currency type it.
    pub fn new(typed: &str, rate: &Rate) -> Result<Self, CheckoutError> {
        let Currency { code, notation } = &rate.currency;
        Ok(Self { currency: code.clone(), amount: notation.read(typed)?, rate: rate.value.clone() })
    }

    /// What the buyer owes, in uusdm: the price at its rate, to the nearest cent.
    pub fn usdm(&self) -> Result<Uint128, CheckoutError> {
        // Both are positive and below 10^21.
        let (local, rate) = (millionths(&self.amount)?, millionths(&self.rate)?);
        match (local * 200 + rate) / (2 * rate) {
            cents @ 1..=MAX_CENTS => Ok(Uint128::new(cents * CENT)),
            _ => Err(CheckoutError::Range(self.to_string())),
        }
    }
}

impl fmt::Display for LocalPrice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} at {} per USDM", self.amount, self.currency, self.rate)
    }
}

fn millionths(plain: &str) -> Result<u128, CheckoutError> {
    let (whole, part) = plain.split_once('.').unwrap_or((plain, "0"));
    let fits = |digits: &str, max: usize| is_digits(digits) && (1..=max).contains(&digits.len());
    let units = format!("{whole}{part:0<6}").parse::<u128>().ok();
    let units = units.filter(|units| *units > 0 && fits(whole, MAX_DIGITS) && fits(part, 6));
    units.ok_or_else(|| CheckoutError::Number(plain.into()))
}

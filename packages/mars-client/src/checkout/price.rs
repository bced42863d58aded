//! Prices in a shop's own currency. The buyer always owes USDM.

use std::fmt;
use std::str::FromStr;

use cosmwasm_std::Uint128;
use serde::{Deserialize, Serialize};

use super::number::{MAX_DIGITS, Notation, is_digits};
use super::{CheckoutError, Rate};

const CURRENCIES: &str = include_str!("../../../mars-types/meanings/currencies.json");
const CENT: u128 = 10_000;
const MAX_CENTS: u128 = 100_000_000_000;

/// A currency in which a shop can price, parsed from its ISO 4217 code.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Currency {
    pub(super) code: String,
    notation: Notation,
}

impl FromStr for Currency {
    type Err = CheckoutError;

    fn from_str(text: &str) -> Result<Self, CheckoutError> {
        #[derive(Deserialize)]
        struct Group {
            codes: String,
            #[serde(flatten)]
            notation: Notation,
        }
        let code = text.to_ascii_uppercase();
        let groups: Vec<Group> = serde_json::from_str(CURRENCIES).unwrap_or_default();
        let group = groups.iter().find(|group| group.codes.split(' ').any(|listed| listed == code));
        group
            .map(|group| Self { code, notation: group.notation })
            .ok_or_else(|| CheckoutError::Currency(text.into()))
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

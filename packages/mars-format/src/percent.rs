//! Percentages given on the command line.

use std::fmt;
use std::str::FromStr;

use cosmwasm_std::{Decimal, Uint128};

/// A share from 0 to 1, written as a percentage: `0.5` or `0.5%`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Percent(pub Decimal);

/// Default slippage tolerance.
pub const SLIPPAGE: Percent = Percent(Decimal::permille(5));
/// Upper limit for `--slippage`, because someone who means half a percent could type 50. A higher tolerance
/// has to be given as an amount.
const MAX_SLIPPAGE: Percent = Percent(Decimal::percent(20));

impl Percent {
    /// As a fraction of 1.
    pub fn fraction(self) -> Decimal {
        self.0
    }

    /// In basis points, rounded down.
    pub fn points(self) -> i64 {
        mars_client::trade::points(self.0)
    }
}

impl fmt::Display for Percent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hundredths = Uint128::new(10_000).mul_floor(self.0);
        f.write_str(&crate::figures::decimal(hundredths, 2))
    }
}

impl FromStr for Percent {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let number = text.strip_suffix('%').unwrap_or(text).trim_end();
        let part = number.parse::<Decimal>().ok().and_then(|number| {
            let part = number.checked_div(Decimal::percent(10_000)).ok()?;
            (part <= Decimal::one()).then_some(part)
        });
        part.map(Self).ok_or_else(|| format!("{text:?} is not a percentage from 0 to 100, like 0.5"))
    }
}

/// Parses a slippage tolerance.
pub fn slippage(text: &str) -> Result<Percent, String> {
    match text.parse()? {
        slippage if slippage > MAX_SLIPPAGE => Err(format!(
            "{text} % is above the maximum of {MAX_SLIPPAGE} %; to accept more, set an amount instead"
        )),
        slippage => Ok(slippage),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentages_are_parsed_and_applied() {
        for (text, percent) in [
            ("0.5", SLIPPAGE),
            ("0.5%", SLIPPAGE),
            ("5 %", Percent(Decimal::percent(5))),
            ("1.00", Percent(Decimal::percent(1))),
        ] {
            assert_eq!(text.parse(), Ok(percent), "{text}");
        }

        for wrong in ["", "%", "-1", "101", "half", "1,5", "5bp"] {
            assert!(wrong.parse::<Percent>().is_err(), "{wrong}");
        }

        assert_eq!(SLIPPAGE.to_string(), "0.5");
    }

    #[test]
    fn slippage_above_the_maximum_is_rejected() {
        assert_eq!(slippage("20"), Ok(MAX_SLIPPAGE));
        assert!(slippage("50").unwrap_err().contains("set an amount"));
    }
}

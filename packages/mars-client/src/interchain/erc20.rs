//! The denoms of coins with an EVM contract, like USDC on Injective. Chains write its address in the mixed case of
//! EIP-55, so any other spelling names a coin that never exists.

use serde_json::Value;

use super::hyperlane::address::{self, EVM_BYTES};
use crate::io::text::quoted;

const PREFIX: &str = "erc20:";

/// Each holds the text as typed. `right` is the whole text, with only its case and prefix corrected.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Mistyped {
    #[error("{} needs 40 hexadecimal digits after erc20:0x; copy the denom again from its issuer", quoted(.0))]
    Digits(String),
    /// A text in one case has no checksum that could vouch for its digits.
    #[error("a denom's case matters: if every digit of {} is right, it must be spelled {right}", quoted(.typed))]
    Case { typed: String, right: String },
    #[error(
        "{} has a wrong checksum, so a digit may be mistyped; copy the denom again from its issuer. Only if \
         every digit is right, it is {right}",
        quoted(.typed)
    )]
    Checksum { typed: String, right: String },
}

/// Checks a denom, or a path like `transfer/channel-0/DENOM`. Other kinds of denom pass.
pub fn check(text: &str) -> Result<(), Mistyped> {
    let mut denom = text;
    while let Some((_, rest)) = denom.strip_prefix("transfer/").and_then(|rest| rest.split_once('/')) {
        denom = rest;
    }
    let Some(rest) = without(PREFIX, denom) else { return Ok(()) };
    let digits = without("0x", rest).unwrap_or(rest);
    let typed = text.to_string();
    let Some(bytes) = hex::decode(digits).ok().filter(|bytes| bytes.len() == usize::from(EVM_BYTES)) else {
        return Err(Mistyped::Digits(typed));
    };
    let right = format!("{}{PREFIX}{}", text.strip_suffix(denom).unwrap_or_default(), address::show(&bytes));
    match address::parse(&format!("0x{digits}"), EVM_BYTES) {
        _ if right == text => Ok(()),
        Ok(_) => Err(Mistyped::Case { typed, right }),
        Err(_) => Err(Mistyped::Checksum { typed, right }),
    }
}

/// Checks each string of a file or message that is a single word, so that prose can mention any spelling.
pub fn check_all(value: &Value) -> Result<(), Mistyped> {
    match value {
        Value::String(text) if !text.trim().contains(char::is_whitespace) => check(text.trim()),
        Value::Array(items) => items.iter().try_for_each(check_all),
        Value::Object(fields) => fields.values().try_for_each(check_all),
        _ => Ok(()),
    }
}

fn without<'a>(prefix: &str, text: &'a str) -> Option<&'a str> {
    let (start, rest) = text.split_at_checked(prefix.len())?;
    start.eq_ignore_ascii_case(prefix).then_some(rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    const USDC: &str = "erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a";

    #[test]
    fn only_the_chains_own_spelling_passes() {
        for path in ["", "transfer/channel-0/", "transfer/channel-0/transfer/08-wasm-1/"] {
            let right = format!("{path}{USDC}");
            assert_eq!(check(&right), Ok(()));
            let prefixes = ["ERC20:0x", "erc20:0X", "erc20:"].map(|prefix| USDC.replace("erc20:0x", prefix));
            for denom in prefixes.into_iter().chain([USDC.to_lowercase(), USDC.to_uppercase()]) {
                let typed = format!("{path}{denom}");
                assert_eq!(check(&typed), Err(Mistyped::Case { typed, right: right.clone() }));
            }
            for end in ["235", "235aa", "235aaa", "235g", "235é", "235a/x"] {
                let typed = right.replace("235a", end);
                assert_eq!(check(&typed), Err(Mistyped::Digits(typed)));
            }
            for typed in [right.replace("235a", "236a"), right.replace("a00C", "a00c")] {
                assert!(matches!(check(&typed), Err(Mistyped::Checksum { .. })), "{typed}");
            }
        }
        for other in
            ["uusdc", "transfer/channel-0/uusdc", "erc20/tether/usdt", "factory/inj1a/erc20:0x", "erc20é"]
        {
            assert_eq!(check(other), Ok(()));
        }
    }
}

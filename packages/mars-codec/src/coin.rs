//! Amounts and lists of native coins, with the rules and error texts of the SDK.

use std::fmt;
use std::str::FromStr;

use cosmos_sdk_proto::cosmos::base::v1beta1::Coin as ProtoCoin;
pub use cosmwasm_std_vm::Uint256;
use cosmwasm_std_vm::{Uint128, Uint512};

use crate::gotext;

/// One, in units of 10^-18.
const ONE: u64 = 1_000_000_000_000_000_000;

/// An amount of one denomination.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Coin {
    /// The denomination.
    pub denom: String,
    /// The amount in base units.
    pub amount: Uint256,
}

impl Coin {
    /// `amount` of `denom`.
    pub fn new(denom: impl Into<String>, amount: impl Into<Uint256>) -> Self {
        Self { denom: denom.into(), amount: amount.into() }
    }

    /// The coin as a protobuf message.
    pub fn to_proto(&self) -> ProtoCoin {
        ProtoCoin { denom: self.denom.clone(), amount: self.amount.to_string() }
    }
}

impl fmt::Display for Coin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", digits(self.amount), self.denom)
    }
}

/// An amount in decimal digits. Nearly all fit into 128 bits, which are much faster to print.
pub fn digits(amount: Uint256) -> String {
    Uint128::try_from(amount).map_or_else(|_| amount.to_string(), |small| small.u128().to_string())
}

/// Coins as the SDK prints them: `1a,2b`, or an empty string.
pub fn text(coins: &[Coin]) -> String {
    comma_separated(coins.iter().map(Coin::to_string))
}

/// Protobuf coins as the SDK prints them, valid or not.
pub fn proto_text(coins: &[ProtoCoin]) -> String {
    let amount = |text: &str| match integer(text) {
        Ok((false, amount)) => digits(amount),
        Ok((true, amount)) => format!("-{amount}"),
        Err(_) => text.to_owned(),
    };
    comma_separated(coins.iter().map(|coin| amount(&coin.amount) + &coin.denom))
}

fn comma_separated(coins: impl Iterator<Item = String>) -> String {
    coins.reduce(|list, coin| list + "," + &coin).unwrap_or_default()
}

/// Coins as protobuf messages.
pub fn to_proto(coins: &[Coin]) -> Vec<ProtoCoin> {
    coins.iter().map(Coin::to_proto).collect()
}

/// Whether `denom` is a valid denomination: a letter, then 2 to 127 letters, digits and `/:._-`.
pub fn is_denom(denom: &str) -> bool {
    let mut bytes = denom.bytes();
    bytes.next().is_some_and(|first| first.is_ascii_alphabetic())
        && (2..=127).contains(&bytes.len())
        && bytes.all(|byte| byte.is_ascii_alphanumeric() || b"/:._-".contains(&byte))
}

/// Like [`is_denom`], with the error text of the SDK.
///
/// # Errors
/// The denomination is invalid.
pub fn validate_denom(denom: &str) -> Result<(), String> {
    if is_denom(denom) { Ok(()) } else { Err(format!("invalid denom: {denom}")) }
}

/// Parses an integer as the SDK does, and returns whether it is negative and its absolute value. Go accepts a
/// base prefix, and reads a leading zero as octal. An empty string is zero.
///
/// # Errors
/// The integer is invalid or has more than 256 bits.
pub fn integer(text: &str) -> Result<(bool, Uint256), String> {
    // Nearly all amounts are plain digits that fit into 64 bits.
    if text.bytes().all(|byte| byte.is_ascii_digit())
        && !text.starts_with('0')
        && let Ok(amount) = text.parse::<u64>()
    {
        return Ok((false, amount.into()));
    }
    let (negative, amount) = unbounded(text)?;
    let amount = Uint256::try_from(amount).map_err(|_| {
        let leading = amount.to_be_bytes().iter().fold((true, 0), |(zeros, count), byte| {
            (zeros && *byte == 0, if zeros { count + byte.leading_zeros() } else { count })
        });
        format!("integer out of range; got: {}, max: 256", 512 - leading.1)
    })?;
    Ok((negative && !amount.is_zero(), amount))
}

/// Parses an [`integer`], and returns it in decimal digits with its sign.
///
/// # Errors
/// The integer is invalid or has more than 256 bits.
pub fn integer_digits(text: &str) -> Result<String, String> {
    let (negative, amount) = integer(text)?;
    Ok(format!("{}{amount}", if negative { "-" } else { "" }))
}

/// Parses a decimal in the form in which the SDK stores it, an [`integer`] of units of 10^-18, and returns it
/// in decimal digits.
///
/// # Errors
/// The integer is invalid, or the decimal is 2^256 or more.
pub fn atomics(text: &str) -> Result<String, String> {
    let (negative, units) = unbounded(text)?;
    if units.checked_div(Uint512::from(ONE)).is_ok_and(|whole| Uint256::try_from(whole).is_ok()) {
        return Ok(format!("{}{units}", if negative && !units.is_zero() { "-" } else { "" }));
    }
    Err("decimal out of range".to_owned())
}

/// Parses a decimal such as `1.5` as the SDK does in JSON, and returns it in units of 10^-18.
///
/// # Errors
/// The decimal is invalid, has more than 18 decimal places, or is 2^256 or more.
pub fn decimal_atomics(text: &str) -> Result<String, String> {
    const PLACES: usize = 18;
    let (sign, digits) = text.strip_prefix('-').map_or(("", text), |digits| ("-", digits));
    if digits.is_empty() {
        return Err("decimal string cannot be empty".to_owned());
    }
    let (whole, fraction) = match digits.split('.').collect::<Vec<_>>()[..] {
        [whole] => (whole, ""),
        [whole, fraction] if !whole.is_empty() && !fraction.is_empty() => (whole, fraction),
        [_, _] => return Err("invalid decimal length".to_owned()),
        _ => return Err("invalid decimal string".to_owned()),
    };
    let Some(missing) = PLACES.checked_sub(fraction.len()) else {
        return Err(format!(
            "value '{digits}' exceeds max precision by -{} decimal places: max precision {PLACES}",
            fraction.len().saturating_sub(PLACES)
        ));
    };
    let units = format!("{whole}{fraction}{}", "0".repeat(missing));
    if !units.bytes().all(|byte| byte.is_ascii_digit()) {
        return Err(format!("failed to set decimal string with base 10: {units}"));
    }
    let units = units.trim_start_matches('0');
    atomics(&format!("{sign}{units}")).map_err(|_| "out of range: invalid decimal string".to_owned())
}

/// Go's error text for an invalid integer.
fn invalid_integer(text: &[u8]) -> String {
    format!("math/big: cannot unmarshal {} into a *big.Int", gotext::quote(text))
}

/// Parses an [`integer`] of any size, limited to the largest number of 512 bits.
fn unbounded(text: &str) -> Result<(bool, Uint512), String> {
    if text.is_empty() {
        return Ok((false, Uint512::zero()));
    }
    let invalid = || invalid_integer(text.as_bytes());
    let (negative, digits) = match text.strip_prefix('-') {
        Some(digits) => (true, digits),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let lower = digits.to_ascii_lowercase();
    let (base, digits) = match lower.split_at_checked(2) {
        Some(("0x", rest)) => (16, rest),
        Some(("0b", rest)) => (2, rest),
        Some(("0o", rest)) => (8, rest),
        _ if lower.len() > 1 && lower.starts_with('0') => (8, lower.get(1..).unwrap_or_default()),
        _ => (10, lower.as_str()),
    };
    let joined = digits.strip_prefix('_').filter(|_| base != 10).unwrap_or(digits);
    if joined.is_empty() || joined.split('_').any(str::is_empty) {
        return Err(invalid());
    }
    let mut amount = Uint512::zero();
    for digit in joined.chars().filter(|digit| *digit != '_') {
        let digit = digit.to_digit(base).ok_or_else(invalid)?;
        amount = amount.saturating_mul(Uint512::from(base)).saturating_add(Uint512::from(digit));
    }
    Ok((negative, amount))
}

fn positive(coin: &ProtoCoin) -> Option<Coin> {
    match integer(&coin.amount) {
        Ok((false, amount)) if !amount.is_zero() => Some(Coin { denom: coin.denom.clone(), amount }),
        _ => None,
    }
}

/// Checks the coins of a message: sorted by denomination, without duplicates, and with positive amounts. An
/// empty list is valid.
///
/// # Errors
/// The first violation, with the text of the SDK's `Coins.Validate`.
pub fn validate(coins: &[ProtoCoin]) -> Result<Vec<Coin>, String> {
    let mut valid: Vec<Coin> = Vec::with_capacity(coins.len());
    for coin in coins {
        validate_denom(&coin.denom)?;
        if let Some(last) = valid.last() {
            if coin.denom < last.denom {
                return Err(format!("denomination {} is not sorted", coin.denom));
            }
            if coin.denom == last.denom {
                return Err(format!("duplicate denomination {}", coin.denom));
            }
        }
        let Some(coin) = positive(coin) else {
            let whole = if valid.is_empty() { coin.amount.as_str() } else { "" };
            return Err(format!("coin {whole}{} amount is not positive", coin.denom));
        };
        valid.push(coin);
    }
    Ok(valid)
}

/// Whether the list is not empty and all amounts are positive.
pub fn is_all_positive(coins: &[ProtoCoin]) -> bool {
    !coins.is_empty() && coins.iter().all(|coin| positive(coin).is_some())
}

/// Adds up the coins with positive amounts, by denomination.
///
/// # Errors
/// The text of the SDK's panic if they are not sorted, or on overflow.
pub fn merged(coins: &[ProtoCoin]) -> Result<Vec<Coin>, &'static str> {
    if !coins.is_sorted_by_key(|coin| &coin.denom) {
        return Err("Coins (self) must be sorted");
    }
    let mut coins = coins.iter().filter_map(positive);
    coins.try_fold(Vec::new(), add).ok_or("integer overflow")
}

/// Adds a coin to a sorted list. Adding zero of a new denomination changes nothing. `None` on overflow.
pub fn add(mut coins: Vec<Coin>, coin: Coin) -> Option<Vec<Coin>> {
    match coins.binary_search_by(|held| held.denom.cmp(&coin.denom)) {
        Ok(at) => {
            let held = coins.get_mut(at)?;
            held.amount = held.amount.checked_add(coin.amount).ok()?;
        }
        Err(at) if !coin.amount.is_zero() => coins.insert(at, coin),
        Err(_) => {}
    }
    Some(coins)
}

/// Subtracts `amount` and removes the coins that become zero. `None` if there is not enough of a coin.
pub fn subtract(mut coins: Vec<Coin>, amount: &[Coin]) -> Option<Vec<Coin>> {
    for coin in amount {
        let held = coins.iter_mut().find(|held| held.denom == coin.denom)?;
        held.amount = held.amount.checked_sub(coin.amount).ok()?;
    }
    coins.retain(|coin| !coin.amount.is_zero());
    Some(coins)
}

/// Parses coins such as `10umars,5uusdc`, and sorts them.
///
/// # Errors
/// A part is not an amount followed by a denomination, or a denomination occurs twice.
pub fn parse(text: &str) -> Result<Vec<Coin>, String> {
    let mut coins: Vec<Coin> = Vec::new();
    for part in text.split(',').map(str::trim).filter(|part| !part.is_empty()) {
        let digits = part.bytes().take_while(u8::is_ascii_digit).count();
        let (amount, denom) = part.split_at(digits);
        let amount = Uint256::from_str(amount).map_err(|_| format!("invalid coin expression: {part}"))?;
        validate_denom(denom)?;
        coins.push(Coin::new(denom, amount));
    }
    coins.sort_by(|a, b| a.denom.cmp(&b.denom));
    if let Some(pair) = coins.windows(2).find(|pair| matches!(pair, [a, b] if a.denom == b.denom)) {
        return Err(format!("duplicate denomination {}", pair.first().map_or("", |coin| &coin.denom)));
    }
    Ok(coins)
}

/// Formats a number of units of 10^-18 as a decimal with all 18 places.
pub fn decimal(atomics: &str) -> String {
    let (sign, digits) = atomics.strip_prefix('-').map_or(("", atomics), |digits| ("-", digits));
    let padded = format!("{digits:0>19}");
    let (whole, fraction) = padded.split_at(padded.len().saturating_sub(18));
    format!("{sign}{whole}.{fraction}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wire(coins: &[(&str, &str)]) -> Vec<ProtoCoin> {
        coins
            .iter()
            .map(|(amount, denom)| ProtoCoin { denom: (*denom).into(), amount: (*amount).into() })
            .collect()
    }

    #[test]
    fn lists_are_sorted_positive_and_without_duplicates() {
        assert_eq!(validate(&wire(&[("1", "abc"), ("2", "abd")])).unwrap().len(), 2);
        let error = |coins: &[(&str, &str)]| validate(&wire(coins)).unwrap_err();
        assert_eq!(error(&[("0", "abc")]), "coin 0abc amount is not positive");
        assert_eq!(error(&[("1", "abc"), ("0", "abd")]), "coin abd amount is not positive");
        assert_eq!(error(&[("1", "abd"), ("1", "abc")]), "denomination abc is not sorted");
        assert_eq!(error(&[("1", "abc"), ("1", "abc")]), "duplicate denomination abc");
        assert_eq!(error(&[("1", "a")]), "invalid denom: a");
    }

    #[test]
    fn adding_merges_by_denom() {
        let coins = add(parse("5abc").unwrap(), Coin::new("abb", 1_u64)).unwrap();
        assert_eq!(text(&add(coins, Coin::new("abc", 2_u64)).unwrap()), "1abb,7abc");
    }
}

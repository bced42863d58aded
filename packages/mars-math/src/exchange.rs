use crate::MathError;
use crate::fair::pow10;
use crate::muldiv::{ratio_ceil, ratio_floor};
use crate::price::PRICE_ONE;

/// `floor(base × price)`: value of `base` (in base units of the base asset) in base units of the quote asset,
/// at whole quote tokens per whole base token with 18 decimals.
///
/// Errors: `Overflow`.
pub fn quote_of_base_floor(base: u128, price18: u128, decimals: [u8; 2]) -> Result<u128, MathError> {
    let [base_decimals, quote_decimals] = decimals;
    ratio_floor(&[base, price18, pow10(quote_decimals)?], &[PRICE_ONE, pow10(base_decimals)?])
}

/// `ceil(base × price)`: the cost of `base` in base units of the quote asset.
///
/// Errors: `Overflow`.
pub fn quote_of_base_ceil(base: u128, price18: u128, decimals: [u8; 2]) -> Result<u128, MathError> {
    let [base_decimals, quote_decimals] = decimals;
    ratio_ceil(&[base, price18, pow10(quote_decimals)?], &[PRICE_ONE, pow10(base_decimals)?])
}

/// `floor(quote ÷ price)`: value of `quote` in base units of the base asset.
///
/// Errors: `Overflow`, and `DivisionByZero` for a price of 0.
pub fn base_of_quote_floor(quote: u128, price18: u128, decimals: [u8; 2]) -> Result<u128, MathError> {
    let [base_decimals, quote_decimals] = decimals;
    ratio_floor(&[quote, PRICE_ONE, pow10(base_decimals)?], &[price18, pow10(quote_decimals)?])
}

//! Liquidation and auction pricing. Debts are in uusdm, values in µUSD, and `usdm18` is the USDM price.

use crate::MathError;
use crate::bps::BPS;
use crate::fair::pow10;
use crate::muldiv::{ratio_ceil, ratio_floor};
use crate::price::PRICE_ONE;

/// Value of a payment with its bonus: `floor(paid × (10,000 + bonus) × usdm18 ÷ (10,000 × 10^18))`.
///
/// Errors: `Overflow`.
pub fn reward_value_floor(paid: u128, bonus_bps: u128, usdm18: u128) -> Result<u128, MathError> {
    ratio_floor(&[paid, crate::plus(BPS, bonus_bps)?, usdm18], &[BPS, PRICE_ONE])
}

/// Payment for collateral worth `value`, bonus included: `ceil(value × 10,000 × 10^18 ÷ ((10,000 + bonus) × usdm18))`.
///
/// Errors: `DivisionByZero` when USDM is worth nothing, `Overflow`.
pub fn payment_ceil(value: u128, bonus_bps: u128, usdm18: u128) -> Result<u128, MathError> {
    ratio_ceil(&[value, BPS, PRICE_ONE], &[crate::plus(BPS, bonus_bps)?, usdm18])
}

/// Collateral for a payment with its bonus, in base units of an asset with `decimals` at `price18`:
/// `floor(paid × (10,000 + bonus) × usdm18 × 10^decimals ÷ (10,000 × price18 × 10^6))`.
///
/// Errors: `DivisionByZero` for a price of 0, `Overflow`.
pub fn seized_floor(
    paid: u128,
    bonus_bps: u128,
    usdm18: u128,
    price18: u128,
    decimals: u8,
) -> Result<u128, MathError> {
    let numerator = [paid, crate::plus(BPS, bonus_bps)?, usdm18, pow10(decimals)?];
    ratio_floor(&numerator, &[BPS, price18, 1_000_000])
}

/// The price of collateral in an auction: `debt ÷ collateral × left ÷ elapsed` per unit.
///
/// It starts infinitely high, just covers the debt halfway through, and ends at 0. So however small a debt is, it
/// buys little of the collateral at first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AuctionPrice {
    /// Debt at the start, in uusdm.
    pub debt: u128,
    /// Units of collateral at the start.
    pub collateral: u128,
    /// Seconds since the start, and until the end.
    pub elapsed: u64,
    pub left: u64,
}

impl AuctionPrice {
    /// The cost of `units` of collateral, in uusdm.
    ///
    /// Errors: `DivisionByZero` at the very start, `Overflow`.
    pub fn cost_ceil(&self, units: u128) -> Result<u128, MathError> {
        ratio_ceil(&[units, self.debt, self.left.into()], &[self.collateral, self.elapsed.into()])
    }

    /// The collateral that `paid` uusdm buys, in base units.
    ///
    /// Errors: `DivisionByZero` at the very end, `Overflow`.
    pub fn units_floor(&self, paid: u128) -> Result<u128, MathError> {
        ratio_floor(&[paid, self.collateral, self.elapsed.into()], &[self.debt, self.left.into()])
    }
}

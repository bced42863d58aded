//! Launches: how much of the deposits is accepted, and the opening price of XMS.

use crate::MathError;
use crate::muldiv::{mul_div_floor, ratio_floor};
use crate::price::{PRICE_ONE, value_floor, value_scale};

/// Value in base units of an asset: `floor(value × 10^(decimals + 12) ÷ price18)`, with `value` in µUSD.
///
/// Errors: `DivisionByZero` for a price of 0, `Overflow`.
pub fn units_of_value_floor(value: u128, price18: u128, decimals: u8) -> Result<u128, MathError> {
    mul_div_floor(value, value_scale(decimals)?, price18)
}

/// The accepted portion of the deposits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fill {
    /// Deposits up to the event's cap, in base units.
    pub wanted: u128,
    /// Accepted amount, in base units.
    pub accepted: u128,
    /// USDM minted for the accepted deposits, in uusdm.
    pub usdm: u128,
}

impl Fill {
    /// Fills `deposits` at `price18`, limited by the event's `cap` and the supply headroom `room`, both in
    /// uusdm.
    ///
    /// Errors: as [`units_of_value_floor`].
    pub fn of(deposits: u128, cap: u128, room: u128, price18: u128, decimals: u8) -> Result<Self, MathError> {
        let wanted = deposits.min(units_of_value_floor(cap, price18, decimals)?);
        let accepted = wanted.min(units_of_value_floor(room, price18, decimals)?);
        Ok(Self { wanted, accepted, usdm: value_floor(accepted, price18, decimals)? })
    }
}

/// Price at which circulating XMS is worth `multiple` times the USDM: `floor(multiple × usdm × 10^18 ÷
/// circulating)`.
///
/// Errors: `DivisionByZero` when nothing circulates, `Overflow`.
pub fn open_price_floor(usdm: u128, circulating: u128, multiple: u128) -> Result<u128, MathError> {
    ratio_floor(&[usdm, PRICE_ONE, multiple], &[circulating])
}

/// The USDM supply, in uusdm, at which XMS opens at `price18`:
/// `floor(price18 × circulating ÷ (multiple × 10^18))`.
///
/// Errors: `DivisionByZero` for a multiple of 0, `Overflow`.
pub fn open_room_floor(price18: u128, circulating: u128, multiple: u128) -> Result<u128, MathError> {
    ratio_floor(&[price18, circulating], &[PRICE_ONE, multiple])
}

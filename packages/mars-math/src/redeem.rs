use crate::MathError;
use crate::bps::{after_fee_bps, bps_of_ceil};
use crate::muldiv::ratio_floor;
use crate::price::deviates;

/// From µUSDM per XMS at 18 decimals and a fee in basis points: 10^18 ÷ 10^4.
const REDEEM_SCALE: u128 = 100_000_000_000_000;

/// Maximum of the daily average in the redemption price, as a multiple of the 30-minute average.
const TWAP_24H_LIMIT_BPS: u128 = 10_500;

/// Distance of spot from the 30-minute average above which redemption is under stress.
const STRESS_BPS: u128 = 500;

/// XMS for burned USDM (R3), in µXMS: `floor(usdm × (10,000 − fee_bps) × 10^18 ÷ (10,000 × high18))`.
///
/// Errors: `DivisionByZero` when the price is 0, `Overflow`, also for a fee above 100 %.
pub fn redeem_floor(usdm: u128, high18: u128, fee_bps: u128) -> Result<u128, MathError> {
    ratio_floor(&[usdm, after_fee_bps(fee_bps)?, REDEEM_SCALE], &[high18])
}

/// µUSDM that this much XMS pays for: `floor(xms × high18 × 10,000 ÷ ((10,000 − fee_bps) × 10^18))`.
/// [`redeem_floor`] never pays more than `xms` for it.
///
/// Errors: `DivisionByZero` for a fee of 100 %, `Overflow`, also for a fee above it.
pub fn redeemable_floor(xms: u128, high18: u128, fee_bps: u128) -> Result<u128, MathError> {
    ratio_floor(&[xms, high18], &[after_fee_bps(fee_bps)?, REDEEM_SCALE])
}

/// The price at which XMS is paid out: the highest of spot and the averages. The daily average counts at most
/// as 1.05 × the 30-minute average (rounded up), so that an old peak does not harm those who redeem after a
/// fall. Prices with 18 decimals.
///
/// `max(spot, twap_3m, twap_30m, min(twap_24h, ceil(1.05 × twap_30m)))`
///
/// Errors: `Overflow`.
pub fn redemption_price(
    spot: u128,
    twap_3m: u128,
    twap_30m: u128,
    twap_24h: u128,
) -> Result<u128, MathError> {
    let day = twap_24h.min(bps_of_ceil(twap_30m, TWAP_24H_LIMIT_BPS)?);
    Ok(spot.max(twap_3m).max(twap_30m).max(day))
}

/// Whether `spot`, or any other recent price, is more than 5 % away from the 30-minute average.
///
/// Errors: `DivisionByZero` when the average is 0.
pub fn stress(spot: u128, twap_30m: u128) -> Result<bool, MathError> {
    deviates(spot, twap_30m, STRESS_BPS)
}

use crate::MathError;
use crate::bps::{after_fee_bps, bps_of_ceil};
use crate::muldiv::ratio_floor;
use crate::price::deviates;

/// Combined scale of an 18-decimal price and a basis-point ratio: 10^18 ÷ 10^4.
const REDEEM_SCALE: u128 = 100_000_000_000_000;

/// Cap on the 24-hour TWAP in the redemption price, relative to the 30-minute TWAP.
const TWAP_24H_LIMIT_BPS: u128 = 10_500;

/// Distance of spot from the 30-minute TWAP above which redemption is under stress.
const STRESS_BPS: u128 = 500;

/// XMS for burned USDM (R3), in uxms: `floor(usdm × (10,000 − fee_bps) × 10^18 ÷ (10,000 × high18))`.
///
/// Errors: `DivisionByZero` when the price is 0, `Overflow`, also for a fee above 100%.
pub fn redeem_floor(usdm: u128, high18: u128, fee_bps: u128) -> Result<u128, MathError> {
    ratio_floor(&[usdm, after_fee_bps(fee_bps)?, REDEEM_SCALE], &[high18])
}

/// The USDM, in uusdm, that can be redeemed with a reserve of `xms`:
/// `floor(xms × high18 × 10,000 ÷ ((10,000 − fee_bps) × 10^18))`. [`redeem_floor`] never pays more than `xms`
/// for it.
///
/// Errors: `DivisionByZero` for a fee of 100%, `Overflow`, also for a fee above it.
pub fn redeemable_floor(xms: u128, high18: u128, fee_bps: u128) -> Result<u128, MathError> {
    ratio_floor(&[xms, high18], &[after_fee_bps(fee_bps)?, REDEEM_SCALE])
}

/// The high end of a pool's price band: the highest of spot and the averages. The 24-hour TWAP counts at most
/// as 1.05 × the 30-minute TWAP (rounded up), so that an old peak does not harm those who exit after a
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

/// Whether `spot`, or any other recent price, is more than 5% away from the 30-minute TWAP.
///
/// Errors: `DivisionByZero` when the average is 0.
pub fn stress(spot: u128, twap_30m: u128) -> Result<bool, MathError> {
    deviates(spot, twap_30m, STRESS_BPS)
}

use crate::MathError;
use crate::bps::bps_of_floor;
use crate::muldiv::mul_div_floor;

/// Level of a token bucket after `elapsed` seconds: `min(capacity, level + floor(capacity × elapsed ÷
/// window))`.
///
/// A level above the capacity is capped immediately. Refilling in several steps never gives more than in one.
///
/// Errors: `DivisionByZero` when `window` is 0.
pub fn refill_floor(level: u128, capacity: u128, elapsed: u64, window: u64) -> Result<u128, MathError> {
    // A whole window always fills the bucket.
    let refill = mul_div_floor(capacity, elapsed.min(window).into(), window.into())?;
    Ok(level.saturating_add(refill).min(capacity))
}

/// The amount in uusdm that can be redeemed per window: `min(owned_bps of user_owned, depth_bps of depth)`,
/// both rounded down. Without a depth, only the first applies. `depth` in µUSD.
///
/// Errors: `Overflow`, possible only above 100%.
pub fn redemption_budget(
    user_owned: u128,
    depth: Option<u128>,
    owned_bps: u128,
    depth_bps: u128,
) -> Result<u128, MathError> {
    let by_owned = bps_of_floor(user_owned, owned_bps)?;
    match depth {
        Some(depth) => Ok(by_owned.min(bps_of_floor(depth, depth_bps)?)),
        None => Ok(by_owned),
    }
}

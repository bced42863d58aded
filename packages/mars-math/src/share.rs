use crate::MathError;
use crate::bps::{BPS, ratio_bps_floor};
use crate::muldiv::{mul_div_floor, product_exceeds};

/// Whether `part ÷ whole` is at most `limit_bps`, compared exactly (R5). If `whole` is 0, only a part of 0 is
/// within the limit.
///
/// Errors: `Overflow` when a product exceeds 256 bits, which no input can cause.
pub fn within_share(part: u128, whole: u128, limit_bps: u128) -> Result<bool, MathError> {
    Ok(!product_exceeds([part, BPS], [limit_bps, whole])?)
}

/// How much can be added to both `part` and `whole` while staying within `limit_bps` (R12).
///
/// With a constant `rest = whole − part`, the part can reach `limit_bps × rest ÷ (10,000 − limit_bps)`. The
/// result is that, rounded down, less `part`, or 0 if the limit is already exceeded. A limit of 100% gives
/// `u128::MAX`. A part larger than its whole gives 0.
///
/// Errors: `Overflow` when the largest part is too large.
pub fn share_room_floor(part: u128, whole: u128, limit_bps: u128) -> Result<u128, MathError> {
    let Some(rest) = whole.checked_sub(part) else {
        return Ok(0);
    };
    match BPS.checked_sub(limit_bps) {
        None | Some(0) => Ok(u128::MAX),
        Some(rest_bps) => Ok(mul_div_floor(limit_bps, rest, rest_bps)?.saturating_sub(part)),
    }
}

/// `floor(external × 10,000 ÷ user_owned)`: how far external assets (µUSD at the low price) cover user-owned
/// USDM (uusdm), in basis points; none if `user_owned` is 0.
///
/// Errors: `Overflow`.
pub fn coverage_bps_floor(external: u128, user_owned: u128) -> Result<Option<u128>, MathError> {
    match user_owned {
        0 => Ok(None),
        _ => ratio_bps_floor(external, user_owned).map(Some),
    }
}

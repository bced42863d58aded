use cosmwasm_std::Uint128;
use mars_types::treasury::CONTROL_RATIO;

use crate::error::AccessError;

/// Rejects moving external assets while the control ratio (XMS market value / external assets) is
/// below 2, or unknown because a price is missing. Always passes if there are no external assets.
///
/// `external_high` is in µUSD, `ratio` in bp, and `all_priced` is false if any asset was left out for lack of
/// a price.
pub fn assert_control_ratio(
    external_high: Uint128,
    all_priced: bool,
    ratio: Option<Uint128>,
) -> Result<(), AccessError> {
    match ratio.filter(|_| all_priced) {
        _ if all_priced && external_high.is_zero() => Ok(()),
        Some(ratio) if ratio >= CONTROL_RATIO => Ok(()),
        ratio => Err(AccessError::ControlRatio { ratio }),
    }
}

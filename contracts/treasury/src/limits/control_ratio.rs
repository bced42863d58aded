//! The control ratio: market value of circulating XMS ÷ external assets.

use cosmwasm_std::{Decimal, Deps, Uint128};
use mars_types::token;
use mars_types::treasury::ControlRatio;

use crate::error::ContractError;
use crate::state::State;
use crate::valuation::assets::External;
use crate::valuation::positions::PositionTotals;

/// The control ratio in bp, rounded down; none if XMS has no price or there are no external assets.
pub fn ratio(
    xms_price: Option<Decimal>,
    circulating: Uint128,
    external_high: Uint128,
) -> Result<Option<Uint128>, ContractError> {
    let Some(price) = xms_price.filter(|_| !external_high.is_zero()) else {
        return Ok(None);
    };
    let worth = mars_math::value_floor(circulating.u128(), price.atomics().u128(), token::DECIMALS)?;
    Ok(Some(Uint128::new(mars_math::ratio_bps_floor(worth, external_high.u128())?)))
}

/// Calculates the control ratio to store at an epoch close. Queries the prices of all external assets, which
/// the caller may not have loaded.
pub fn at_close(
    deps: Deps,
    state: &State,
    position_totals: &PositionTotals,
    xms_price: Option<Decimal>,
    circulating: Uint128,
) -> Result<ControlRatio, ContractError> {
    let external = External::query(deps, state, position_totals)?;
    Ok(ControlRatio {
        external_high: external.high,
        all_priced: external.all_priced(deps, &state.config.oracle)?,
        ratio: ratio(xms_price, circulating, external.high)?,
    })
}

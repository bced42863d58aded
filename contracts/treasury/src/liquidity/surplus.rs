//! Surplus: external assets in excess of the USDM that they must back.
//!
//! Only surplus may be paired with XMS, because XMS sellers can drain the paired asset from the pool.

use cosmwasm_std::{Deps, Uint128};
use mars_types::token;

use crate::error::ContractError;
use crate::state::State;
use crate::valuation::assets::External;
use crate::valuation::positions::PositionTotals;

/// Value of the external assets that are not paired with XMS, at the low price, in µUSD. Exit-only XMS
/// positions are also excluded. Otherwise, marking one exit-only would allow more backing to be paired with
/// XMS.
pub fn unpaired_asset_value(
    deps: Deps,
    state: &State,
    position_totals: &PositionTotals,
) -> Result<Uint128, ContractError> {
    let mut position_totals = position_totals.clone();
    for paired in &position_totals.paired_with_xms {
        if let Some(at) = position_totals.assets.iter().position(|entry| entry == paired) {
            position_totals.assets.swap_remove(at);
        }
    }
    Ok(External::query(deps, state, &position_totals)?.low)
}

/// Returns the surplus remaining after another `value` µUSD is paired with XMS. Fails if the unpaired assets
/// would no longer cover all user-owned USDM.
pub fn remaining_after_pairing(
    deps: Deps,
    state: &State,
    position_totals: &PositionTotals,
    value: Uint128,
) -> Result<Uint128, ContractError> {
    let user_owned = position_totals.to_cover(token::query_supply(&deps.querier, &state.config.usdm)?);
    let external = unpaired_asset_value(deps, state, position_totals)?.saturating_sub(value);
    external.checked_sub(user_owned).map_err(|_| ContractError::CoverageShort { user_owned, external })
}

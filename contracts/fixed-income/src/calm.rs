//! Pause and recovery checks for trading.

use cosmwasm_std::{Deps, Env};
use mars_control::{assert_not_paused, load_switch};
use mars_types::fixed_income::Switch;
use mars_types::treasury::query_recovery;

use crate::error::ContractError;
use crate::market::Market;
use crate::prices;
use crate::state::CONFIG;

/// Fails if any of `switches` is paused or the protocol is in recovery.
pub fn assert_calm(deps: Deps, env: &Env, switches: &[Switch]) -> Result<(), ContractError> {
    for switch in switches {
        assert_not_paused(deps.storage, env, &switch.to_string())?;
    }
    let treasury = CONFIG.load(deps.storage)?.treasury;
    match query_recovery(&deps.querier, &treasury)? {
        Some(recovery) => Err(ContractError::Recovery { since: recovery.since }),
        None => Ok(()),
    }
}

/// Whether trading is open, so that debt can be repaid by buying notes back at a discount.
pub fn is_traded(deps: Deps, market: &Market) -> Result<bool, ContractError> {
    if market.assert_open().is_err() {
        return Ok(false);
    }
    let switch = load_switch(deps.storage, &Switch::Trade.to_string())?;
    let treasury = CONFIG.load(deps.storage)?.treasury;
    let trading_enabled = !switch.paused(market.now) && query_recovery(&deps.querier, &treasury)?.is_none();
    Ok(trading_enabled && prices::assert_collateral_priced(deps, market.date).is_ok())
}

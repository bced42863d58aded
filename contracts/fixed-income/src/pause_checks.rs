//! Pause and recovery checks for trading.

use cosmwasm_std::{Deps, Env};
use mars_access::assert_not_paused;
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

/// Fails with the reason why a maturity's notes do not trade, if there is one.
pub fn assert_traded(deps: Deps, env: &Env, market: &Market) -> Result<(), ContractError> {
    market.assert_open()?;
    assert_calm(deps, env, &[Switch::Trade])?;
    prices::assert_collateral_reliable(deps, env, market.date)
}

use cosmwasm_std::{Addr, DepsMut, Env, Event, Response, Storage, Uint128};
use mars_access::{assert_nonzero, assert_not_paused};
use mars_types::events;
use mars_types::staking::Switch;

use crate::error::ContractError;
use crate::ledger::Ledger;

/// Stakes the received XMS. Pending rewards are settled first, so the new stake earns nothing
/// retroactively.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr, amount: Uint128) -> Result<Response, ContractError> {
    assert_nonzero(amount)?;
    let mut ledger = Ledger::load(deps.storage, env, sender)?;
    let event = add(deps.storage, env, &mut ledger, amount)?;
    ledger.save(deps.storage)?;
    Ok(Response::new().add_attribute("action", "stake").add_event(event))
}

/// Adds XMS that the contract already holds to the account's stake.
pub fn add(
    storage: &mut dyn Storage,
    env: &Env,
    ledger: &mut Ledger,
    amount: Uint128,
) -> Result<Event, ContractError> {
    assert_not_paused(storage, env, &Switch::Stake.to_string())?;
    ledger.add_stake(storage, env, amount.u128())?;
    Ok(events::Staked {
        staker: ledger.account.clone(),
        amount,
        stake: ledger.staker.stake.into(),
        staked: ledger.pool.staked.into(),
    }
    .into())
}

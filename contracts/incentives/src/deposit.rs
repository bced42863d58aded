use cosmwasm_std::{Addr, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, assert_not_paused};
use mars_math::plus;
use mars_types::incentives::Switch;
use mars_types::{checked_address, events};

use crate::error::ContractError;
use crate::ledger::Ledger;
use crate::state::{CONFIG, LISTED, POOL_OF};

/// Stakes LP tokens received through a cw20 `Send`.
pub fn received(
    deps: DepsMut,
    env: &Env,
    token: &Addr,
    sender: Addr,
    lp: Uint128,
) -> Result<Response, ContractError> {
    let pool = POOL_OF.may_load(deps.storage, token)?;
    let pool = pool.ok_or_else(|| ContractError::NotMined { pool: token.to_string() })?;
    stake_lp(deps, env, pool, sender, lp)
}

/// Stakes LP tokens that the swap contract minted directly to this contract.
pub fn minted(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    pool: u32,
    staker: &str,
    lp: Uint128,
) -> Result<Response, ContractError> {
    if CONFIG.load(deps.storage)?.swap != sender {
        return Err(ContractError::NotSwap { sender: sender.into_string() });
    }
    if !LISTED.load(deps.storage)?.contains(&pool) {
        return Err(ContractError::NotMined { pool: format!("pool {pool}") });
    }
    let staker = checked_address(deps.api, "staker", staker)?;
    stake_lp(deps, env, pool, staker, lp)
}

/// Stakes LP tokens. Pending rewards are settled first, so the new tokens earn no past rewards.
fn stake_lp(
    deps: DepsMut,
    env: &Env,
    pool: u32,
    staker: Addr,
    lp: Uint128,
) -> Result<Response, ContractError> {
    assert_not_paused(deps.storage, env, &Switch::Deposit.to_string())?;
    assert_nonzero(lp)?;
    let mut ledger = Ledger::load(deps.storage, env, pool, staker)?;
    let staked = plus(ledger.stake.lp, lp.u128())?;
    ledger.set_lp(deps.storage, staked)?;
    ledger.save(deps.storage)?;
    Ok(Response::new().add_attribute("action", "deposit").add_event(events::LpStaked {
        pool,
        staker: ledger.account,
        lp,
        stake: ledger.stake.lp.into(),
        staked: ledger.pool.staked.into(),
    }))
}

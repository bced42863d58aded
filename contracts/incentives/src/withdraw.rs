use cosmwasm_std::{Addr, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, subtract, tokens};
use mars_types::{events, ListError};

use crate::error::ContractError;
use crate::ledger::Ledger;
use crate::state::TERMS;

/// Withdraws staked LP tokens, even if the pool has been delisted.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    pool: u32,
    lp: Uint128,
) -> Result<Response, ContractError> {
    let terms = TERMS.may_load(deps.storage, pool)?.ok_or_else(|| ListError::not_found("pool", pool))?;
    assert_nonzero(lp)?;
    let mut ledger = Ledger::load(deps.storage, env, pool, sender)?;
    let remaining = subtract(ledger.stake.lp, lp, "the stake (LP units)")?;
    ledger.set_lp(deps.storage, remaining)?;
    ledger.save(deps.storage)?;
    let pay = tokens::transfer(&terms.lp_token, &ledger.account, lp)?;
    Ok(Response::new().add_attribute("action", "withdraw").add_message(pay).add_event(events::LpUnstaked {
        pool,
        staker: ledger.account,
        lp,
        stake: ledger.stake.lp.into(),
        staked: ledger.pool.staked.into(),
    }))
}

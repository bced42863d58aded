use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage, Uint128};
use mars_access::{assert_nonzero, subtract};
use mars_math::{minus, plus};
use mars_types::events;
use mars_types::staking::MAX_UNBONDINGS;

use crate::claim::pay;
use crate::error::ContractError;
use crate::ledger::Ledger;
use crate::stake;
use crate::state::{Leaving, Pool, LEAVING, PARAMS, POOL};

/// Starts unbonding. Rewards and voting power stop immediately (R59), and the XMS can be withdrawn
/// after the unbonding period.
pub fn unstake(deps: DepsMut, env: &Env, sender: Addr, amount: Uint128) -> Result<Response, ContractError> {
    assert_nonzero(amount)?;
    let mut ledger = Ledger::load(deps.storage, env, sender)?;
    subtract(ledger.staker.stake, amount, "the stake (uxms)")?;
    ledger.remove_stake(deps.storage, env, amount.u128())?;
    ledger.pool.unbonding = plus(ledger.pool.unbonding, amount.u128())?;
    let unbonding = PARAMS.load(deps.storage)?.unbonding;
    let release = env.block.time.seconds().saturating_add(unbonding);
    let mut entries = parts(deps.storage, &ledger.account)?;
    push_entry(&mut entries, Leaving { amount: amount.u128(), release })?;
    LEAVING.save(deps.storage, &ledger.account, &entries)?;
    ledger.save(deps.storage)?;
    Ok(Response::new().add_attribute("action", "unstake").add_event(events::Unstaked {
        staker: ledger.account,
        amount,
        stake: ledger.staker.stake.into(),
        staked: ledger.pool.staked.into(),
        release,
    }))
}

/// Adds an unbonding entry. If the list is full, merges it into the newest entry and extends that
/// entry's release time, so the list stays bounded without blocking unstaking.
fn push_entry(entries: &mut Vec<Leaving>, entry: Leaving) -> Result<(), ContractError> {
    let full = entries.len() >= MAX_UNBONDINGS;
    match entries.last_mut() {
        Some(newest) if full || newest.release == entry.release => {
            newest.amount = plus(newest.amount, entry.amount)?;
            // Never move the release earlier, even if the unbonding period has been shortened.
            newest.release = newest.release.max(entry.release);
        }
        _ => entries.push(entry),
    }
    Ok(())
}

/// Restakes unbonding XMS, newest entries first.
pub fn rebond(deps: DepsMut, env: &Env, sender: Addr, amount: Uint128) -> Result<Response, ContractError> {
    assert_nonzero(amount)?;
    let mut ledger = Ledger::load(deps.storage, env, sender)?;
    let mut entries = parts(deps.storage, &ledger.account)?;
    let available = entries.iter().try_fold(0, |sum, entry| plus(sum, entry.amount))?;
    subtract(available, amount, "the unbonding balance (uxms)")?;
    let mut remaining = amount.u128();
    while let Some(newest) = entries.last_mut() {
        let taken = remaining.min(newest.amount);
        newest.amount = minus(newest.amount, taken)?;
        remaining = minus(remaining, taken)?;
        if newest.amount > 0 {
            break;
        }
        entries.pop();
    }
    save_entries(deps.storage, &ledger.account, &entries)?;
    ledger.pool.unbonding = minus(ledger.pool.unbonding, amount.u128())?;
    let event = stake::add(deps.storage, env, &mut ledger, amount)?;
    ledger.save(deps.storage)?;
    Ok(Response::new().add_attribute("action", "rebond").add_event(event))
}

/// Pays out all matured unbonding entries. The staker record is not modified.
pub fn withdraw(deps: DepsMut, env: &Env, sender: Addr) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    let (matured, waiting): (Vec<Leaving>, Vec<Leaving>) =
        parts(deps.storage, &sender)?.into_iter().partition(|entry| entry.release <= now);
    let amount = matured.iter().try_fold(0, |sum, entry| plus(sum, entry.amount))?;
    if amount == 0 {
        let release = waiting.iter().map(|entry| entry.release).min();
        return Err(ContractError::Unreleased { now, release });
    }
    save_entries(deps.storage, &sender, &waiting)?;
    let mut pool = Pool::now(deps.storage, env)?;
    pool.unbonding = minus(pool.unbonding, amount)?;
    POOL.save(deps.storage, &pool)?;
    let amount = Uint128::new(amount);
    let pay = pay(deps.storage, &sender, amount)?;
    Ok(Response::new()
        .add_attribute("action", "withdraw")
        .add_event(events::Withdrawn { staker: sender, amount })
        .add_message(pay))
}

/// Loads an account's unbonding entries, oldest first.
pub fn parts(storage: &dyn Storage, account: &Addr) -> Result<Vec<Leaving>, ContractError> {
    Ok(LEAVING.may_load(storage, account)?.unwrap_or_default())
}

fn save_entries(storage: &mut dyn Storage, account: &Addr, entries: &[Leaving]) -> Result<(), ContractError> {
    if entries.is_empty() {
        LEAVING.remove(storage, account);
        return Ok(());
    }
    Ok(LEAVING.save(storage, account, &entries.to_vec())?)
}

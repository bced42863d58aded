use std::collections::BTreeSet;

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Storage, Uint128};
use mars_access::{assert_nonzero, tokens};
use mars_math::{minus, plus};
use mars_types::incentives::{HarvestReceipt, MAX_POOLS};
use mars_types::vesting::Cw20HookMsg;
use mars_types::{checked_address, events, InvalidInput, ListError, Simulation};

use crate::error::ContractError;
use crate::ledger::Ledger;
use crate::state::CONFIG;

/// Harvests the sender's rewards from the given pools and sends them to the vesting contract.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr, pools: &[u32]) -> Result<Response, ContractError> {
    let (ledgers, amount) = compute_harvest(deps.storage, env, &sender, pools)?;
    for ledger in ledgers {
        ledger.save(deps.storage)?;
    }
    pay(deps, sender, "pools", pools, amount)
}

/// Simulates [`execute`] in the current block.
pub fn simulate(deps: Deps, env: &Env, address: &str, pools: &[u32]) -> Simulation<HarvestReceipt> {
    let receipt = || {
        let account = checked_address(deps.api, "address", address)?;
        let (_, amount) = compute_harvest(deps.storage, env, &account, pools)?;
        Ok::<_, ContractError>(HarvestReceipt { amount })
    };
    Simulation::of(receipt())
}

/// Computes a harvest without saving it. Returns the updated ledgers and the total reward.
fn compute_harvest(
    storage: &dyn Storage,
    env: &Env,
    account: &Addr,
    pools: &[u32],
) -> Result<(Vec<Ledger>, Uint128), ContractError> {
    each_once("pools", "an entry for this pool", pools, MAX_POOLS)?;
    let mut amount = 0;
    let mut ledgers = Vec::with_capacity(pools.len());
    for pool in pools {
        let mut ledger = Ledger::load(storage, env, *pool, account.clone())?;
        let owed = std::mem::take(&mut ledger.stake.owed);
        ledger.pool.unclaimed = minus(ledger.pool.unclaimed, owed)?;
        amount = plus(amount, owed)?;
        ledgers.push(ledger);
    }
    let amount = Uint128::new(amount);
    assert_nonzero(amount)?;
    Ok((ledgers, amount))
}

/// Rejects a list that is empty, too long or contains duplicates.
pub fn each_once(
    plural: &'static str,
    singular: &'static str,
    entries: &[u32],
    max: usize,
) -> Result<(), ContractError> {
    InvalidInput::unless_within(&format!("number of {plural}"), entries.len(), 1, max)?;
    let mut seen = BTreeSet::new();
    match entries.iter().find(|entry| !seen.insert(**entry)) {
        Some(repeated) => Err(ListError::duplicate(singular, repeated).into()),
        None => Ok(()),
    }
}

/// Sends rewards to the vesting contract. The caller must already have deducted them.
pub fn pay(
    deps: DepsMut,
    staker: Addr,
    source: &str,
    entries: &[u32],
    amount: Uint128,
) -> Result<Response, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let hook = Cw20HookMsg::Harvest { to: staker.to_string() };
    let pay = tokens::send(&config.xms, &config.vesting, amount, &hook)?;
    let entries = entries.iter().map(u32::to_string).collect::<Vec<_>>().join(",");
    let event = events::Harvested { staker, source: source.into(), entries, amount };
    Ok(Response::new().add_attribute("action", "harvest").add_event(event).add_message(pay))
}

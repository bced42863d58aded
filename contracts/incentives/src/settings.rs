//! Owner operations. Every pool is settled first, so changes are never retroactive.

use std::collections::BTreeSet;

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Storage};
use mars_access::assert_owner;
use mars_types::incentives::{Farm, Params, MAX_POOLS};
use mars_types::swap::{PoolResponse, QueryMsg};
use mars_types::{events, ListError};

use crate::budget::{listed, plan, Entry};
use crate::error::ContractError;
use crate::state::{Pool, Terms, BUDGETS, CONFIG, PARAMS, POOLS, POOL_OF, TERMS};

pub fn update_params(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    params: Params,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    params.check()?;
    PARAMS.save(deps.storage, &params)?;
    let pools = listed(deps.storage, env)?;
    let budgets = BUDGETS.load(deps.storage)?;
    let allocation_events = plan(deps.storage, &params, pools, budgets)?;
    Ok(Response::new()
        .add_attribute("action", "update_params")
        .add_event(events::LimitsSet { sender: sender.clone(), what: "update_params".into() })
        .add_events(allocation_events))
}

pub fn set_pools(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    farms: Vec<Farm>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    ListError::unless_at_most("pools", farms.len(), MAX_POOLS)?;
    let mut previous = listed(deps.storage, env)?;
    let mut budgets = BUDGETS.load(deps.storage)?;
    let mut entries = Vec::with_capacity(farms.len());
    let mut seen = BTreeSet::new();
    for farm in farms {
        farm.check()?;
        let Farm { pool: id, weight, min_staked } = farm;
        if !seen.insert(id) {
            return Err(ListError::duplicate("an entry for this pool", id).into());
        }
        let mut entry = match previous.iter().position(|entry| entry.id == id) {
            Some(index) => previous.remove(index),
            None => new_entry(deps.as_ref(), env, id)?,
        };
        entry.terms.weight = weight;
        entry.pool.min_staked = min_staked.u128();
        TERMS.save(deps.storage, id, &entry.terms)?;
        POOL_OF.save(deps.storage, &entry.terms.lp_token, &id)?;
        entries.push(entry);
    }
    for entry in previous {
        budgets.spare = mars_math::plus(budgets.spare, entry.pool.stream.left()?)?;
        delist_pool(deps.storage, entry)?;
    }
    let params = PARAMS.load(deps.storage)?;
    let allocation_events = plan(deps.storage, &params, entries, budgets)?;
    Ok(Response::new().add_attribute("action", "set_pools").add_events(allocation_events))
}

/// Builds the entry for a pool that is being listed or relisted.
fn new_entry(deps: Deps, env: &Env, id: u32) -> Result<Entry, ContractError> {
    let swap = CONFIG.load(deps.storage)?.swap;
    let swap_pool: PoolResponse = mars_access::query(deps.querier, &swap, &QueryMsg::Pool { pool: id })?;
    let stored = Pool::stored(deps.storage, id)?.unwrap_or_default();
    let pool = Pool { updated: env.block.time.seconds(), ..stored };
    Ok(Entry { id, terms: Terms { lp_token: swap_pool.lp_token, weight: 0 }, pool })
}

/// Stops the pool's rewards and deposits. Its settings are kept so that LP tokens can still be
/// withdrawn.
fn delist_pool(storage: &mut dyn Storage, entry: Entry) -> Result<(), ContractError> {
    let Entry { id, terms, pool } = entry;
    POOL_OF.remove(storage, &terms.lp_token);
    Ok(POOLS.save(storage, id, &Pool { stream: Default::default(), ..pool })?)
}

//! Allocates the reward budget across pools. Reallocation never changes accrued rewards.

use cosmwasm_std::{Addr, DepsMut, Env, Event, Response, Storage, Uint128};
use mars_access::{assert_nonzero, assert_owner, assert_token, tokens, AccessError};
use mars_math::{minus, plus};
use mars_types::circulating::Held;
use mars_types::incentives::{Params, Purpose, MAX_DURATION};
use mars_types::stream::Stream;
use mars_types::{events, InvalidInput, ListError};

use crate::error::ContractError;
use crate::state::{Budgets, Pool, Terms, BUDGETS, CONFIG, HELD, LISTED, PARAMS, POOLS, TERMS};

const DAY: u128 = 86_400;

/// Funds a budget. The minimum is one day's rewards, because each reallocation rounds down and
/// costs gas for every pool.
pub fn fund(
    deps: DepsMut,
    env: &Env,
    token: &Addr,
    amount: Uint128,
    purpose: Purpose,
) -> Result<Response, ContractError> {
    assert_token(token, &CONFIG.load(deps.storage)?.xms)?;
    assert_nonzero(amount)?;
    let params = PARAMS.load(deps.storage)?;
    let minimum = match purpose {
        Purpose::Mining => params.rate,
        Purpose::Trades => params.pot,
    };
    if amount < minimum {
        return Err(AccessError::TooSmall { amount }.into());
    }
    let response = Response::new().add_attribute("action", "fund").add_attribute("amount", amount);
    let mut budgets = BUDGETS.load(deps.storage)?;
    match purpose {
        Purpose::Mining => {
            budgets.spare = plus(budgets.spare, amount.u128())?;
            let pools = listed(deps.storage, env)?;
            let duration = budget_duration(plus(budgets.spare, undistributed_rewards(&pools)?)?, &params)?;
            InvalidInput::unless_within("budget duration in seconds", duration, 0, MAX_DURATION)?;
            Ok(response.add_events(plan(deps.storage, &params, pools, budgets)?))
        }
        Purpose::Trades => {
            budgets.trades = plus(budgets.trades, amount.u128())?;
            BUDGETS.save(deps.storage, &budgets)?;
            let held = HELD.load(deps.storage)?;
            HELD.save(deps.storage, &Held { fixed: plus(held.fixed, amount.u128())?, ..held })?;
            Ok(response)
        }
    }
}

/// Sends up to `max` of the undistributed budget to the owner. The amount is clamped rather than
/// rejected, because the budget keeps shrinking while the DAO votes.
pub fn recover(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    purpose: Purpose,
    max: Option<Uint128>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, &sender)?;
    let mut budgets = BUDGETS.load(deps.storage)?;
    let mut pools = listed(deps.storage, env)?;
    budgets.spare = plus(budgets.spare, undistributed_rewards(&pools)?)?;
    for entry in &mut pools {
        entry.pool.stream = Stream::default();
    }
    let budget = match purpose {
        Purpose::Mining => &mut budgets.spare,
        Purpose::Trades => &mut budgets.trades,
    };
    let amount = max.unwrap_or(Uint128::MAX).min(Uint128::new(*budget));
    assert_nonzero(amount)?;
    *budget = minus(*budget, amount.u128())?;
    let params = PARAMS.load(deps.storage)?;
    let allocation_events = plan(deps.storage, &params, pools, budgets)?;
    let pay = tokens::transfer(&CONFIG.load(deps.storage)?.xms, &sender, amount)?;
    Ok(Response::new()
        .add_attribute("action", "recover")
        .add_event(events::BudgetRecovered { purpose: purpose.to_string(), recipient: sender, amount })
        .add_events(allocation_events)
        .add_message(pay))
}

/// A pool's settings and state, accrued up to the current block.
pub struct Entry {
    pub id: u32,
    pub terms: Terms,
    pub pool: Pool,
}

impl Entry {
    pub fn load(storage: &dyn Storage, env: &Env, id: u32) -> Result<Self, ContractError> {
        let terms = TERMS.may_load(storage, id)?.ok_or_else(|| ListError::not_found("pool", id))?;
        Ok(Self { id, terms, pool: Pool::now(storage, env, id)? })
    }
}

/// Loads all listed pools, with rewards accrued up to the current block.
pub fn listed(storage: &dyn Storage, env: &Env) -> Result<Vec<Entry>, ContractError> {
    LISTED.load(storage)?.into_iter().map(|id| Entry::load(storage, env, id)).collect()
}

/// Sums the undistributed rewards of the given pools, in uxms.
fn undistributed_rewards(entries: &[Entry]) -> Result<u128, ContractError> {
    entries.iter().try_fold(0, |sum, entry| Ok(plus(sum, entry.pool.stream.left()?)?))
}

/// How long the budget lasts at the configured rate, in seconds.
fn budget_duration(budget: u128, params: &Params) -> Result<u64, ContractError> {
    let seconds = mars_math::mul_div_ceil(budget, DAY, params.rate.u128())?;
    Ok(u64::try_from(seconds).unwrap_or(u64::MAX))
}

/// Saves `entries` as the listed pools and splits the undistributed budget among them by weight.
/// Any amount that cannot be emitted within the maximum duration stays unallocated, so a donation
/// cannot stop the owner from lowering the rate.
pub fn plan(
    storage: &mut dyn Storage,
    params: &Params,
    mut entries: Vec<Entry>,
    mut budgets: Budgets,
) -> Result<Vec<Event>, ContractError> {
    budgets.spare = plus(budgets.spare, undistributed_rewards(&entries)?)?;
    let allocatable =
        budgets.spare.min(mars_math::mul_div_floor(params.rate.u128(), MAX_DURATION.into(), DAY)?);
    let duration = budget_duration(allocatable, params)?;
    let total_weight = entries.iter().try_fold(0, |sum, entry| plus(sum, entry.terms.weight.into()))?;
    let mut events = Vec::with_capacity(entries.len());
    let mut lines = Vec::with_capacity(entries.len());
    for Entry { id, terms, pool } in &mut entries {
        let total = match terms.weight {
            0 => 0,
            weight => mars_math::mul_div_floor(allocatable, weight.into(), total_weight)?,
        };
        budgets.spare = minus(budgets.spare, total)?;
        pool.stream = if total == 0 { Stream::default() } else { Stream { total, duration, elapsed: 0 } };
        lines.push(pool.line()?);
        POOLS.save(storage, *id, pool)?;
        let (total, duration) = (total.into(), pool.stream.duration);
        events.push(events::FarmPlanned { pool: *id, weight: terms.weight, total, duration }.into());
    }
    LISTED.save(storage, &entries.iter().map(|entry| entry.id).collect())?;
    BUDGETS.save(storage, &budgets)?;
    let fixed = plus(budgets.spare, budgets.trades)?;
    HELD.save(storage, &Held { fixed, lines, harvests: vec![] })?;
    Ok(events)
}

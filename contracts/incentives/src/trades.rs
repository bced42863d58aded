//! Rewards for trades. The first claim of a past day determines the rewards for all of its trades.

use cosmwasm_std::{Addr, Decimal, Deps, DepsMut, Env, Response, Uint128};
use mars_control::{assert_nonzero, assert_not_paused};
use mars_math::{minus, plus, PRICE_ONE};
use mars_types::incentives::{HarvestReceipt, Params, Switch, MAX_DAYS};
use mars_types::oracle::{self, MarketResponse};
use mars_types::swap::{self, MinedDay, MinedResponse};
use mars_types::{checked_address, events, Asset, Simulation};

use crate::error::ContractError;
use crate::harvest::{each_once, pay};
use crate::state::{Budgets, BUDGETS, CLAIMED, CONFIG, GRANTS, HELD, PARAMS};

const DAY: u64 = 86_400;
/// Converts a share in basis points and a price with 18 decimals: 10^18 ÷ 10^4.
const SHARE_SCALE: u128 = PRICE_ONE / mars_math::BPS;

/// Amount of a claim, and the books after it.
struct Claim {
    amount: Uint128,
    budgets: Budgets,
    /// Days whose rewards it determines.
    fixed: Vec<events::TradeDay>,
}

/// Moves the rewards for the sender's trades on these days to vesting.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr, days: &[u32]) -> Result<Response, ContractError> {
    let Claim { amount, budgets, fixed } = claim(deps.as_ref(), env, &sender, days)?;
    for day in days {
        CLAIMED.save(deps.storage, (*day, &sender), &true)?;
    }
    if !fixed.is_empty() {
        let mut held = HELD.load(deps.storage)?;
        for day in &fixed {
            GRANTS.save(deps.storage, day.day, &day.grant.u128())?;
            held.fixed = minus(held.fixed, day.grant.u128())?;
        }
        HELD.save(deps.storage, &held)?;
    }
    BUDGETS.save(deps.storage, &budgets)?;
    Ok(pay(deps, sender, "days", days, amount)?.add_events(fixed))
}

/// What [`execute`] would do in this block.
pub fn simulate(deps: Deps, env: &Env, address: &str, days: &[u32]) -> Simulation<HarvestReceipt> {
    let receipt = || {
        let account = checked_address(deps.api, "address", address)?;
        Ok::<_, ContractError>(HarvestReceipt { amount: claim(deps, env, &account, days)?.amount })
    };
    Simulation::of(receipt())
}

fn claim(deps: Deps, env: &Env, account: &Addr, days: &[u32]) -> Result<Claim, ContractError> {
    assert_not_paused(deps.storage, env, &Switch::Trades.to_string())?;
    each_once("days", "the day", days, MAX_DAYS)?;
    for day in days {
        let over = u64::from(*day).saturating_add(1).saturating_mul(DAY);
        if env.block.time.seconds() < over {
            return Err(ContractError::DayRuns { day: *day, over });
        }
        if CLAIMED.has(deps.storage, (*day, account)) {
            return Err(ContractError::Claimed { day: *day });
        }
    }
    let mut budgets = BUDGETS.load(deps.storage)?;
    let params = PARAMS.load(deps.storage)?;
    let (mut amount, mut fixed, mut price) = (0, vec![], None);
    for MinedDay { day, own, all } in mined(deps, Some(account), days)? {
        assert_nonzero(own)?;
        let grant = match GRANTS.may_load(deps.storage, day)? {
            Some(grant) => grant,
            None => {
                let known = match price {
                    Some(price) => price,
                    None => *price.insert(xms_price(deps)?),
                };
                let grant = earned(&params, all, known)?;
                assert_covered(grant, &budgets)?;
                budgets.trades = minus(budgets.trades, grant)?;
                budgets.granted = plus(budgets.granted, grant)?;
                fixed.push(events::TradeDay { day, fees: all, price: known, grant: grant.into() });
                grant
            }
        };
        let reward = mars_math::mul_div_floor(grant, own.u128(), all.u128())?;
        assert_nonzero(reward.into())?;
        amount = plus(amount, reward)?;
    }
    budgets.granted = minus(budgets.granted, amount)?;
    Ok(Claim { amount: amount.into(), budgets, fixed })
}

/// A day waits until the budget covers all of it. Otherwise whoever claims first would cut everybody's rewards.
fn assert_covered(grant: u128, budgets: &Budgets) -> Result<(), ContractError> {
    assert_nonzero(budgets.trades.into())?;
    if grant > budgets.trades {
        return Err(ContractError::BudgetShort { grant, left: budgets.trades });
    }
    Ok(())
}

/// Rewards in uxms for the fees of a day in µUSD.
fn earned(params: &Params, fees: Uint128, price: Decimal) -> Result<u128, ContractError> {
    let share = mars_math::times(fees.u128(), params.trade_share.u128())?;
    let by_fees = mars_math::mul_div_floor(share, SHARE_SCALE, price.atomics().u128())?;
    Ok(by_fees.min(params.pot.u128()))
}

/// Fees that count for rewards, as recorded by the swap contract.
pub fn mined(deps: Deps, account: Option<&Addr>, days: &[u32]) -> Result<Vec<MinedDay>, ContractError> {
    let question = swap::QueryMsg::Mined { days: days.to_vec(), account: account.map(Addr::to_string) };
    let swap = CONFIG.load(deps.storage)?.swap;
    Ok(mars_control::query::<MinedResponse>(deps.querier, &swap, &question)?.days)
}

/// The highest price. Otherwise delaying the first claim until XMS is cheap would increase the reward.
// Chains refuse functions with more than 100 locals, which inlining this into its caller would cause.
#[inline(never)]
fn xms_price(deps: Deps) -> Result<Decimal, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let question = oracle::QueryMsg::Market { asset: Asset::Cw20(config.xms).into() };
    let no_price = |reason: String| ContractError::NoPrice { reason };
    let answer: MarketResponse = deps
        .querier
        .query_wasm_smart(config.oracle, &question)
        .map_err(|error| no_price(error.to_string()))?;
    let market = answer.market.ok_or_else(|| {
        no_price(answer.refusal.map_or_else(|| "the oracle gave no answer".into(), |refusal| refusal.message))
    })?;
    Ok(market.redeem)
}

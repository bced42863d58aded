//! Trading rewards. The first claim for a past day finalizes that day's total.

use cosmwasm_std::{Addr, Decimal, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, assert_not_paused};
use mars_math::{minus, plus, PRICE_ONE};
use mars_types::incentives::{HarvestReceipt, Params, Switch, MAX_DAYS};
use mars_types::oracle::{self, MarketResponse};
use mars_types::swap::{self, MinedDay, MinedResponse};
use mars_types::{checked_address, events, Asset, Simulation};

use crate::error::ContractError;
use crate::harvest::{each_once, pay};
use crate::state::{Budgets, BUDGETS, CLAIMED, CONFIG, GRANTS, HELD, PARAMS};

const DAY: u64 = 86_400;
/// Scale factor between basis points and an 18-decimal price: 10^18 ÷ 10^4.
const SHARE_SCALE: u128 = PRICE_ONE / mars_math::BPS;

/// The amount of a trading reward claim, and the budgets after it is paid.
struct Claim {
    amount: Uint128,
    budgets: Budgets,
    /// Days whose total trading rewards are finalized by this claim.
    finalized: Vec<events::TradeDay>,
}

/// Claims the sender's trading rewards for the given days and sends them to the vesting contract.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr, days: &[u32]) -> Result<Response, ContractError> {
    let Claim { amount, budgets, finalized } = compute_claim(deps.as_ref(), env, &sender, days)?;
    for day in days {
        CLAIMED.save(deps.storage, (*day, &sender), &true)?;
    }
    if !finalized.is_empty() {
        let mut held = HELD.load(deps.storage)?;
        for day in &finalized {
            GRANTS.save(deps.storage, day.day, &day.grant.u128())?;
            held.fixed = minus(held.fixed, day.grant.u128())?;
        }
        HELD.save(deps.storage, &held)?;
    }
    BUDGETS.save(deps.storage, &budgets)?;
    Ok(pay(deps, sender, "days", days, amount)?.add_events(finalized))
}

/// Simulates [`execute`] in the current block.
pub fn simulate(deps: Deps, env: &Env, address: &str, days: &[u32]) -> Simulation<HarvestReceipt> {
    let receipt = || {
        let account = checked_address(deps.api, "address", address)?;
        Ok::<_, ContractError>(HarvestReceipt { amount: compute_claim(deps, env, &account, days)?.amount })
    };
    Simulation::of(receipt())
}

fn compute_claim(deps: Deps, env: &Env, account: &Addr, days: &[u32]) -> Result<Claim, ContractError> {
    assert_not_paused(deps.storage, env, &Switch::Trades.to_string())?;
    each_once("days", "an entry for this day", days, MAX_DAYS)?;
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
    let (mut amount, mut finalized, mut price) = (0, vec![], None);
    for MinedDay { day, own, all } in mined(deps, Some(account), days)? {
        assert_nonzero(own)?;
        let grant = match GRANTS.may_load(deps.storage, day)? {
            Some(grant) => grant,
            None => {
                let day_price = match price {
                    Some(price) => price,
                    None => *price.insert(xms_price(deps)?),
                };
                let grant = daily_rewards(&params, all, day_price)?;
                assert_sufficient_budget(grant, &budgets)?;
                budgets.trades = minus(budgets.trades, grant)?;
                budgets.granted = plus(budgets.granted, grant)?;
                finalized.push(events::TradeDay { day, fees: all, price: day_price, grant: grant.into() });
                grant
            }
        };
        let reward = mars_math::mul_div_floor(grant, own.u128(), all.u128())?;
        assert_nonzero(reward.into())?;
        amount = plus(amount, reward)?;
    }
    budgets.granted = minus(budgets.granted, amount)?;
    Ok(Claim { amount: amount.into(), budgets, finalized })
}

/// Checks that the budget covers a day's rewards in full. Otherwise the first claimant would lock
/// in reduced rewards for everyone.
fn assert_sufficient_budget(grant: u128, budgets: &Budgets) -> Result<(), ContractError> {
    assert_nonzero(budgets.trades.into())?;
    if grant > budgets.trades {
        return Err(ContractError::BudgetShort { grant, left: budgets.trades });
    }
    Ok(())
}

/// Converts a day's fees (µUSD) into its total rewards (uxms), up to the daily cap.
fn daily_rewards(params: &Params, fees: Uint128, price: Decimal) -> Result<u128, ContractError> {
    let share = mars_math::times(fees.u128(), params.trade_share.u128())?;
    let rebate = mars_math::mul_div_floor(share, SHARE_SCALE, price.atomics().u128())?;
    Ok(rebate.min(params.pot.u128()))
}

/// Queries the swap contract for the fees that are eligible for rewards.
pub fn mined(deps: Deps, account: Option<&Addr>, days: &[u32]) -> Result<Vec<MinedDay>, ContractError> {
    let request = swap::QueryMsg::Mined { days: days.to_vec(), account: account.map(Addr::to_string) };
    let swap = CONFIG.load(deps.storage)?.swap;
    Ok(mars_access::query::<MinedResponse>(deps.querier, &swap, &request)?.days)
}

/// Returns the high price of XMS, so that claiming during a price dip does not increase the reward.
// Inlining this would push the caller over the chain's limit of 100 locals per function.
#[inline(never)]
fn xms_price(deps: Deps) -> Result<Decimal, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let request = oracle::QueryMsg::Market { asset: Asset::Cw20(config.xms).into() };
    let no_price = |reason: String| ContractError::NoPrice { reason };
    let response: MarketResponse = deps
        .querier
        .query_wasm_smart(config.oracle, &request)
        .map_err(|error| no_price(error.to_string()))?;
    let market = response.market.ok_or_else(|| {
        no_price(response.refusal.map_or_else(|| "empty oracle response".into(), |refusal| refusal.message))
    })?;
    Ok(market.redeem)
}

use cosmwasm_std::{Addr, Deps, Env, Uint128};
use mars_access::tokens;
use mars_math::plus;
use mars_types::circulating::NonCirculatingResponse;
use mars_types::incentives::{
    ConfigResponse, DayResponse, DaysResponse, PoolResponse, PoolStaker, PoolsResponse, StakeResponse,
    StakerResponse, StakersResponse, DEFAULT_LIMIT, MAX_DAYS, MAX_LIMIT,
};
use mars_types::staking::StreamResponse;
use mars_types::stream::Stream;
use mars_types::{checked_address, Asset, InvariantsResponse, ListError};

use crate::budget::{listed, Entry};
use crate::error::ContractError;
use crate::ledger::Ledger;
use crate::state::{
    pools_with_stakes, Budgets, BUDGETS, CLAIMED, CONFIG, GRANTS, HELD, PARAMS, POOLS, STAKES,
};
use crate::trades;

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    Ok(ConfigResponse {
        xms: config.xms,
        swap: config.swap,
        oracle: config.oracle,
        vesting: config.vesting,
        guardian: mars_access::guardian(deps.storage)?,
        params: PARAMS.load(deps.storage)?,
        membership: mars_access::membership(deps.storage)?,
    })
}

pub fn pools(deps: Deps, env: &Env) -> Result<PoolsResponse, ContractError> {
    let entry = |Entry { id, terms, pool }: Entry| {
        let Stream { total, duration, elapsed } = pool.stream;
        let left = pool.stream.left()?.into();
        Ok(PoolResponse {
            pool: id,
            lp_token: terms.lp_token,
            weight: terms.weight,
            min_staked: pool.min_staked.into(),
            staked: pool.staked.into(),
            stream: StreamResponse { total: total.into(), duration, elapsed, left },
            unclaimed: pool.unclaimed.into(),
            bonus: (pool.bonus > 0).then(|| pool.bonus.into()),
        })
    };
    let pools: Result<_, ContractError> = listed(deps.storage, env)?.into_iter().map(entry).collect();
    let Budgets { spare, trades, granted } = BUDGETS.load(deps.storage)?;
    Ok(PoolsResponse { pools: pools?, spare: spare.into(), trades: trades.into(), granted: granted.into() })
}

pub fn staker(deps: Deps, env: &Env, address: &str) -> Result<StakerResponse, ContractError> {
    let address = checked_address(deps.api, "address", address)?;
    let mut stakes = vec![];
    for pool in pools_with_stakes(deps.storage)? {
        let stake = Ledger::load(deps.storage, env, pool, address.clone())?.stake;
        if stake.lp > 0 || stake.owed > 0 {
            stakes.push(StakeResponse { pool, lp: stake.lp.into(), owed: stake.owed.into() });
        }
    }
    Ok(StakerResponse { address, stakes })
}

pub fn stakers(
    deps: Deps,
    env: &Env,
    pool: u32,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<StakersResponse, ContractError> {
    let after = start_after.map(|address| checked_address(deps.api, "start_after", &address)).transpose()?;
    let limit = usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX);
    let accounts: Vec<Addr> = STAKES.keys_under(deps.storage, pool, after.as_ref(), limit)?;
    let entry = |address: Addr| {
        let stake = Ledger::load(deps.storage, env, pool, address.clone())?.stake;
        Ok(PoolStaker { address, lp: stake.lp.into(), owed: stake.owed.into() })
    };
    let stakers: Result<_, ContractError> = accounts.into_iter().map(entry).collect();
    Ok(StakersResponse { stakers: stakers? })
}

pub fn days(deps: Deps, days: &[u32], account: Option<String>) -> Result<DaysResponse, ContractError> {
    ListError::unless_at_most("days", days.len(), MAX_DAYS)?;
    let account = account.map(|address| checked_address(deps.api, "account", &address)).transpose()?;
    let mut all = vec![];
    for mined in trades::mined(deps, account.as_ref(), days)? {
        let claimed = account.as_ref().is_some_and(|account| CLAIMED.has(deps.storage, (mined.day, account)));
        all.push(DayResponse {
            day: mined.day,
            fees: mined.all,
            grant: GRANTS.may_load(deps.storage, mined.day)?.map(Uint128::new),
            own_fees: mined.own,
            claimed,
        });
    }
    Ok(DaysResponse { days: all })
}

pub fn non_circulating(deps: Deps, env: &Env) -> Result<NonCirculatingResponse, ContractError> {
    let amount = HELD.load(deps.storage)?.at(env.block.time.seconds())?;
    Ok(NonCirculatingResponse { amount: amount.into() })
}

/// Checks that the token balances cover all stakes, rewards and budgets. Reads every pool that was
/// ever listed.
pub fn invariants(deps: Deps, env: &Env) -> Result<InvariantsResponse, ContractError> {
    let holder = &env.contract.address;
    let mut checks = vec![];
    let Budgets { spare, trades, granted } = BUDGETS.load(deps.storage)?;
    let mut liabilities = plus(plus(spare, trades)?, granted)?;
    for id in POOLS.keys_after(deps.storage, None, usize::MAX)? {
        let pool = crate::state::Pool::now(deps.storage, env, id)?;
        liabilities = plus(liabilities, plus(pool.unclaimed, pool.stream.left()?)?)?;
    }
    for id in pools_with_stakes(deps.storage)? {
        let Entry { terms, pool, .. } = Entry::load(deps.storage, env, id)?;
        let (token, name) = (Asset::Cw20(terms.lp_token), format!("lp_of_pool_{id}_is_held"));
        checks.push(tokens::held_invariant(deps.querier, holder, &token, name, pool.staked.into()));
    }
    let xms = Asset::Cw20(CONFIG.load(deps.storage)?.xms);
    checks.push(tokens::held_invariant(
        deps.querier,
        holder,
        &xms,
        "budgets_and_rewards_are_held",
        liabilities.into(),
    ));
    Ok(checks.into())
}

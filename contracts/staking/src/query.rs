use cosmwasm_std::{Addr, Deps, Env, Uint128};
use mars_access::tokens;
use mars_math::plus;
use mars_types::circulating::NonCirculatingResponse;
use mars_types::staking::{
    AprResponse, ConfigResponse, PoolResponse, StakerResponse, StakersResponse, StreamResponse, Unbonding,
    DEFAULT_LIMIT, MAX_LIMIT,
};
use mars_types::stream::Stream;
use mars_types::voting::VotingPowerResponse;
use mars_types::{checked_address, Asset, Invariant, InvariantsResponse};
use mars_votes::Voter;

use crate::error::ContractError;
use crate::state::{Pool, Staker, COLLECTOR, PARAMS, PLANNED, POOL, STAKERS, XMS};
use crate::unbond;

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    Ok(ConfigResponse {
        xms: XMS.load(deps.storage)?,
        collector: COLLECTOR.load(deps.storage)?,
        guardian: mars_access::guardian(deps.storage)?,
        params: PARAMS.load(deps.storage)?,
        planned: PLANNED.load(deps.storage)?,
        membership: mars_access::membership(deps.storage)?,
    })
}

pub fn pool(deps: Deps, env: &Env) -> Result<PoolResponse, ContractError> {
    let pool = Pool::now(deps.storage, env)?;
    Ok(PoolResponse {
        staked: pool.staked.into(),
        unbonding: pool.unbonding.into(),
        unclaimed: pool.unclaimed.into(),
        emission: stream(pool.emission)?,
        buy_back: stream(pool.buy_back)?,
        bonus: (pool.bonus > 0).then(|| pool.bonus.into()),
    })
}

fn stream(stream: Stream) -> Result<StreamResponse, ContractError> {
    let Stream { total, duration, elapsed } = stream;
    Ok(StreamResponse { total: total.into(), duration, elapsed, left: stream.left()?.into() })
}

/// Emission APR for an unboosted stake. Zero if no emission is active.
pub fn apr(deps: Deps, env: &Env) -> Result<AprResponse, ContractError> {
    let Pool { emission, staked, bonus, .. } = Pool::now(deps.storage, env)?;
    let apr = match staked {
        0 => None,
        _ if emission.elapsed >= emission.duration => Some(0),
        _ => Some(mars_math::apr_bps_floor(emission.total, emission.duration, plus(staked, bonus)?)?),
    };
    Ok(AprResponse {
        emission_apr_360_days_bps: apr.map(Uint128::new),
        year_days: 360,
        staked: staked.into(),
    })
}

pub fn staker(deps: Deps, env: &Env, address: &str) -> Result<StakerResponse, ContractError> {
    let account = checked_address(deps.api, "address", address)?;
    staker_response(deps, &Pool::now(deps.storage, env)?, account)
}

pub fn stakers(
    deps: Deps,
    env: &Env,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<StakersResponse, ContractError> {
    let after = start_after.map(|address| checked_address(deps.api, "start_after", &address)).transpose()?;
    let limit = usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX);
    let pool = Pool::now(deps.storage, env)?;
    let accounts = STAKERS.voters.keys_after(deps.storage, after.as_ref(), limit)?;
    let stakers: Result<_, _> =
        accounts.into_iter().map(|account| staker_response(deps, &pool, account)).collect();
    Ok(StakersResponse { stakers: stakers? })
}

fn staker_response(deps: Deps, pool: &Pool, account: Addr) -> Result<StakerResponse, ContractError> {
    let staker = Staker::now(deps.storage, pool, &account)?;
    let entries = unbond::parts(deps.storage, &account)?.into_iter();
    let unbonding =
        entries.map(|entry| Unbonding { amount: entry.amount.into(), release: entry.release }).collect();
    Ok(StakerResponse {
        address: account,
        stake: staker.stake.into(),
        owed: staker.owed.into(),
        power: staker.votes().power().into(),
        delegate: staker.delegate,
        unbonding,
        boost: (staker.boost > 0).then_some(staker.boost),
    })
}

/// Total stake at the end of block `height`.
pub fn total_power(deps: Deps, height: u64) -> Result<VotingPowerResponse, ContractError> {
    let Pool { staked, staked_since, .. } = POOL.load(deps.storage)?;
    Ok(STAKERS.total_at(deps.storage, height, staked_since, staked)?)
}

/// Undistributed rewards. Staked, unbonding and unclaimed XMS belongs to users and counts as
/// circulating.
pub fn non_circulating(deps: Deps, env: &Env) -> Result<NonCirculatingResponse, ContractError> {
    let pool = Pool::now(deps.storage, env)?;
    Ok(NonCirculatingResponse { amount: plus(pool.emission.left()?, pool.buy_back.left()?)?.into() })
}

/// Checks that the XMS balance covers all stakes and rewards. See [`stakers`] for individual
/// balances.
pub fn invariants(deps: Deps, env: &Env) -> Result<InvariantsResponse, ContractError> {
    let pool = Pool::now(deps.storage, env)?;
    let mut liabilities = 0;
    for part in [pool.staked, pool.unbonding, pool.unclaimed, pool.emission.left()?, pool.buy_back.left()?] {
        liabilities = plus(liabilities, part)?;
    }
    let xms = Asset::Cw20(XMS.load(deps.storage)?);
    let name = "stakes_unbonding_and_rewards_are_held";
    let held =
        tokens::held_invariant(deps.querier, &env.contract.address, &xms, name, Uint128::new(liabilities));
    let streams = [("emission", pool.emission), ("buy_back", pool.buy_back)];
    let streams = streams.map(|(name, stream)| {
        Invariant::at_most(format!("{name}_is_within_its_time"), stream.elapsed, stream.duration)
    });
    Ok(std::iter::once(held).chain(streams).collect::<Vec<_>>().into())
}

use cosmwasm_std::Uint128;
use mars_client::Result;
use mars_client::protocol::pools;
use mars_types::collector::{self, ConvertReceipt, DistributeReceipt};
use mars_types::oracle::PricesResponse;
use mars_types::swap::{self, MAX_POOLS_PER_CALL, PoolResponse};
use mars_types::{AssetUnchecked, fixed_income, membership};

use super::combine;
use crate::tick::{Call, Tick};

/// Minimum value of the fees to collect from a pool, µUSD.
const MIN_OWED: u128 = 50_000_000;
/// How long each page of pools has its turn, in seconds. It outlasts the wait for other keepers.
const TURN: u64 = 600;

/// Collects fees from the pools and from loans, and rewards that members did not claim. Converts them to XMS, and
/// distributes it to stakers.
pub async fn due(tick: Tick<'_>) -> Result<Vec<Call>> {
    combine([
        of_pools(tick).await,
        of_loans(tick).await,
        of_drops(tick).await,
        conversions(tick).await,
        distribution(tick).await,
    ])
}

async fn of_pools(tick: Tick<'_>) -> Result<Vec<Call>> {
    collections(tick, &owing(tick).await?)
}

fn collections(tick: Tick<'_>, pools: &[u32]) -> Result<Vec<Call>> {
    let collect = |pools: &[u32]| {
        let why = match pools {
            [pool] => format!("fees of pool {pool} can be collected"),
            _ => format!("fees of {} pools can be collected", pools.len()),
        };
        tick.call("swap", &swap::ExecuteMsg::CollectFees { pools: pools.to_vec() }, why)
    };
    pools.chunks(MAX_POOLS_PER_CALL).map(collect).collect()
}

async fn of_loans(tick: Tick<'_>) -> Result<Vec<Call>> {
    if !tick.has("fixed-income") {
        return Ok(vec![]);
    }
    let fixed_income::ReserveResponse { surplus, .. } = tick.loans().reserve().await?;
    if surplus.u128() < MIN_OWED {
        return Ok(vec![]);
    }
    let collect = fixed_income::ExecuteMsg::Collect {};
    Ok(vec![tick.call("fixed-income", &collect, "the fixed-income reserve has a surplus")?])
}

async fn of_drops(tick: Tick<'_>) -> Result<Vec<Call>> {
    if !tick.has("membership") {
        return Ok(vec![]);
    }
    let drops = tick.membership().all_drops().await?;
    let ended = drops.into_iter().filter(|drop| {
        drop.reward.as_ref().is_some_and(|reward| reward.until < tick.now && !reward.left.is_zero())
    });
    ended
        .map(|membership::DropResponse { drop, .. }| {
            let why = format!("the unclaimed rewards of drop {drop} can be collected");
            tick.call("membership", &membership::ExecuteMsg::EndReward { drop }, why)
        })
        .collect()
}

async fn conversions(tick: Tick<'_>) -> Result<Vec<Call>> {
    let routes = tick.collector().routes().await?;
    let mut calls = vec![];
    for entry in routes.routes.into_iter().filter(|entry| entry.next_run <= tick.now) {
        let asset: AssetUnchecked = entry.asset.into();
        let receipt: Option<ConvertReceipt> = tick.collector().simulate_convert(asset.clone()).await?.receipt;
        if receipt.is_some_and(|receipt| !receipt.xms.is_zero()) {
            let why = format!("{asset} can be converted to XMS");
            calls.push(tick.call("collector", &collector::ExecuteMsg::Convert { asset }, why)?);
        }
    }
    Ok(calls)
}

async fn distribution(tick: Tick<'_>) -> Result<Vec<Call>> {
    let config = tick.collector().config().await?;
    if config.next_distribution > tick.now {
        return Ok(vec![]);
    }
    let receipt: Option<DistributeReceipt> = tick.collector().simulate_distribute().await?.receipt;
    if receipt.is_none_or(|receipt| receipt.to_stakers.is_zero()) {
        return Ok(vec![]);
    }
    Ok(vec![tick.call(
        "collector",
        &collector::ExecuteMsg::Distribute {},
        "XMS can be distributed to stakers",
    )?])
}

/// Pools whose fees are worth collecting, among the known ones and the page whose turn it is.
async fn owing(tick: Tick<'_>) -> Result<Vec<u32>> {
    let swap = tick.contract("swap")?;
    let pages = pools::count(tick.chain(), swap).await?.div_ceil(pools::MAX_PAGE);
    let turn = u32::try_from(tick.now / TURN).ok().and_then(|turn| turn.checked_rem(pages)).unwrap_or(0);
    let mut pools = pools::page(tick.chain(), swap, turn * pools::MAX_PAGE, pools::MAX_PAGE).await?;
    if pages > 1 {
        pools.extend(pools::known(tick.mars, &[]).await?);
        pools.sort_by_key(|pool| pool.pool);
        pools.dedup_by_key(|pool| pool.pool);
    }
    let mut found = vec![];
    for pool in pools.iter().filter(|pool| pool.fees_owed.iter().any(|fee| !fee.is_zero())) {
        let assets = pool.assets.iter().map(|held| held.asset.clone().into()).collect();
        let prices = tick.oracle().prices(assets, None).await?;
        if value(pool, &prices) >= MIN_OWED {
            found.push(pool.pool);
        }
    }
    Ok(found)
}

/// The value of the fees that a pool owes, µUSD. Assets without a price count as 0.
fn value(pool: &PoolResponse, prices: &PricesResponse) -> u128 {
    let fees = pool.fees_owed.iter().zip(&pool.assets).zip(&prices.prices);
    fees.fold(0, |sum: u128, ((fee, held), entry)| {
        let price = entry.price.map_or(0, |price| price.band.low18());
        let value = mars_math::value_floor(Uint128::u128(fee), price, held.decimals);
        sum.saturating_add(value.unwrap_or(0))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fees_of_many_pools_are_collected_in_calls_that_the_contract_accepts() {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../mars-client/tests/stored/0.1.0/network.json");
        let mars = mars_client::Mars::open(
            file.into(),
            mars_client::network::Network::load(file.as_ref()).ok(),
            None,
            None,
        )
        .unwrap();
        let calls = collections(Tick::new(&mars, 0), &Vec::from_iter(1..=41)).unwrap();
        let reasons: Vec<&str> = calls.iter().map(|call| call.why.as_str()).collect();
        let twenty = "fees of 20 pools can be collected";
        assert_eq!(reasons, [twenty, twenty, "fees of pool 41 can be collected"]);
    }
}

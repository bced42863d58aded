//! Pauses the pools that sell XMS for a failed coin.

use cosmwasm_std::Addr;
use mars_client::protocol::{older, pools};
use mars_client::{Any, Result};
use mars_types::Asset;
use mars_types::swap::{ExecuteMsg, PoolResponse, QueryMsg, Switch};

use crate::feed;
use crate::guard::{self, Danger, PoolDanger, XmsPool};
use crate::tick::{Call, Tick};

pub const CONTRACT: &str = "swap";

pub async fn due(tick: Tick<'_>, confirmed: &[Danger]) -> Result<Vec<Call>> {
    if confirmed.iter().all(|danger| danger.failed.is_none()) {
        return Ok(vec![]);
    }
    let (swap, pricing) = (tick.contract(CONTRACT)?, pricing_xms(tick).await?);
    let entries = pools::pauses(tick.chain(), swap, &pricing).await?;
    let needs_both = older::paused_pools_take_deposits(tick.chain(), swap).await?;
    let pricing: Vec<XmsPool> = pricing.iter().map(XmsPool::from).collect();
    let mut calls = vec![];
    for PoolDanger { pool, why } in guard::pool_dangers(confirmed, &pricing) {
        let is_wanted =
            |switch| switch == Switch::Swap(pool) || (needs_both && switch == Switch::Provide(pool));
        let messages: Vec<Any> = entries
            .iter()
            .filter(|entry| is_wanted(entry.switch) && guard::needs_pause(entry, tick.now))
            .map(|entry| tick.message(CONTRACT, &ExecuteMsg::Pause { switch: entry.switch }))
            .collect::<Result<_>>()?;
        if !messages.is_empty() {
            calls.push(Call::new(messages, why));
        }
    }
    Ok(calls)
}

/// The pools from which the oracle prices XMS. Its source may also name pools that do not exist yet.
pub async fn pricing_xms(tick: Tick<'_>) -> Result<Vec<PoolResponse>> {
    let (swap, xms) = (tick.contract(CONTRACT)?, Asset::Cw20(Addr::unchecked(tick.contract("xms")?)));
    let entry = feed::sources(tick).await?.sources.into_iter().find(|entry| entry.asset == xms);
    let mut found = vec![];
    for pool in entry.map(|entry| guard::xms_pool_ids(&entry.source, swap)).unwrap_or_default() {
        let pool: Option<PoolResponse> = tick.chain().smart_if_found(swap, &QueryMsg::Pool { pool }).await?;
        found.extend(pool);
    }
    Ok(found)
}

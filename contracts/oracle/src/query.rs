use cosmwasm_std::{Deps, Env, Order};
use cw_storage_plus::Bound;
use mars_types::oracle::{
    ActionKind, ConfigResponse, FeedEntry, FeedsResponse, InspectResponse, MarketResponse, PriceResponse,
    PricesResponse, SourceEntry, SourcesResponse, Verdict, MAX_ASSETS, MAX_CHAIN,
};
use mars_types::{Asset, AssetUnchecked, ListError};

use crate::assessment::Assessment;
use crate::error::ContractError;
use crate::price::Listing;
use crate::state::{FEEDS, SOURCES, USDM};
use crate::{pools, price};

const DEFAULT_LIMIT: u32 = 10;
const MAX_LIMIT: u32 = 40;

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    Ok(ConfigResponse { usdm: USDM.load(deps.storage)?, guardian: mars_access::guardian(deps.storage)? })
}

pub fn price(deps: Deps, env: &Env, asset: AssetUnchecked) -> Result<PriceResponse, ContractError> {
    let asset = asset.check(deps.api)?;
    let assessment = assess(deps, env, &asset);
    let held = assessment.as_ref().ok().and_then(|assessment| assessment.held());
    let anchor = assessment.as_ref().ok().and_then(|assessment| assessment.lagging_anchor());
    let (price, refusal) = split_result(assessment.and_then(|it| it.price_for(ActionKind::Mint, &asset)));
    Ok(PriceResponse { asset, price, refusal, held, anchor })
}

pub fn prices(
    deps: Deps,
    env: &Env,
    assets: Vec<AssetUnchecked>,
    xms: Option<AssetUnchecked>,
) -> Result<PricesResponse, ContractError> {
    ListError::unless_at_most("assets", assets.len(), MAX_ASSETS)?;
    let prices = assets.into_iter().map(|asset| price(deps, env, asset)).collect::<Result<_, _>>()?;
    let (market, peg) = match xms {
        Some(asset) => (Some(market(deps, env, asset)?), pools::peg(deps, env, MAX_CHAIN)?),
        None => (None, None),
    };
    Ok(PricesResponse { prices, market, peg })
}

pub fn inspect(deps: Deps, env: &Env, asset: AssetUnchecked) -> Result<InspectResponse, ContractError> {
    let asset = asset.check(deps.api)?;
    let assessment = assess(deps, env, &asset)?;
    let verdict = |action: ActionKind| {
        let failure = assessment.failures.iter().find(|failure| failure.rules_out(action));
        let missing = || assessment.failures.first().filter(|_| assessment.price.is_none());
        Verdict { action, refusal: failure.or_else(missing).map(ContractError::refusal) }
    };
    let verdicts = ActionKind::ALL.map(verdict).into();
    // Exits fall back on this query when the price is unusable, so the speed limit must apply in that case.
    let usable = [ActionKind::Liquidate, ActionKind::Mint].map(verdict).iter().all(|it| it.refusal.is_none());
    let price = if usable { assessment.raw_price() } else { assessment.price };
    let limited = assessment.price.filter(|limited| Some(*limited) != price);
    let (held, anchor) = (assessment.held(), assessment.lagging_anchor());
    Ok(InspectResponse { price, limited, held, anchor, path: assessment.path, verdicts, asset })
}

pub fn market(deps: Deps, env: &Env, asset: AssetUnchecked) -> Result<MarketResponse, ContractError> {
    let asset = asset.check(deps.api)?;
    let (market, refusal) = split_result(price::market(deps, env, &asset));
    Ok(MarketResponse { asset, market, refusal })
}

pub fn sources(
    deps: Deps,
    start_after: Option<AssetUnchecked>,
    limit: Option<u32>,
) -> Result<SourcesResponse, ContractError> {
    let start_after = start_after.map(|asset| asset.check(deps.api)).transpose()?.map(|asset| asset.key());
    let start = start_after.as_deref().map(Bound::exclusive);
    let limit = usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(MAX_ASSETS);
    let sources = SOURCES
        .range(deps.storage, start, None, Order::Ascending)
        .take(limit)
        .map(|entry| {
            let (key, source) = entry?;
            Ok(SourceEntry {
                asset: Asset::from_key(&key)?,
                source,
                switch: mars_access::load_switch(deps.storage, &key)?.without_cooldown(),
            })
        })
        .collect::<Result<_, ContractError>>()?;
    Ok(SourcesResponse { sources })
}

pub fn feeds(deps: Deps, now: u64, asset: AssetUnchecked) -> Result<FeedsResponse, ContractError> {
    let asset = asset.check(deps.api)?;
    let Listing { asset, source } = Listing::for_query(deps, &asset)?;
    let key = asset.key();
    let Some(source) = source else {
        return Err(ContractError::NotListed { asset });
    };
    let Some((feeders, rules)) = source.feeders() else {
        return Ok(FeedsResponse { feeds: vec![], last_median: None });
    };
    let feed = FEEDS.may_load(deps.storage, &key)?.unwrap_or_default();
    let fresh = feed.fresh(rules, now)?;
    let feeds = feeders.iter().cloned().zip(feed.quotes).filter_map(|(feeder, quote)| {
        let quote = quote?;
        Some(FeedEntry { feeder, price: quote.price, time: quote.time, fresh: fresh.contains(&quote) })
    });
    Ok(FeedsResponse { feeds: feeds.collect(), last_median: feed.median })
}

fn assess(deps: Deps, env: &Env, asset: &Asset) -> Result<Assessment, ContractError> {
    price::assess_listing(deps, env, &Listing::for_query(deps, asset)?, MAX_CHAIN)
}

/// Splits a result into the value and error fields of a response.
fn split_result<T>(result: Result<T, ContractError>) -> (Option<T>, Option<mars_types::Refusal>) {
    match result {
        Ok(response) => (Some(response), None),
        Err(error) => (None, Some(error.into())),
    }
}

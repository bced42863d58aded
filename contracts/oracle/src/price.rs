//! Determines the price of an asset from its source.

use cosmwasm_std::{Deps, Env, Uint128};
use mars_types::oracle::{ActionKind, Market, Source, MAX_CHAIN};
use mars_types::{Asset, Bps, Price, PriceBand};

use crate::assessment::Assessment;
use crate::error::ContractError;
use crate::pools::{self, Registered};
use crate::state::{POOLED, SOURCES};
use crate::{feeders, tokens};

/// An asset with its price source, if it has one.
pub struct Listing {
    pub asset: Asset,
    pub source: Option<Source>,
}

impl Listing {
    fn load(deps: Deps, asset: Asset) -> Result<Self, ContractError> {
        Ok(Self { source: SOURCES.may_load(deps.storage, &asset.key())?, asset })
    }

    /// What answers a query about `asset`. The coins of USDM and XMS stand for their tokens. That does not hold for
    /// the quote asset of a pool, where USDM's coin would escape the rules for pools that are quoted in USDM.
    pub fn for_query(deps: Deps, asset: &Asset) -> Result<Self, ContractError> {
        let own = Self::load(deps, asset.clone())?;
        match (asset, &own.source) {
            (Asset::Native(denom), None) => {
                tokens::of_coin(deps, denom)?.map_or(Ok(own), |token| Self::load(deps, token))
            }
            _ => Ok(own),
        }
    }
}

/// Evaluates an asset's price. `chain` is the remaining recursion depth for resolving quote assets (R54).
pub fn assess(deps: Deps, env: &Env, asset: &Asset, chain: usize) -> Result<Assessment, ContractError> {
    assess_listing(deps, env, &Listing::load(deps, asset.clone())?, chain)
}

pub fn assess_listing(
    deps: Deps,
    env: &Env,
    Listing { asset, source }: &Listing,
    chain: usize,
) -> Result<Assessment, ContractError> {
    let key = asset.key();
    let Some(source) = source else {
        return Ok(Assessment::failed(ContractError::NotListed { asset: asset.clone() }));
    };
    let mut assessment = assess_source(deps, env, asset, source, chain)?.with_pause_first();
    if let Err(paused) = mars_access::assert_not_paused(deps.storage, env, &key) {
        assessment.failures.insert(0, paused.into());
        // Exits keep using this price, so reports must not move it.
        if let (Some(price), Some(anchor)) = (&mut assessment.price, assessment.anchor) {
            *price = Price { band: PriceBand::exact(anchor), median: anchor, ..*price };
            assessment.reported = None;
        }
    }
    Ok(assessment)
}

fn assess_source(
    deps: Deps,
    env: &Env,
    asset: &Asset,
    source: &Source,
    chain: usize,
) -> Result<Assessment, ContractError> {
    let Some(chain) = chain.checked_sub(1) else {
        return Ok(Assessment::failed(ContractError::ChainTooLong { asset: asset.clone() }));
    };
    match source {
        Source::Fixed { price } => {
            let price = Price { band: PriceBand::exact(*price), median: *price, age: 0 };
            Ok(Assessment::of(price).leg(asset, "fixed"))
        }
        Source::Feeders { rules, .. } => {
            let now = env.block.time.seconds();
            Ok(feeders::assess(deps.storage, now, asset, rules)?.leg(asset, "feeders"))
        }
        Source::Twap { swap, pools, rules } => {
            pools::assess(deps, env, asset, &Registered { swap, pools, rules }, chain)
        }
        Source::Guarded { sources, bound } => {
            let parts = sources.iter().map(|source| {
                // The components of a guarded source do not count as an extra level of recursion.
                assess_source(deps, env, asset, source, chain.saturating_add(1))
            });
            let parts = parts.collect::<Result<Vec<_>, _>>()?;
            let disagreement = check_source_deviation(asset, &parts, *bound)?;
            // Exits rely on the median and anyone can move a pool price, so use the feeders' median.
            let feeder_source = sources.iter().zip(&parts).find(|(part, _)| part.feeders().is_some());
            let feeder_prices =
                feeder_source.filter(|_| source.is_pooled()).map(|(_, part)| (part.price, part.raw_price()));
            let mut combined = Assessment::default();
            for part in parts {
                combined.price = merge_prices(combined.price, part.price);
                combined.reported = merge_prices(combined.reported, part.raw_price());
                combined.failures.extend(part.failures);
                combined.path.extend(part.path);
                combined.market = combined.market.or(part.market);
                combined.anchor = combined.anchor.or(part.anchor);
                combined.pool_anchor = combined.pool_anchor.max(part.pool_anchor);
                combined.resumed |= part.resumed;
            }
            if let Some((Some(limited), Some(reported))) = feeder_prices {
                combined.price = combined.price.map(|price| Price { median: limited.median, ..price });
                combined.reported = combined.reported.map(|price| Price { median: reported.median, ..price });
                combined.pool_anchor = None;
            }
            combined.failures.extend(disagreement);
            Ok(combined.leg(asset, "guarded"))
        }
    }
}

fn merge_prices(first: Option<Price>, second: Option<Price>) -> Option<Price> {
    match (first, second) {
        (Some(first), Some(second)) => Some(first.joined(&second)),
        _ => first.or(second),
    }
}

/// Returns a failure if the gap between the sources' price bands exceeds `bound`. Band width is ignored,
/// because a pool's TWAPs diverge whenever its price moves.
fn check_source_deviation(
    asset: &Asset,
    parts: &[Assessment],
    bound: Bps,
) -> Result<Option<ContractError>, ContractError> {
    let bands = || parts.iter().filter_map(Assessment::raw_price).map(|price| price.band);
    let ends = (bands().map(|band| band.high).min(), bands().map(|band| band.low).max());
    let (Some(low), Some(high)) = ends else {
        return Ok(None);
    };
    let gap = high > low && mars_math::deviates(high.atomics().u128(), low.atomics().u128(), bound.u128())?;
    Ok(gap.then(|| ContractError::Disagree { asset: asset.clone(), low, high, bound }))
}

/// Market data for the supply cap and redemptions. Without a pool, it is derived from the price band (R80).
pub fn market(deps: Deps, env: &Env, asset: &Asset) -> Result<Market, ContractError> {
    let listing = Listing::for_query(deps, asset)?;
    let (assessment, asset) = (assess_listing(deps, env, &listing, MAX_CHAIN)?, &listing.asset);
    let (pooled, anchor) = (assessment.market, assessment.lagging_anchor());
    let Price { band, .. } = assessment.price_for(ActionKind::Mint, asset)?.at_least(anchor);
    let market = match pooled {
        Some(market) => {
            Market { mint: market.mint.min(band.low), redeem: market.redeem.max(band.high), ..market }
        }
        None => Market::of_band(band),
    };
    // Once a pool has been registered, depth is always reported, as 0 if no pool remains.
    let required = POOLED.has(deps.storage, &asset.key());
    let depth = if required { Some(market.depth.unwrap_or(Uint128::zero())) } else { None };
    Ok(Market { depth, ..market })
}

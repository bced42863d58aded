//! Determines the price of an asset from its source.

use cosmwasm_std::{Deps, Env, Uint128};
use mars_types::oracle::{ActionKind, Market, Source, MAX_CHAIN};
use mars_types::{Asset, Bps, Price, PriceBand};

use crate::assessment::Assessment;
use crate::error::ContractError;
use crate::feeders;
use crate::pools::{self, Registered};
use crate::state::{POOLED, SOURCES};

/// The price band of `asset`, or why there is none.
pub fn price(deps: Deps, env: &Env, asset: &Asset) -> Result<Price, ContractError> {
    assess(deps, env, asset, MAX_CHAIN)?.price_for(ActionKind::Mint, asset)
}

/// `chain` is how many further sources may depend on one another (R54).
pub fn assess(deps: Deps, env: &Env, asset: &Asset, chain: usize) -> Result<Assessment, ContractError> {
    let key = asset.key();
    let Some(source) = SOURCES.may_load(deps.storage, &key)? else {
        return Ok(Assessment::failed(ContractError::NotListed { asset: asset.clone() }));
    };
    let mut assessment = assess_source(deps, env, asset, &source, chain)?;
    if let Err(paused) = mars_control::assert_not_paused(deps.storage, env, &key) {
        assessment.failures.insert(0, paused.into());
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
                // These are alternatives, so they do not extend the chain.
                assess_source(deps, env, asset, source, chain.saturating_add(1))
            });
            let parts = parts.collect::<Result<Vec<_>, _>>()?;
            let disagreement = disagreement(asset, &parts, *bound)?;
            // Anyone can push a pool, and the median with it. Exits rely on the median, so it is the feeders'.
            let of_feeders = sources.iter().zip(&parts).find(|(part, _)| part.feeders().is_some());
            let fed =
                of_feeders.filter(|_| source.is_pooled()).map(|(_, part)| (part.price, part.unlimited()));
            let mut whole = Assessment::default();
            for part in parts {
                whole.price = joined(whole.price, part.price);
                whole.reported = joined(whole.reported, part.unlimited());
                whole.failures.extend(part.failures);
                whole.path.extend(part.path);
                whole.market = whole.market.or(part.market);
                whole.resumed |= part.resumed;
            }
            if let Some((Some(limited), Some(reported))) = fed {
                whole.price = whole.price.map(|price| Price { median: limited.median, ..price });
                whole.reported = whole.reported.map(|price| Price { median: reported.median, ..price });
            }
            whole.failures.extend(disagreement);
            Ok(whole.leg(asset, "guarded"))
        }
    }
}

fn joined(one: Option<Price>, other: Option<Price>) -> Option<Price> {
    match (one, other) {
        (Some(one), Some(other)) => Some(one.joined(&other)),
        _ => one.or(other),
    }
}

/// Sources disagree by the gap between their bands. The width of a band does not matter, because the averages
/// of a pool differ whenever its price moves.
fn disagreement(
    asset: &Asset,
    parts: &[Assessment],
    bound: Bps,
) -> Result<Option<ContractError>, ContractError> {
    let bands = || parts.iter().filter_map(Assessment::unlimited).map(|price| price.band);
    let ends = (bands().map(|band| band.high).min(), bands().map(|band| band.low).max());
    let (Some(low), Some(high)) = ends else {
        return Ok(None);
    };
    let gap = high > low && mars_math::deviates(high.atomics().u128(), low.atomics().u128(), bound.u128())?;
    Ok(gap.then(|| ContractError::Disagree { asset: asset.clone(), low, high, bound }))
}

/// Figures for the supply cap and redemption. Without a pool, they follow from the band (R80).
pub fn market(deps: Deps, env: &Env, asset: &Asset) -> Result<Market, ContractError> {
    let assessment = assess(deps, env, asset, MAX_CHAIN)?;
    let pooled = assessment.market;
    let Price { band, .. } = assessment.price_for(ActionKind::Mint, asset)?;
    let market = match pooled {
        Some(market) => {
            Market { mint: market.mint.min(band.low), redeem: market.redeem.max(band.high), ..market }
        }
        None => Market::of_band(band),
    };
    // Depth counts permanently once a pool was registered; without a pool it is 0.
    let required = POOLED.has(deps.storage, &asset.key());
    let depth = if required { Some(market.depth.unwrap_or(Uint128::zero())) } else { None };
    Ok(Market { depth, ..market })
}

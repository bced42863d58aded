//! Setting and removing price sources.

use cosmwasm_std::{to_json_string, Addr, Deps, DepsMut, Env, Order, Response};
use mars_access::assert_owner;
use mars_types::oracle::{AcceptedMedian, Source, SourceUnchecked, MAX_ASSETS, MAX_CHAIN};
use mars_types::{events, Asset, AssetUnchecked, ListError};

use crate::error::ContractError;
use crate::pools::{self, Registered};
use crate::state::{Feed, FEEDS, POOLED, SOURCES, USDM};
use crate::tokens::find_xms;
use crate::{price, speed};

/// Sets the source of an asset. Reports are kept only if feeders and their rules do not change, so that an
/// asset can get an additional source without losing its price. Pauses and the last known price are kept.
pub fn set(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    asset: AssetUnchecked,
    source: SourceUnchecked,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let asset = asset.check(deps.api)?;
    let source = source.check(deps.api)?;
    if source.is_fixed() && asset == Asset::Cw20(USDM.load(deps.storage)?) {
        return Err(ContractError::SourceForbidden { asset });
    }
    assert_xms_has_pool(deps.as_ref(), &asset, &source)?;
    let key = asset.key();
    let before = SOURCES.may_load(deps.storage, &key)?;
    if before.is_none() {
        let listed = SOURCES.keys(deps.storage, None, None, Order::Ascending).count();
        ListError::unless_at_most("assets", listed.saturating_add(1), MAX_ASSETS)?;
    }
    if before.as_ref().and_then(Source::feeders) != source.feeders() {
        match initial_feed(deps.as_ref(), env, &asset, &source)? {
            Some(feed) => FEEDS.save(deps.storage, &key, &feed)?,
            None => FEEDS.remove(deps.storage, &key),
        }
        speed::sync_pause(deps.storage, env.block.time.seconds(), &key, &source)?;
    }
    if source.is_pooled() {
        POOLED.save(deps.storage, &key, &true)?;
    }
    SOURCES.save(deps.storage, &key, &source)?;
    Ok(source_response("set_source", asset, to_json_string(&source)?))
}

/// Initial state for a new feeder set: no reports, and the last known price. Without that price, an exit in
/// the same transaction would count the asset as worthless, and the new feeders would have no speed limit.
fn initial_feed(
    deps: Deps,
    env: &Env,
    asset: &Asset,
    source: &Source,
) -> Result<Option<Feed>, ContractError> {
    let (Some((feeders, _)), now) = (source.feeders(), env.block.time.seconds()) else {
        return Ok(None);
    };
    // Anyone can time a proposal, so the outgoing feeders' last report must not lower the anchor.
    let assessment = price::assess(deps, env, asset, MAX_CHAIN)?;
    let Some(last) = assessment.price.map(|price| price.at_least(assessment.lagging_anchor())) else {
        return Ok(None);
    };
    let median = Some(AcceptedMedian { price: last.median, time: now.saturating_sub(last.age) });
    Ok(Some(Feed { quotes: vec![None; feeders.len()], median, ..Feed::default() }))
}

/// Requires the XMS source to keep a pool once it has had one. The depth limit applies permanently from then
/// on, so without a pool the supply cap and the redemption budgets would be 0.
fn assert_xms_has_pool(deps: Deps, asset: &Asset, source: &Source) -> Result<(), ContractError> {
    let requires_depth = source.is_pooled() || POOLED.has(deps.storage, &asset.key());
    if !requires_depth || find_xms(deps)?.as_ref() != Some(asset) {
        return Ok(());
    }
    let usdm = Asset::Cw20(USDM.load(deps.storage)?);
    let provides_depth = |swap: &Addr, pool: u32| {
        let assets = pools::query_pool_assets(deps, swap, pool);
        matches!(assets.as_slice(), [base, quote, ..] if base.asset == *asset && quote.asset != usdm)
    };
    let has_depth = source
        .parts()
        .iter()
        .filter_map(Registered::of)
        .any(|registered| registered.pools.iter().any(|pool| provides_depth(registered.swap, *pool)));
    if has_depth {
        Ok(())
    } else {
        Err(ContractError::DepthUnknown { asset: asset.clone() })
    }
}

/// Removes the source of an asset and its reports. Pauses are kept, so this cannot be used to lift one.
pub fn remove(deps: DepsMut, sender: &Addr, asset: AssetUnchecked) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let asset = asset.check(deps.api)?;
    let key = asset.key();
    if !SOURCES.has(deps.storage, &key) {
        return Err(ContractError::NotListed { asset });
    }
    SOURCES.remove(deps.storage, &key);
    FEEDS.remove(deps.storage, &key);
    Ok(source_response("remove_source", asset, "none".into()))
}

fn source_response(action: &str, asset: Asset, source: String) -> Response {
    let event = events::SourceSet { asset, source };
    Response::new().add_attribute("action", action).add_event(event)
}

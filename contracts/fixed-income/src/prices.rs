//! Collateral and USDM prices.

use cosmwasm_std::{Deps, Env};
use mars_math::PRICE_ONE;
use mars_types::oracle::{ActionKind, InspectResponse, PriceResponse, PricesResponse, QueryMsg};
use mars_types::treasury::{self, AssetsResponse, Level, MintRequirement};
use mars_types::{Asset, Price, PriceBand};

use crate::error::ContractError;
use crate::state::{CONFIG, SECURED_DEBT};

/// Cap on the USDM price used to compensate liquidators: $1.10.
const MAX_USDM_PRICE: u128 = PRICE_ONE / 10 * 11;

/// Collateral price for new debt. It must not depend on a swap pool, which anyone could manipulate.
pub fn for_debt(deps: Deps, env: &Env, asset: &Asset) -> Result<PriceBand, ContractError> {
    assert_treasury_accepts(deps, env, asset)?;
    let inspection = inspect(deps, asset)?;
    price_band_for_action(&inspection, ActionKind::Mint)?;
    assert_no_pool(&inspection)?;
    // The `Inspect` query returns raw price reports. Only the `Price` query applies the oracle's limit on
    // price movement.
    require_price_band(asset, query_price(deps, asset)?)
}

/// Rejects assets that the treasury has paused or delisted. These may be worth less than their oracle price,
/// as with a stranded IBC coin.
fn assert_treasury_accepts(deps: Deps, env: &Env, asset: &Asset) -> Result<(), ContractError> {
    let treasury = CONFIG.load(deps.storage)?.treasury;
    let switch = treasury::Switch::Asset(asset.clone()).to_string();
    if mars_control::query_switch(&deps.querier, &treasury, &switch)?.paused(env.block.time.seconds()) {
        return Err(ContractError::PausedInTreasury { asset: asset.clone() });
    }
    if !treasury::query_is_listed(&deps.querier, &treasury, asset)? {
        return Err(ContractError::NotListed { asset: asset.clone() });
    }
    Ok(())
}

/// Collateral price for liquidations and foreclosures.
pub fn for_liquidation(deps: Deps, asset: &Asset) -> Result<PriceBand, ContractError> {
    price_band_for_action(&inspect(deps, asset)?, ActionKind::Liquidate)
}

/// Age of the last oracle price, in seconds. Returns 0 if it is usable for liquidations, and `u64::MAX` if
/// there is none.
pub fn price_age(deps: Deps, asset: &Asset) -> u64 {
    match inspect(deps, asset) {
        Ok(inspection) if price_band_for_action(&inspection, ActionKind::Liquidate).is_ok() => 0,
        Ok(InspectResponse { price: Some(last), .. }) => last.age,
        _ => u64::MAX,
    }
}

/// Checks that every asset securing this maturity has a price. Liquidations stop without one, and a holder
/// who sold notes at par in the meantime would shift the pending loss to others.
pub fn assert_collateral_priced(deps: Deps, maturity: u64) -> Result<(), ContractError> {
    let mut assets = vec![];
    for key in SECURED_DEBT.keys_under(deps.storage, maturity, None, usize::MAX)? {
        assets.push(Asset::from_key(&key)?.into());
    }
    if assets.is_empty() {
        return Ok(());
    }
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let response: PricesResponse =
        mars_control::query(deps.querier, &oracle, &QueryMsg::Prices { assets, market: None })?;
    match response.prices.into_iter().find(|entry| entry.price.is_none()) {
        Some(entry) => Err(ContractError::Unpriced { asset: entry.asset }),
        None => Ok(()),
    }
}

/// The USDM price, with 18 decimals, for a liquidator who must acquire `needed` uusdm.
///
/// The price is $1 if the treasury can mint that amount, regardless of pool prices. Otherwise it is the low
/// end of the oracle's price band, which includes the daily average, clamped between $1 and $1.10.
pub fn of_usdm(deps: Deps, needed: u128) -> Result<u128, ContractError> {
    let usdm = Asset::Cw20(CONFIG.load(deps.storage)?.usdm);
    let low = query_price(deps, &usdm)?.map_or(PRICE_ONE, |price| price.band.low18());
    Ok(if low <= PRICE_ONE || can_mint(deps, needed)? { PRICE_ONE } else { low.min(MAX_USDM_PRICE) })
}

/// Whether the treasury can currently mint this amount of USDM against at least one listed stablecoin.
fn can_mint(deps: Deps, usdm: u128) -> Result<bool, ContractError> {
    let treasury = CONFIG.load(deps.storage)?.treasury;
    let registry: AssetsResponse =
        mars_control::query(deps.querier, &treasury, &treasury::QueryMsg::Assets {})?;
    let stablecoins = registry.assets.into_iter().filter(|entry| entry.level == Level::Stable);
    Ok(stablecoins.filter(|entry| entry.listed).any(|entry| {
        let query = treasury::QueryMsg::RequiredForMint { asset: entry.asset.into(), usdm: usdm.into() };
        let required = mars_control::query::<MintRequirement>(deps.querier, &treasury, &query);
        required.is_ok_and(|required| required.simulation.receipt.is_some())
    }))
}

fn query_price(deps: Deps, asset: &Asset) -> Result<Option<Price>, ContractError> {
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let query = QueryMsg::Price { asset: asset.clone().into() };
    Ok(mars_control::query::<PriceResponse>(deps.querier, &oracle, &query)?.price)
}

/// Queries the oracle for an asset's raw price, its sources and the actions it is valid for.
pub fn inspect(deps: Deps, asset: &Asset) -> Result<InspectResponse, ContractError> {
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let query = QueryMsg::Inspect { asset: asset.clone().into() };
    Ok(mars_control::query(deps.querier, &oracle, &query)?)
}

/// Rejects a price that is derived from a swap pool.
pub fn assert_no_pool(inspection: &InspectResponse) -> Result<(), ContractError> {
    match inspection.path.iter().find_map(|leg| leg.pool) {
        Some(pool) => Err(ContractError::PoolPrice { asset: inspection.asset.clone(), pool }),
        None => Ok(()),
    }
}

fn price_band_for_action(
    inspection: &InspectResponse,
    action: ActionKind,
) -> Result<PriceBand, ContractError> {
    let verdict = inspection.verdicts.iter().find(|verdict| verdict.action == action);
    if let Some(refusal) = verdict.and_then(|verdict| verdict.refusal.clone()) {
        return Err(refusal.into());
    }
    require_price_band(&inspection.asset, inspection.price)
}

fn require_price_band(asset: &Asset, price: Option<Price>) -> Result<PriceBand, ContractError> {
    let no_price = || ContractError::NoPrice { asset: asset.clone(), reason: "none".into() };
    Ok(price.ok_or_else(no_price)?.band)
}

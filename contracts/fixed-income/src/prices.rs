//! Collateral and USDM prices.

use cosmwasm_std::{Addr, Deps, Env};
use mars_math::PRICE_ONE;
use mars_types::oracle::{ActionKind, Held, InspectResponse, PriceResponse, PricesResponse, QueryMsg};
use mars_types::treasury::{self, AssetsResponse, Level, MintRequirement};
use mars_types::{Asset, Price, PriceBand};

use crate::error::ContractError;
use crate::state::{Config, CONFIG, SECURED_DEBT};

/// Cap on the USDM price used to compensate liquidators: $1.10.
const MAX_USDM_PRICE: u128 = PRICE_ONE / 10 * 11;

/// Collateral price for new debt. It must not depend on a swap pool, which anyone could manipulate.
pub fn for_debt(deps: Deps, env: &Env, asset: &Asset) -> Result<PriceBand, ContractError> {
    assert_treasury_accepts(deps, env, asset)?;
    let inspection = inspect(deps, asset)?;
    price_band_for_action(&inspection, ActionKind::Mint)?;
    assert_no_pool(&inspection)?;
    // An oracle before 0.17.0 applies the speed limit only in the `Price` query.
    require_price_band(asset, query_price(deps, asset)?)
}

/// Rejects assets that the treasury has paused or delisted. These may be worth less than their oracle price,
/// as with a stranded IBC coin.
fn assert_treasury_accepts(deps: Deps, env: &Env, asset: &Asset) -> Result<(), ContractError> {
    let treasury = CONFIG.load(deps.storage)?.treasury;
    assert_unpaused_in_treasury(deps, env, &treasury, asset)?;
    if !treasury::query_is_listed(&deps.querier, &treasury, asset)? {
        return Err(ContractError::NotListed { asset: asset.clone() });
    }
    Ok(())
}

pub fn assert_unpaused_in_treasury(
    deps: Deps,
    env: &Env,
    treasury: &Addr,
    asset: &Asset,
) -> Result<(), ContractError> {
    let name = treasury::Switch::Asset(asset.clone()).to_string();
    let switch = mars_access::query_switch(&deps.querier, treasury, &name)?;
    if switch.paused(env.block.time.seconds()) {
        let until = switch.pause.and_then(|pause| pause.until);
        return Err(ContractError::PausedInTreasury { asset: asset.clone(), until });
    }
    Ok(())
}

/// Collateral price for liquidations and foreclosures.
#[derive(Clone, Copy, Debug)]
pub struct LiquidationPrice {
    /// High end of the speed-limited band, with 18 decimals.
    pub high18: u128,
    /// Whether the speed limit changes the median, up or down.
    pub is_limited: bool,
}

pub fn for_liquidation(deps: Deps, asset: &Asset) -> Result<LiquidationPrice, ContractError> {
    let inspection = inspect(deps, asset)?;
    let high18 = price_band_for_action(&inspection, ActionKind::Liquidate)?.high18();
    Ok(LiquidationPrice { high18, is_limited: inspection.held.is_some() })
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

/// Checks that no asset securing this maturity is unpriced, held up by the speed limit or paused in the
/// treasury. Each can hide a loss, which a holder who sold notes at par would shift to others.
pub fn assert_collateral_reliable(deps: Deps, env: &Env, maturity: u64) -> Result<(), ContractError> {
    let mut assets = vec![];
    for key in SECURED_DEBT.keys_under(deps.storage, maturity, None, usize::MAX)? {
        assets.push(Asset::from_key(&key)?.into());
    }
    if assets.is_empty() {
        return Ok(());
    }
    let Config { oracle, treasury, .. } = CONFIG.load(deps.storage)?;
    let response: PricesResponse =
        mars_access::query(deps.querier, &oracle, &QueryMsg::Prices { assets, market: None })?;
    for PriceResponse { asset, price, held, .. } in response.prices {
        if price.is_none() {
            return Err(ContractError::Unpriced { asset });
        }
        if held == Some(Held::Up) {
            return Err(ContractError::PriceLimited { asset });
        }
        assert_unpaused_in_treasury(deps, env, &treasury, &asset)?;
    }
    Ok(())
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
        mars_access::query(deps.querier, &treasury, &treasury::QueryMsg::Assets {})?;
    let stablecoins = registry.assets.into_iter().filter(|entry| entry.level == Level::Stable);
    Ok(stablecoins.filter(|entry| entry.listed).any(|entry| {
        let query = treasury::QueryMsg::RequiredForMint { asset: entry.asset.into(), usdm: usdm.into() };
        let required = mars_access::query::<MintRequirement>(deps.querier, &treasury, &query);
        required.is_ok_and(|required| required.simulation.receipt.is_some())
    }))
}

fn query_price(deps: Deps, asset: &Asset) -> Result<Option<Price>, ContractError> {
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let query = QueryMsg::Price { asset: asset.clone().into() };
    Ok(mars_access::query::<PriceResponse>(deps.querier, &oracle, &query)?.price)
}

/// Queries the oracle for an asset's raw price, its sources and the actions it is valid for.
pub fn inspect(deps: Deps, asset: &Asset) -> Result<InspectResponse, ContractError> {
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let query = QueryMsg::Inspect { asset: asset.clone().into() };
    Ok(mars_access::query(deps.querier, &oracle, &query)?)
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
    require_price_band(&inspection.asset, inspection.limited_price())
}

fn require_price_band(asset: &Asset, price: Option<Price>) -> Result<PriceBand, ContractError> {
    let no_price = || ContractError::NoPrice { asset: asset.clone(), reason: "none".into() };
    Ok(price.ok_or_else(no_price)?.band)
}

//! Prices of collateral and of USDM.

use cosmwasm_std::{Deps, Env};
use mars_math::PRICE_ONE;
use mars_types::oracle::{ActionKind, InspectResponse, PriceResponse, PricesResponse, QueryMsg};
use mars_types::treasury::{self, AssetsResponse, Level, MintRequirement};
use mars_types::{Asset, Price, PriceBand};

use crate::error::ContractError;
use crate::state::{CONFIG, SECURED};

/// Above this price of USDM liquidators are not compensated: 1.10.
const MAX_USDM: u128 = PRICE_ONE / 10 * 11;

/// Price for new debt. Pools must not take part in it, because anyone can move them.
pub fn for_debt(deps: Deps, env: &Env, asset: &Asset) -> Result<PriceBand, ContractError> {
    assert_treasury_accepts(deps, env, asset)?;
    let answer = inspect(deps, asset)?;
    usable(&answer, ActionKind::Mint)?;
    assert_no_pool(&answer)?;
    // `inspect` shows the reports as they are. Only `price` applies the oracle's speed limit.
    band(asset, price(deps, asset)?)
}

/// The treasury stops taking an asset that is worth less than its price says, such as a stranded IBC coin.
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

pub fn for_liquidation(deps: Deps, asset: &Asset) -> Result<PriceBand, ContractError> {
    usable(&inspect(deps, asset)?, ActionKind::Liquidate)
}

/// Age of the oracle's last price of an asset, in seconds: 0 while liquidations can use it, and the maximum if the
/// oracle knows none.
pub fn silence(deps: Deps, asset: &Asset) -> u64 {
    match inspect(deps, asset) {
        Ok(answer) if usable(&answer, ActionKind::Liquidate).is_ok() => 0,
        Ok(InspectResponse { price: Some(last), .. }) => last.age,
        _ => u64::MAX,
    }
}

/// All collateral behind the notes of a date has a price. Without one nobody can liquidate, and whoever sold notes
/// at par in the meantime would leave the coming loss to others.
pub fn assert_all_known(deps: Deps, date: u64) -> Result<(), ContractError> {
    let mut assets = vec![];
    for key in SECURED.keys_under(deps.storage, date, None, usize::MAX)? {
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

/// What liquidators have to pay for a USDM, with 18 decimals, if they need `needed` uusdm.
///
/// While the treasury can mint that much, it is a dollar, whatever a pool says. Otherwise it is the low end of the
/// oracle's band, which includes the daily average, within 1 to 1.10.
pub fn of_usdm(deps: Deps, needed: u128) -> Result<u128, ContractError> {
    let usdm = Asset::Cw20(CONFIG.load(deps.storage)?.usdm);
    let low = price(deps, &usdm)?.map_or(PRICE_ONE, |price| price.band.low18());
    Ok(if low <= PRICE_ONE || can_mint(deps, needed)? { PRICE_ONE } else { low.min(MAX_USDM) })
}

/// Whether any stablecoin mints this many uusdm now.
fn can_mint(deps: Deps, usdm: u128) -> Result<bool, ContractError> {
    let treasury = CONFIG.load(deps.storage)?.treasury;
    let known: AssetsResponse = mars_control::query(deps.querier, &treasury, &treasury::QueryMsg::Assets {})?;
    let stablecoins = known.assets.into_iter().filter(|entry| entry.level == Level::Stable);
    Ok(stablecoins.filter(|entry| entry.listed).any(|entry| {
        let query = treasury::QueryMsg::RequiredForMint { asset: entry.asset.into(), usdm: usdm.into() };
        let required = mars_control::query::<MintRequirement>(deps.querier, &treasury, &query);
        required.is_ok_and(|required| required.simulation.receipt.is_some())
    }))
}

fn price(deps: Deps, asset: &Asset) -> Result<Option<Price>, ContractError> {
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let query = QueryMsg::Price { asset: asset.clone().into() };
    Ok(mars_control::query::<PriceResponse>(deps.querier, &oracle, &query)?.price)
}

pub fn inspect(deps: Deps, asset: &Asset) -> Result<InspectResponse, ContractError> {
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let question = QueryMsg::Inspect { asset: asset.clone().into() };
    Ok(mars_control::query(deps.querier, &oracle, &question)?)
}

pub fn assert_no_pool(answer: &InspectResponse) -> Result<(), ContractError> {
    match answer.path.iter().find_map(|leg| leg.pool) {
        Some(pool) => Err(ContractError::PoolPrice { asset: answer.asset.clone(), pool }),
        None => Ok(()),
    }
}

fn usable(answer: &InspectResponse, action: ActionKind) -> Result<PriceBand, ContractError> {
    let verdict = answer.verdicts.iter().find(|verdict| verdict.action == action);
    if let Some(refusal) = verdict.and_then(|verdict| verdict.refusal.clone()) {
        return Err(refusal.into());
    }
    band(&answer.asset, answer.price)
}

fn band(asset: &Asset, price: Option<Price>) -> Result<PriceBand, ContractError> {
    let no_price = || ContractError::NoPrice { asset: asset.clone(), reason: "none".into() };
    Ok(price.ok_or_else(no_price)?.band)
}

//! Prices of collateral and of USDM.

use cosmwasm_std::Deps;
use mars_math::PRICE_ONE;
use mars_types::oracle::{ActionKind, InspectResponse, PriceResponse, QueryMsg};
use mars_types::{Asset, Price, PriceBand};

use crate::error::ContractError;
use crate::state::{Config, CONFIG};

/// Above this price of USDM liquidators are not compensated: 1.10.
const MAX_USDM: u128 = PRICE_ONE / 10 * 11;

/// Price for new debt. Pools must not take part in it, because anyone can move them.
pub fn for_debt(deps: Deps, asset: &Asset) -> Result<PriceBand, ContractError> {
    let answer = inspect(deps, asset)?;
    usable(&answer, ActionKind::Mint)?;
    assert_no_pool(&answer)?;
    // `inspect` shows the reports as they are. Only `price` applies the oracle's speed limit.
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let query = QueryMsg::Price { asset: asset.clone().into() };
    let limited: PriceResponse = mars_control::query(deps.querier, &oracle, &query)?;
    band(asset, limited.price)
}

pub fn for_liquidation(deps: Deps, asset: &Asset) -> Result<PriceBand, ContractError> {
    usable(&inspect(deps, asset)?, ActionKind::Liquidate)
}

/// What liquidators pay for a USDM, with 18 decimals: its median price within 1 to 1.10, and 1 if it has none.
pub fn of_usdm(deps: Deps) -> Result<u128, ContractError> {
    let Config { usdm, oracle, .. } = CONFIG.load(deps.storage)?;
    let question = QueryMsg::Price { asset: Asset::Cw20(usdm).into() };
    let answer: PriceResponse = mars_control::query(deps.querier, &oracle, &question)?;
    let median = answer.price.map_or(PRICE_ONE, |price| price.median.atomics().u128());
    Ok(median.clamp(PRICE_ONE, MAX_USDM))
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

use cosmwasm_std::{Addr, Coin, CosmosMsg, Deps, DepsMut, Env, Response, StdResult, Uint128};
use mars_access::{assert_not_paused, tokens, AccessError};
use mars_types::collector::{ConvertReceipt, Switch};
use mars_types::swap::{Cw20HookMsg, ExecuteMsg, Hop, QueryMsg, SwapReceipt};
use mars_types::{events, Asset, AssetUnchecked, Bps, Simulation};

use crate::error::ContractError;
use crate::fair::PricedRoute;
use crate::state::{Config, CONFIG, LAST_RUN, PARAMS, ROUTES};

/// Swaps part of an asset's balance for XMS.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    asset: AssetUnchecked,
) -> Result<Response, ContractError> {
    let asset = asset.check(deps.api)?;
    let (receipt, route) = quote_conversion(deps.as_ref(), env, &asset)?;
    LAST_RUN.save(deps.storage, &asset.key(), &env.block.time.seconds())?;
    let swap = CONFIG.load(deps.storage)?.swap;
    let message = swap_message(&swap, env, &receipt, route)?;
    Ok(Response::new().add_attribute("action", "convert").add_message(message).add_event(
        events::FeesConverted {
            sender,
            asset,
            amount: receipt.amount,
            fair: receipt.fair,
            min_out: receipt.min_out,
            xms: receipt.xms,
        },
    ))
}

pub fn simulate(deps: Deps, env: &Env, asset: AssetUnchecked) -> Simulation<ConvertReceipt> {
    Simulation::of(asset.check(deps.api).map_err(ContractError::from).and_then(|asset| {
        let (receipt, _) = quote_conversion(deps, env, &asset)?;
        Ok(receipt)
    }))
}

/// Validates and quotes a conversion. Returns its receipt and route.
fn quote_conversion(
    deps: Deps,
    env: &Env,
    asset: &Asset,
) -> Result<(ConvertReceipt, Vec<Hop>), ContractError> {
    assert_not_paused(deps.storage, env, &Switch::Convert.to_string())?;
    let route = ROUTES
        .may_load(deps.storage, &asset.key())?
        .ok_or_else(|| ContractError::NoRoute { asset: asset.to_string() })?;
    let params = PARAMS.load(deps.storage)?;
    assert_interval_passed(deps, env, asset, params.interval)?;
    let balance = tokens::balance(deps.querier, &env.contract.address, asset)?;
    let Config { xms, swap, .. } = CONFIG.load(deps.storage)?;
    let slice = PricedRoute::observe(deps, &swap, &xms, asset, &route)?.slice(&params, balance)?;
    if slice.fair.is_zero() {
        return Err(AccessError::TooSmall { amount: slice.amount }.into());
    }
    let min_out_bps = Bps::ONE.u128().saturating_sub(params.slippage.u128());
    let min_out = Uint128::new(mars_math::bps_of_ceil(slice.fair.u128(), min_out_bps)?);
    let query = QueryMsg::SimulateSwap {
        offer: asset.clone().into(),
        amount: slice.amount,
        route: route.clone(),
        min_out: None,
        deadline: None,
    };
    let simulated: Simulation<SwapReceipt> = mars_access::query(deps.querier, &swap, &query)?;
    let xms = simulated.result()?.ask.amount;
    if xms < min_out {
        return Err(ContractError::MinOut { out: xms, min: min_out });
    }
    let receipt = ConvertReceipt {
        asset: asset.clone(),
        amount: slice.amount,
        fair: slice.fair,
        min_out,
        xms,
        left: balance.checked_sub(slice.amount)?,
    };
    Ok((receipt, route))
}

/// Fails if the asset was last converted or distributed less than `interval` seconds ago.
pub fn assert_interval_passed(
    deps: Deps,
    env: &Env,
    asset: &Asset,
    interval: u64,
) -> Result<(), ContractError> {
    let (now, next) = (env.block.time.seconds(), next_run(deps, asset, interval)?);
    if now < next {
        return Err(ContractError::TooEarly { now, next });
    }
    Ok(())
}

/// Earliest time at which the asset can next be converted or, for XMS, distributed.
pub fn next_run(deps: Deps, asset: &Asset, interval: u64) -> Result<u64, ContractError> {
    let last = LAST_RUN.may_load(deps.storage, &asset.key())?;
    Ok(last.map_or(0, |last| last.saturating_add(interval)))
}

fn swap_message(swap: &Addr, env: &Env, receipt: &ConvertReceipt, route: Vec<Hop>) -> StdResult<CosmosMsg> {
    let (min_out, deadline) = (receipt.min_out, env.block.time.seconds());
    match &receipt.asset {
        Asset::Native(denom) => {
            let coin = Coin::new(receipt.amount, denom);
            tokens::execute(
                swap,
                &ExecuteMsg::Swap { route, min_out, deadline, recipient: None, miner: None },
                vec![coin],
            )
        }
        Asset::Cw20(token) => {
            let hook = Cw20HookMsg::Swap { route, min_out, deadline, recipient: None, miner: None };
            tokens::send(token, swap, receipt.amount, &hook)
        }
    }
}

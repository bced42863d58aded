//! Finds the prices and pools that redemptions depend on.

use cosmwasm_std::{Addr, Deps};
use cw20::MinterResponse;
use mars_types::oracle::{RedemptionPausesResponse, SwapPool};
use mars_types::{token, treasury, Asset};
use serde::Deserialize;

use crate::error::ContractError;
use crate::pools::{self, Registered};
use crate::state::{SOURCES, USDM};

/// The XMS token of the treasury, which is the USDM minter. `None` if the treasury is not deployed yet.
pub fn find_xms(deps: Deps) -> Result<Option<Asset>, ContractError> {
    #[derive(Deserialize)]
    struct Config {
        xms: Addr,
    }
    let usdm = USDM.load(deps.storage)?;
    let minter = deps.querier.query_wasm_smart::<Option<MinterResponse>>(usdm, &token::QueryMsg::Minter {});
    let Ok(Some(MinterResponse { minter, .. })) = minter else {
        return Ok(None);
    };
    let config = deps.querier.query_wasm_smart::<Config>(&minter, &treasury::QueryMsg::Config {});
    Ok(config.ok().map(|config| Asset::Cw20(config.xms)))
}

/// Returns all assets and pools that the XMS price depends on, directly or through quote assets.
pub fn query_pauses(deps: Deps) -> Result<RedemptionPausesResponse, ContractError> {
    let (mut assets, mut pools, mut pending) = (vec![], vec![], Vec::from_iter(find_xms(deps)?));
    while let Some(asset) = pending.pop() {
        if assets.contains(&asset) {
            continue;
        }
        let source = SOURCES.may_load(deps.storage, &asset.key())?;
        for registered in source.iter().flat_map(|source| source.parts()).filter_map(Registered::of) {
            for &pool in registered.pools {
                // Skip nonexistent pools, which cannot be paused.
                let Some(quote) = pools::query_pool_assets(deps, registered.swap, pool).into_iter().nth(1)
                else {
                    continue;
                };
                pools.push(SwapPool { swap: registered.swap.clone(), pool });
                pending.push(quote.asset);
            }
        }
        assets.push(asset);
    }
    Ok(RedemptionPausesResponse { assets, pools, rests_until: 0 })
}

//! Finds the pause switches that can block redemptions. They span the treasury, swap and oracle contracts.
//! Only the oracle knows which assets and pools the XMS price depends on, so the other two query it before
//! pausing.

use cosmwasm_std::{Addr, Deps};
use cw20::MinterResponse;
use mars_control::{load_switch, query_switch};
use mars_types::oracle::{RedemptionPausesResponse, SwapPool};
use mars_types::{swap, token, treasury, Asset};
use serde::Deserialize;

use crate::error::ContractError;
use crate::pools::{self, Registered};
use crate::state::{SOURCES, USDM};

/// The address of the treasury (the USDM minter) and its configured XMS token.
pub struct Treasury {
    pub address: Addr,
    pub xms: Asset,
}

impl Treasury {
    /// Looks up the treasury. Returns `None` if it is not deployed yet, in which case nothing can be minted.
    pub fn find(deps: Deps) -> Result<Option<Self>, ContractError> {
        #[derive(Deserialize)]
        struct Config {
            xms: Addr,
        }
        let usdm = USDM.load(deps.storage)?;
        let minter =
            deps.querier.query_wasm_smart::<Option<MinterResponse>>(usdm, &token::QueryMsg::Minter {});
        let Ok(Some(MinterResponse { minter, .. })) = minter else {
            return Ok(None);
        };
        let config = deps.querier.query_wasm_smart::<Config>(&minter, &treasury::QueryMsg::Config {});
        Ok(config.ok().map(|config| Self { address: Addr::unchecked(minter), xms: Asset::Cw20(config.xms) }))
    }
}

/// Returns all assets and pools that the XMS price depends on, directly or through quote assets, and the end
/// of their shared pause cooldown.
pub fn query_pauses(deps: Deps) -> Result<RedemptionPausesResponse, ContractError> {
    let Some(Treasury { address, xms }) = Treasury::find(deps)? else {
        return Ok(RedemptionPausesResponse::default());
    };
    let mut switches = vec![];
    for switch in [treasury::Switch::Redeem, treasury::Switch::Settle] {
        switches.push(query_switch(&deps.querier, &address, &switch.to_string())?);
    }
    let (mut assets, mut pools, mut pending) = (vec![], vec![], vec![xms]);
    while let Some(asset) = pending.pop() {
        if assets.contains(&asset) {
            continue;
        }
        switches.push(load_switch(deps.storage, &asset.key())?);
        let source = SOURCES.may_load(deps.storage, &asset.key())?;
        for registered in source.iter().flat_map(|source| source.parts()).filter_map(Registered::of) {
            for &pool in registered.pools {
                // Skip nonexistent pools, which cannot be paused.
                let Some(quote) = pools::query_pool_assets(deps, registered.swap, pool).into_iter().nth(1)
                else {
                    continue;
                };
                let name = swap::Switch::Swap(pool).to_string();
                switches.push(query_switch(&deps.querier, registered.swap, &name)?);
                pools.push(SwapPool { swap: registered.swap.clone(), pool });
                pending.push(quote.asset);
            }
        }
        assets.push(asset);
    }
    let rests_until = switches.iter().map(|switch| switch.guardian_rests_until).max().unwrap_or_default();
    Ok(RedemptionPausesResponse { assets, pools, rests_until })
}

//! Finds the prices and pools that redemptions depend on.

use cosmwasm_std::Deps;
use mars_types::oracle::{RedemptionPausesResponse, SwapPool};

use crate::error::ContractError;
use crate::pools::{self, Registered};
use crate::state::SOURCES;
use crate::tokens::find_xms;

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

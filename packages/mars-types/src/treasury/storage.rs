//! Treasury state that other contracts read with raw queries.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, QuerierWrapper, StdResult, Uint128, from_json};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::Recovery;
use crate::asset::Asset;
use crate::bps::Bps;

/// The control ratio as of an epoch close, the input of `mars_access::assert_control_ratio`.
#[cw_serde]
#[derive(Copy)]
pub struct ControlRatio {
    /// Total value of external assets (classes 1 to 4) at their high prices, in µUSD.
    pub external_high: Uint128,
    /// Whether every asset held had a price.
    pub all_priced: bool,
    /// Control ratio, in bp, rounded down: the circulating XMS market cap ÷ external assets at their high
    /// prices. None if XMS has no price or there are no assets.
    pub ratio: Option<Uint128>,
}

/// Storage key of the last epoch close, a JSON object. Its field `control` is a [`ControlRatio`], or null if
/// unknown.
pub const EPOCH_STATE_KEY: &str = "closing";
/// Storage key of the [`Params`](super::Params), as JSON.
pub const PARAMS_KEY: &str = "params";
/// Storage key of the registered assets, a JSON list of objects that have the fields `asset` and `listed`.
pub const REGISTRY_KEY: &str = "registry";

/// Storage key of the active [`Recovery`], as JSON; missing outside of recovery.
pub const RECOVERY_KEY: &str = "recovery";
/// Storage key of the block time at which the last recovery ended, as JSON; absent if no recovery has ended
/// yet.
pub const RECOVERY_ENDED_KEY: &str = "recovery_ended";

/// The control ratio as of the treasury's last epoch close; none if unknown.
///
/// Uses a raw query, so that treasury code cannot fail the call or exhaust its gas.
pub fn query_control_ratio(querier: &QuerierWrapper, treasury: &Addr) -> StdResult<Option<ControlRatio>> {
    #[derive(Deserialize)]
    struct EpochState {
        control: Option<ControlRatio>,
    }
    let epoch_state: Option<EpochState> = query_stored(querier, treasury, EPOCH_STATE_KEY)?;
    Ok(epoch_state.and_then(|epoch_state| epoch_state.control))
}

/// The current support ratio, read directly from storage.
pub fn query_support_ratio(querier: &QuerierWrapper, treasury: &Addr) -> StdResult<Option<Bps>> {
    #[derive(Deserialize)]
    struct Params {
        support_ratio: Bps,
    }
    let params: Option<Params> = query_stored(querier, treasury, PARAMS_KEY)?;
    Ok(params.map(|params| params.support_ratio))
}

/// Whether the treasury accepts deposits of an asset, read directly from storage.
pub fn query_is_listed(querier: &QuerierWrapper, treasury: &Addr, asset: &Asset) -> StdResult<bool> {
    #[derive(Deserialize)]
    struct Listing {
        asset: Asset,
        listed: bool,
    }
    let registry: Option<Vec<Listing>> = query_stored(querier, treasury, REGISTRY_KEY)?;
    Ok(registry.iter().flatten().any(|listing| listing.listed && listing.asset == *asset))
}

/// The active recovery, read directly from storage.
pub fn query_recovery(querier: &QuerierWrapper, treasury: &Addr) -> StdResult<Option<Recovery>> {
    query_stored(querier, treasury, RECOVERY_KEY)
}

/// Block time at which the last recovery ended, read directly from storage.
pub fn query_recovery_ended(querier: &QuerierWrapper, treasury: &Addr) -> StdResult<Option<u64>> {
    query_stored(querier, treasury, RECOVERY_ENDED_KEY)
}

fn query_stored<T: DeserializeOwned>(
    querier: &QuerierWrapper,
    contract: &Addr,
    key: &str,
) -> StdResult<Option<T>> {
    querier.query_wasm_raw(contract, key.as_bytes())?.map(from_json).transpose()
}

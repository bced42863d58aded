//! Per-asset pause switches. A paused asset has no usable price.

use cosmwasm_std::{DepsMut, Env, Response};
use mars_access::AccessError;
use mars_types::AssetUnchecked;

use crate::error::ContractError;
use crate::speed;
use crate::state::SOURCES;

/// Applies `change` to the switch of a listed asset, and freezes its anchor for as long as the pause lasts.
pub fn update(
    mut deps: DepsMut,
    env: &Env,
    asset: AssetUnchecked,
    change: impl FnOnce(DepsMut, &str) -> Result<Response, AccessError>,
) -> Result<Response, ContractError> {
    let asset = asset.check(deps.api)?;
    let key = asset.key();
    let source = SOURCES.may_load(deps.storage, &key)?.ok_or(ContractError::NotListed { asset })?;
    let response = change(deps.branch(), &key)?;
    speed::sync_pause(deps.storage, env.block.time.seconds(), &key, &source)?;
    Ok(response)
}

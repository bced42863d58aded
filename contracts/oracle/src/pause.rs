//! Per-asset pause switches. A paused asset has no usable price.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response};
use mars_types::pause::GUARDIAN_EXIT_PAUSE;
use mars_types::AssetUnchecked;

use crate::error::ContractError;
use crate::state::SOURCES;
use crate::{redemption, speed};

/// Pauses an asset's price. An owner's pause is indefinite. A guardian's pause lasts 72 hours and is followed
/// by a 7-day cooldown. Prices needed for redemptions share both periods with the other redemption switches.
pub fn pause(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    asset: AssetUnchecked,
) -> Result<Response, ContractError> {
    let name = name(deps.as_ref(), asset)?;
    let role = mars_control::acting_role(deps.as_ref(), env, sender)?;
    let shared = redemption::query_pauses(deps.as_ref())?;
    let response = if shared.assets.iter().any(|asset| asset.key() == name) {
        mars_control::pause_redemption(deps.storage, env, sender, role, &name, shared.rests_until)?
    } else {
        mars_control::pause_with_role(deps.storage, env, sender, role, &name, GUARDIAN_EXIT_PAUSE)?
    };
    speed::sync_pause(deps.storage, env.block.time.seconds(), &name)?;
    Ok(response)
}

pub fn confirm_pause(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    asset: AssetUnchecked,
) -> Result<Response, ContractError> {
    let name = name(deps.as_ref(), asset)?;
    let response = mars_control::confirm_pause(deps.storage, env, sender, &name)?;
    speed::sync_pause(deps.storage, env.block.time.seconds(), &name)?;
    Ok(response)
}

pub fn unpause(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    asset: AssetUnchecked,
) -> Result<Response, ContractError> {
    let name = name(deps.as_ref(), asset)?;
    let response = mars_control::unpause(deps.storage, env, sender, &name)?;
    speed::sync_pause(deps.storage, env.block.time.seconds(), &name)?;
    Ok(response)
}

/// Returns the name of an asset's pause switch. Fails if the asset has no price source.
pub fn name(deps: Deps, asset: AssetUnchecked) -> Result<String, ContractError> {
    let asset = asset.check(deps.api)?;
    let key = asset.key();
    if !SOURCES.has(deps.storage, &key) {
        return Err(ContractError::NotListed { asset });
    }
    Ok(key)
}

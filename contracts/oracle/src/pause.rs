//! One switch per asset, named by its key. A paused asset has no price.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response};
use mars_types::pause::GUARDIAN_EXIT_PAUSE;
use mars_types::AssetUnchecked;

use crate::error::ContractError;
use crate::redemption;
use crate::state::SOURCES;

/// Pauses without an end as the owner. The guardian can pause for 72 hours and then not again for 7 days. The
/// prices that redemption needs share these periods with its other switches.
pub fn pause(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    asset: AssetUnchecked,
) -> Result<Response, ContractError> {
    let name = name(deps.as_ref(), asset)?;
    let role = mars_control::acting_role(deps.as_ref(), env, sender)?;
    let shared = redemption::pauses(deps.as_ref())?;
    Ok(if shared.assets.iter().any(|asset| asset.key() == name) {
        mars_control::pause_redemption(deps.storage, env, sender, role, &name, shared.rests_until)?
    } else {
        mars_control::pause_with_role(deps.storage, env, sender, role, &name, GUARDIAN_EXIT_PAUSE)?
    })
}

/// Only assets with a source have a switch.
pub fn name(deps: Deps, asset: AssetUnchecked) -> Result<String, ContractError> {
    let asset = asset.check(deps.api)?;
    let key = asset.key();
    if !SOURCES.has(deps.storage, &key) {
        return Err(ContractError::NotListed { asset });
    }
    Ok(key)
}

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response};
use mars_access::PauseRole;
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::swap::Switch;

use crate::error::ContractError;
use crate::state::{self, CONFIG};

/// Pauses swaps or deposits for a pool. The pauser pauses like a guardian, but cannot unpause, and its role
/// does not expire (R68).
pub fn pause(deps: DepsMut, env: &Env, sender: &Addr, switch: Switch) -> Result<Response, ContractError> {
    let name = name(deps.as_ref(), switch)?;
    let is_pauser = CONFIG.load(deps.storage)?.pauser.is_some_and(|pauser| pauser == sender);
    let role =
        if is_pauser { PauseRole::Guardian } else { mars_access::acting_role(deps.as_ref(), env, sender)? };
    Ok(mars_access::pause_with_role(deps.storage, env, sender, role, &name, GUARDIAN_PAUSE)?)
}

/// Returns the name of a pool's pause switch. Fails if the pool does not exist.
pub fn name(deps: Deps, switch: Switch) -> Result<String, ContractError> {
    let (Switch::Swap(pool) | Switch::Provide(pool)) = switch;
    state::terms(deps.storage, pool)?;
    Ok(switch.to_string())
}

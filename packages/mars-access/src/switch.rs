use std::fmt::Display;

use cosmwasm_std::{Addr, DepsMut, Env, QuerierWrapper, Response, Storage};
use cw_storage_plus::Map;
use mars_types::pause::{GuardianPause, PauseEntry, PauseError, PausesResponse};
use mars_types::{PauseSwitch, events};

use crate::error::AccessError;
use crate::owner::{PauseRole, acting_role, assert_owner, pause_role};

/// Pause switches by name. A switch that was never paused has no entry.
const SWITCHES: Map<&str, PauseSwitch> = Map::new("switches");

pub fn load_switch(storage: &dyn Storage, name: &str) -> Result<PauseSwitch, AccessError> {
    Ok(SWITCHES.may_load(storage, name)?.unwrap_or_default())
}

/// Reads another contract's pause switch with a raw storage query.
pub fn query_switch(
    querier: &QuerierWrapper,
    contract: &Addr,
    name: &str,
) -> Result<PauseSwitch, AccessError> {
    Ok(SWITCHES.query(querier, contract.clone(), name)?.unwrap_or_default())
}

/// Returns the current state of the given pause switches.
pub fn query_pauses<S: Display>(
    storage: &dyn Storage,
    env: &Env,
    switches: impl IntoIterator<Item = S>,
) -> Result<PausesResponse<S>, AccessError> {
    let entry = |named: S| {
        let state = load_switch(storage, &named.to_string())?;
        Ok(PauseEntry { switch: named, paused: state.paused(env.block.time.seconds()), state })
    };
    let pauses: Result<_, AccessError> = switches.into_iter().map(entry).collect();
    Ok(PausesResponse { pauses: pauses? })
}

pub fn assert_not_paused(storage: &dyn Storage, env: &Env, name: &str) -> Result<(), AccessError> {
    let state = load_switch(storage, name)?;
    if !state.paused(env.block.time.seconds()) {
        return Ok(());
    }
    Err(AccessError::paused(name, &state))
}

impl AccessError {
    /// The error for a paused switch, with the end of its pause.
    pub fn paused(name: &str, state: &PauseSwitch) -> Self {
        Self::Paused { switch: name.into(), until: format_pause_expiry(state) }
    }
}

/// Pauses a switch. An owner pause is indefinite; `rule` limits a pause by the guardian or a light
/// proposal.
pub fn pause_switch(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    name: &str,
    rule: GuardianPause,
) -> Result<Response, AccessError> {
    let role = acting_role(deps.as_ref(), env, sender)?;
    pause_with_role(deps.storage, env, sender, role, name, rule)
}

/// Same as [`pause_switch`], for contracts that determine the role themselves.
pub fn pause_with_role(
    storage: &mut dyn Storage,
    env: &Env,
    sender: &Addr,
    role: PauseRole,
    name: &str,
    rule: GuardianPause,
) -> Result<Response, AccessError> {
    let (now, state) = (env.block.time.seconds(), load_switch(storage, name)?);
    let paused = match role {
        PauseRole::Owner => state.by_owner(now),
        PauseRole::Guardian => state.by_guardian(now, rule).map_err(|error| match error {
            PauseError::AlreadyPaused => {
                AccessError::AlreadyPaused { switch: name.into(), until: format_pause_expiry(&state) }
            }
            PauseError::Resting { until } => AccessError::PauseResting { now, until },
        })?,
    };
    save_pause(storage, sender, name, &paused, "pause")
}

/// Makes a guardian's pause last until the owner lifts it.
pub fn confirm_pause(
    storage: &mut dyn Storage,
    env: &Env,
    sender: &Addr,
    name: &str,
) -> Result<Response, AccessError> {
    assert_owner(storage, sender)?;
    let state = load_active_pause(storage, env, name)?;
    save_pause(storage, sender, name, &state.by_owner(env.block.time.seconds()), "confirm_pause")
}

/// Lifts a pause: at once for the owner, and within an hour for the guardian if the pause has an end.
pub fn unpause(
    storage: &mut dyn Storage,
    env: &Env,
    sender: &Addr,
    name: &str,
) -> Result<Response, AccessError> {
    let role = pause_role(storage, env, sender)?;
    let state = load_active_pause(storage, env, name)?;
    if matches!(role, PauseRole::Guardian) {
        let ending = state.lifted_by_guardian(env.block.time.seconds());
        let ending = ending.ok_or_else(|| AccessError::unauthorized(sender, "owner"))?;
        return save_pause(storage, sender, name, &ending, "unpause");
    }
    SWITCHES.save(storage, name, &state.lifted())?;
    let event = events::Unpaused { sender: sender.clone(), switch: name.into() };
    Ok(Response::new().add_attribute("action", "unpause").add_event(event))
}

fn load_active_pause(storage: &dyn Storage, env: &Env, name: &str) -> Result<PauseSwitch, AccessError> {
    let state = load_switch(storage, name)?;
    if state.paused(env.block.time.seconds()) {
        return Ok(state);
    }
    Err(AccessError::NotPaused { switch: name.into() })
}

fn save_pause(
    storage: &mut dyn Storage,
    sender: &Addr,
    name: &str,
    state: &PauseSwitch,
    action: &str,
) -> Result<Response, AccessError> {
    SWITCHES.save(storage, name, state)?;
    let event =
        events::Paused { sender: sender.clone(), switch: name.into(), until: format_pause_expiry(state) };
    Ok(Response::new().add_attribute("action", action).add_event(event))
}

fn format_pause_expiry(state: &PauseSwitch) -> String {
    state.pause.and_then(|pause| pause.until).map_or_else(|| "owner".into(), |until| until.to_string())
}

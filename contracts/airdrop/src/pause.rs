//! Per-campaign pauses. Recipients have at least a week to claim after each pause.

use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage};
use mars_types::airdrop::AFTER_PAUSE;
use mars_types::pause::GUARDIAN_PAUSE;

use crate::error::ContractError;
use crate::open::announced;
use crate::state::{self, CAMPAIGNS};

pub fn pause(deps: DepsMut, env: &Env, sender: &Addr, label: &str) -> Result<Response, ContractError> {
    let role = mars_access::acting_role(deps.as_ref(), env, sender)?;
    update_pause(deps, env, label, |storage| {
        mars_access::pause_with_role(storage, env, sender, role, label, GUARDIAN_PAUSE)
    })
}

pub fn confirm(deps: DepsMut, env: &Env, sender: &Addr, label: &str) -> Result<Response, ContractError> {
    update_pause(deps, env, label, |storage| mars_access::confirm_pause(storage, env, sender, label))
}

pub fn unpause(deps: DepsMut, env: &Env, sender: &Addr, label: &str) -> Result<Response, ContractError> {
    update_pause(deps, env, label, |storage| mars_access::unpause(storage, env, sender, label))
}

/// Updates the pause state and extends the claim window to at least a week after the pause ends. A campaign
/// that ended before the pause is not reopened.
fn update_pause(
    deps: DepsMut,
    env: &Env,
    label: &str,
    update: impl FnOnce(&mut dyn Storage) -> Result<Response, mars_access::AccessError>,
) -> Result<Response, ContractError> {
    let mut campaign = state::campaign(deps.storage, label)?;
    let now = env.block.time.seconds();
    let is_over = campaign.is_over(deps.storage, label, now)?;
    let response = update(deps.storage)?;
    if is_over {
        return Ok(response);
    }
    let after = mars_access::load_switch(deps.storage, label)?;
    let until = after.pause.and_then(|pause| pause.until).unwrap_or(now);
    let end = until.saturating_add(AFTER_PAUSE);
    if end <= campaign.end {
        return Ok(response);
    }
    campaign.end = end;
    CAMPAIGNS.save(deps.storage, label, &campaign)?;
    let left = state::left(deps.storage, label)?;
    Ok(response.add_event(announced(label.into(), &campaign, left)))
}

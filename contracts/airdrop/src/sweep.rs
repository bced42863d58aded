//! Returns unclaimed XMS to the owner.

use cosmwasm_std::{Addr, DepsMut, Env, Response};
use mars_access::{assert_nonzero, assert_not_paused, assert_owner, tokens};
use mars_types::{events, vesting, ListError};

use crate::error::ContractError;
use crate::open::announced;
use crate::state::{self, Campaign, CAMPAIGNS, CONFIG, LEFT};

/// Sweeps an expired campaign. Only the owner can sweep a paused one, because unpausing would reopen it.
pub fn execute(deps: DepsMut, env: &Env, sender: &Addr, label: String) -> Result<Response, ContractError> {
    let campaign = state::campaign(deps.storage, &label)?;
    let now = env.block.time.seconds();
    if now < campaign.end {
        let limit = format!("from {}", campaign.end);
        return Err(ContractError::Window { what: "the claim window has not ended", now, limit });
    }
    match assert_not_paused(deps.storage, env, &label) {
        Ok(()) => return_unclaimed(deps, "sweep", label, &campaign),
        Err(_) if cw_ownable::is_owner(deps.storage, sender)? => cancel(deps, env, sender, label),
        Err(paused) => Err(paused.into()),
    }
}

/// Cancels a campaign and returns its unclaimed XMS. If the campaign is paused, its end time is backdated to
/// the start of the pause, so that unpausing cannot reopen it.
pub fn cancel(deps: DepsMut, env: &Env, sender: &Addr, label: String) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let mut campaign = state::campaign(deps.storage, &label)?;
    let now = env.block.time.seconds();
    let switch = mars_access::load_switch(deps.storage, &label)?;
    let stopped = switch.pause.filter(|_| switch.paused(now)).map_or(now, |pause| pause.since);
    campaign.end = campaign.end.min(stopped);
    campaign.start = campaign.start.min(campaign.end);
    CAMPAIGNS.save(deps.storage, &label, &campaign)?;
    let ended = announced(label.clone(), &campaign, Default::default());
    Ok(return_unclaimed(deps, "cancel", label, &campaign)?.add_event(ended))
}

fn return_unclaimed(
    deps: DepsMut,
    action: &str,
    label: String,
    campaign: &Campaign,
) -> Result<Response, ContractError> {
    let amount = state::left(deps.storage, &label)?;
    assert_nonzero(amount)?;
    LEFT.save(deps.storage, &label, &0)?;
    let config = CONFIG.load(deps.storage)?;
    let recipient = cw_ownable::get_ownership(deps.storage)?.owner;
    let recipient = recipient.ok_or_else(|| ListError::not_found("owner", "none"))?;
    let pay = if campaign.schedule.is_some() {
        let (name, to) = (label.clone(), recipient.to_string());
        tokens::execute(&config.vesting, &vesting::ExecuteMsg::Recover { name, amount, to }, vec![])?
    } else {
        state::spend(deps.storage, amount)?;
        tokens::transfer(&config.xms, &recipient, amount)?
    };
    Ok(Response::new()
        .add_attribute("action", action)
        .add_event(events::Swept { campaign: label, recipient, amount })
        .add_message(pay))
}

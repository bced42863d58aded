use cosmwasm_std::{Addr, DepsMut, Env, HexBinary, Response, Uint128};
use mars_access::{assert_nonzero, assert_owner, tokens};
use mars_types::airdrop::{window, AFTER_PAUSE, MAX_LABEL, MAX_LEAVES};
use mars_types::vesting::{Cw20HookMsg, Schedule};
use mars_types::{events, InvalidInput, ListError};

use crate::error::ContractError;
use crate::state::{self, Campaign, CAMPAIGNS, CONFIG, LEFT};

/// Settings for a new campaign.
pub struct Terms {
    pub label: String,
    pub root: HexBinary,
    pub leaves: u32,
    pub start: Option<u64>,
    pub end: Option<u64>,
    pub schedule: Option<Schedule>,
}

/// Creates a campaign funded with the XMS received. If the campaign has a vesting schedule, the XMS is
/// forwarded to the vesting contract.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    amount: Uint128,
    terms: Terms,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let Terms { label, root, leaves, start, end, schedule } = terms;
    InvalidInput::unless_within("label length in bytes", label.len(), 1, MAX_LABEL)?;
    if CAMPAIGNS.has(deps.storage, &label) {
        return Err(ListError::duplicate("a campaign with this label", label).into());
    }
    InvalidInput::unless_within("root length in bytes", root.len(), 32, 32)?;
    InvalidInput::unless_within("leaves", leaves, 1, MAX_LEAVES)?;
    let now = env.block.time.seconds();
    let (start, end) = window(now, start, end)?;
    assert_nonzero(amount)?;
    let mut response = Response::new().add_attribute("action", "open");
    match schedule {
        Some(schedule) => {
            schedule.check(now)?;
            let config = CONFIG.load(deps.storage)?;
            let hook = Cw20HookMsg::Open { name: label.clone(), schedule };
            response = response.add_message(tokens::send(&config.xms, &config.vesting, amount, &hook)?);
        }
        None => state::receive(deps.storage, amount)?,
    }
    let campaign = Campaign { root, leaves, start, end, schedule };
    CAMPAIGNS.save(deps.storage, &label, &campaign)?;
    LEFT.save(deps.storage, &label, &amount.u128())?;
    Ok(response.add_event(announced(label, &campaign, amount)))
}

/// Tops up a campaign, leaving recipients at least a week to claim.
pub fn fund(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    amount: Uint128,
    label: String,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let mut campaign = state::campaign(deps.storage, &label)?;
    let now = env.block.time.seconds();
    if campaign.is_over(deps.storage, &label, now)? {
        let limit = format!("before {}", campaign.end);
        return Err(ContractError::Window { what: "the campaign has ended", now, limit });
    }
    assert_nonzero(amount)?;
    let mut response = Response::new().add_attribute("action", "fund");
    if campaign.schedule.is_some() {
        let config = CONFIG.load(deps.storage)?;
        let hook = Cw20HookMsg::Fund { name: label.clone() };
        response = response.add_message(tokens::send(&config.xms, &config.vesting, amount, &hook)?);
    } else {
        state::receive(deps.storage, amount)?;
    }
    campaign.end = campaign.end.max(now.saturating_add(AFTER_PAUSE));
    CAMPAIGNS.save(deps.storage, &label, &campaign)?;
    let left = state::left(deps.storage, &label)?.checked_add(amount)?;
    LEFT.save(deps.storage, &label, &left.u128())?;
    Ok(response.add_event(announced(label, &campaign, left)))
}

/// Builds the `CampaignSet` event.
pub fn announced(label: String, campaign: &Campaign, left: Uint128) -> events::CampaignSet {
    let Campaign { leaves, start, end, .. } = *campaign;
    events::CampaignSet { campaign: label, root: campaign.root.to_hex(), leaves, start, end, left }
}

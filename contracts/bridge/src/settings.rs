//! Owner and guardian operations.

use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage, Uint128};
use mars_access::{acting_role, assert_owner, assert_token};
use mars_types::bridge::{Switch, MAX_LANES, MAX_LANE_LIMIT, MIN_HOME_LIMIT};
use mars_types::pause::GUARDIAN_PAUSE;
use mars_types::{checked_address, events, InvalidInput, ListError};

use crate::error::ContractError;
use crate::lane::Lane;
use crate::state::{lane_keys, save_lane, stored_lane, Channel, CHANNELS, CONFIG};

/// Lists a token on a channel, or changes its limits.
pub fn set_lane(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    channel: String,
    token: &str,
    (out, home): (Uint128, Uint128),
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let token = checked_address(deps.api, "token", token)?;
    assert_bridged(deps.storage, &token)?;
    assert_sole_channel_on_connection(deps.storage, &channel)?;
    let now = env.block.time.seconds();
    let existing = stored_lane(deps.storage, &channel, &token)?;
    if existing.is_none() {
        ListError::unless_at_most("lanes", lane_keys(deps.storage)?.len().saturating_add(1), MAX_LANES)?;
    }
    InvalidInput::unless_within("out", out, Uint128::zero(), MAX_LANE_LIMIT)?;
    InvalidInput::unless_within("home", home, MIN_HOME_LIMIT, MAX_LANE_LIMIT)?;
    let lane = match existing {
        Some(lane) => lane.with_limits(out, home, now)?,
        None => Lane::new(out, home, now),
    };
    save_lane(deps.storage, &channel, &token, &lane)?;
    let event = events::LaneSet { channel, token, out, home };
    Ok(Response::new().add_attribute("action", "set_lane").add_event(event))
}

/// Rejects any token other than USDM and XMS, so the bridge never calls an untrusted contract.
pub fn assert_bridged(storage: &dyn Storage, token: &Addr) -> Result<(), ContractError> {
    let config = CONFIG.load(storage)?;
    if *token == config.xms {
        return Ok(());
    }
    Ok(assert_token(token, &config.usdm)?)
}

/// Requires a connected channel, with no other open channel listed on its connection. Each channel
/// produces a different voucher denom on the counterparty.
fn assert_sole_channel_on_connection(storage: &dyn Storage, id: &str) -> Result<(), ContractError> {
    let channel = load_open_channel(storage, id)?;
    for (listed, _) in lane_keys(storage)? {
        let other = CHANNELS.load(storage, &listed)?;
        if listed != id && !other.closed && other.connection == channel.connection {
            return Err(ListError::duplicate("a listed channel on this connection", listed).into());
        }
    }
    Ok(())
}

fn load_open_channel(storage: &dyn Storage, id: &str) -> Result<Channel, ContractError> {
    let channel = CHANNELS.may_load(storage, id)?.filter(|channel| !channel.closed);
    channel.ok_or_else(|| ListError::not_found("connected channel", id).into())
}

pub fn pause(deps: DepsMut, env: &Env, sender: &Addr, switch: &Switch) -> Result<Response, ContractError> {
    let role = acting_role(deps.as_ref(), env, sender)?;
    load_open_channel(deps.storage, switch.channel())?;
    Ok(mars_access::pause_with_role(deps.storage, env, sender, role, &switch.to_string(), GUARDIAN_PAUSE)?)
}

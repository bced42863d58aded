use cosmwasm_std::{Addr, Deps, Env, IbcQuery, Order, PortIdResponse, StdResult, Uint128};
use cw_storage_plus::Bound;
use mars_access::tokens;
use mars_types::bridge::{
    ChannelResponse, ChannelsResponse, ConfigResponse, LaneResponse, LanesResponse, OwedEntry, OwedResponse,
    PortResponse, Switch, DEFAULT_LIMIT, MAX_LIMIT,
};
use mars_types::pause::PausesResponse;
use mars_types::{checked_address, Asset, InvariantsResponse};

use crate::error::ContractError;
use crate::lane::Lane;
use crate::state::{self, lane_keys, total_owed, Channel, Config, CHANNELS, CONFIG, LANES, OWED};

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    let Config { usdm, xms } = CONFIG.load(deps.storage)?;
    Ok(ConfigResponse { usdm, xms, guardian: mars_access::guardian(deps.storage)? })
}

pub fn port(deps: Deps) -> Result<PortResponse, ContractError> {
    let PortIdResponse { port_id, .. } = deps.querier.query(&IbcQuery::PortId {}.into())?;
    Ok(PortResponse { port_id })
}

pub fn channels(
    deps: Deps,
    start_after: Option<&str>,
    limit: Option<u32>,
) -> Result<ChannelsResponse, ContractError> {
    let after = start_after.map(Bound::exclusive);
    let channels =
        CHANNELS.range(deps.storage, after, None, Order::Ascending).take(page_size(limit)).map(|entry| {
            let (channel, Channel { connection, counterparty_port, counterparty_channel, closed }) = entry?;
            Ok(ChannelResponse { channel, connection, counterparty_port, counterparty_channel, closed })
        });
    Ok(ChannelsResponse { channels: channels.collect::<StdResult<_>>()? })
}

pub fn lanes(deps: Deps, env: &Env) -> Result<LanesResponse, ContractError> {
    let lanes =
        lane_keys(deps.storage)?.into_iter().map(|(channel, token)| lane_response(deps, env, channel, token));
    Ok(LanesResponse { lanes: lanes.collect::<Result<_, _>>()? })
}

pub fn lane(deps: Deps, env: &Env, channel: String, token: &str) -> Result<LaneResponse, ContractError> {
    lane_response(deps, env, channel, checked_address(deps.api, "token", token)?)
}

fn lane_response(deps: Deps, env: &Env, channel: String, token: Addr) -> Result<LaneResponse, ContractError> {
    let lane = state::lane(deps.storage, env.block.time.seconds(), &channel, &token)?;
    let Lane { outstanding, home_floor, out, home, .. } = lane;
    Ok(LaneResponse { channel, token, outstanding, out, home, home_floor })
}

/// Lists a token's unpaid refunds by owner, with their total.
pub fn owed(
    deps: Deps,
    token: &str,
    start_after: Option<String>,
    limit: Option<u32>,
) -> Result<OwedResponse, ContractError> {
    let token = checked_address(deps.api, "token", token)?;
    let after = start_after.map(|owner| checked_address(deps.api, "start_after", &owner)).transpose()?;
    let after = after.as_ref().map(Bound::exclusive);
    let owed = OWED.prefix(&token).range(deps.storage, after, None, Order::Ascending).take(page_size(limit));
    let owed = owed.map(|entry| entry.map(|(owner, amount)| OwedEntry { owner, amount }));
    Ok(OwedResponse { owed: owed.collect::<StdResult<_>>()?, total: total_owed(deps.storage, &token)? })
}

pub fn pauses(deps: Deps, env: &Env) -> Result<PausesResponse<Switch>, ContractError> {
    let mut channels: Vec<String> =
        lane_keys(deps.storage)?.into_iter().map(|(channel, _)| channel).collect();
    channels.dedup();
    let switches =
        channels.into_iter().flat_map(|channel| [Switch::Out(channel.clone()), Switch::Home(channel)]);
    Ok(mars_access::query_pauses(deps.storage, env, switches)?.without_cooldowns())
}

/// Checks that each token's balance covers its escrow and unpaid refunds.
pub fn invariants(deps: Deps, env: &Env) -> Result<InvariantsResponse, ContractError> {
    let Config { usdm, xms } = CONFIG.load(deps.storage)?;
    let lanes = lane_keys(deps.storage)?;
    let mut invariants = vec![];
    for (name, token) in [("usdm_out_and_owed_is_held", usdm), ("xms_out_and_owed_is_held", xms)] {
        let mut liabilities = total_owed(deps.storage, &token)?;
        for key in lanes.iter().filter(|(_, listed)| *listed == token) {
            let lane = LANES.may_load(deps.storage, (&key.0, &key.1))?;
            liabilities = liabilities.checked_add(lane.map_or(Uint128::zero(), |lane| lane.outstanding))?;
        }
        let asset = Asset::Cw20(token);
        invariants.push(tokens::held_invariant(
            deps.querier,
            &env.contract.address,
            &asset,
            name,
            liabilities,
        ));
    }
    Ok(invariants.into())
}

fn page_size(limit: Option<u32>) -> usize {
    usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX)
}

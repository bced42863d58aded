use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, StdResult, Storage, Uint128};
use cw_storage_plus::{Item, Map};
use mars_storage::PackedMap;
use mars_types::bridge::MAX_LANES;

use crate::error::ContractError;
use crate::lane::Lane;

/// Token addresses, fixed at instantiation.
#[cw_serde]
pub struct Config {
    pub usdm: Addr,
    pub xms: Addr,
}

/// A connected channel.
#[cw_serde]
pub struct Channel {
    pub connection: String,
    pub counterparty_port: String,
    pub counterparty_channel: String,
    /// Whether the counterparty has closed the channel.
    pub closed: bool,
}

pub const CONFIG: Item<Config> = Item::new("config");
/// Channels by ID. Anyone can open a channel, but transfers require the owner to list it.
pub const CHANNELS: Map<&str, Channel> = Map::new("channels");
/// Lanes by channel and token, at most `MAX_LANES`. Never removed, so inbound transfers always
/// remain possible.
pub const LANES: PackedMap<(&str, &Addr), Lane> = PackedMap::new("lanes");
/// Total of each lane's in-flight transfers, which await an acknowledgement or a timeout.
pub const PENDING: Map<(&str, &Addr), Uint128> = Map::new("pending");
/// Refunds that could not be paid, by token and owner.
pub const OWED: Map<(&Addr, &Addr), Uint128> = Map::new("owed");
/// Total unpaid refunds per token.
pub const TOTAL_OWED: Map<&Addr, Uint128> = Map::new("total_owed");

/// Loads a lane with its rate limits refilled up to `now`.
pub fn lane(storage: &dyn Storage, now: u64, channel: &str, token: &Addr) -> Result<Lane, ContractError> {
    let lane = stored_lane(storage, channel, token)?;
    let missing = || ContractError::NotListed { token: token.to_string(), channel: channel.into() };
    Ok(lane.ok_or_else(missing)?.refilled(now)?)
}

/// Loads a lane as stored, without refilling its rate limits.
pub fn stored_lane(storage: &dyn Storage, channel: &str, token: &Addr) -> StdResult<Option<Lane>> {
    let pending = PENDING.may_load(storage, (channel, token))?.unwrap_or_default();
    Ok(LANES.may_load(storage, (channel, token))?.map(|lane| Lane { pending, ..lane }))
}

pub fn save_lane(storage: &mut dyn Storage, channel: &str, token: &Addr, lane: &Lane) -> StdResult<()> {
    PENDING.save(storage, (channel, token), &lane.pending)?;
    LANES.save(storage, (channel, token), lane)
}

/// Channel and token of every lane.
pub fn lane_keys(storage: &dyn Storage) -> StdResult<Vec<(String, Addr)>> {
    LANES.keys_after(storage, None, MAX_LANES)
}

pub fn total_owed(storage: &dyn Storage, token: &Addr) -> StdResult<Uint128> {
    Ok(TOTAL_OWED.may_load(storage, token)?.unwrap_or_default())
}

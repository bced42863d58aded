use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, HexBinary, StdResult, Storage, Uint128};
use cw_storage_plus::{Item, Map};
use mars_math::{minus, plus};
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::vesting::Schedule;
use mars_types::ListError;

use crate::error::ContractError;

/// Addresses of the contracts that this one uses. They never change.
#[cw_serde]
pub struct Config {
    pub xms: Addr,
    pub vesting: Addr,
}

#[cw_serde]
pub struct Campaign {
    pub root: HexBinary,
    pub leaves: u32,
    /// Block times, seconds.
    pub start: u64,
    pub end: u64,
    /// If set, vesting holds the XMS.
    pub schedule: Option<Schedule>,
}

impl Campaign {
    /// Whether nobody can ever claim again. A pause that began before the end keeps a campaign alive.
    pub fn is_over(&self, storage: &dyn Storage, label: &str, now: u64) -> Result<bool, ContractError> {
        let switch = mars_control::load_switch(storage, label)?;
        let paused_in_time = switch.paused(now) && switch.pause.is_some_and(|pause| pause.since < self.end);
        Ok(now >= self.end && !paused_in_time)
    }
}

pub const CONFIG: Item<Config> = Item::new("config");
/// By label. Campaigns are kept after their end, so that labels are never reused for another list.
pub const CAMPAIGNS: Map<&str, Campaign> = Map::new("campaigns");
/// uxms not claimed yet, by label.
pub const LEFT: PackedMap<&str, u128> = PackedMap::new("left");
/// Claimed entries, one bit each, in records of 128, by label and number of the record.
pub const CLAIMED: PackedMap<(&str, u32), u128> = PackedMap::new("claimed");
/// `fixed` is the rest of the campaigns without a schedule.
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);

pub fn campaign(storage: &dyn Storage, label: &str) -> Result<Campaign, ContractError> {
    CAMPAIGNS.may_load(storage, label)?.ok_or_else(|| ListError::not_found("campaign", label).into())
}

pub fn left(storage: &dyn Storage, label: &str) -> StdResult<Uint128> {
    Ok(LEFT.may_load(storage, label)?.unwrap_or_default().into())
}

/// The record and the bit of an entry.
pub fn place(index: u32) -> (u32, u128) {
    (index / u128::BITS, 1u128.rotate_left(index % u128::BITS))
}

pub fn is_claimed(storage: &dyn Storage, label: &str, index: u32) -> StdResult<bool> {
    let (record, bit) = place(index);
    Ok(CLAIMED.may_load(storage, (label, record))?.unwrap_or_default() & bit != 0)
}

/// Adds XMS for a campaign without a schedule.
pub fn receive(storage: &mut dyn Storage, amount: Uint128) -> Result<(), ContractError> {
    let held = HELD.load(storage)?;
    Ok(HELD.save(storage, &Held { fixed: plus(held.fixed, amount.u128())?, ..held })?)
}

/// Subtracts XMS paid by such a campaign.
pub fn spend(storage: &mut dyn Storage, amount: Uint128) -> Result<(), ContractError> {
    let held = HELD.load(storage)?;
    Ok(HELD.save(storage, &Held { fixed: minus(held.fixed, amount.u128())?, ..held })?)
}

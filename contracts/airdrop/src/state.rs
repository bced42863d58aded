use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, HexBinary, StdResult, Storage, Uint128};
use cw_storage_plus::{Item, Map};
use mars_math::{minus, plus};
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::vesting::Schedule;
use mars_types::ListError;

use crate::error::ContractError;

/// Contract addresses, fixed at instantiation.
#[cw_serde]
pub struct Config {
    pub xms: Addr,
    pub vesting: Addr,
}

#[cw_serde]
pub struct Campaign {
    pub root: HexBinary,
    pub leaves: u32,
    /// Start of the claim window, in Unix seconds.
    pub start: u64,
    /// End of the claim window (exclusive), in Unix seconds.
    pub end: u64,
    /// Vesting schedule. If set, the vesting contract holds the XMS.
    pub schedule: Option<Schedule>,
}

impl Campaign {
    /// Whether the campaign has permanently ended. A pause that began before the deadline keeps it from
    /// expiring.
    pub fn is_over(&self, storage: &dyn Storage, label: &str, now: u64) -> Result<bool, ContractError> {
        let switch = mars_access::load_switch(storage, label)?;
        let paused_before_end =
            switch.paused(now) && switch.pause.is_some_and(|pause| pause.since < self.end);
        Ok(now >= self.end && !paused_before_end)
    }
}

pub const CONFIG: Item<Config> = Item::new("config");
/// Campaigns, by label. Ended campaigns are retained so that a label cannot be reused.
pub const CAMPAIGNS: Map<&str, Campaign> = Map::new("campaigns");
/// Unclaimed balance in uxms, by campaign label.
pub const LEFT: PackedMap<&str, u128> = PackedMap::new("left");
/// Claim bitmap in 128-bit words, by campaign label and word index.
pub const CLAIMED: PackedMap<(&str, u32), u128> = PackedMap::new("claimed");
/// Non-circulating XMS. `fixed` is the unclaimed balance of all non-vesting campaigns.
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);

pub fn campaign(storage: &dyn Storage, label: &str) -> Result<Campaign, ContractError> {
    CAMPAIGNS.may_load(storage, label)?.ok_or_else(|| ListError::not_found("campaign", label).into())
}

/// Returns a campaign's unclaimed balance, in uxms.
pub fn left(storage: &dyn Storage, label: &str) -> StdResult<Uint128> {
    Ok(LEFT.may_load(storage, label)?.unwrap_or_default().into())
}

/// The word index and bit mask for a recipient in the claim bitmap.
pub fn place(index: u32) -> (u32, u128) {
    (index / u128::BITS, 1u128.rotate_left(index % u128::BITS))
}

pub fn is_claimed(storage: &dyn Storage, label: &str, index: u32) -> StdResult<bool> {
    let (word, bit) = place(index);
    Ok(CLAIMED.may_load(storage, (label, word))?.unwrap_or_default() & bit != 0)
}

/// Records XMS received for a non-vesting campaign.
pub fn receive(storage: &mut dyn Storage, amount: Uint128) -> Result<(), ContractError> {
    let held = HELD.load(storage)?;
    Ok(HELD.save(storage, &Held { fixed: plus(held.fixed, amount.u128())?, ..held })?)
}

/// Records XMS paid out by a non-vesting campaign.
pub fn spend(storage: &mut dyn Storage, amount: Uint128) -> Result<(), ContractError> {
    let held = HELD.load(storage)?;
    Ok(HELD.save(storage, &Held { fixed: minus(held.fixed, amount.u128())?, ..held })?)
}

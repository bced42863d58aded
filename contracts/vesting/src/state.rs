use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Uint128};
use cw_storage_plus::{Item, Map};
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::vesting::{Grantor, Schedule};
use mars_votes::{Electorate, Votes};
use serde::{Deserialize, Serialize};

use crate::account::Account;

/// Contract-wide totals.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub struct Totals {
    /// Total owed to beneficiaries, vested and unvested, in uxms. Equals the total voting power.
    pub owed: u128,
    /// Block height at which `owed` last changed. Earlier values are checkpointed.
    pub owed_since: u64,
    /// Block time of the launch.
    pub launched: Option<u64>,
}

/// A vesting schedule and the XMS available for grants on it.
#[cw_serde]
pub struct Plan {
    pub schedule: Schedule,
    /// Total funding net of withdrawals, in uxms.
    pub funded: Uint128,
    /// XMS assigned to accounts, in uxms.
    pub assigned: Uint128,
}

/// Conditions under which a transfer offer is valid.
#[cw_serde]
pub struct OfferLimits {
    /// Expiry time, in Unix seconds.
    pub expires: u64,
    /// The account's balance at the time of the offer, in uxms.
    pub max: Uint128,
}

pub const XMS: Item<Addr> = Item::new("xms");
/// Authorized grantors, at most `MAX_GRANTORS`.
pub const GRANTORS: Item<Vec<Grantor>> = Item::new("grantors");
pub const TOTALS: PackedItem<Totals> = PackedItem::new("books");
/// Non-circulating XMS. `fixed` is the unassigned amount.
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);
/// Plans by grantor and name.
pub const PLANS: Map<(&Addr, &str), Plan> = Map::new("plans");
/// Schedules of active plans, at most `MAX_PLANS`.
pub const RUNNING: Item<Vec<Schedule>> = Item::new("running");
/// Vesting balances by beneficiary. Empty accounts are deleted.
pub const ACCOUNTS: PackedMap<&Addr, Account> = PackedMap::new("account");
/// Voting power by account.
pub const VOTERS: Electorate<Votes> = Electorate::new("voter", "power");
/// Transfer offers: current beneficiary → proposed beneficiary.
pub const OFFERS: Map<&Addr, Addr> = Map::new("offers");
/// Expiry and maximum amount of each offer, by current beneficiary.
pub const OFFER_LIMITS: Map<&Addr, OfferLimits> = Map::new("offer_limits");
/// Fallback limits for offers made before 0.16.0.
pub const LEGACY_OFFER_LIMITS: Item<OfferLimits> = Item::new("former_offer_limits");

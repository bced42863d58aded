use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Uint128};
use cw_storage_plus::{Item, Map};
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::vesting::{Grantor, Schedule};
use mars_votes::{Electorate, Votes};
use serde::{Deserialize, Serialize};

use crate::account::Account;

/// Totals that change with most messages.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub struct Books {
    /// uxms of all accounts, released or not. All of them carry votes.
    pub owed: u128,
    /// Block height at which `owed` last changed. Earlier values are in the history.
    pub owed_since: u64,
    /// Block time of the launch.
    pub launched: Option<u64>,
}

/// XMS that its grantor can assign.
#[cw_serde]
pub struct Plan {
    pub schedule: Schedule,
    /// uxms funded, without those withdrawn.
    pub funded: Uint128,
    /// uxms assigned to accounts.
    pub assigned: Uint128,
}

/// When an offer can be accepted.
#[cw_serde]
pub struct OfferLimits {
    /// First block time at which it has expired.
    pub expires: u64,
    /// uxms that the account had when it made the offer.
    pub max: Uint128,
}

pub const XMS: Item<Addr> = Item::new("xms");
/// At most `MAX_GRANTORS`.
pub const GRANTORS: Item<Vec<Grantor>> = Item::new("grantors");
pub const BOOKS: PackedItem<Books> = PackedItem::new("books");
/// Non-circulating XMS. `fixed` is what is not assigned.
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);
/// By grantor and name.
pub const PLANS: Map<(&Addr, &str), Plan> = Map::new("plans");
/// Schedules of unfinished plans, at most `MAX_PLANS`.
pub const RUNNING: Item<Vec<Schedule>> = Item::new("running");
/// Only accounts with XMS.
pub const ACCOUNTS: PackedMap<&Addr, Account> = PackedMap::new("account");
/// Votes of the XMS here, by account.
pub const VOTERS: Electorate<Votes> = Electorate::new("voter", "power");
/// Offers: owner → account that can accept.
pub const OFFERS: Map<&Addr, Addr> = Map::new("offers");
/// Limits of the offers, by owner.
pub const OFFER_LIMITS: Map<&Addr, OfferLimits> = Map::new("offer_limits");
/// Limits of all offers made before 0.16.0, which have none of their own.
pub const FORMER_OFFER_LIMITS: Item<OfferLimits> = Item::new("former_offer_limits");

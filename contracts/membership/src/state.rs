use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Timestamp};
use cw20::Expiration;
use cw_storage_plus::{Item, Map};
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::membership::{Boosts, Drop};
use serde::{Deserialize, Serialize};

/// Addresses of the contracts that this one uses. They never change.
#[cw_serde]
pub struct Config {
    pub usdm: Addr,
    pub xms: Addr,
    pub fee_collector: Addr,
}

/// Tokens of a drop.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Counts {
    pub minted: u32,
    /// Minted and not burned.
    pub alive: u32,
}

/// Tokens of a drop that an account has minted.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Minted {
    pub from_list: u32,
    pub in_sale: u32,
}

/// The last reward of a drop.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Round {
    /// From 1.
    pub number: u32,
    /// uxms per token.
    pub each: u128,
    /// Last block time at which it can be claimed.
    pub until: u64,
    /// uxms not claimed yet.
    pub left: u128,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Token {
    pub owner: Addr,
    pub drop: u32,
    /// Number in the drop, from 1.
    pub number: u32,
    pub level: u8,
    pub worn: bool,
    pub last_wearer: Option<Addr>,
    /// Last round of rewards that does not wait for it.
    pub round: u32,
    /// At most `MAX_APPROVALS`.
    pub approvals: Vec<(Addr, Expiration)>,
}

/// A token that is worn.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Slot {
    pub token: u64,
    /// Boost as of the time when it was put on, or of the last `tell`.
    pub bps: u16,
}

/// What an account wears.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Worn {
    /// In the order of the classes.
    pub slots: [Option<Slot>; 3],
    /// A listener has not been told that something was taken off.
    pub behind: bool,
}

pub const CONFIG: Item<Config> = Item::new("config");
pub const BOOSTS: Item<Boosts> = Item::new("boosts");
/// At most `MAX_LISTENERS`.
pub const LISTENERS: Item<Vec<Addr>> = Item::new("listeners");
/// Number of drops; they are numbered from 1.
pub const DROP_COUNT: Item<u32> = Item::new("drop_count");
/// Without the art, which only pictures need, and without the paused time after [`POSTPONED_UNTIL`].
pub const DROPS: Map<u32, Drop> = Map::new("drop");
/// Block time, seconds. Paused time before it has been added to the stored drops.
pub const POSTPONED_UNTIL: Item<u64> = Item::new("postponed_until");
/// When the code that describes the collection was installed.
pub const UPDATED_AT: Item<Timestamp> = Item::new("updated_at");
pub const ART: Map<u32, String> = Map::new("art");
pub const COUNTS: PackedMap<u32, Counts> = PackedMap::new("counts");
pub const ROUNDS: PackedMap<u32, Round> = PackedMap::new("round");
pub const MINTED: PackedMap<(u32, &Addr), Minted> = PackedMap::new("minted");
/// Id of the last token.
pub const LAST_TOKEN: PackedItem<u64> = PackedItem::new("last_token");
pub const TOKENS: PackedMap<u64, Token> = PackedMap::new("token");
/// Owner and id of every token.
pub const OWNED: PackedMap<(&Addr, u64), bool> = PackedMap::new("owned");
/// Owner and account that may transfer all of the owner's tokens.
pub const OPERATORS: Map<(&Addr, &Addr), Expiration> = Map::new("operator");
pub const WORN: PackedMap<&Addr, Worn> = PackedMap::new("worn");
/// Rewards that have not been claimed.
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);

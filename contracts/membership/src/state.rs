use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Timestamp};
use cw20::Expiration;
use cw_storage_plus::{Item, Map};
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::membership::{Boosts, Drop};
use serde::{Deserialize, Serialize};

/// Contract addresses, fixed at instantiation.
#[cw_serde]
pub struct Config {
    pub usdm: Addr,
    pub xms: Addr,
    pub fee_collector: Addr,
}

/// Token counts for a drop.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Counts {
    pub minted: u32,
    /// Current supply: tokens minted and not burned.
    pub alive: u32,
}

/// An account's mint counts for one drop.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Minted {
    /// Tokens minted through the allowlist.
    pub from_list: u32,
    /// Tokens minted in the public sale.
    pub in_sale: u32,
}

/// A drop's latest reward round.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Round {
    /// Round number, starting at 1.
    pub number: u32,
    /// Reward per token, in uxms.
    pub each: u128,
    /// Claim deadline (inclusive), in Unix seconds.
    pub until: u64,
    /// Unclaimed balance, in uxms.
    pub left: u128,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Token {
    pub owner: Addr,
    pub drop: u32,
    /// Serial number within the drop, starting at 1.
    pub number: u32,
    pub level: u8,
    pub worn: bool,
    pub last_wearer: Option<Addr>,
    /// The latest reward round that this token has claimed or is ineligible for.
    pub round: u32,
    /// Approved spenders, at most `MAX_APPROVALS`.
    pub approvals: Vec<(Addr, Expiration)>,
}

/// An equipped token.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Slot {
    pub token: u64,
    /// Boost in basis points, as of the latest `Wear` or `Tell` message.
    pub bps: u16,
}

/// An account's equipped tokens.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Worn {
    /// One slot per token class.
    pub slots: [Option<Slot>; 3],
    /// Whether a listener is out of sync because a `TakeOff` notification failed.
    pub behind: bool,
}

pub const CONFIG: Item<Config> = Item::new("config");
pub const BOOSTS: Item<Boosts> = Item::new("boosts");
/// Contracts notified of boost changes, at most `MAX_LISTENERS`.
pub const LISTENERS: Item<Vec<Addr>> = Item::new("listeners");
/// Number of drops; they are numbered from 1.
pub const DROP_COUNT: Item<u32> = Item::new("drop_count");
/// Drops, by id. Excludes the artwork and any pause extension after [`PAUSES_APPLIED_UNTIL`].
pub const DROPS: Map<u32, Drop> = Map::new("drop");
/// Time up to which pauses have been applied to the stored drops, in Unix seconds.
pub const PAUSES_APPLIED_UNTIL: Item<u64> = Item::new("postponed_until");
/// When the contract was instantiated or last migrated.
pub const UPDATED_AT: Item<Timestamp> = Item::new("updated_at");
pub const ART: Map<u32, String> = Map::new("art");
pub const COUNTS: PackedMap<u32, Counts> = PackedMap::new("counts");
pub const ROUNDS: PackedMap<u32, Round> = PackedMap::new("round");
pub const MINTED: PackedMap<(u32, &Addr), Minted> = PackedMap::new("minted");
/// Id of the most recently minted token.
pub const LAST_TOKEN: PackedItem<u64> = PackedItem::new("last_token");
pub const TOKENS: PackedMap<u64, Token> = PackedMap::new("token");
/// Index of token ids by owner.
pub const OWNED: PackedMap<(&Addr, u64), bool> = PackedMap::new("owned");
/// Operator approvals, by owner and operator.
pub const OPERATORS: Map<(&Addr, &Addr), Expiration> = Map::new("operator");
/// Equipped tokens, by account.
pub const WORN: PackedMap<&Addr, Worn> = PackedMap::new("worn");
/// Total unclaimed XMS rewards, reported as non-circulating.
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);

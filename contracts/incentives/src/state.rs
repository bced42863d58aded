use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, StdResult, Storage};
use cw_storage_plus::Item;
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::incentives::Params;
use mars_types::stream::Stream;
use serde::{Deserialize, Serialize};

/// Addresses of the contracts that this one uses. They never change.
#[cw_serde]
pub struct Config {
    pub xms: Addr,
    pub swap: Addr,
    pub oracle: Addr,
    pub vesting: Addr,
}

/// Terms of a pool, changed only by the owner.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Terms {
    pub lp_token: Addr,
    pub weight: u16,
}

/// State of a pool, read and written once per message. Kept when the pool is removed from the list, for
/// rewards not harvested yet.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Pool {
    /// Staked LP units.
    pub staked: u128,
    /// Minimum staked LP units for rewards.
    pub min_staked: u128,
    /// Reward per LP unit staked since the beginning, × 10^18.
    pub index: u128,
    pub stream: Stream,
    /// Block time up to which the stream is distributed.
    pub updated: u64,
    /// Distributed but not harvested, uxms.
    pub unclaimed: u128,
    /// Sum of what boosts add to stakes, LP units.
    pub bonus: u128,
}

/// A pool as stored until 0.3.0, before there were boosts.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct FormerPool {
    pub staked: u128,
    pub min_staked: u128,
    pub index: u128,
    pub stream: Stream,
    pub updated: u64,
    pub unclaimed: u128,
}

impl From<FormerPool> for Pool {
    fn from(former: FormerPool) -> Self {
        let FormerPool { staked, min_staked, index, stream, updated, unclaimed } = former;
        Self { staked, min_staked, index, stream, updated, unclaimed, bonus: 0 }
    }
}

/// One account in one pool.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Stake {
    /// LP units.
    pub lp: u128,
    /// Index of the pool up to which `owed` is calculated.
    pub index: u128,
    /// Rewards not harvested, uxms.
    pub owed: u128,
    /// What the account's boost adds to `lp`.
    pub extra: u128,
}

/// A stake as stored until 0.3.0.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct FormerStake {
    pub lp: u128,
    pub index: u128,
    pub owed: u128,
}

impl From<FormerStake> for Stake {
    fn from(former: FormerStake) -> Self {
        let FormerStake { lp, index, owed } = former;
        Self { lp, index, owed, extra: 0 }
    }
}

/// XMS not in a stream, uxms.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Budgets {
    /// For liquidity: the remainder of the last allocation, which is everything while no pool has weight.
    pub spare: u128,
    /// For trades, not allocated to a day yet.
    pub trades: u128,
    /// Allocated to days, but not claimed yet.
    pub granted: u128,
}

pub const CONFIG: Item<Config> = Item::new("config");
pub const PARAMS: Item<Params> = Item::new("params");
/// Ids of the listed pools, at most `MAX_POOLS`.
pub const LISTED: PackedItem<Vec<u32>> = PackedItem::new("listed");
/// Terms of the pools, kept when one is removed from the list.
pub const TERMS: PackedMap<u32, Terms> = PackedMap::new("terms");
/// LP token of a listed pool → its id.
pub const POOL_OF: PackedMap<&Addr, u32> = PackedMap::new("pool_of");
pub const POOLS: PackedMap<u32, Pool> = PackedMap::new("pool");
pub const STAKES: PackedMap<(u32, &Addr), Stake> = PackedMap::new("stake");
/// Boosts in bp.
pub const BOOSTS: PackedMap<&Addr, u16> = PackedMap::new("boost");
pub const BUDGETS: PackedItem<Budgets> = PackedItem::new("budgets");
/// `fixed` is the spare budget and that for trades. The lines are the streams, in the order of `LISTED`.
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);
/// Day → uxms for its trades, determined by the first claim.
pub const GRANTS: PackedMap<u32, u128> = PackedMap::new("grant");
/// Accounts that have claimed a day.
pub const CLAIMED: PackedMap<(u32, &Addr), bool> = PackedMap::new("claimed");

/// Ids of the pools that can have stakes: the listed ones in their order, then those that the owner removed.
pub fn pools_with_stakes(storage: &dyn Storage) -> StdResult<Vec<u32>> {
    let listed = LISTED.load(storage)?;
    let mut removed = TERMS.keys_after(storage, None, usize::MAX)?;
    removed.retain(|id| !listed.contains(id));
    Ok([listed, removed].concat())
}

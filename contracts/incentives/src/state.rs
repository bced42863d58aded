use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, StdResult, Storage};
use cw_storage_plus::Item;
use mars_storage::{PackedItem, PackedMap};
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::incentives::Params;
use mars_types::stream::Stream;
use serde::{Deserialize, Serialize};

/// Contract addresses, fixed at instantiation.
#[cw_serde]
pub struct Config {
    pub xms: Addr,
    pub swap: Addr,
    pub oracle: Addr,
    pub vesting: Addr,
}

/// A pool's settings, which only the owner can change.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Terms {
    pub lp_token: Addr,
    pub weight: u16,
}

/// Pool state, read and written once per message. Kept after delisting so that pending rewards can
/// still be harvested.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Pool {
    /// Staked LP units.
    pub staked: u128,
    /// Minimum total stake for rewards to accrue, in LP units.
    pub min_staked: u128,
    /// Cumulative reward per staked LP unit, scaled by 10^18.
    pub index: u128,
    pub stream: Stream,
    /// Block time of the last reward accrual.
    pub updated: u64,
    /// Accrued but unharvested rewards, in uxms.
    pub unclaimed: u128,
    /// Total reward weight added by boosts, in LP units.
    pub bonus: u128,
}

/// Legacy pool storage layout, used until 0.3.0, before boosts were added.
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

/// An account's stake in one pool.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Stake {
    /// Staked LP tokens, in base units.
    pub lp: u128,
    /// The pool's reward index when `owed` was last updated.
    pub index: u128,
    /// Pending rewards, in uxms.
    pub owed: u128,
    /// Extra reward weight from the account's boost, in LP units.
    pub extra: u128,
}

/// Legacy stake storage layout, used until 0.3.0.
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

/// Reward funds held outside the pools' streams, in uxms.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Budgets {
    /// Unallocated liquidity mining budget. Holds the entire budget while all pool weights are
    /// zero.
    pub spare: u128,
    /// Unallocated trading reward budget.
    pub trades: u128,
    /// Finalized but unclaimed trading rewards.
    pub granted: u128,
}

pub const CONFIG: Item<Config> = Item::new("config");
pub const PARAMS: Item<Params> = Item::new("params");
/// IDs of the listed pools, at most `MAX_POOLS`.
pub const LISTED: PackedItem<Vec<u32>> = PackedItem::new("listed");
/// Pool settings by ID, kept after delisting.
pub const TERMS: PackedMap<u32, Terms> = PackedMap::new("terms");
/// IDs of the listed pools, by LP token address.
pub const POOL_OF: PackedMap<&Addr, u32> = PackedMap::new("pool_of");
pub const POOLS: PackedMap<u32, Pool> = PackedMap::new("pool");
pub const STAKES: PackedMap<(u32, &Addr), Stake> = PackedMap::new("stake");
/// Each account's membership boost, in basis points.
pub const BOOSTS: PackedMap<&Addr, u16> = PackedMap::new("boost");
pub const BUDGETS: PackedItem<Budgets> = PackedItem::new("budgets");
/// Non-circulating XMS. `fixed` is the sum of the unallocated budgets, and `lines` holds the
/// streams in `LISTED` order.
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);
/// Day number → total trading rewards in uxms, finalized by the first claim.
pub const GRANTS: PackedMap<u32, u128> = PackedMap::new("grant");
/// Records which accounts have claimed each day's trading rewards.
pub const CLAIMED: PackedMap<(u32, &Addr), bool> = PackedMap::new("claimed");

/// IDs of all pools that may hold stakes: listed pools in order, then delisted ones.
pub fn pools_with_stakes(storage: &dyn Storage) -> StdResult<Vec<u32>> {
    let listed = LISTED.load(storage)?;
    let mut removed = TERMS.keys_after(storage, None, usize::MAX)?;
    removed.retain(|id| !listed.contains(id));
    Ok([listed, removed].concat())
}

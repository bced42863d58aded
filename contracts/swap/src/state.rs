use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, HexBinary, StdResult, Storage, Uint128};
use cw_storage_plus::{Item, Map};
use mars_storage::PackedMap;
use mars_types::swap::{Fee, Params, Ramp};
use mars_types::{Asset, AssetAmount, Bps, ListError};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;
use crate::liquidity::{Liquidity, WINDOW};

#[cw_serde]
pub struct Config {
    pub fee_collector: Addr,
    pub lp_code_id: u64,
    /// Checksum of the LP token's code, which determines the addresses of LP tokens.
    pub lp_checksum: HexBinary,
    pub creation_fee: Option<AssetAmount>,
    pub pauser: Option<Addr>,
}

/// A pool's configuration: curve type, assets and fee.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct Terms {
    pub kind: Kind,
    /// The pool's assets. The first is the base, whose price in each of the others is recorded in the price
    /// history.
    pub assets: Vec<Asset>,
    pub decimals: Vec<u8>,
    pub fee: Fee,
}

#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub enum Kind {
    ConstantProduct,
    Stable {
        ramp: Ramp,
        /// Maximum share of each asset in the pool, in bp.
        share_limits: Vec<Bps>,
    },
}

/// A pool's trading state: reserves, accrued fees and price accumulators. Read and written once per swap.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct Book {
    /// Current reserve of each asset, in base units.
    pub reserves: Vec<u128>,
    /// Uncollected protocol fees per asset, in base units. Not included in the reserves.
    pub owed: Vec<u128>,
    /// Reserves at the start of the block in which they were last updated.
    pub before: Vec<u128>,
    /// Time of the last reserve update, in Unix seconds.
    pub changed: u64,
    /// One cumulative price series per quote asset.
    pub series: Vec<Series>,
    /// Cursor of the short-term price history, sampled at most every 15 seconds.
    pub fast: Ring,
    /// Cursor of the long-term price history, sampled at most every 15 minutes.
    pub slow: Ring,
}

/// Stored pool state, with the data needed to reconstruct it as of the previous block.
#[derive(Serialize, Deserialize)]
pub(crate) struct StoredPoolState {
    pub book: Book,
    /// Seconds between the last two blocks that updated the pool; 0 if there has been only one.
    pub idle: u64,
    /// Average liquidity as of the last update. `None` if the pool was last updated before version 0.16.0.
    pub average: Option<Liquidity>,
}

/// Reads the format used up to 0.15.0. Records are upgraded on their next write.
impl From<(Book, u64)> for StoredPoolState {
    fn from((book, idle): (Book, u64)) -> Self {
        Self { book, idle, average: None }
    }
}

/// Reads the format used up to 0.10.0.
impl From<Book> for StoredPoolState {
    fn from(book: Book) -> Self {
        (book, 0).into()
    }
}

/// TWAP accumulator for the price of the base asset in one quote asset.
#[derive(Serialize, Deserialize, Clone, Copy, Debug, PartialEq, Default)]
pub struct Series {
    /// Sum of price × seconds up to the pool's last update, with 18 decimals.
    pub cumulative: u128,
    /// Most recently accumulated price, or 0 if there is none yet.
    pub last: u128,
}

/// Write cursor of a ring buffer.
#[derive(Serialize, Deserialize, Clone, Copy, Debug, PartialEq, Default)]
pub struct Ring {
    /// Total number of observations written.
    pub count: u32,
    /// Time of the latest observation, in Unix seconds.
    pub time: u64,
}

/// A price observation: the cumulative prices at a given time.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct Record {
    pub time: u64,
    pub cumulative: Vec<u128>,
}

/// State of the LP token, written when liquidity changes.
#[derive(Serialize, Deserialize, Clone, Debug, PartialEq)]
pub struct Shares {
    pub token: Addr,
    /// LP token supply, in base units, including the permanently locked amount.
    pub supply: u128,
    /// LP supply at the start of the block in which it was last updated.
    pub before: u128,
    /// Time of the last LP supply update, in Unix seconds.
    pub changed: u64,
    /// Time of the first deposit, in Unix seconds, or 0 if there has been none.
    pub opened: u64,
    /// Average LP supply as of the last update. Seeds the average liquidity of pools that predate version
    /// 0.16.0.
    pub average: u128,
}

impl Shares {
    /// Sets the LP supply. The first call in a block also updates the average and snapshots the old supply.
    pub fn set_supply(&mut self, supply: u128, now: u64) -> Result<(), ContractError> {
        if now > self.changed {
            self.average = self.average_until(now)?;
            self.before = self.supply;
            self.changed = now;
        }
        self.supply = supply;
        Ok(())
    }

    /// The average supply as of the end of the previous block.
    pub fn average_until(&self, now: u64) -> Result<u128, ContractError> {
        let elapsed = now.saturating_sub(self.changed);
        Ok(mars_math::follow(self.average, self.supply, elapsed, WINDOW)?)
    }
}

/// The 0.1.0 format. Records are upgraded on their next write.
#[derive(Deserialize)]
struct LegacyShares {
    token: Addr,
    supply: u128,
    before: u128,
    changed: u64,
    opened: u64,
}

impl From<LegacyShares> for Shares {
    fn from(legacy: LegacyShares) -> Self {
        let LegacyShares { token, supply, before, changed, opened } = legacy;
        Self { token, supply, before, changed, opened, average: supply }
    }
}

pub const CONFIG: Item<Config> = Item::new("config");
/// The farm contract, which is notified when LP tokens are minted to it on a provider's behalf.
pub const FARM: Item<Addr> = Item::new("farm");
pub const PARAMS: Item<Params> = Item::new("params");
/// Number of pools; their ids start at 1.
pub const POOLS: Item<u32> = Item::new("pools");
/// Pool ids, indexed by pool type and assets.
pub const POOL_OF: Map<&str, u32> = Map::new("pool_of");
/// Native denom → decimals.
pub const NATIVES: Map<&str, u8> = Map::new("natives");

// Per-pool storage. Namespaces are a single letter to save gas, since they prefix every key.
const TERMS: PackedMap<u32, Terms> = PackedMap::new("t");
const POOL_STATES: PackedMap<u32, StoredPoolState> = PackedMap::new("b");
const SHARES: PackedMap<u32, Shares> = PackedMap::new("s");
/// The account allowed to make the first deposit into each reserved pool.
pub const OPENERS: PackedMap<u32, Addr> = PackedMap::new("o");
/// Reward-eligible pool → index of its dollar-pegged asset.
pub const DOLLARS: PackedMap<u32, u8> = PackedMap::new("d");
/// Reward-eligible fees by day and account, in µUSD. The empty account key holds the daily total.
pub const MINED: PackedMap<(u32, &[u8]), u128> = PackedMap::new("m");
/// Price observations, keyed by pool id and a `u16` that packs the ring buffer id and slot index.
pub const POINTS: PackedMap<(u32, u16), Record> = PackedMap::new("p");

/// Loads a pool's configuration.
pub fn terms(storage: &dyn Storage, pool: u32) -> Result<Terms, ContractError> {
    TERMS.may_load(storage, pool)?.ok_or_else(|| ListError::not_found("pool", pool).into())
}

pub fn save_terms(storage: &mut dyn Storage, pool: u32, terms: &Terms) -> StdResult<()> {
    TERMS.save(storage, pool, terms)
}

/// Loads a pool's LP token state.
pub fn shares(storage: &dyn Storage, pool: u32) -> Result<Shares, ContractError> {
    let shares = SHARES.may_load_since::<LegacyShares>(storage, pool)?;
    shares.ok_or_else(|| ListError::not_found("pool", pool).into())
}

pub fn save_shares(storage: &mut dyn Storage, pool: u32, shares: &Shares) -> StdResult<()> {
    SHARES.save(storage, pool, shares)
}

/// Loads a pool's trading state; none until the pool has liquidity.
pub fn book(storage: &dyn Storage, pool: u32) -> StdResult<Option<Book>> {
    Ok(load_pool_state(storage, pool)?.map(|stored| stored.book))
}

/// Saves a pool's trading state. Use only when the reserves are unchanged.
pub fn save_book(storage: &mut dyn Storage, pool: u32, book: &Book) -> StdResult<()> {
    let (idle, average) =
        load_pool_state(storage, pool)?.map_or((0, None), |stored| (stored.idle, stored.average));
    save_pool_state(storage, pool, &StoredPoolState { book: book.clone(), idle, average })
}

pub(crate) fn load_pool_state(storage: &dyn Storage, pool: u32) -> StdResult<Option<StoredPoolState>> {
    POOL_STATES
        .may_load_since::<(Book, u64)>(storage, pool)
        .or_else(|_| POOL_STATES.may_load_since::<Book>(storage, pool))
}

pub(crate) fn save_pool_state(
    storage: &mut dyn Storage,
    pool: u32,
    stored: &StoredPoolState,
) -> StdResult<()> {
    POOL_STATES.save(storage, pool, stored)
}

/// Converts raw amounts to `Uint128`.
pub fn uints(amounts: &[u128]) -> Vec<Uint128> {
    amounts.iter().copied().map(Uint128::new).collect()
}

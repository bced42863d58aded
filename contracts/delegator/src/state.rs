use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, StdResult, Storage, Uint128};
use cw_storage_plus::{Item, Map};
use mars_storage::PackedItem;
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::delegator::{ChainVote, Venue};
use mars_types::Asset;

/// Contract configuration, immutable after instantiation.
#[cw_serde]
pub struct Config {
    pub treasury: Addr,
    pub usdm: Addr,
    pub xms: Addr,
    pub asset: Asset,
    pub home: Addr,
    pub venue: Venue,
}

impl Config {
    pub fn belongs_to_treasury(&self) -> bool {
        self.home == self.treasury
    }

    /// Whether this contract stakes the DAO's own funds, rather than the treasury's, with
    /// validators.
    pub fn delegates_dao_funds(&self) -> bool {
        matches!(self.venue, Venue::Chain {}) && !self.belongs_to_treasury()
    }

    pub fn delegates_xms(&self) -> bool {
        self.delegates_dao_funds() && matches!(&self.asset, Asset::Cw20(token) if *token == self.xms)
    }
}

#[cw_serde]
pub struct Decision {
    pub option: ChainVote,
    pub cast: bool,
}

/// Staking totals, in base units of the staked asset.
#[cw_serde]
#[derive(Default)]
pub struct Totals {
    /// Total stake as of the last stake, unstake or claim.
    pub staked: Uint128,
    /// Unstaked funds and proposal deposits not yet returned to the `home` address. Tracked here
    /// because contracts cannot query unbonding entries.
    pub returning: Uint128,
}

impl Totals {
    pub fn load(storage: &dyn Storage) -> StdResult<Self> {
        TOTALS.load(storage)
    }

    /// Saves the totals and the non-circulating XMS record, so that the treasury sees the correct
    /// circulating supply in the same block.
    pub fn save(&self, storage: &mut dyn Storage, config: &Config) -> StdResult<()> {
        let fixed = if config.delegates_xms() { self.staked.checked_add(self.returning)?.u128() } else { 0 };
        HELD.save(storage, &Held { fixed, ..Held::default() })?;
        TOTALS.save(storage, self)
    }
}

pub const CONFIG: Item<Config> = Item::new("config");
const TOTALS: Item<Totals> = Item::new("books");
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);
/// The owner's voting decisions, by external proposal ID.
pub const DECISIONS: Map<u64, Decision> = Map::new("decisions");

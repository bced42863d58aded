use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, StdResult, Storage, Uint128};
use cw_storage_plus::{Item, Map};
use mars_storage::PackedItem;
use mars_types::circulating::{Held, HELD_KEY};
use mars_types::delegator::{ChainVote, Venue};
use mars_types::Asset;

/// Immutable after instantiation.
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

    pub fn is_bond(&self) -> bool {
        matches!(self.venue, Venue::Chain {}) && !self.belongs_to_treasury()
    }

    pub fn bonds_xms(&self) -> bool {
        self.is_bond() && matches!(&self.asset, Asset::Cw20(token) if *token == self.xms)
    }
}

#[cw_serde]
pub struct Decision {
    pub option: ChainVote,
    pub cast: bool,
}

/// In units of the asset.
#[cw_serde]
#[derive(Default)]
pub struct Totals {
    /// As of the last message that queried the venue.
    pub staked: Uint128,
    /// Unstaked or deposited, and not returned yet. Tracked here because contracts cannot query unbonding entries.
    pub returning: Uint128,
}

impl Totals {
    pub fn load(storage: &dyn Storage) -> StdResult<Self> {
        TOTALS.load(storage)
    }

    /// Also writes the record that the treasury reads, so that the circulating supply is right in the same block.
    pub fn save(&self, storage: &mut dyn Storage, config: &Config) -> StdResult<()> {
        let fixed = if config.bonds_xms() { self.staked.checked_add(self.returning)?.u128() } else { 0 };
        HELD.save(storage, &Held { fixed, ..Held::default() })?;
        TOTALS.save(storage, self)
    }
}

pub const CONFIG: Item<Config> = Item::new("config");
const TOTALS: Item<Totals> = Item::new("books");
pub const HELD: PackedItem<Held> = PackedItem::new(HELD_KEY);
/// Keyed by the venue's proposal ID.
pub const DECISIONS: Map<u64, Decision> = Map::new("decisions");

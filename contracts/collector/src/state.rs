use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Uint128};
use cw_storage_plus::{Item, Map};
use mars_types::collector::Params;
use mars_types::swap::Hop;

/// Addresses of other contracts, which never change.
#[cw_serde]
pub struct Config {
    pub xms: Addr,
    pub swap: Addr,
    pub staking: Addr,
}

pub const CONFIG: Item<Config> = Item::new("config");
pub const PARAMS: Item<Params> = Item::new("params");
/// Asset key → route to XMS; at most `MAX_ROUTES`.
pub const ROUTES: Map<&str, Vec<Hop>> = Map::new("routes");
/// Asset key → block time of its last conversion, or of the last distribution for XMS.
pub const LAST_RUN: Map<&str, u64> = Map::new("last_run");
/// XMS retained for the owner, in uxms.
pub const RETAINED: Item<Uint128> = Item::new("retained");

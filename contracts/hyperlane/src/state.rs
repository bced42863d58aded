//! Storage. A migration must keep [`UNPAID`] and the tree, or old messages could be paid again and signers would stop.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{coins, BankMsg, HexBinary, Storage, Uint128};
use cw_storage_plus::Map;
use mars_storage::{PackedItem, PackedMap};
use mars_types::hyperlane::{sized, RouteTerms, Word, MAX_ROUTES, WINDOW};
use mars_types::{ListError, TokenBucket};

use crate::error::Result;

/// Fixed at instantiation.
#[cw_serde]
pub struct Config {
    pub domain: u32,
    pub denom: String,
    /// This contract's address, as messages name it.
    pub address: Word,
}

impl Config {
    /// A payment in coins, unless the amount is zero.
    pub fn pay(&self, to: &str, amount: Uint128) -> Option<BankMsg> {
        (!amount.is_zero())
            .then(|| BankMsg::Send { to_address: to.into(), amount: coins(amount.u128(), &self.denom) })
    }
}

/// The part of a route that transfers change. Both totals only grow.
#[cw_serde]
pub struct Ledger {
    pub sent: Uint128,
    pub returned: Uint128,
    pub out: TokenBucket,
    pub home: TokenBucket,
}

impl Ledger {
    pub fn escrow(&self) -> Result<Uint128> {
        Ok(self.sent.checked_sub(self.returned)?)
    }
}

pub const CONFIG: PackedItem<Config> = PackedItem::new("config");
/// Terms by domain, at most `MAX_ROUTES`. A route is never removed, so that its tokens can always return.
pub const TERMS: PackedMap<u32, RouteTerms> = PackedMap::new("terms");
pub const LEDGERS: PackedMap<u32, Ledger> = PackedMap::new("ledgers");
/// The unpaid rest of each inbound message that has been processed, by ID. Zero means delivered.
pub const UNPAID: Map<&[u8], Uint128> = Map::new("unpaid");
/// Announced storage locations by validator, newest last.
pub const LOCATIONS: PackedMap<&[u8], Vec<String>> = PackedMap::new("locations");
/// The number of leaves in the tree, which is also the next message's nonce.
pub const COUNT: PackedItem<u32> = PackedItem::new("count");
/// The tree's latest left node, by level.
pub const BRANCH: PackedMap<u32, Word> = PackedMap::new("branch");

pub fn domains(storage: &dyn Storage) -> Result<Vec<u32>> {
    Ok(TERMS.keys_after(storage, None, MAX_ROUTES)?)
}

pub fn terms(storage: &dyn Storage, domain: u32) -> Result<RouteTerms> {
    Ok(TERMS.may_load(storage, domain)?.ok_or_else(|| ListError::not_found("route", domain))?)
}

/// Loads a ledger with its rate limits refilled up to `now`.
pub fn ledger(storage: &dyn Storage, now: u64, domain: u32) -> Result<Ledger> {
    let stored = LEDGERS.may_load(storage, domain)?.ok_or_else(|| ListError::not_found("route", domain))?;
    Ok(Ledger { out: stored.out.refilled(now, WINDOW)?, home: stored.home.refilled(now, WINDOW)?, ..stored })
}

pub fn unpaid(storage: &dyn Storage, id: &HexBinary) -> Result<Option<Uint128>> {
    Ok(UNPAID.may_load(storage, &sized::<32>("id", id)?)?)
}

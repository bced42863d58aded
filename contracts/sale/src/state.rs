use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Decimal, Uint128};
use cw_storage_plus::Item;
use mars_types::sale::Outcome;

/// Fixed terms of the sale.
#[cw_serde]
pub struct Config {
    pub xms: Addr,
    pub vesting: Addr,
    pub staking: Addr,
    /// None in a sale that was created before version 0.23.0.
    pub treasury: Option<Addr>,
    /// Decimals of the payment asset.
    pub decimals: u8,
    /// XMS for sale, in uxms.
    pub supply: Uint128,
    pub price: Decimal,
    /// Maximum total per address, in base units of the payment asset. 0 means no limit.
    pub account_cap: Uint128,
    /// Vesting period, in seconds.
    pub release: u64,
}

/// Outstanding payouts of a finished sale.
#[cw_serde]
#[derive(Copy)]
pub struct Payouts {
    /// Proceeds owed to the owner, in base units of the payment asset.
    pub proceeds: Uint128,
    /// XMS owed to stakers, in uxms.
    pub stakers: Uint128,
}

pub const CONFIG: Item<Config> = Item::new("config");
pub const OUTCOME: Item<Outcome> = Item::new("outcome");
pub const PAYOUTS: Item<Payouts> = Item::new("payouts");

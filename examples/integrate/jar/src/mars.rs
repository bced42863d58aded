//! The few messages of Mars's contracts that the jar uses. The crate `mars-types` has all of them.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Decimal, Uint128};

#[cw_serde]
pub enum Execute {
    /// To the USDM token.
    Transfer { recipient: Addr, amount: Uint128 },
    /// To the treasury.
    Mint { min_out: Uint128, deadline: u64, recipient: Addr },
}

#[cw_serde]
pub enum Query {
    /// To the USDM token.
    Coins {},
    /// To the oracle.
    Price { asset: Asset },
}

#[cw_serde]
pub enum Asset {
    Native(String),
}

#[cw_serde]
pub struct Coins {
    pub denom: Option<String>,
    pub open: bool,
}

#[cw_serde]
pub struct PriceResponse {
    pub price: Option<Price>,
}

#[cw_serde]
pub struct Price {
    pub band: Band,
}

#[cw_serde]
pub struct Band {
    pub low: Decimal,
}

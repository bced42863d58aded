//! USDM and XMS as native bank coins. Circulating coins are backed 1:1 by cw20 tokens locked in the token
//! contract.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, QuerierWrapper, StdResult, Uint128, from_json};

/// Target coin balance of `top_up`, in base units.
pub const TOP_UP: Uint128 = Uint128::new(1_000_000);
/// Minimum bank supply required to enable conversion, in base units. With less, the contract could run out of
/// coins for conversions.
pub const MIN_COIN_SUPPLY: Uint128 = Uint128::new(900_000_000_000_000);
/// Storage key of the coin's denom, which is absent until conversion is enabled.
pub const COIN_KEY: &str = "coin";

#[cw_serde]
pub struct CoinsResponse {
    /// Denom of the token's bank coin, if it has one.
    pub denom: Option<String>,
    /// Whether conversion between cw20 tokens and bank coins is enabled.
    pub open: bool,
    /// Tokens locked as backing for coins, in base units.
    pub locked: Uint128,
    /// Coins in circulation, in base units: the bank supply less the token contract's balance.
    /// Never exceeds `locked` once conversion is enabled.
    pub outside: Uint128,
}

/// Reads the bank denom of USDM or XMS from raw storage. Returns `None` until conversion is
/// enabled.
pub fn query_coin(querier: &QuerierWrapper, token: &Addr) -> StdResult<Option<String>> {
    querier.query_wasm_raw(token, COIN_KEY.as_bytes())?.map(from_json).transpose()
}

//! USDM and XMS as coins of the bank module. Each coin outside the token contract is backed by a token locked in it.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, QuerierWrapper, StdResult, Uint128, from_json};

/// Coin units up to which `top_up` fills an account.
pub const TOP_UP: Uint128 = Uint128::new(1_000_000);
/// Minimum bank supply of a coin when it is opened. A smaller one could run out.
pub const MIN_COIN_SUPPLY: Uint128 = Uint128::new(900_000_000_000_000);
/// Storage key of the coin's denom, which is absent until the coins are open.
pub const COIN_KEY: &str = "coin";

/// A message that instantiates or migrates USDM or XMS, and may name its coin.
#[cw_serde]
pub struct WithCoin<T> {
    #[serde(flatten)]
    pub msg: T,
    /// Denom of a bank coin that nobody can mint. It is permanent once the coins are open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coin: Option<String>,
}

#[cw_serde]
pub struct CoinsResponse {
    /// None: the token has no coin.
    pub denom: Option<String>,
    /// Whether tokens and coins can be converted.
    pub open: bool,
    /// Tokens that back coins.
    pub locked: Uint128,
    /// The bank's supply less the coins in the token contract. Once open, at most `locked`.
    pub outside: Uint128,
}

/// Denom of the coin of USDM or XMS if it is open, read directly from storage.
pub fn query_coin(querier: &QuerierWrapper, token: &Addr) -> StdResult<Option<String>> {
    querier.query_wasm_raw(token, COIN_KEY.as_bytes())?.map(from_json).transpose()
}

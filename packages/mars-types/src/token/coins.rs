//! USDM and XMS as coins of the bank module. Each coin outside the token contract is backed by a token locked in it.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, QuerierWrapper, StdResult, Uint128, from_json};

/// Target coin balance of `top_up`, in base units.
pub const TOP_UP: Uint128 = Uint128::new(1_000_000);
/// Minimum bank supply required to enable conversion, in base units. A smaller supply could run
/// out.
pub const MIN_COIN_SUPPLY: Uint128 = Uint128::new(900_000_000_000_000);
/// Storage key of the coin's denom, which is absent until conversion is enabled.
pub const COIN_KEY: &str = "coin";

/// An instantiate or migrate message for USDM or XMS, with an optional bank denom.
#[cw_serde]
pub struct WithCoin<T> {
    #[serde(flatten)]
    pub msg: T,
    /// Denom of a bank coin that nobody can mint. It is permanent once conversion is enabled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coin: Option<String>,
}

#[cw_serde]
pub struct CoinsResponse {
    /// Denom of the token's bank coin, if it has one.
    pub denom: Option<String>,
    /// Whether tokens and coins can be converted.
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

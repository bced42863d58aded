//! Token storage. Matches cw20-base, except for the spender index.

use cosmwasm_std::{Addr, Empty, Uint128};
use cw20::AllowanceResponse;
use cw_storage_plus::{Item, Map};
use mars_types::token::COIN_KEY;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub struct TokenInfo {
    pub name: String,
    pub symbol: String,
    pub decimals: u8,
    pub total_supply: Uint128,
    pub mint: Option<MinterData>,
}

#[derive(Serialize, Deserialize)]
pub struct MinterData {
    pub minter: Addr,
    /// Mint cap. Always `None`; kept for storage compatibility with cw20-base.
    pub cap: Option<Uint128>,
}

pub const TOKEN_INFO: Item<TokenInfo> = Item::new("token_info");
pub const BALANCES: Map<&Addr, Uint128> = Map::new("balance");
/// Allowances by owner and spender.
pub const ALLOWANCES: Map<(&Addr, &Addr), AllowanceResponse> = Map::new("allowance");
/// The keys of [`ALLOWANCES`], by spender and owner.
pub const SPENDERS: Map<(&Addr, &Addr), Empty> = Map::new("spender");
/// First key in [`ALLOWANCES`] that may be missing from [`SPENDERS`]. Absent if the index is
/// complete.
pub const FIRST_UNINDEXED_KEY: Item<(Addr, Addr)> = Item::new("unindexed");
/// The configured bank denom, until conversion is enabled.
pub const PENDING_DENOM: Item<String> = Item::new("named_coin");
/// The bank denom, once conversion is enabled.
pub const ENABLED_DENOM: Item<String> = Item::new(COIN_KEY);

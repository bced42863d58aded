//! The cw20 tokens: USDM, XMS and the LP tokens. All support the standard cw20 messages and
//! queries. USDM and XMS can also be bank coins.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, QuerierWrapper, StdError, StdResult, Uint128};
use cw20::Cw20Coin;
use serde::Deserialize;

mod coins;
mod execute;

pub use coins::*;
pub use execute::ExecuteMsg;

/// Number of decimals used by all protocol tokens.
pub const DECIMALS: u8 = 6;
/// Total supply in uxms: one billion XMS, all minted at instantiation.
pub const XMS_SUPPLY: Uint128 = Uint128::new(1_000_000_000_000_000);

/// Instantiates a protocol token. The token type is inferred from the fields that are set, which must match
/// [`UsdmInstantiateMsg`], [`XmsInstantiateMsg`] or [`LpInstantiateMsg`].
#[cw_serde]
#[derive(Default)]
pub struct InstantiateMsg {
    pub minter: Option<String>,
    pub distribution: Option<Vec<Cw20Coin>>,
    pub name: Option<String>,
    pub symbol: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coin: Option<String>,
}

impl From<UsdmInstantiateMsg> for InstantiateMsg {
    fn from(UsdmInstantiateMsg { minter, coin }: UsdmInstantiateMsg) -> Self {
        Self { minter: Some(minter), coin, ..Self::default() }
    }
}

impl From<XmsInstantiateMsg> for InstantiateMsg {
    fn from(XmsInstantiateMsg { distribution, coin }: XmsInstantiateMsg) -> Self {
        Self { distribution: Some(distribution), coin, ..Self::default() }
    }
}

impl From<LpInstantiateMsg> for InstantiateMsg {
    fn from(LpInstantiateMsg { name, symbol, minter }: LpInstantiateMsg) -> Self {
        Self { name: Some(name), symbol: Some(symbol), minter: Some(minter), ..Self::default() }
    }
}

/// Instantiates `usdm-cw20` without initial balances and with a permanent minter.
#[cw_serde]
pub struct UsdmInstantiateMsg {
    /// Address of the treasury, the only USDM minter.
    pub minter: String,
    /// Denom of the token's bank coin, which must not be mintable. It is immutable once conversion is enabled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coin: Option<String>,
}

/// Instantiates `xms-cw20` with its whole supply and no minter.
#[cw_serde]
pub struct XmsInstantiateMsg {
    /// Initial balances, with no duplicate addresses. The amounts must add up to exactly [`XMS_SUPPLY`].
    pub distribution: Vec<Cw20Coin>,
    /// Denom of the token's bank coin, which must not be mintable. It is immutable once conversion is enabled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coin: Option<String>,
}

/// Instantiates `lp-cw20`, a pool's LP token, without initial balances and with a permanent minter.
#[cw_serde]
pub struct LpInstantiateMsg {
    pub name: String,
    pub symbol: String,
    /// The swap contract. LP tokens sent to it are burned, because that is how liquidity is withdrawn.
    pub minter: String,
}

/// Migrates a token. Only USDM and XMS can have a bank coin.
#[cw_serde]
pub struct MigrateMsg {
    /// Denom of the token's bank coin, which must not be mintable. It is immutable once conversion is enabled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coin: Option<String>,
}

/// The cw20 queries, in the same format as `cw20::Cw20QueryMsg`.
#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Balance of an account.
    #[returns(cw20::BalanceResponse)]
    Balance { address: String },
    /// Name, symbol, decimals and supply.
    #[returns(cw20::TokenInfoResponse)]
    TokenInfo {},
    /// The token's minter, or null if it has none.
    #[returns(Option<cw20::MinterResponse>)]
    Minter {},
    /// The allowance that `owner` has granted to `spender`. Zero once it has expired.
    #[returns(cw20::AllowanceResponse)]
    Allowance { owner: String, spender: String },
    /// All allowances given by the owner, ordered by spender. The page size defaults to 10, with a
    /// maximum of 30.
    #[returns(cw20::AllAllowancesResponse)]
    AllAllowances { owner: String, start_after: Option<String>, limit: Option<u32> },
    /// All accounts that have ever held tokens. The page size defaults to 10, with a maximum of 30.
    #[returns(cw20::AllAccountsResponse)]
    AllAccounts { start_after: Option<String>, limit: Option<u32> },
    /// Marketing info, which is always empty.
    #[returns(cw20::MarketingInfoResponse)]
    MarketingInfo {},
    /// Always fails; token logos are not supported.
    #[returns(cw20::DownloadLogoResponse)]
    DownloadLogo {},
    /// Checks that balances sum to the total supply and that all bank coins are backed. Reads every account,
    /// so it can exceed the chain's query gas limit.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
    /// All allowances given to the spender, ordered by owner. The page size defaults to 10, with a
    /// maximum of 30.
    #[returns(cw20::AllSpenderAllowancesResponse)]
    AllSpenderAllowances { spender: String, start_after: Option<String>, limit: Option<u32> },
    /// The token's bank coin and its backing.
    #[returns(CoinsResponse)]
    Coins {},
}

/// Supply of USDM or XMS, read directly from storage, which is cheaper than a smart query.
///
/// Works only for the protocol's own tokens, whose storage item `token_info` is part of their interface.
pub fn query_supply(querier: &QuerierWrapper, token: &Addr) -> StdResult<Uint128> {
    #[derive(Deserialize)]
    struct TokenInfo {
        total_supply: Uint128,
    }
    let raw = querier
        .query_wasm_raw(token, b"token_info")?
        .ok_or_else(|| StdError::not_found(format!("token_info of {token}")))?;
    cosmwasm_std::from_json::<TokenInfo>(raw).map(|info| info.total_supply)
}

/// Balance of USDM or XMS, read directly from storage like [`query_supply`]. Uses the cw20-base storage
/// layout.
pub fn query_balance(querier: &QuerierWrapper, token: &Addr, holder: &Addr) -> StdResult<Uint128> {
    let key = [b"\x00\x07balance", holder.as_bytes()].concat();
    querier.query_wasm_raw(token, key)?.map_or(Ok(Uint128::zero()), cosmwasm_std::from_json)
}

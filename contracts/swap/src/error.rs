use cosmwasm_std::Uint128;
use mars_access::AccessError;
use mars_types::{Asset, Bps, Refusal, RefusalCode};
use thiserror::Error;

/// Swap errors. Each reports the offending value and the limit.
///
/// Each error is displayed as its [`Refusal`].
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    Access(AccessError),
    MaxIn {
        needed: Uint128,
        max: Uint128,
    },
    NotInPool {
        pool: u32,
        asset: String,
    },
    EmptyPool {
        pool: u32,
    },
    /// The pool's initial deposit is reserved for another account.
    Reserved {
        pool: u32,
        sender: String,
        opener: String,
    },
    LiquidityShort {
        pool: u32,
        asked: Uint128,
        reserve: Uint128,
    },
    ShareLimit {
        pool: u32,
        asset: String,
        share: Uint128,
        limit: Bps,
    },
    RampStep {
        asked: String,
        limit: String,
    },
    /// The decimals of this native coin are not registered.
    NotListed {
        denom: String,
    },
    AlreadyListed {
        denom: String,
    },
}

impl ContractError {
    pub fn not_in_pool(pool: u32, asset: &Asset) -> Self {
        Self::NotInPool { pool, asset: asset.to_string() }
    }

    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::Access(error) => error.into(),
            Self::MaxIn { needed, max } => {
                Refusal::new(Code::MaxIn, "the cost exceeds the maximum", needed, max)
            }
            Self::NotInPool { pool, asset } => Refusal::new(
                Code::NotInPool,
                "the pool does not trade this asset",
                asset,
                format!("another asset of pool {pool}"),
            ),
            Self::EmptyPool { pool } => {
                Refusal::new(Code::EmptyPool, "the pool has no liquidity", pool, "a pool with liquidity")
            }
            Self::Reserved { pool, sender, opener } => Refusal::new(
                Code::Unauthorized,
                format!("the initial liquidity of pool {pool} is reserved"),
                sender,
                opener,
            ),
            Self::LiquidityShort { pool, asked, reserve } => Refusal::new(
                Code::LiquidityShort,
                format!("pool {pool} has insufficient liquidity"),
                asked,
                format!("less than {reserve}"),
            ),
            Self::ShareLimit { pool, asset, share, limit } => Refusal::new(
                Code::ShareLimit,
                format!("the share of {asset} in pool {pool} would exceed its maximum"),
                format!("{share} bp"),
                limit,
            ),
            Self::RampStep { asked, limit } => {
                Refusal::new(Code::RampStep, "the amplification ramp is out of bounds", asked, limit)
            }
            Self::NotListed { denom } => Refusal::new(
                Code::NotListed,
                "the decimals of this coin are not registered",
                denom,
                "registered coins and cw20 tokens",
            ),
            Self::AlreadyListed { denom } => {
                Refusal::new(Code::AlreadyListed, "the coin is already registered", denom, "once")
            }
        }
    }
}

mars_access::contract_error!(ContractError);

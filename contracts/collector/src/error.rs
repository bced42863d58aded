use cosmwasm_std::Uint128;
use mars_access::AccessError;
use mars_types::{Asset, Refusal, RefusalCode};
use thiserror::Error;

/// Errors returned by the collector, each with its value and limit.
///
/// An error displays as the [`Refusal`] that it converts to.
#[derive(Error, Debug, PartialEq)]
#[error("{}", self.refusal())]
pub enum ContractError {
    NoRoute {
        asset: String,
    },
    /// The route does not end in XMS, repeats a pool, or uses a nonexistent pool.
    InvalidRoute {
        asset: String,
        reason: String,
    },
    TooEarly {
        now: u64,
        next: u64,
    },
    /// A pool on the route is too new to have a TWAP.
    NoPrice {
        pool: u32,
        age: u64,
    },
    MinOut {
        out: Uint128,
        min: Uint128,
    },
    /// The withdrawal exceeds the balance, or the retained amount in the case of XMS.
    Insufficient {
        amount: Uint128,
        balance: Uint128,
    },
    HasRoute {
        asset: String,
    },
    Access(AccessError),
}

impl ContractError {
    pub fn invalid_route(asset: &Asset, reason: impl Into<String>) -> Self {
        Self::InvalidRoute { asset: asset.to_string(), reason: reason.into() }
    }

    pub fn refusal(&self) -> Refusal {
        use RefusalCode as Code;
        match self {
            Self::NoRoute { asset } => {
                Refusal::new(Code::NotFound, "the asset has no route", asset, "an asset with a route")
            }
            Self::InvalidRoute { asset, reason } => Refusal::new(
                Code::InvalidInput,
                format!("the route for {asset} is invalid"),
                reason,
                "a route to XMS",
            ),
            Self::TooEarly { now, next } => Refusal::new(Code::TooEarly, "the cooldown is active", now, next),
            Self::NoPrice { pool, age } => Refusal::new(
                Code::NoPrice,
                format!("pool {pool} is too new for a TWAP (age in seconds)"),
                age,
                mars_types::collector::MIN_AGE,
            ),
            Self::MinOut { out, min } => Refusal::new(
                Code::MinOut,
                "the XMS output (uxms) is too far below its value at average prices",
                out,
                min,
            ),
            Self::Insufficient { amount, balance } => {
                Refusal::new(Code::Balance, "the balance is smaller than the amount", amount, balance)
            }
            Self::HasRoute { asset } => Refusal::new(
                Code::InvalidInput,
                "cannot withdraw an asset with a swap route",
                asset,
                "an asset with no swap route",
            ),
            Self::Access(error) => error.into(),
        }
    }
}

mars_access::contract_error!(ContractError);

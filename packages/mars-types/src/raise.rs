//! Types shared by the genesis event and the XMS sale: time-limited deposits of a single asset, filled pro
//! rata.

use std::fmt;

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Uint128};

/// Maximum number of entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

/// Status of a genesis event or sale.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Status {
    /// Not yet finalized. The deposit period may be upcoming, in progress or over.
    Open,
    /// Finalized successfully. The unaccepted part of each deposit is refundable.
    Closed,
    /// Cancelled by the owner or the guardian: all deposits are refundable.
    Cancelled,
    /// Not launched in time: all deposits are refundable.
    Expired,
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Open => "open",
            Self::Closed => "closed",
            Self::Cancelled => "cancelled",
            Self::Expired => "expired",
        })
    }
}

/// An account's deposit.
#[cw_serde]
pub struct DepositResponse {
    pub address: Addr,
    /// Amount deposited, in base units of the deposit asset.
    pub amount: Uint128,
    /// Weight for the genesis bonus: base units × seconds left until deposits close, capped at one day.
    /// Always 0 in a sale.
    pub weight: Uint128,
    /// Parts of the claim that have already been paid, such as `refund`.
    pub paid: Vec<String>,
}

#[cw_serde]
pub struct DepositsResponse {
    pub accounts: Vec<DepositResponse>,
}

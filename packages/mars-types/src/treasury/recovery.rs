//! Recovery: its conditions and how long they have held.

use cosmwasm_schema::cw_serde;

/// How long a condition has held without interruption.
#[cw_serde]
#[derive(Copy)]
pub struct Clock {
    /// Time of the first epoch close at which the condition held, in Unix seconds, shifted forward by any
    /// time that does not count.
    pub since: u64,
    /// Number of epoch closes at which the condition held, including the first.
    pub closings: u32,
}

/// Timers for the conditions that start or end recovery automatically. A timer is unset while its condition
/// does not hold.
#[cw_serde]
#[derive(Copy, Default)]
pub struct Clocks {
    /// The queue exceeds the value of the reserve.
    pub shortage: Option<Clock>,
    /// USDM trades below $0.95.
    pub depeg: Option<Clock>,
    /// XMS has no price and the queue is not empty.
    pub no_price: Option<Clock>,
    /// In recovery: the reserve covers the queue and 10% of user-owned USDM, and USDM is at 0.99 or above.
    pub healed: Option<Clock>,
}

/// Why recovery started.
#[cw_serde]
#[derive(Copy)]
pub enum RecoveryCause {
    Shortage,
    Depeg,
    NoPrice,
    /// Declared by the owner.
    Declared,
}

impl std::fmt::Display for RecoveryCause {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Shortage => "shortage",
            Self::Depeg => "depeg",
            Self::NoPrice => "no_price",
            Self::Declared => "declared",
        })
    }
}

#[cw_serde]
#[derive(Copy)]
pub struct Recovery {
    pub since: u64,
    pub cause: RecoveryCause,
}

#[cw_serde]
pub struct RecoveryResponse {
    pub running: Option<Recovery>,
    pub clocks: Clocks,
    /// Whether recovery claims are open, in which case `ClaimBasket` has no fee or budget.
    pub claims_open: bool,
    /// Time at which the last recovery ended, in Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended: Option<u64>,
}

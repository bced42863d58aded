//! Recovery mode: its state, trigger conditions and timers.

use cosmwasm_schema::cw_serde;

/// Tracks how long a condition for starting or ending recovery has held continuously.
#[cw_serde]
#[derive(Copy)]
pub struct Clock {
    /// Time of the first epoch close at which the condition held, in Unix seconds, shifted forward to exclude
    /// periods when the timer was suspended.
    pub since: u64,
    /// Number of epoch closes at which the condition held, including the first.
    pub closings: u32,
}

/// Timers for the conditions that start or end recovery automatically. A timer is unset while its condition
/// does not hold, or a pause hides the price that it needs.
#[cw_serde]
#[derive(Copy, Default)]
pub struct Clocks {
    /// Timer that runs while queued redemptions exceed the value of the XMS reserve.
    pub shortage: Option<Clock>,
    /// Timer that runs while USDM trades below $0.95.
    pub depeg: Option<Clock>,
    /// Timer that runs while redemptions are queued and the XMS price is unavailable.
    pub no_price: Option<Clock>,
    /// Timer for ending recovery. Runs while the reserve covers the greater of queued redemptions and 10% of
    /// user-owned USDM, and USDM trades at $0.99 or above.
    pub healed: Option<Clock>,
}

/// Why recovery started.
#[cw_serde]
#[derive(Copy)]
pub enum RecoveryCause {
    Shortage,
    Depeg,
    NoPrice,
    /// The owner started recovery manually.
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
    /// Whether recovery claims are open, in which case `ClaimBasket` has no fee.
    pub claims_open: bool,
    /// Time at which the last recovery ended, in Unix seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended: Option<u64>,
}

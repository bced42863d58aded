use std::fmt;

use cosmwasm_schema::cw_serde;

/// An epoch number: block time ÷ 180 seconds, rounded down.
#[cw_serde]
#[derive(Copy, Eq, PartialOrd, Ord, Default)]
pub struct Epoch(pub u64);

impl Epoch {
    pub const SECONDS: u64 = 180;

    /// The epoch that contains the given Unix time.
    pub fn at(seconds: u64) -> Self {
        Self(seconds / Self::SECONDS)
    }

    /// Epochs elapsed since `earlier`; 0 if `earlier` is not in the past.
    pub fn since(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }

    pub fn previous(self) -> Self {
        Self(self.0.saturating_sub(1))
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

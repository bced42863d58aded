//! The query that the treasury sends to each contract in its registry of non-circulating XMS.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::Uint128;
use mars_math::MathError;
use serde::{Deserialize, Serialize};

/// Implemented by every contract that holds XMS which is not in circulation.
#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Non-circulating XMS according to this contract's internal accounting.
    #[returns(NonCirculatingResponse)]
    NonCirculating {},
}

#[cw_serde]
pub struct NonCirculatingResponse {
    /// Non-circulating XMS, in uxms. Taken from the contract's own accounting, never from a token balance.
    pub amount: Uint128,
}

/// Storage key of a contract's non-circulating XMS record ([`Held`]).
pub const HELD_KEY: &str = "held";

/// A contract's non-circulating XMS and its unlock schedules. The treasury reads this record with a raw
/// query, which avoids loading the contract's code. The record stays valid as time passes, until the contract
/// updates it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Held {
    /// XMS with no unlock schedule, in uxms.
    pub fixed: u128,
    /// Vesting schedules that release XMS in equal installments.
    pub lines: Vec<Line>,
    /// Harvested rewards that are still vesting.
    pub harvests: Vec<Run>,
}

impl Held {
    /// Non-circulating XMS at time `now`, in uxms.
    pub fn at(&self, now: u64) -> Result<u128, MathError> {
        let mut held = self.fixed;
        for line in &self.lines {
            held = mars_math::plus(held, line.locked(now)?)?;
        }
        for run in &self.harvests {
            held = mars_math::plus(held, run.locked(now)?)?;
        }
        Ok(held)
    }
}

/// A vesting schedule that releases XMS in equal installments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// Total XMS to release, in uxms.
    pub total: u128,
    /// Start of the first period, in Unix seconds. [`u64::MAX`] if not yet known.
    pub start: u64,
    /// Length of one period, in seconds.
    pub period: u64,
    /// Number of periods.
    pub count: u64,
}

impl Line {
    /// XMS released by time `now`, in uxms.
    pub fn released(&self, now: u64) -> Result<u128, MathError> {
        if self.total == 0 {
            return Ok(0);
        }
        mars_math::stepped_floor(self.total, now.saturating_sub(self.start), self.period, self.count)
    }

    pub fn locked(&self, now: u64) -> Result<u128, MathError> {
        Ok(self.total.saturating_sub(self.released(now)?))
    }

    /// Whether the schedule has fully vested.
    pub fn ended(&self, now: u64) -> bool {
        now.saturating_sub(self.start) >= self.period.saturating_mul(self.count)
    }

    /// Whether the two schedules have the same release times.
    pub fn runs_with(&self, other: &Self) -> bool {
        (self.start, self.period, self.count) == (other.start, other.period, other.count)
    }
}

/// Harvested rewards that vest in [`Run::PARTS`] equal installments, one per time bucket, starting with the
/// bucket after the harvest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Run {
    /// Time bucket of the harvest: block time ÷ [`Run::BUCKET`], rounded down.
    pub made: u64,
    /// Size of one installment, in uxms.
    pub each: u128,
}

impl Run {
    /// Length of a time bucket, in seconds (three days).
    pub const BUCKET: u64 = 259_200;
    /// Number of vesting installments.
    pub const PARTS: u64 = 59;

    /// Index of the time bucket that contains `now`.
    pub fn bucket(now: u64) -> u64 {
        now / Self::BUCKET
    }

    /// XMS released by time `now`, in uxms.
    pub fn released(&self, now: u64) -> Result<u128, MathError> {
        mars_math::times(self.each, Self::bucket(now).saturating_sub(self.made).min(Self::PARTS).into())
    }

    /// XMS still locked at time `now`, in uxms.
    pub fn locked(&self, now: u64) -> Result<u128, MathError> {
        Ok(mars_math::times(self.each, Self::PARTS.into())?.saturating_sub(self.released(now)?))
    }

    /// Whether the schedule has fully vested.
    pub fn ended(&self, now: u64) -> bool {
        Self::bucket(now).saturating_sub(self.made) >= Self::PARTS
    }
}

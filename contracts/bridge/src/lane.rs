//! The limits of one token on one channel. They bound the net change of what is held here: a transfer takes from
//! the limit of its direction, and whatever undoes it gives that back.
//!
//! What is given back can lift a level above its capacity. If it were cut anywhere, whoever undoes and repeats a
//! transfer would wipe out the refill of everybody else, for nothing but gas. The excess drains away over time.

use cosmwasm_std::Uint128;
use mars_control::{subtract, ControlError};
use mars_math::MathError;
use mars_types::bridge::WINDOW;
use mars_types::TokenBucket;
use serde::{Deserialize, Serialize};

use crate::error::ContractError;

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Lane {
    /// Held here for transfers that left and did not return.
    pub outstanding: Uint128,
    /// Minimum capacity of `home`.
    pub home_floor: Uint128,
    /// What can leave.
    pub out: TokenBucket,
    /// What can return. Its capacity is a quarter of what is outstanding and no longer pending, but at least
    /// `home_floor`.
    pub home: TokenBucket,
    /// The part of `outstanding` that can still be refunded. Stored in [`crate::state::PENDING`].
    #[serde(skip)]
    pub pending: Uint128,
}

impl Lane {
    pub fn new(out: Uint128, home: Uint128, now: u64) -> Self {
        Self {
            outstanding: Uint128::zero(),
            home_floor: home,
            out: TokenBucket::full(out, now),
            home: TokenBucket::full(home, now),
            pending: Uint128::zero(),
        }
    }

    /// The lane as of `now`.
    pub fn refilled(self, now: u64) -> Result<Self, MathError> {
        let (out, home) = (leveled(self.out, now)?, leveled(self.home, now)?);
        // A smaller capacity does not cut the level: anybody can raise and lower it with a round trip.
        let capacity = self.home_capacity()?;
        Ok(Self { out, home: TokenBucket { capacity, ..home }, ..self })
    }

    /// Other limits, from `now` on. They leave no excess.
    pub fn with_limits(self, out: Uint128, home: Uint128, now: u64) -> Result<Self, MathError> {
        let lane = Self { home_floor: home, ..self.refilled(now)? };
        Ok(Self { out: lane.out.resized(out), home: lane.home.resized(lane.home_capacity()?), ..lane })
    }

    /// Pending transfers do not count: a hostile chain could raise the capacity with its own, and then refund them.
    fn home_capacity(&self) -> Result<Uint128, MathError> {
        let quarter = mars_math::mul_div_floor(self.outstanding.saturating_sub(self.pending).u128(), 1, 4)?;
        Ok(self.home_floor.max(quarter.into()))
    }

    pub fn send(self, amount: Uint128) -> Result<Self, ContractError> {
        let out = self.out.take(amount).map_err(|left| ContractError::BridgeLimit { amount, left })?;
        let outstanding = self.outstanding.checked_add(amount)?;
        Ok(Self { outstanding, out, pending: self.pending.checked_add(amount)?, ..self })
    }

    /// A transfer is no longer pending. Those that were sent before version 0.16.0 were never counted.
    pub fn resolve(self, amount: Uint128) -> Self {
        Self { pending: self.pending.saturating_sub(amount), ..self }
    }

    pub fn return_home(self, amount: Uint128) -> Result<Self, ContractError> {
        let home = self.home.take(amount).map_err(|left| ContractError::BridgeLimit { amount, left })?;
        let lane = self.refund(amount)?;
        // The bucket refills to this capacity until the next transfer, however late that is.
        Ok(Self { home: TokenBucket { capacity: lane.home_capacity()?, ..home }, ..lane })
    }

    /// Undoes [`Lane::send`]. A way out that the owner has closed stays closed.
    pub fn refund(self, amount: Uint128) -> Result<Self, ControlError> {
        let left = subtract(self.outstanding.u128(), amount, "what is out over this lane")?;
        let out = if self.out.capacity.is_zero() { self.out } else { lifted(self.out, amount) };
        Ok(Self { outstanding: left.into(), out, ..self })
    }

    /// Only what has arrived opens the way home: a transfer that times out must not.
    pub fn arrive(self, amount: Uint128) -> Self {
        Self { home: lifted(self.home, amount), ..self }
    }
}

fn excess(bucket: TokenBucket) -> Uint128 {
    bucket.level.saturating_sub(bucket.capacity)
}

fn lifted(bucket: TokenBucket, amount: Uint128) -> TokenBucket {
    TokenBucket { level: bucket.level.saturating_add(amount), ..bucket }
}

/// The bucket as of `now`, with its level moved towards its capacity. An excess drains as fast as the bucket
/// refills, or faster if it would otherwise outlast the window.
fn leveled(bucket: TokenBucket, now: u64) -> Result<TokenBucket, MathError> {
    let (excess, elapsed) = (excess(bucket), now.saturating_sub(bucket.updated));
    let drained = mars_math::refill_floor(0, bucket.capacity.max(excess).u128(), elapsed, WINDOW)?;
    let refilled = bucket.refilled(now, WINDOW)?;
    Ok(lifted(refilled, excess.saturating_sub(drained.into())))
}

//! Rate limits for a lane (one token on one channel). They bound the net flow: a transfer consumes
//! capacity in its own direction, and a refund or an opposite transfer restores it.
//!
//! Restored capacity can raise a bucket's level above its nominal capacity. Clamping it would let
//! an attacker erase everyone else's refill with round trips that cost only gas. The excess decays
//! over time.

use cosmwasm_std::Uint128;
use mars_access::{subtract, AccessError};
use mars_math::MathError;
use mars_types::bridge::WINDOW;
use mars_types::TokenBucket;
use serde::{Deserialize, Serialize};

use crate::error::ContractError;

/// The escrow and the rate limits of one token on one channel.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Lane {
    /// Amount in escrow: outbound transfers less inbound transfers and refunds.
    pub outstanding: Uint128,
    /// Minimum capacity of the inbound rate limit.
    pub home_floor: Uint128,
    /// Outbound rate limit.
    pub out: TokenBucket,
    /// Inbound rate limit. Its capacity is a quarter of the acknowledged escrow, but at least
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

    /// Returns the lane with both rate limits refilled up to `now`.
    pub fn refilled(self, now: u64) -> Result<Self, MathError> {
        let (out, home) = (refill_or_decay(self.out, now)?, refill_or_decay(self.home, now)?);
        // Do not clamp the level when capacity shrinks: anyone can move the capacity with a round
        // trip.
        let capacity = self.inbound_capacity()?;
        Ok(Self { out, home: TokenBucket { capacity, ..home }, ..self })
    }

    /// Applies new limits from `now`, discarding any excess above the new capacities.
    pub fn with_limits(self, out: Uint128, home: Uint128, now: u64) -> Result<Self, MathError> {
        let lane = Self { home_floor: home, ..self.refilled(now)? };
        Ok(Self { out: lane.out.resized(out), home: lane.home.resized(lane.inbound_capacity()?), ..lane })
    }

    /// Capacity of the inbound rate limit. Excludes pending transfers, which a malicious chain
    /// could use to inflate the capacity and then have refunded.
    fn inbound_capacity(&self) -> Result<Uint128, MathError> {
        let quarter = mars_math::mul_div_floor(self.outstanding.saturating_sub(self.pending).u128(), 1, 4)?;
        Ok(self.home_floor.max(quarter.into()))
    }

    /// Records an outbound transfer: consumes the outbound limit and increases the escrow.
    pub fn send(self, amount: Uint128) -> Result<Self, ContractError> {
        let out = self.out.take(amount).map_err(|left| ContractError::BridgeLimit { amount, left })?;
        let outstanding = self.outstanding.checked_add(amount)?;
        Ok(Self { outstanding, out, pending: self.pending.checked_add(amount)?, ..self })
    }

    /// Removes a transfer from the pending total. Saturates because transfers sent before 0.16.0
    /// were not tracked.
    pub fn reduce_pending(self, amount: Uint128) -> Self {
        Self { pending: self.pending.saturating_sub(amount), ..self }
    }

    /// Records an inbound transfer: consumes the inbound limit, reduces the escrow and credits the
    /// outbound limit.
    pub fn return_home(self, amount: Uint128) -> Result<Self, ContractError> {
        let home = self.home.take(amount).map_err(|left| ContractError::BridgeLimit { amount, left })?;
        let lane = self.refund(amount)?;
        // The bucket refills toward this capacity until the next transfer updates it.
        Ok(Self { home: TokenBucket { capacity: lane.inbound_capacity()?, ..home }, ..lane })
    }

    /// Releases `amount` from escrow and credits it to the outbound limit, unless that limit is
    /// zero.
    pub fn refund(self, amount: Uint128) -> Result<Self, AccessError> {
        let left = subtract(self.outstanding.u128(), amount, "the lane's escrow")?;
        let out = if self.out.capacity.is_zero() { self.out } else { credit_bucket(self.out, amount) };
        Ok(Self { outstanding: left.into(), out, ..self })
    }

    /// Credits the inbound limit for an acknowledged outbound transfer. Timed-out transfers earn no
    /// credit.
    pub fn arrive(self, amount: Uint128) -> Self {
        Self { home: credit_bucket(self.home, amount), ..self }
    }
}

fn excess_over_capacity(bucket: TokenBucket) -> Uint128 {
    bucket.level.saturating_sub(bucket.capacity)
}

fn credit_bucket(bucket: TokenBucket, amount: Uint128) -> TokenBucket {
    TokenBucket { level: bucket.level.saturating_add(amount), ..bucket }
}

/// Moves the bucket's level toward its capacity, up to `now`. An excess decays at the refill rate,
/// or faster if it would otherwise outlast the window.
fn refill_or_decay(bucket: TokenBucket, now: u64) -> Result<TokenBucket, MathError> {
    let (excess, elapsed) = (excess_over_capacity(bucket), now.saturating_sub(bucket.updated));
    let drained = mars_math::refill_floor(0, bucket.capacity.max(excess).u128(), elapsed, WINDOW)?;
    let refilled = bucket.refilled(now, WINDOW)?;
    Ok(credit_bucket(refilled, excess.saturating_sub(drained.into())))
}

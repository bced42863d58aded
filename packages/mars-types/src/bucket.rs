use cosmwasm_schema::cw_serde;
use cosmwasm_std::Uint128;
use mars_math::MathError;

/// The token bucket behind every rate limit in the protocol.
///
/// The bucket starts full and refills by `capacity` per window (rounded down), up to `capacity`.
#[cw_serde]
#[derive(Copy)]
pub struct TokenBucket {
    /// Allowance per window, in the unit being limited.
    pub capacity: Uint128,
    /// Remaining allowance as of `updated`, in the unit being limited.
    pub level: Uint128,
    /// Time of the last refill, in Unix seconds.
    pub updated: u64,
}

impl TokenBucket {
    /// Creates a bucket filled to `capacity`.
    pub fn full(capacity: Uint128, now: u64) -> Self {
        Self { capacity, level: capacity, updated: now }
    }

    /// Returns the bucket refilled up to `now`. Nothing is added if `now` is before the last update.
    pub fn refilled(self, now: u64, window: u64) -> Result<Self, MathError> {
        let elapsed = now.saturating_sub(self.updated);
        let level = mars_math::refill_floor(self.level.u128(), self.capacity.u128(), elapsed, window)?;
        Ok(Self { level: Uint128::new(level), updated: self.updated.max(now), ..self })
    }

    /// Changes the capacity. A decrease caps the level immediately; an increase only speeds up the refill.
    pub fn resized(self, capacity: Uint128) -> Self {
        Self { capacity, level: self.level.min(capacity), ..self }
    }

    /// Consumes `amount`. Fails with the remaining allowance if that is insufficient.
    pub fn take(self, amount: Uint128) -> Result<Self, Uint128> {
        match self.level.checked_sub(amount) {
            Ok(level) => Ok(Self { level, ..self }),
            Err(_) => Err(self.level),
        }
    }

    /// Credits `amount` back to the bucket, up to its capacity.
    pub fn give_back(self, amount: Uint128) -> Self {
        Self { level: self.level.saturating_add(amount).min(self.capacity), ..self }
    }
}

use mars_math::MathError;
use serde::{Deserialize, Serialize};

/// A linear XMS reward stream, which pauses while nothing is staked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Stream {
    /// Total rewards, in uxms. Zero if there is no stream.
    pub total: u128,
    /// Total duration, in seconds.
    pub duration: u64,
    /// Elapsed seconds, at most `duration`.
    pub elapsed: u64,
}

impl Stream {
    /// XMS distributed so far, in uxms.
    fn distributed(&self) -> Result<u128, MathError> {
        if self.total == 0 {
            return Ok(0);
        }
        mars_math::streamed_floor(self.total, self.elapsed, self.duration)
    }

    /// XMS not distributed yet, in uxms.
    pub fn left(&self) -> Result<u128, MathError> {
        Ok(self.total.saturating_sub(self.distributed()?))
    }

    /// Advances the stream by `seconds`. Returns the new state and the amount distributed.
    pub fn run(self, seconds: u64) -> Result<(Self, u128), MathError> {
        let later = Self { elapsed: self.elapsed.saturating_add(seconds).min(self.duration), ..self };
        Ok((later, later.distributed()?.saturating_sub(self.distributed()?)))
    }
}

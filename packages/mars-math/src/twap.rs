//! Time-weighted average prices (TWAPs), from the cumulative sum of price × seconds at two points.

use crate::MathError;
use crate::muldiv::{mul_div_ceil, mul_div_floor};

/// Maximum change from one recorded price to the next: a tenth.
const MAX_STEP_DIVISOR: u128 = 10;

/// The sum of price × seconds up to a given time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    /// Time of the observation, in Unix seconds.
    pub time: u64,
    /// Price with 18 decimals × seconds.
    pub cumulative: u128,
}

/// A quotient, rounded down and up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Average {
    pub floor: u128,
    pub ceil: u128,
}

/// The price to record: at most 10% away from the previous one, but always able to move by one unit, so that
/// even the smallest price can rise again.
pub fn limited_step(price: u128, last: Option<u128>) -> u128 {
    let Some(last) = last else {
        return price;
    };
    // Cannot fail, because the divisor is not 0.
    let step = last.checked_div(MAX_STEP_DIVISOR).unwrap_or_default().max(1);
    price.clamp(last.saturating_sub(step), last.saturating_add(step))
}

impl Point {
    /// The sum at a later time, at a constant `price18`. Ignores time that runs backwards.
    ///
    /// Errors: `Overflow`.
    pub fn later(self, price18: u128, time: u64) -> Result<Self, MathError> {
        let elapsed = u128::from(time.saturating_sub(self.time));
        let cumulative =
            price18.checked_mul(elapsed).and_then(|grown| self.cumulative.checked_add(grown)).ok_or_else(
                || MathError::overflow(format_args!("{} + {price18} * {elapsed}", self.cumulative)),
            )?;
        Ok(Self { time: self.time.max(time), cumulative })
    }
}

/// Moves `average` towards `value`, which it reaches after `window` seconds. Rounded down when rising, up
/// when falling.
///
/// Errors: `DivisionByZero` for a window of 0.
pub fn follow(average: u128, value: u128, elapsed: u64, window: u64) -> Result<u128, MathError> {
    let moved = mul_div_floor(average.abs_diff(value), elapsed.min(window).into(), window.into())?;
    Ok(if value > average { average.saturating_add(moved) } else { average.saturating_sub(moved) })
}

/// The sum at `time`, interpolated linearly between two points.
///
/// Errors: `DivisionByZero` for two points at the same time, `Overflow` for a falling sum or a time outside
/// of them.
pub fn point_between(earlier: Point, later: Point, time: u64) -> Result<Average, MathError> {
    let outside = || MathError::overflow(format_args!("{time} - {} of {}", earlier.time, later.time));
    let part = time.checked_sub(earlier.time).filter(|_| time <= later.time).ok_or_else(outside)?;
    let whole = later.time.checked_sub(earlier.time).ok_or_else(outside)?;
    let grown = later.cumulative.checked_sub(earlier.cumulative).ok_or_else(outside)?;
    let at = |grown: u128| earlier.cumulative.checked_add(grown).ok_or_else(outside);
    Ok(Average {
        floor: at(mul_div_floor(grown, part.into(), whole.into())?)?,
        ceil: at(mul_div_ceil(grown, part.into(), whole.into())?)?,
    })
}

/// The TWAP over `seconds`, from the bounds of the cumulative price at `start` and its exact value at `end`,
/// rounded down and up (R9).
///
/// Errors: `DivisionByZero` for 0 seconds, `Overflow` for a falling sum.
pub fn average(start: Average, end: u128, seconds: u64) -> Result<Average, MathError> {
    let grown = |start: u128| {
        end.checked_sub(start).ok_or_else(|| MathError::overflow(format_args!("{end} - {start}")))
    };
    Ok(Average {
        floor: mul_div_floor(grown(start.ceil)?, 1, seconds.into())?,
        ceil: mul_div_ceil(grown(start.floor)?, 1, seconds.into())?,
    })
}

use crate::MathError;
use crate::bps::BPS;
use crate::muldiv::{mul_div_floor, ratio_floor};

/// Scale of the reward index: one unit of reward per unit of stake.
///
/// Even if all XMS is staked, a thousandth of a unit of reward still changes the index.
pub const INDEX_ONE: u128 = 1_000_000_000_000_000_000;
/// The year used for the APR: twice the 180 days of the first emission.
pub const YEAR_OF_360_DAYS: u64 = 360 * 86_400;

/// `floor(reward × 10^18 ÷ staked)`: growth of the index when `reward` is distributed over `staked`.
///
/// Errors: `DivisionByZero` when nothing is staked, `Overflow`.
pub fn index_growth_floor(reward: u128, staked: u128) -> Result<u128, MathError> {
    mul_div_floor(reward, INDEX_ONE, staked)
}

/// `floor(stake × growth ÷ 10^18)`: reward of a stake while the index grew by `growth`. All stakes together
/// never get more than was distributed.
///
/// Errors: `Overflow`.
pub fn accrued_floor(stake: u128, growth: u128) -> Result<u128, MathError> {
    mul_div_floor(stake, growth, INDEX_ONE)
}

/// `floor(total × elapsed ÷ duration)`: the amount streamed after `elapsed` seconds (R73), capped at `total`.
///
/// Errors: `DivisionByZero` for a duration of 0.
pub fn streamed_floor(total: u128, elapsed: u64, duration: u64) -> Result<u128, MathError> {
    mul_div_floor(total, elapsed.min(duration).into(), duration.into())
}

/// `floor(total × min(floor(elapsed ÷ period), count) ÷ count)`: the amount released after `elapsed` seconds
/// in `count` equal steps, cumulatively (R69).
///
/// Errors: `DivisionByZero` for a period or a count of 0.
pub fn stepped_floor(total: u128, elapsed: u64, period: u64, count: u64) -> Result<u128, MathError> {
    let steps = mul_div_floor(elapsed.into(), 1, period.into())?;
    mul_div_floor(total, steps.min(count.into()), count.into())
}

/// `floor(total × 360 d ÷ duration ÷ staked)` in basis points: APR of a stream for a year of 360 days,
/// without compounding.
///
/// Errors: `DivisionByZero` when nothing is staked or the duration is 0, `Overflow`.
pub fn apr_bps_floor(total: u128, duration: u64, staked: u128) -> Result<u128, MathError> {
    ratio_floor(&[total, YEAR_OF_360_DAYS.into(), BPS], &[duration.into(), staked])
}

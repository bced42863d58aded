use crate::MathError;
use crate::bps::{BPS, bps_of_floor};
use crate::muldiv::ratio_floor;

/// Combined scale of an 18-decimal price and a basis-point ratio: 10^18 ÷ 10^4.
const PRICE_TERM_SCALE: u128 = 100_000_000_000_000;

/// USDM supported by the market value of XMS, in uusdm, rounded down once.
///
/// `floor(price18 × circulating × 10,000 ÷ (10^18 × support_ratio_bps))`, `circulating` in uxms.
///
/// Errors: `DivisionByZero` when the ratio is 0, `Overflow`.
pub fn price_term_floor(
    price18: u128,
    circulating: u128,
    support_ratio_bps: u128,
) -> Result<u128, MathError> {
    ratio_floor(&[price18, circulating], &[PRICE_TERM_SCALE, support_ratio_bps])
}

/// USDM supported by the market now: `min(price_term, lambda × depth)` in uusdm, `depth` in µUSD. Without a
/// depth, only the price term applies.
///
/// Errors: `Overflow`.
pub fn raw_cap(price_term: u128, depth: Option<u128>, lambda: u128) -> Result<u128, MathError> {
    let Some(depth) = depth else {
        return Ok(price_term);
    };
    let depth_term =
        depth.checked_mul(lambda).ok_or_else(|| MathError::overflow(format_args!("{lambda} * {depth}")))?;
    Ok(price_term.min(depth_term))
}

/// A slow-moving limit on the supply. It follows the raw cap by a small step per epoch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Ceiling {
    /// The supply ceiling, in uusdm.
    pub value: u128,
    /// UTC day of the last epoch close: `floor(unix seconds ÷ 86,400)`.
    pub day: u64,
    /// `value` at the first epoch close of that day, before it moved (R25).
    pub day_base: u128,
}

/// How fast the ceiling moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CeilingRules {
    /// Minimum ceiling, in uusdm. Takes precedence over all other limits.
    pub floor: u128,
    /// Maximum change per epoch, as a share of the ceiling.
    pub step_bps: u128,
    /// Maximum number of skipped epochs that count (R24).
    pub max_epochs: u64,
    /// Maximum ceiling of a day as a multiple of `day_base`: 12,500 is 1.25 ×.
    pub day_growth_bps: u128,
}

impl Ceiling {
    /// The new ceiling at an epoch close on UTC day `day`, `epochs` epochs after the previous close.
    ///
    /// It moves towards `raw` by at most `floor(value × step_bps × min(epochs, max_epochs) ÷ 10,000)`, and is
    /// then limited to `floor(day_base × day_growth_bps ÷ 10,000)` at most and `floor` at least. Without
    /// `raw` (no price) only the day changes.
    ///
    /// Errors: `Overflow`.
    pub fn close(
        self,
        raw: Option<u128>,
        epochs: u64,
        day: u64,
        rules: &CeilingRules,
    ) -> Result<Self, MathError> {
        let value = self.value;
        let (day, day_base) = if day > self.day { (day, value) } else { (self.day, self.day_base) };
        let Some(raw) = raw else {
            return Ok(Self { value, day, day_base });
        };
        let counted = epochs.min(rules.max_epochs).into();
        let step = ratio_floor(&[value, rules.step_bps, counted], &[BPS])?;
        let moved = raw.clamp(value.saturating_sub(step), value.saturating_add(step));
        let day_limit = bps_of_floor(day_base, rules.day_growth_bps)?;
        Ok(Self { value: moved.min(day_limit).max(rules.floor), day, day_base })
    }
}

/// The amount in uusdm that users can still mint under the cap; 0 if it is exceeded (R27).
pub fn room(cap_user: u128, user_owned: u128) -> u128 {
    cap_user.saturating_sub(user_owned)
}

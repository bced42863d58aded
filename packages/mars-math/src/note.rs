//! Zero-coupon notes, which pay 1 at maturity and trade at a discount in a pool of cash and notes.

use bnum::types::U256;

use crate::MathError;
use crate::bps::BPS;
use crate::muldiv::{ratio_ceil, ratio_floor};
use crate::wide;

/// Length of a year for note rates, in seconds: 365 days.
pub const NOTE_YEAR: u64 = 31_536_000;

/// Amounts this large or larger are rejected, so that no product exceeds 256 bits.
const TOO_LARGE: u128 = 1 << 100;
const FORMULA: &str = "the discount of notes";

/// The pool for one maturity. Its annual rate rises linearly with utilization.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotePool {
    /// Notes in the pool.
    pub notes: u128,
    /// Total pool size: cash plus notes.
    pub size: u128,
    /// Annual rate at zero utilization.
    pub floor_bps: u128,
    /// Increase in the rate from zero to full utilization.
    pub slope_bps: u128,
}

impl NotePool {
    /// Discount on `amount` notes that are sold to the pool `seconds` before maturity, rounded up:
    /// `ceil(seconds × amount × (2 × size × floor + slope × (2 × notes + amount)) ÷ (year × 10,000 × 2 ×
    /// size))`.
    ///
    /// Errors: `Overflow` for amounts of 2^100 or more, `DivisionByZero` for an empty pool.
    pub fn discount_sold_ceil(&self, seconds: u64, amount: u128) -> Result<u128, MathError> {
        let lent = self.notes.saturating_mul(2).saturating_add(amount);
        let (dividend, divisor) = self.discount(seconds, amount, lent)?;
        wide::narrow(wide::div_ceil(dividend, divisor, FORMULA)?, FORMULA)
    }

    /// Discount on `amount` notes that are bought from the pool, rounded down: the same with `2 × notes − amount`.
    ///
    /// Errors: as [`NotePool::discount_sold_ceil`]; also if the pool has fewer notes.
    pub fn discount_bought_floor(&self, seconds: u64, amount: u128) -> Result<u128, MathError> {
        let after = self.notes.checked_sub(amount);
        let after = after.ok_or_else(|| MathError::overflow(format_args!("{} - {amount}", self.notes)))?;
        let (dividend, divisor) = self.discount(seconds, amount, self.notes.saturating_add(after))?;
        wide::narrow(wide::div_floor(dividend, divisor, FORMULA)?, FORMULA)
    }

    /// Marginal annual rate, in basis points, rounded down.
    ///
    /// Errors: `DivisionByZero` for an empty pool, `Overflow`.
    pub fn rate_bps_floor(&self) -> Result<u128, MathError> {
        let above = ratio_floor(&[self.slope_bps, self.notes], &[self.size])?;
        crate::plus(self.floor_bps, above)
    }

    /// Dividend and divisor of a discount. `lent` is twice the average number of notes in the pool during the trade.
    fn discount(&self, seconds: u64, amount: u128, lent: u128) -> Result<(U256, U256), MathError> {
        let Self { notes, size, floor_bps, slope_bps } = *self;
        if let Some(large) = [amount, notes, size].into_iter().find(|value| *value >= TOO_LARGE) {
            return Err(MathError::overflow(format_args!("{FORMULA}: {large}")));
        }
        let mul = |left: U256, right: u128| wide::mul(left, right.into(), FORMULA);
        let twice = U256::from(size.saturating_mul(2));
        let rates = wide::add(mul(twice, floor_bps)?, mul(lent.into(), slope_bps)?, FORMULA)?;
        let dividend = mul(mul(rates, amount)?, seconds.into())?;
        let divisor = mul(mul(twice, BPS)?, NOTE_YEAR.into())?;
        Ok((dividend, divisor))
    }
}

/// Annual interest rate on `paid` in basis points if `gain` is earned in `seconds`, without compounding:
/// `floor(gain × year × 10,000 ÷ (paid × seconds))`.
///
/// Errors: `DivisionByZero` if nothing is paid or no time passes, `Overflow`.
pub fn yearly_bps_floor(gain: u128, paid: u128, seconds: u64) -> Result<u128, MathError> {
    ratio_floor(&[gain, NOTE_YEAR.into(), BPS], &[paid, seconds.into()])
}

/// The amount owed `seconds` after maturity: `debt + ceil(debt × daily_bps × seconds ÷ (86,400 × 10,000))`.
///
/// Errors: `Overflow`.
pub fn late_debt_ceil(debt: u128, daily_bps: u128, seconds: u64) -> Result<u128, MathError> {
    crate::plus(debt, ratio_ceil(&[debt, daily_bps, seconds.into()], &[86_400, BPS])?)
}

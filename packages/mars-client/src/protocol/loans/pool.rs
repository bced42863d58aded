//! The limits of a trade with a maturity's pool: its price impact, and the margin that keeps it good until its deadline.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::Bps;
use mars_types::fixed_income::{CLOSING_TIME, DAY};

use crate::plan::{Declined, Notice, Planner, Reason};
use crate::trade::{Limits, PoolLoss, below, points};

const YEAR: u64 = 365 * DAY;

/// Divisor for the default slippage tolerance: 1% of the simulated interest.
const TOLERANCE: u128 = 100;

/// What the user accepts in a trade of notes.
#[derive(Debug, Clone, Copy)]
pub struct Terms {
    /// In seconds since 1970.
    pub deadline: u64,
    /// A fraction of the amount. The default is 1% of the interest.
    pub slippage: Option<Decimal>,
    pub limits: Limits,
}

/// A simulated receipt, with the amount that the message names in place of the simulated one.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Bounded<R> {
    pub receipt: R,
    pub bound: Uint128,
}

impl Terms {
    /// The slippage allowed in this trade.
    pub(super) fn margin(&self, Trade { notes, usdm, .. }: &Trade) -> Uint128 {
        match self.slippage {
            Some(slippage) => usdm.saturating_sub(below(*usdm, slippage)),
            None => tolerated(notes.saturating_sub(*usdm)),
        }
    }
}

/// The slippage tolerated on this amount of interest.
pub(super) fn tolerated(interest: Uint128) -> Uint128 {
    interest.multiply_ratio(1u128, TOLERANCE)
}

/// The last second in which a maturity's notes trade.
pub(super) fn closing(date: u64) -> u64 {
    date.saturating_sub(CLOSING_TIME)
}

/// Lenders buy notes, and so does a borrower who repays early.
#[derive(Clone, Copy)]
pub(super) enum Side {
    Buy,
    Sell,
}

/// A simulated trade with a maturity's pool.
#[derive(Clone, Copy)]
pub(super) struct Trade {
    pub date: u64,
    pub side: Side,
    pub notes: Uint128,
    pub usdm: Uint128,
}

impl Trade {
    pub fn buy(date: u64, notes: Uint128, usdm: Uint128) -> Self {
        Self { date, side: Side::Buy, notes, usdm }
    }

    pub fn sell(date: u64, notes: Uint128, usdm: Uint128) -> Self {
        Self { date, side: Side::Sell, notes, usdm }
    }

    /// How much more these notes are worth at `deadline` if nobody trades. Their discount shrinks with the time that is
    /// left, and is gone once they no longer trade.
    pub fn accrual(&self, now: u64, deadline: u64) -> Uint128 {
        let interest = self.notes.saturating_sub(self.usdm);
        let share = (deadline.saturating_sub(now), self.date.saturating_sub(now));
        interest.checked_mul_ceil(share).ok().filter(|_| deadline <= closing(self.date)).unwrap_or(interest)
    }

    /// The price impact relative to a small trade, whose yearly discount `rate` is in basis points. Notes
    /// beyond `traded` cost their face value.
    fn impact(&self, traded: Uint128, rate: Uint128, now: u64) -> Option<Decimal> {
        let whole = Uint128::new(Bps::ONE.u128()).checked_mul(YEAR.into()).ok()?;
        let interest = rate.checked_mul(self.date.saturating_sub(now).into()).ok()?;
        let discounted = traded.checked_multiply_ratio(whole.checked_sub(interest).ok()?, whole).ok()?;
        let fair = discounted.saturating_add(self.notes.saturating_sub(traded));
        let (got, given) = match self.side {
            Side::Buy => (fair, self.usdm),
            Side::Sell => (self.usdm, fair),
        };
        // Rounding is not an impact.
        Decimal::checked_from_ratio(given.saturating_sub(got).saturating_sub(Uint128::one()), given).ok()
    }
}

impl Planner<'_> {
    /// The user's deadline, with a notice if the trade must expire at `latest` instead.
    pub(super) fn deadline(&mut self, terms: &Terms, latest: u64) -> u64 {
        if latest < terms.deadline {
            self.notice(Notice::EarlierDeadline(latest));
        }
        terms.deadline.min(latest)
    }

    /// Applies the limits to the price impact of these trades together. The `allowance` is how far their price moves by
    /// itself until the deadline. One limit must cover that whole time, so another trader can take it: it counts as a loss.
    pub(super) async fn check_notes(
        &mut self,
        trades: &[Trade],
        allowance: Uint128,
        limits: &Limits,
        now: u64,
    ) -> Result<(), Declined> {
        let mut impacts = Vec::new();
        // Trades at or above face value do not go through the pool.
        for trade in trades.iter().filter(|trade| trade.usdm < trade.notes) {
            let pool = self.mars.loans().date(trade.date).await?;
            let (rate, traded) = match trade.side {
                Side::Buy => (pool.lend_rate, trade.notes.min(pool.notes)),
                Side::Sell => (pool.borrow_rate, trade.notes),
            };
            impacts.push(trade.impact(traded, rate, now));
        }
        if impacts.is_empty() {
            return Ok(());
        }
        let impact = impacts.into_iter().sum::<Option<Decimal>>().map(points);
        self.check_pool(PoolLoss { distance: None, impact }, limits)?;
        let size = trades.iter().map(|trade| trade.usdm).max().unwrap_or_default();
        let share = Decimal::checked_from_ratio(allowance, size).unwrap_or_default();
        if share < Decimal::bps(1) {
            return Ok(());
        }
        self.notice(Notice::Allowance(allowance));
        let distance = Some(impact.unwrap_or(0).saturating_add(points(share)));
        limits.check_pool(PoolLoss { distance, impact }).map_err(|why| self.decline(Reason::Pool(why)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trade::Purpose;

    #[test]
    fn impact_is_measured_against_the_rate_of_a_small_trade() {
        // At 10% a year, 1,000 notes are worth 950 USDM half a year before their date.
        let impact = |side, notes: u128, usdm: u128| {
            let trade = Trade { date: YEAR, side, notes: notes.into(), usdm: usdm.into() };
            trade.impact(Uint128::new(1_000), Uint128::new(1_000), YEAR / 2).unwrap()
        };
        assert_eq!(impact(Side::Sell, 1_000, 930), Decimal::percent(2));
        assert_eq!(impact(Side::Buy, 1_000, 960), Decimal::from_ratio(9u8, 960u16));
        assert_eq!(impact(Side::Buy, 2_000, 1_950), Decimal::zero());
    }

    #[test]
    fn the_margin_is_a_hundredth_of_the_interest_or_the_slippage() {
        let margin = |slippage, usdm: u128| {
            let terms = Terms { deadline: 0, slippage, limits: Limits::of(Purpose::Trade) };
            terms.margin(&Trade::buy(YEAR, Uint128::new(20_000_000), usdm.into())).u128()
        };
        assert_eq!(margin(None, 19_300_000), 7_000);
        assert_eq!(margin(None, 20_100_000), 0);
        assert_eq!(margin(Some(Decimal::permille(5)), 19_300_000), 96_500);
    }

    #[test]
    fn notes_gain_their_interest_evenly_and_the_rest_when_trading_closes() {
        let trade = Trade::buy(10 * DAY, Uint128::new(1_000), Uint128::new(900));
        let accrued =
            [0, 1, DAY, 9 * DAY, 9 * DAY + 1, 20 * DAY].map(|deadline| trade.accrual(0, deadline).u128());
        assert_eq!(accrued, [0, 1, 10, 90, 100, 100]);
        assert_eq!(
            Trade::buy(DAY, Uint128::new(1_000), Uint128::new(1_010)).accrual(2 * DAY, 3 * DAY).u128(),
            0
        );
    }
}

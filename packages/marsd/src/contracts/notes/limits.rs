//! Slippage and price impact of trades in notes.

use cosmwasm_std::{Decimal, Uint128};
use mars_client::trade::{PoolLoss, Purpose, points};
use mars_types::Bps;
use mars_types::fixed_income::DAY;

use super::args::PoolLimits;
use super::tx::tolerated;
use crate::context::Context;
use crate::contracts::price;
use crate::failure::Failure;

const YEAR: u64 = 365 * DAY;

/// Lenders buy notes, and so does a borrower who repays early.
#[derive(Clone, Copy)]
pub enum Side {
    Buy,
    Sell,
}

/// A simulated trade with a maturity's pool.
pub struct Trade {
    pub date: u64,
    pub side: Side,
    pub notes: Uint128,
    pub usdm: Uint128,
}

impl PoolLimits {
    /// The slippage allowed when trading these notes for this USDM.
    pub fn margin(&self, notes: Uint128, usdm: Uint128) -> Uint128 {
        match self.slippage {
            Some(slippage) => usdm.saturating_sub(slippage.below(usdm)),
            None => tolerated(notes.saturating_sub(usdm)),
        }
    }

    /// Prints the price impact of these trades together, and fails if it is above the maximum.
    pub async fn check(&self, context: &Context, purpose: Purpose, trades: &[Trade]) -> Result<(), Failure> {
        let mut impacts = Vec::new();
        // Trades at or above face value do not go through the pool.
        for trade in trades.iter().filter(|trade| trade.usdm < trade.notes) {
            let pool = context.loans().date(trade.date).await?;
            let (rate, traded) = match trade.side {
                Side::Buy => (pool.lend_rate, trade.notes.min(pool.notes)),
                Side::Sell => (pool.borrow_rate, trade.notes),
            };
            impacts.push(trade.impact(traded, rate, context.now().await?));
        }
        if impacts.is_empty() {
            return Ok(());
        }
        let impact = impacts.into_iter().sum::<Option<Decimal>>().map(points);
        price::check_pool(context, PoolLoss { distance: None, impact }, &self.price.limits(purpose))
    }
}

impl Trade {
    /// The price impact relative to a small trade, whose yearly discount `rate` is in basis points. Notes
    /// beyond `traded` cost their face value.
    pub fn impact(&self, traded: Uint128, rate: Uint128, now: u64) -> Option<Decimal> {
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

#[cfg(test)]
mod tests {
    use mars_format::percent::SLIPPAGE;

    use super::*;
    use crate::submit::terms::{LossArgs, PriceArgs};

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
            let price = PriceArgs { loss: LossArgs { max_loss: None }, max_impact: None };
            let limits = PoolLimits { slippage, price };
            limits.margin(Uint128::new(20_000_000), usdm.into()).u128()
        };
        assert_eq!(margin(None, 19_300_000), 7_000);
        assert_eq!(margin(None, 20_100_000), 0);
        assert_eq!(margin(Some(SLIPPAGE), 19_300_000), 96_500);
    }
}

//! The contract books a loss only when a loan is liquidated. Until then, notes trade as if all debts were good.

use cosmwasm_std::Uint128;
use mars_types::AssetAmount;

use crate::Result;
use crate::plan::{Declined, Notice, Planner, Reason};
use crate::trade::{Prices, warnings};

/// The insolvent loans of a maturity. Amounts are in uusdm.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct BadDebt {
    /// What they owe beyond what their collateral would fetch.
    pub amount: Uint128,
    pub reserve: Uint128,
    /// What other maturities may take from the reserve first.
    pub elsewhere: Uint128,
    /// The basis points that the notes can lose. None if the reserve covers it.
    pub loss: Option<i64>,
}

impl Planner<'_> {
    /// Warns a new lender or provider of insolvent loans, and declines a loss beyond `max_loss`.
    pub(super) async fn check_bad_debt(&mut self, date: u64, max_loss: Option<i64>) -> Result<(), Declined> {
        let all = self.mars.loans().maturities().await?.dates;
        // The first provider opens the maturity.
        let Some(own) = all.iter().find(|it| it.date == date) else { return Ok(()) };
        let loans = self.valued_loans(date).await?;
        let notes = warnings::notes_at_risk(own.issued, &loans, own.terms.least);
        let amount = warnings::bad_debt(loans, own.terms.least);
        if amount.is_zero() {
            return Ok(());
        }
        // Losses that are booked, and wait for the reserve, come first too.
        let held = self.mars.loans().reserve().await?;
        let (reserve, mut elsewhere) = (held.reserve, held.lost);
        for other in all.iter().filter(|it| it.date != date && !it.debt.is_zero()) {
            let loans = self.valued_loans(other.date).await?;
            elsewhere = elsewhere.saturating_add(warnings::bad_debt(loans, other.terms.least));
        }
        let loss = warnings::uncovered_loss(amount, elsewhere, reserve, notes);
        let found = BadDebt { amount, reserve, elsewhere, loss };
        if loss > max_loss {
            return Err(self.decline(Reason::BadDebt(found)));
        }
        self.notice(Notice::BadDebt(found));
        Ok(())
    }

    /// The debt of each of a maturity's loans, and the value of its collateral if that has a price.
    async fn valued_loans(&mut self, date: u64) -> Result<Vec<(Uint128, Option<Uint128>)>> {
        let loans = self.mars.loans().with_debt(date).await?;
        let assets: Vec<_> = loans.iter().map(|it| it.asset.clone()).collect();
        let prices = Prices::query(self.mars, &assets).await?;
        let unpriced = assets.into_iter().find(|asset| prices.get(asset).is_none());
        self.notices.extend(unpriced.map(Notice::UnpricedCollateral));
        let valued = loans.into_iter().map(|it| {
            (it.loan.debt, prices.value(&AssetAmount { asset: it.asset, amount: it.loan.collateral }))
        });
        Ok(valued.collect())
    }
}

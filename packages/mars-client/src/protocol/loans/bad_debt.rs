//! The contract books a loss only when a loan is liquidated. Until then, notes trade as if all debts were good.

use cosmwasm_std::Uint128;
use futures_util::{join, try_join};
use mars_types::fixed_income::{DateResponse, QueryMsg};
use mars_types::{Asset, AssetAmount};

use super::Loans;
use crate::Result;
use crate::chain::together;
use crate::network::names::FIXED_INCOME;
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

/// A maturity's loans with debt, at the last reported prices.
pub(super) struct Book {
    maturity: DateResponse,
    /// The debt of each, and the value of its collateral if that has a price.
    loans: Vec<(Uint128, Option<Uint128>)>,
    unpriced: Option<Asset>,
}

impl Loans<'_> {
    /// None if the maturity is not open yet.
    pub(super) async fn book(self, date: u64) -> Result<Option<Book>> {
        let contract = self.mars.contract(FIXED_INCOME)?;
        let query = QueryMsg::Date { date };
        let maturity = self.mars.chain().smart_if_found(contract, &query);
        let (maturity, loans) = join!(maturity, self.with_debt(date));
        let Some(maturity) = maturity? else { return Ok(None) };
        let loans = loans?;
        let assets: Vec<_> = loans.iter().map(|it| it.asset.clone()).collect();
        let prices = Prices::query(self.mars, &assets).await?;
        let valued = loans.into_iter().map(|it| {
            (it.loan.debt, prices.value(&AssetAmount { asset: it.asset, amount: it.loan.collateral }))
        });
        let unpriced = assets.into_iter().find(|asset| prices.get(asset).is_none());
        Ok(Some(Book { maturity, loans: valued.collect(), unpriced }))
    }
}

impl Planner<'_> {
    /// Warns a new lender or provider of insolvent loans, and declines a loss beyond `max_loss`.
    pub(super) async fn check_bad_debt(
        &mut self,
        book: Option<Book>,
        max_loss: Option<i64>,
    ) -> Result<(), Declined> {
        // The first provider opens the maturity.
        let Some(Book { maturity: own, loans, unpriced }) = book else { return Ok(()) };
        self.notices.extend(unpriced.map(Notice::UnpricedCollateral));
        let notes = warnings::notes_at_risk(own.issued, &loans, own.terms.least);
        let amount = warnings::bad_debt(loans, own.terms.least);
        if amount.is_zero() {
            return Ok(());
        }
        // Losses that are booked, and wait for the reserve, come first too.
        let contract = self.mars.loans();
        let (held, all) = try_join!(contract.reserve(), contract.maturities())?;
        let (reserve, mut elsewhere) = (held.reserve, held.lost);
        let others = all.dates.iter().filter(|it| it.date != own.date && !it.debt.is_zero());
        for other in together(others.map(|it| contract.book(it.date))).await?.into_iter().flatten() {
            self.notices.extend(other.unpriced.map(Notice::UnpricedCollateral));
            elsewhere = elsewhere.saturating_add(warnings::bad_debt(other.loans, other.maturity.terms.least));
        }
        let loss = warnings::uncovered_loss(amount, elsewhere, reserve, notes);
        let found = BadDebt { amount, reserve, elsewhere, loss };
        if loss > max_loss {
            return Err(self.decline(Reason::BadDebt(found)));
        }
        self.notice(Notice::BadDebt(found));
        Ok(())
    }
}

//! Fixed-rate loans and their notes.

mod bad_debt;
mod borrow;
mod claim;
pub(crate) mod debts;
mod lend;
mod liquidate;
mod pool;
mod positions;
#[cfg(test)]
mod tests;

use mars_types::fixed_income::{
    AccountResponse, AuctionReceipt, ClaimReceipt, CollateralEntry, CollateralResponse, DateResponse,
    DatesResponse, ForecloseReceipt, ForeclosedResponse, LendReceipt, LoanResponse, QueryMsg,
    ReserveResponse, SellReceipt, Size, Switch,
};
use mars_types::pause::PausesResponse;
use mars_types::{AssetUnchecked, Simulation};

pub use self::bad_debt::BadDebt;
pub use self::borrow::{Borrowing, Repayment};
pub use self::lend::Provision;
pub use self::liquidate::{Bid, Overpayment};
pub use self::pool::{Bounded, Terms};
pub use self::positions::{Lending, OwnLoan, Positions, provider_apr};
use crate::Result;
use crate::network::names::FIXED_INCOME;
use crate::protocol::list::PAGE;

contract! {
    /// Fixed-rate loans and their notes.
    Loans = loans(FIXED_INCOME);

    Collateral => fn collateral() -> CollateralResponse;
    Date => fn date(date: u64) -> DateResponse;
    Account => fn account(date: u64, address: String) -> AccountResponse;
    Loan => fn loan(date: u64, asset: AssetUnchecked, borrower: String) -> LoanResponse;
    SimulateLend => fn simulate_lend(date: u64, size: Size) -> Simulation<LendReceipt>;
    SimulateSell => fn simulate_sell(date: u64, address: String, size: Size) -> Simulation<SellReceipt>;
    SimulateClaim => fn simulate_claim(date: u64, address: String) -> Simulation<ClaimReceipt>;
    Pauses => fn pauses() -> PausesResponse<Switch>;
    SimulateAuction => fn simulate_auction(date: u64, asset: AssetUnchecked, borrower: String)
        -> Simulation<AuctionReceipt>;
    SimulateForeclose => fn simulate_foreclose(date: u64, asset: AssetUnchecked, borrower: String)
        -> Simulation<ForecloseReceipt>;
    Foreclosed => fn foreclosed(date: u64, address: String) -> ForeclosedResponse;
    Reserve => fn reserve() -> ReserveResponse;
}

/// Identifies a loan.
#[derive(Debug, Clone)]
pub struct LoanId {
    /// The maturity.
    pub date: u64,
    /// The collateral.
    pub asset: AssetUnchecked,
    pub borrower: String,
}

impl Loans<'_> {
    /// Queries all maturities.
    pub async fn maturities(self) -> Result<DatesResponse> {
        let after = |last: Option<&DateResponse>| QueryMsg::Dates {
            start_after: last.map(|last| last.date),
            limit: PAGE,
        };
        let mut can_open = Vec::new();
        let entries = |page: DatesResponse| {
            can_open = page.can_open;
            page.dates
        };
        let dates = self.mars.chain().list(self.mars.contract(FIXED_INCOME)?, after, entries).await?;
        Ok(DatesResponse { dates, can_open })
    }

    /// A maturity's loans: all, or the first `limit`.
    pub async fn of_maturity(self, date: u64, limit: Option<u32>) -> Result<Vec<LoanResponse>> {
        debts::first_loans(self.mars.chain(), self.mars.contract(FIXED_INCOME)?, date, limit).await
    }

    /// Every loan of a maturity that has debt.
    pub async fn with_debt(self, date: u64) -> Result<Vec<LoanResponse>> {
        self.mars.debtors().loans(self.mars.chain(), self.mars.contract(FIXED_INCOME)?, date).await
    }

    /// The assets that secure any debt. None on a network without loans.
    pub async fn collateral_in_use(self) -> Result<Vec<CollateralEntry>> {
        if !self.mars.has(FIXED_INCOME) {
            return Ok(vec![]);
        }
        Ok(self.collateral().await?.collateral.into_iter().filter(|entry| !entry.debt.is_zero()).collect())
    }
}

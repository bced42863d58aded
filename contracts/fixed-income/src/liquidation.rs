//! Liquidation math: the maximum repayment and the collateral seized.

use cosmwasm_std::Deps;
use mars_math::{
    bps_of_floor, minus, mul_div_floor, payment_ceil, reward_value_floor, within_share, AuctionPrice,
    PRICE_ONE,
};
use mars_types::fixed_income::{DAY, LATE_BONUS_PER_DAY};

use crate::borrower::{Borrower, Ledger};
use crate::error::ContractError;
use crate::{overdue, prices};

/// Terms on which a loan can be liquidated now.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Offer {
    /// Maximum repayment, in uusdm.
    pub most: u128,
    pub rule: Rule,
}

/// How the seized collateral is calculated.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Rule {
    /// Seize collateral worth the repayment plus `bonus` bp. Both prices have 18 decimals.
    Bonus { bonus: u128, usdm18: u128, high18: u128 },
    /// Seize collateral and retire debt pro rata. Applies if the collateral cannot cover the debt plus the bonus.
    Share,
    /// Seize as much collateral as the repayment buys at the current auction price.
    Auction(AuctionPrice),
}

/// The result of a liquidation.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Outcome {
    /// Amount paid by the liquidator, in uusdm.
    pub paid: u128,
    /// Collateral seized, in base units.
    pub taken: u128,
    /// Debt repaid, in micro-notes.
    pub cleared: u128,
    /// Bad debt written off, in micro-notes.
    pub written_off: u128,
}

impl Offer {
    /// Liquidation terms at the oracle price. Fails unless the loan is late or above its liquidation
    /// threshold.
    pub fn at_price(
        deps: Deps,
        ledger: &Ledger,
        borrower: &Borrower,
        high18: u128,
    ) -> Result<Self, ContractError> {
        let (params, late) = (borrower.market.term.params, borrower.seconds_late > 0);
        let value = mars_math::value_ceil(borrower.loan.collateral, high18, ledger.collateral.decimals)?;
        let (due, threshold) = (borrower.due()?, borrower.terms(ledger)?.line.u128());
        let is_sound = within_share(due, value, threshold)?;
        if due == 0 || (is_sound && !late) {
            let limit = bps_of_floor(value, threshold)?;
            return Err(ContractError::Healthy { debt: due.into(), limit: limit.into() });
        }
        let mut bonus = params.bonus.u128();
        if is_sound {
            // A pause, an outage or a halt can make any loan late, so lateness alone costs little at first.
            // The borrower cannot roll the loan over during a trading pause, so that time earns no bonus.
            let since_pause = borrower.market.now.saturating_sub(overdue::trading_pause_end(deps.storage)?);
            let seconds = borrower.seconds_late.min(since_pause);
            bonus = bonus.min(mul_div_floor(LATE_BONUS_PER_DAY, seconds.into(), DAY.into())?);
        }
        let usdm18 = prices::of_usdm(deps, due)?;
        if value <= reward_value_floor(due, bonus, usdm18)? {
            // Ignore any USDM premium here, or a borrower could manipulate a pool to get debt written off at
            // the lenders' expense.
            let max_repayment = due.min(payment_ceil(value, params.least.u128(), PRICE_ONE)?);
            return Ok(Self { most: max_repayment, rule: Rule::Share });
        }
        let half = due.div_ceil(2);
        let close_in_full = late || minus(due, half)? < params.min_debt.u128();
        Ok(Self { most: if close_in_full { due } else { half }, rule: Rule::Bonus { bonus, usdm18, high18 } })
    }

    /// Auction terms. The maximum bid is the lower of the amount due and the price of all the collateral.
    pub fn at_auction_price(borrower: &Borrower, price: AuctionPrice) -> Result<Self, ContractError> {
        let max_repayment = borrower.due()?.min(price.cost_ceil(borrower.loan.collateral)?);
        Ok(Self { most: max_repayment, rule: Rule::Auction(price) })
    }

    /// Computes the debt repaid and the collateral seized when a liquidator sends `sent` uusdm.
    pub fn settle(&self, ledger: &Ledger, borrower: &Borrower, sent: u128) -> Result<Outcome, ContractError> {
        let (due, loan, paid) = (borrower.due()?, borrower.loan, sent.min(self.most));
        self.assert_no_dust(borrower, paid)?;
        let seizes_all = paid == self.most
            && match self.rule {
                Rule::Bonus { .. } => false,
                Rule::Share => true,
                Rule::Auction(_) => paid < due,
            };
        let taken = match self.rule {
            _ if seizes_all => loan.collateral,
            Rule::Bonus { bonus, usdm18, high18 } => {
                mars_math::seized_floor(paid, bonus, usdm18, high18, ledger.collateral.decimals)?
            }
            Rule::Share => mul_div_floor(loan.collateral, paid, self.most)?,
            Rule::Auction(price) => price.units_floor(paid)?,
        };
        let retired = match self.rule {
            _ if seizes_all => loan.debt,
            // The loss is booked as the collateral leaves, or notes would trade at par with nothing behind them.
            Rule::Share => mul_div_floor(loan.debt, paid, self.most)?,
            Rule::Bonus { .. } | Rule::Auction(_) => mul_div_floor(loan.debt, paid, due)?,
        };
        // The payment goes to the retired principal first, and any remainder is a late fee.
        let cleared = paid.min(retired);
        let written_off = minus(retired, cleared)?;
        Ok(Outcome { paid, taken: taken.min(loan.collateral), cleared, written_off })
    }

    /// Rejects a partial liquidation if the payment or the remainder would be dust.
    fn assert_no_dust(&self, borrower: &Borrower, paid: u128) -> Result<(), ContractError> {
        let remainder = minus(self.most, paid)?;
        let (smaller, min) = (paid.min(remainder), borrower.market.term.params.min_debt);
        if remainder > 0 && smaller < min.u128() {
            let what = "the partial payment or its remainder (uusdm)";
            return Err(ContractError::BelowMinimum { what, amount: smaller.into(), min });
        }
        Ok(())
    }
}

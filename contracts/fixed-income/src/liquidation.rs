//! What a liquidator can pay for a loan, and gets in return.

use cosmwasm_std::Deps;
use mars_math::{
    bps_of_floor, minus, mul_div_floor, payment_ceil, reward_value_floor, within_share, AuctionPrice,
    PRICE_ONE,
};

use crate::borrower::{Borrower, Ledger};
use crate::error::ContractError;
use crate::prices;

/// Terms on which a loan can be liquidated now.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Offer {
    /// Maximum payment, uusdm.
    pub most: u128,
    pub rule: Rule,
}

/// How much collateral a payment takes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Rule {
    /// Its worth and the bonus, at these prices of USDM and of the collateral with 18 decimals.
    Bonus { usdm18: u128, high18: u128 },
    /// A share of everything, because the collateral does not suffice for debt and bonus.
    Share,
    /// What it buys at the price of an auction.
    Auction(AuctionPrice),
}

/// What a payment does.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Outcome {
    /// From the liquidator, uusdm.
    pub paid: u128,
    /// Units of the collateral for the liquidator.
    pub taken: u128,
    /// Notes of debt that are paid.
    pub cleared: u128,
    /// Notes of debt that nobody pays.
    pub written_off: u128,
}

impl Offer {
    /// At the price of the collateral, for loans that are late or short of collateral.
    pub fn at_price(
        deps: Deps,
        ledger: &Ledger,
        borrower: &Borrower,
        high18: u128,
    ) -> Result<Self, ContractError> {
        let (params, late) = (borrower.market.term.params, borrower.seconds_late > 0);
        let value = mars_math::value_ceil(borrower.loan.collateral, high18, ledger.collateral.decimals)?;
        let (due, line) = (borrower.due()?, borrower.terms(ledger)?.line.u128());
        if due == 0 || (!late && within_share(due, value, line)?) {
            let limit = bps_of_floor(value, line)?;
            return Err(ContractError::Healthy { debt: due.into(), limit: limit.into() });
        }
        let usdm18 = prices::of_usdm(deps, due)?;
        if value <= reward_value_floor(due, params.bonus.u128(), usdm18)? {
            // Lenders never pay for a premium on USDM, or a borrower could push a pool to have a debt written off.
            let most = due.min(payment_ceil(value, params.least.u128(), PRICE_ONE)?);
            return Ok(Self { most, rule: Rule::Share });
        }
        let half = due.div_ceil(2);
        let whole = late || minus(due, half)? < params.min_debt.u128();
        Ok(Self { most: if whole { due } else { half }, rule: Rule::Bonus { usdm18, high18 } })
    }

    /// In an auction: the debt, or the price of all collateral once that has fallen below it.
    pub fn in_auction(borrower: &Borrower, price: AuctionPrice) -> Result<Self, ContractError> {
        let most = borrower.due()?.min(price.cost_ceil(borrower.loan.collateral)?);
        Ok(Self { most, rule: Rule::Auction(price) })
    }

    /// The outcome if `sent` uusdm are there to pay.
    pub fn settle(&self, ledger: &Ledger, borrower: &Borrower, sent: u128) -> Result<Outcome, ContractError> {
        let (due, loan, paid) = (borrower.due()?, borrower.loan, sent.min(self.most));
        self.assert_part(borrower, paid)?;
        let takes_all = paid == self.most
            && match self.rule {
                Rule::Bonus { .. } => false,
                Rule::Share => true,
                Rule::Auction(_) => paid < due,
            };
        let taken = match self.rule {
            _ if takes_all => loan.collateral,
            Rule::Bonus { usdm18, high18 } => {
                let bonus = borrower.market.term.params.bonus.u128();
                mars_math::seized_floor(paid, bonus, usdm18, high18, ledger.collateral.decimals)?
            }
            Rule::Share => mul_div_floor(loan.collateral, paid, self.most)?,
            Rule::Auction(price) => price.units_floor(paid)?,
        };
        // Late fees are paid in proportion, but not at the expense of the debt itself.
        let cleared = if takes_all { paid.min(loan.debt) } else { mul_div_floor(paid, loan.debt, due)? };
        let written_off = if takes_all { minus(loan.debt, cleared)? } else { 0 };
        Ok(Outcome { paid, taken: taken.min(loan.collateral), cleared, written_off })
    }

    /// Parts are neither dust nor leave any.
    fn assert_part(&self, borrower: &Borrower, paid: u128) -> Result<(), ContractError> {
        let rest = minus(self.most, paid)?;
        let (smaller, min) = (paid.min(rest), borrower.market.term.params.min_debt);
        if rest > 0 && smaller < min.u128() {
            let what = "the payment, or what it leaves (uusdm),";
            return Err(ContractError::BelowMinimum { what, amount: smaller.into(), min });
        }
        Ok(())
    }
}

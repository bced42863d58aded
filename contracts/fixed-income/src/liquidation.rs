//! What a liquidator can pay for a loan, and gets in return.

use mars_math::{
    bps_of_floor, minus, mul_div_ceil, mul_div_floor, payment_ceil, reward_value_floor, within_share,
};
use mars_types::fixed_income::{SALE_AFTER, SALE_TIME};
use mars_types::PriceBand;

use crate::borrower::{Borrower, Ledger};
use crate::error::ContractError;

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
    /// Everything for the whole price.
    Sale,
}

/// What a payment does.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Outcome {
    /// From the liquidator, uusdm.
    pub paid: u128,
    /// Part of it that belongs to the borrower.
    pub returned: u128,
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
        ledger: &Ledger,
        borrower: &Borrower,
        late: bool,
        price: PriceBand,
        usdm18: u128,
    ) -> Result<Self, ContractError> {
        let (params, high18) = (borrower.market.term.params, price.high18());
        let value = mars_math::value_ceil(borrower.loan.collateral, high18, ledger.collateral.decimals)?;
        let (due, line) = (borrower.due()?, borrower.terms(ledger)?.line.u128());
        if due == 0 || (!late && within_share(due, value, line)?) {
            let limit = bps_of_floor(value, line)?;
            return Err(ContractError::Healthy { debt: due.into(), limit: limit.into() });
        }
        if value <= reward_value_floor(due, params.bonus.u128(), usdm18)? {
            let most = due.min(payment_ceil(value, params.least.u128(), usdm18)?);
            return Ok(Self { most, rule: Rule::Share });
        }
        let half = due.div_ceil(2);
        let whole = late || minus(due, half)? < params.min_debt.u128();
        Ok(Self { most: if whole { due } else { half }, rule: Rule::Bonus { usdm18, high18 } })
    }

    /// Without a price: from twice the debt down to nothing, from [`SALE_AFTER`] on after the loan became late. None
    /// before.
    pub fn in_sale(borrower: &Borrower, late_after: Option<u64>) -> Result<Option<Self>, ContractError> {
        let now = borrower.market.now;
        let Some(since) = late_after.map(sale_from).filter(|from| now >= *from && borrower.loan.debt > 0)
        else {
            return Ok(None);
        };
        let left = SALE_TIME.saturating_sub(now.saturating_sub(since));
        let twice = mars_math::times(borrower.due()?, 2)?;
        let most = mul_div_ceil(twice, left.into(), SALE_TIME.into())?;
        Ok(Some(Self { most, rule: Rule::Sale }))
    }

    /// The outcome if `sent` uusdm are there to pay.
    pub fn settle(&self, ledger: &Ledger, borrower: &Borrower, sent: u128) -> Result<Outcome, ContractError> {
        let (due, loan, paid) = (borrower.due()?, borrower.loan, sent.min(self.most));
        let whole = paid == self.most;
        self.assert_part(borrower, paid)?;
        let taken = match self.rule {
            Rule::Bonus { usdm18, high18 } => {
                let (bonus, decimals) =
                    (borrower.market.term.params.bonus.u128(), ledger.collateral.decimals);
                mars_math::seized_floor(paid, bonus, usdm18, high18, decimals)?.min(loan.collateral)
            }
            _ if whole => loan.collateral,
            _ => mul_div_floor(loan.collateral, paid, self.most)?,
        };
        let returned = paid.saturating_sub(due);
        let cleared = if paid >= due { loan.debt } else { mul_div_floor(paid, loan.debt, due)? };
        let ends = whole && !matches!(self.rule, Rule::Bonus { .. });
        let written_off = if ends { minus(loan.debt, cleared)? } else { 0 };
        Ok(Outcome { paid, returned, taken, cleared, written_off })
    }

    /// Parts are neither dust nor leave any. A sale has no parts.
    fn assert_part(&self, borrower: &Borrower, paid: u128) -> Result<(), ContractError> {
        let rest = minus(self.most, paid)?;
        if rest == 0 {
            return Ok(());
        }
        if self.rule == Rule::Sale {
            return Err(ContractError::MaxIn { cost: self.most.into(), max: paid.into() });
        }
        let min = borrower.market.term.params.min_debt;
        let smaller = paid.min(rest);
        if smaller < min.u128() {
            let what = "the payment, or what it leaves (uusdm),";
            return Err(ContractError::BelowMinimum { what, amount: smaller.into(), min });
        }
        Ok(())
    }
}

/// First block time of the sale without a price.
pub fn sale_from(late_after: u64) -> u64 {
    late_after.saturating_add(SALE_AFTER)
}

//! What the keeper would pay for one loan.

use cosmwasm_std::Uint128;
use mars_client::{Any, Mars, Result};
use mars_math::bps_of_floor;
use mars_types::fixed_income::{Cw20HookMsg, LiquidateReceipt, QueryMsg};
use mars_types::{Asset, RefusalCode, Simulation};

use crate::loans::{CONTRACT, Troubled};
use crate::tick::Tick;

/// Time until a batch expires, seconds.
pub const DEADLINE: u64 = 60;

#[derive(Clone)]
pub struct Payment {
    /// The loan's index in its series.
    pub id: usize,
    pub troubled: Troubled,
    pub receipt: LiquidateReceipt,
    /// What the message sends, in uusdm.
    pub amount: Uint128,
    pub min_taken: Uint128,
    /// The market value of `min_taken`, in µUSD.
    pub value: Uint128,
}

pub enum Quote {
    Pays(Box<Payment>),
    /// The contract refuses the payment, or the collateral is worth less.
    Waits,
    /// The loan is repaid or sound.
    Gone,
}

impl Quote {
    /// The largest payment up to `max` that the contract accepts.
    pub async fn query(mars: &Mars, id: usize, troubled: Troubled, max: Uint128) -> Result<Self> {
        if troubled.collateral.value(troubled.loan.loan.collateral).is_none() {
            return Ok(Self::Waits);
        }
        let query = |usdm| QueryMsg::SimulateLiquidate {
            date: troubled.date,
            asset: troubled.loan.asset.clone().into(),
            borrower: troubled.loan.borrower.to_string(),
            usdm,
        };
        let receipt = match mars.loans().query::<Simulation<LiquidateReceipt>>(&query(max)).await?.result() {
            Err(refusal) if matches!(refusal.code, RefusalCode::Healthy | RefusalCode::NotFound) => {
                return Ok(Self::Gone);
            }
            // A partial repayment must not leave dust.
            Err(refusal) if refusal.code == RefusalCode::TooSmall => {
                mars.loans()
                    .query::<Simulation<_>>(&query(max.saturating_sub(troubled.min_part)))
                    .await?
                    .receipt
            }
            simulated => simulated.ok(),
        };
        Ok(receipt.map_or(Self::Waits, |receipt| Self::of(id, troubled, receipt, max)))
    }

    pub fn of(id: usize, troubled: Troubled, receipt: LiquidateReceipt, max: Uint128) -> Self {
        let min_taken = less_slippage(receipt.taken);
        let value = Uint128::new(troubled.collateral.value(min_taken).unwrap_or_default());
        if value <= receipt.paid {
            return Self::Waits;
        }
        let amount = amount(&receipt, max);
        Self::Pays(Box::new(Payment { id, troubled, receipt, amount, min_taken, value }))
    }
}

impl Payment {
    /// Whether the contract would give the same quote for the loan as it is now, and another `max`.
    pub fn still_holds(&self, now: &Troubled, max: Uint128) -> bool {
        let LiquidateReceipt { paid, most, .. } = self.receipt;
        paid == most && paid <= max && self.troubled.collateral.has_price_of(&now.collateral)
    }

    pub fn message(&self, tick: Tick<'_>, usdm: &Asset) -> Result<Any> {
        let Troubled { date, loan, .. } = &self.troubled;
        let hook = Cw20HookMsg::Liquidate {
            date: *date,
            asset: loan.asset.clone().into(),
            borrower: loan.borrower.to_string(),
            min_taken: self.min_taken,
            deadline: tick.now.saturating_add(DEADLINE),
            recipient: None,
        };
        tick.pay(CONTRACT, &hook, usdm, self.amount.u128())
    }

    /// A sound loan can wait until its bonus pays for a sale. Keeping its collateral sooner would tie up the USDM
    /// that a crash needs.
    pub fn is_bonus_growing(&self) -> bool {
        let Self { troubled, receipt, .. } = self;
        let (paid, value) =
            (receipt.paid.u128(), troubled.collateral.value(receipt.taken).unwrap_or_default());
        // One basis point allows for rounding.
        let full =
            troubled.full_bonus.and_then(|bonus| bps_of_floor(paid, bonus.u128().saturating_sub(1)).ok());
        full.is_some_and(|full| value.saturating_sub(paid) < full)
    }
}

/// A late loan's debt grows every second, and dust cannot remain. A full repayment therefore sends 1% extra,
/// and the contract refunds the excess.
fn amount(receipt: &LiquidateReceipt, max: Uint128) -> Uint128 {
    if receipt.paid < receipt.most {
        return receipt.paid;
    }
    receipt.paid.saturating_add(receipt.paid / Uint128::new(100)).min(max)
}

/// Deducts 0.5% for slippage.
pub fn less_slippage(amount: Uint128) -> Uint128 {
    amount.multiply_ratio(995u128, 1_000u128)
}

pub fn sum(payments: &[Payment], of: impl Fn(&Payment) -> Uint128) -> Uint128 {
    payments.iter().map(of).fold(Uint128::zero(), Uint128::saturating_add)
}

#[cfg(test)]
mod tests {
    use mars_types::fixed_income::Loan;

    use super::*;

    #[test]
    fn only_a_whole_debt_is_paid_with_a_margin() {
        let paid = |most: u128, max: u128| {
            let (zero, paid) = (Uint128::zero(), Uint128::new(1_000));
            let loan = Loan::default();
            let receipt = LiquidateReceipt {
                most: most.into(),
                paid,
                taken: paid,
                returned: zero,
                written_off: zero,
                loan,
            };
            amount(&receipt, max.into()).u128()
        };
        assert_eq!([paid(1_000, 5_000), paid(1_000, 1_002), paid(3_000, 1_000)], [1_010, 1_002, 1_000]);
    }
}

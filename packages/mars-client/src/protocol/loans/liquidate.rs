//! Liquidates a loan, or bids in its auction. A failed query declines it.

use cosmwasm_std::{Decimal, Uint128};
use mars_types::AssetAmount;
use mars_types::fixed_income::{Cw20HookMsg, LiquidateReceipt, QueryMsg};

use super::pool::tolerated;
use super::{LoanId, Loans};
use crate::network::names::FIXED_INCOME;
use crate::plan::{Notice, Planned, Planner, Reason, Sender};
use crate::trade::warnings::{liquidation_floor, liquidation_loss};
use crate::trade::{Prices, points, trusted};

/// What a liquidator offers.
#[derive(Debug, Clone, Copy)]
pub struct Bid {
    /// The most that it pays.
    pub usdm: Uint128,
    /// The least collateral to get. An auction needs it, and otherwise it defaults to 1% less than quoted.
    pub min_taken: Option<Uint128>,
    /// A fraction of the payment, at the last reported price. The default is up to 1 USDM.
    pub max_loss: Option<Decimal>,
    pub deadline: u64,
}

/// A liquidation that pays more than its collateral is worth. In a crash, the speed limit keeps the contract's price
/// above the one that the feeders report.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Overpayment {
    /// In uusdm.
    pub paid: Uint128,
    /// In µUSD.
    pub value: Uint128,
    /// In basis points.
    pub loss: i64,
}

impl Loans<'_> {
    pub async fn liquidate(self, sender: &Sender, loan: &LoanId, bid: Bid) -> Planned<LiquidateReceipt> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let (LoanId { date, asset, borrower }, Bid { usdm, min_taken, max_loss, deadline }) =
            (loan.clone(), bid);
        let query =
            QueryMsg::SimulateLiquidate { date, asset: asset.clone(), borrower: borrower.clone(), usdm };
        let receipt: LiquidateReceipt = plan.receipt(self.query(&query).await?)?;
        let (paid, taken) =
            (receipt.paid, AssetAmount { asset: trusted(asset.clone()), amount: receipt.taken });
        if min_taken.is_none()
            && self.simulate_auction(date, asset.clone(), borrower.clone()).await?.receipt.is_some()
        {
            return Err(plan.decline(Reason::BidWithoutMinimum(taken)));
        }
        let mut floor = Uint128::zero();
        if let Some(value) = Prices::query(self.mars, std::slice::from_ref(&taken.asset)).await?.value(&taken)
        {
            floor = liquidation_floor(paid, taken.amount, value, max_loss);
            match liquidation_loss(paid, value).map(|loss| Overpayment { paid, value, loss }) {
                Some(found) if Some(found.loss) > max_loss.map(points) => {
                    return Err(plan.decline(Reason::Overpays(found)));
                }
                found => plan.notices.extend(found.map(Notice::Overpays)),
            }
        }
        let usual = taken.amount.saturating_sub(tolerated(taken.amount));
        let min_taken = plan.raise_minimum(min_taken.unwrap_or(usual), floor.min(usual), asset.clone());
        let hook = Cw20HookMsg::Liquidate { date, asset, borrower, min_taken, deadline, recipient: None };
        plan.pay(FIXED_INCOME, &self.mars.usdm()?, usdm, &hook)?;
        Ok(plan.finish(receipt))
    }
}

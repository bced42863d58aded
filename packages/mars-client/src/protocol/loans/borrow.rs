//! What borrowers do. Nothing but the contract keeps them from repaying: a poor moment gets only a notice.

use cosmwasm_std::Uint128;
use futures_util::join;
use mars_types::fixed_income::{
    BorrowReceipt, Cw20HookMsg, DAY, DateResponse, ExecuteMsg, Loan, LoanResponse, QueryMsg, RepayReceipt,
    RollReceipt, Size,
};
use mars_types::{Asset, AssetAmount, AssetUnchecked, Bps, Refusal, RefusalCode, Simulation};
use serde::Serialize;

use super::pool::{Bounded, Terms, Trade, closing};
use super::{LoanId, Loans};
use crate::Result;
use crate::coins::Funds;
use crate::network::names::FIXED_INCOME;
use crate::plan::{Advice, Notice, Planned, Planner, Sender};
use crate::protocol::value::{Appraiser, LoanHealth, Risk};
use crate::trade::{Limits, Purpose, trusted, warnings};

/// A new debt, with the health of the loan that it leaves.
#[derive(Debug, Clone, Serialize)]
pub struct Borrowing {
    #[serde(flatten)]
    pub receipt: BorrowReceipt,
    pub health: LoanHealth,
}

/// How much of a loan to repay.
#[derive(Debug, Clone, Copy)]
pub enum Repayment {
    /// As much as this many uusdm pay for.
    UpTo(Uint128),
    All,
    /// Also withdraws the collateral.
    Close,
}

impl Loans<'_> {
    /// Borrows `usdm`, and adds the collateral, which may be zero.
    pub async fn borrow(
        self,
        sender: &Sender,
        date: u64,
        usdm: Uint128,
        collateral: &AssetAmount,
        terms: &Terms,
    ) -> Planned<Borrowing> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let (asset, borrower) = (collateral.asset.clone().into(), sender.address.clone());
        let size = Size::Usdm(usdm);
        let query = QueryMsg::SimulateBorrow { date, asset, borrower, collateral: collateral.amount, size };
        let (simulation, appraiser) = join!(self.query(&query), Appraiser::query(self.mars, date));
        let receipt: BorrowReceipt = plan.receipt(simulation?)?;
        let trade = Trade::sell(date, receipt.notes, receipt.usdm);
        let (now, deadline) = (self.mars.now().await?, plan.deadline(terms, closing(date)));
        plan.check_notes(&[trade], trade.accrual(now, deadline), &terms.limits, now).await?;
        let health = plan.health(&appraiser?, &collateral.asset, receipt.loan)?;
        let min_out = trade.usdm.saturating_sub(terms.margin(&trade));
        plan.secure(date, collateral, trade.notes, min_out, deadline)?;
        Ok(plan.finish(Borrowing { receipt, health }))
    }

    /// Adds collateral to a loan. It needs no node.
    pub fn add(self, sender: &Sender, date: u64, collateral: &AssetAmount, deadline: u64) -> Planned<()> {
        let mut plan = Planner::new(self.mars, &sender.address);
        plan.secure(date, collateral, Uint128::zero(), Uint128::zero(), deadline)?;
        Ok(plan.finish(()))
    }

    /// Withdraws collateral from a loan.
    pub async fn take(self, sender: &Sender, date: u64, collateral: &AssetAmount) -> Planned<()> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let (asset, amount) = (AssetUnchecked::from(collateral.asset.clone()), collateral.amount);
        // Without a loan, the simulation of the transaction gives the better error.
        if sender.simulates
            && let Ok(LoanResponse { mut loan, .. }) =
                self.loan(date, asset.clone(), sender.address.clone()).await
            && !loan.debt.is_zero()
        {
            loan.collateral = loan.collateral.saturating_sub(amount);
            plan.health(&Appraiser::query(self.mars, date).await?, &collateral.asset, loan)?;
        }
        plan.call(FIXED_INCOME, &ExecuteMsg::Take { date, asset, amount, recipient: None })?;
        Ok(plan.finish(()))
    }

    /// Repays anybody's loan. The bound is the most that it costs. Its loss has no default limit.
    pub async fn repay(
        self,
        sender: &Sender,
        loan: &LoanId,
        how_much: Repayment,
        terms: &Terms,
    ) -> Planned<Bounded<RepayReceipt>> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let max = if let Repayment::UpTo(max) = how_much { max } else { Uint128::MAX };
        let (date, deadline, usdm) = (loan.date, terms.deadline, self.mars.usdm()?);
        let (simulation, now, pool, funds) = join!(
            self.repayment(loan, max),
            self.mars.now(),
            self.date(date),
            Funds::query(self.mars, &sender.address, &usdm),
        );
        let mut receipt = plan.receipt(simulation?)?;
        let (now, pool, trade) = (now?, pool?, Trade::buy(date, receipt.notes, receipt.cost));
        let margin = terms.margin(&trade).saturating_add(surcharge(&pool, &trade, now, deadline));
        if !receipt.loan.debt.is_zero() {
            receipt = plan.receipt(self.repayment(loan, max.saturating_sub(margin)).await?)?;
        }
        let (notes, cost) = (receipt.notes, receipt.cost);
        let limits = Limits { purpose: Purpose::Exit, ..terms.limits };
        let trade = Trade::buy(date, notes, cost);
        plan.check_notes(&[trade], trade.accrual(now, deadline), &limits, now).await?;
        plan.notices.extend(lost_interest(&pool, &receipt, now));
        let (asset, funds) = (loan.asset.clone(), funds?);
        if funds.balance < cost && sender.simulates {
            let message = "the repayment costs more than the balance (uusdm)";
            let refusal = Refusal::new(RefusalCode::Balance, message, cost, funds.balance);
            return Err(plan.refuse(refusal, Some(Advice::RepayPart)));
        }
        let bound = funds.affordable(cost, cost.saturating_add(margin).min(max));
        let cost_then = cost.saturating_add(surcharge(&pool, &trade, now, deadline));
        if bound < cost_then {
            plan.notice(Notice::ShortAtDeadline(cost_then));
        }
        let borrower = Some(loan.borrower.clone());
        let hook = Cw20HookMsg::Repay { date, asset: asset.clone(), borrower, notes, deadline };
        plan.pay(FIXED_INCOME, &usdm, bound, &hook)?;
        if let Repayment::Close = how_much {
            plan.call(
                FIXED_INCOME,
                &ExecuteMsg::Take { date, asset, amount: receipt.loan.collateral, recipient: None },
            )?;
        }
        Ok(plan.finish(Bounded { receipt, bound }))
    }

    /// Rolls the sender's loan over to the maturity `to`. The bound is the new debt, whose surplus the borrower gets.
    pub async fn roll(
        self,
        sender: &Sender,
        from: u64,
        to: u64,
        asset: AssetUnchecked,
        terms: &Terms,
    ) -> Planned<Bounded<RollReceipt>> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let loan = LoanId { date: from, asset: asset.clone(), borrower: sender.address.clone() };
        let (borrower, size) = (loan.borrower.clone(), Size::Usdm(Uint128::zero()));
        let query = QueryMsg::SimulateRoll { from, to, asset: asset.clone(), borrower, size };
        let (simulation, repaid, owed, old_terms, new_terms) = join!(
            self.query(&query),
            self.repayment(&loan, Uint128::MAX),
            self.loan(from, asset.clone(), loan.borrower.clone()),
            Appraiser::query(self.mars, from),
            Appraiser::query(self.mars, to),
        );
        let receipt: RollReceipt = plan.receipt(simulation?)?;
        let repaid = plan.receipt(repaid?)?;
        let (old, new) =
            (Trade::buy(from, repaid.notes, receipt.cost), Trade::sell(to, receipt.notes, receipt.usdm));
        let (now, pool) = (self.mars.now().await?, self.date(from).await?);
        // The new debt is fixed, however early this executes, so it allows for a day of late fees at most.
        let deadline = plan.deadline(terms, closing(to).min(late_from(&pool).max(now.saturating_add(DAY))));
        let (least, most) = rolled_notes(&pool, &old, &new, now, deadline);
        plan.check_notes(&[old, new], most.saturating_sub(least), &terms.limits, now).await?;
        plan.notices.extend(lost_interest(&pool, &repaid, now));
        let risk = old_terms?.health(&trusted(asset.clone()), owed?.loan)?.risk;
        if risk != Risk::Safe || deadline > late_from(&pool) {
            plan.notice(Notice::LiquidationWidensRoll);
        }
        let notes = most.saturating_add(terms.margin(&new));
        let debt = receipt.loan.debt.saturating_add(notes.saturating_sub(new.notes));
        plan.health(&new_terms?, &trusted(asset.clone()), Loan { debt, ..receipt.loan })?;
        plan.call(
            FIXED_INCOME,
            &ExecuteMsg::Roll { from, to, asset, notes, min_out: Uint128::zero(), deadline },
        )?;
        Ok(plan.finish(Bounded { receipt, bound: notes }))
    }

    /// An amount larger than any debt repays the loan in full.
    async fn repayment(self, loan: &LoanId, usdm: Uint128) -> Result<Simulation<RepayReceipt>> {
        let LoanId { date, asset, borrower } = loan.clone();
        self.query(&QueryMsg::SimulateRepay { date, asset, borrower, size: Size::Usdm(usdm) }).await
    }
}

impl Planner<'_> {
    /// The health of the loan that the plan leaves, with a notice unless it is safe.
    fn health(&mut self, appraiser: &Appraiser, asset: &Asset, loan: Loan) -> Result<LoanHealth> {
        let health = appraiser.health(asset, loan)?;
        if health.risk != Risk::Safe && health.liquidation_price.is_some() {
            self.notice(Notice::Unhealthy { asset: asset.clone(), health });
        }
        Ok(health)
    }

    /// Adds the message that locks collateral and sells notes against it. Only its form for coins names the asset.
    fn secure(
        &mut self,
        date: u64,
        collateral: &AssetAmount,
        notes: Uint128,
        min_out: Uint128,
        deadline: u64,
    ) -> Result<()> {
        let (asset, amount) = (AssetUnchecked::from(collateral.asset.clone()), collateral.amount);
        let msg =
            ExecuteMsg::Borrow { date, asset: asset.clone(), notes, min_out, deadline, recipient: None };
        match asset {
            AssetUnchecked::Cw20(_) => {
                let hook = Cw20HookMsg::Borrow { date, notes, min_out, deadline, recipient: None };
                self.pay(FIXED_INCOME, &asset, amount, &hook)
            }
            AssetUnchecked::Native(_) if amount.is_zero() => self.call(FIXED_INCOME, &msg),
            AssetUnchecked::Native(_) => self.pay(FIXED_INCOME, &asset, amount, &msg),
        }
    }
}

/// The least and the most new notes that pay for the old debt at any time until `deadline`, if nobody trades. The debt's
/// cost and the notes' proceeds both grow evenly, except when the old pool closes and when the late fee begins.
fn rolled_notes(
    pool: &DateResponse,
    old: &Trade,
    new: &Trade,
    now: u64,
    deadline: u64,
) -> (Uint128, Uint128) {
    let times = [closing(old.date), closing(old.date).saturating_add(1), late_from(pool), deadline];
    let needed = times.map(|time| time.min(deadline).max(now)).map(|time| {
        let cost = new.usdm.saturating_add(surcharge(pool, old, now, time));
        let proceeds = new.usdm.saturating_add(new.accrual(now, time));
        new.notes.checked_mul_ceil((cost, proceeds)).unwrap_or(new.notes)
    });
    (needed.into_iter().fold(new.notes, Uint128::min), needed.into_iter().fold(new.notes, Uint128::max))
}

/// How much more a repayment costs at `deadline` if nobody trades: the interest that accrues, and then the late fee.
fn surcharge(pool: &DateResponse, repayment: &Trade, now: u64, deadline: u64) -> Uint128 {
    let fee = late_fee(repayment.notes, pool.terms.late, deadline.saturating_sub(late_from(pool).max(now)));
    repayment.accrual(now, deadline).saturating_add(fee)
}

fn late_from(pool: &DateResponse) -> u64 {
    pool.date.saturating_add(pool.terms.grace)
}

/// The late fee of a debt for this time, uusdm.
fn late_fee(notes: Uint128, daily_fee: Bps, seconds: u64) -> Uint128 {
    let share = (daily_fee.u128().saturating_mul(seconds.into()), Bps::ONE.u128().saturating_mul(DAY.into()));
    notes.checked_mul_ceil(share).unwrap_or(Uint128::MAX)
}

/// Trading stops in a crash, and a repayment then costs face value.
fn lost_interest(pool: &DateResponse, receipt: &RepayReceipt, now: u64) -> Option<Notice> {
    let interest = warnings::repayment_discount(pool, receipt.notes, now)?;
    let is_closing = pool.closed.as_ref().is_some_and(|refusal| refusal.code == RefusalCode::DateClosed);
    (receipt.cost >= receipt.notes && !interest.is_zero() && !is_closing)
        .then(|| Notice::LostInterest { interest, closed: pool.closed.clone() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_roll_is_sized_for_its_worst_moment() {
        let pool = serde_json::from_value(super::super::tests::maturity(10 * DAY)).unwrap();
        // The old debt gains 100 a day, and the last 100 when its pool closes. The new notes gain 100 a day too.
        let old = Trade::buy(10 * DAY, Uint128::new(1_001_000), Uint128::new(1_000_000));
        let new = Trade::sell(100 * DAY, Uint128::new(1_010_000), Uint128::new(1_000_000));
        let extra = |deadline| {
            let (least, most) = rolled_notes(&pool, &old, &new, 0, deadline);
            (new.notes.u128() - least.u128(), most.u128() - new.notes.u128())
        };
        assert_eq!([0, 9 * DAY, 10 * DAY].map(extra), [(0, 0), (0, 0), (0, 100)]);
    }

    #[test]
    fn the_late_fee_grows_by_the_second() {
        let fees = [0, 1, 864].map(|seconds| late_fee(Uint128::new(20_000_000), Bps(10), seconds).u128());
        assert_eq!(fees, [0, 1, 200]);
    }
}

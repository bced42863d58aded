//! What lenders and providers do. A failed query declines each of these.

use cosmwasm_std::Uint128;
use futures_util::join;
use mars_types::RefusalCode;
use mars_types::fixed_income::{
    Cw20HookMsg, ExecuteMsg, LendReceipt, ProvideReceipt, QueryMsg, SellReceipt, Size,
};

use super::Loans;
use super::pool::{Bounded, Terms, Trade, closing, tolerated};
use crate::network::names::FIXED_INCOME;
use crate::plan::{Advice, Planned, Planner, Sender};
use crate::trade::below;

/// Liquidity for a maturity's pool.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Provision {
    pub receipt: ProvideReceipt,
    /// The sender's own notes that go with it.
    pub own_notes: Uint128,
    pub max_notes: Uint128,
}

impl Loans<'_> {
    /// Lends at most `usdm`. The bound is the notes that it buys.
    pub async fn lend(
        self,
        sender: &Sender,
        date: u64,
        usdm: Uint128,
        terms: &Terms,
    ) -> Planned<Bounded<LendReceipt>> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let (simulation, book) = join!(self.simulate_lend(date, Size::Usdm(usdm)), self.book(date));
        let receipt = simulation?.result().map_err(|refusal| {
            let no_loans = matches!(refusal.code, RefusalCode::LiquidityShort | RefusalCode::NotFound);
            plan.refuse(refusal, no_loans.then_some(Advice::Provide { date, usdm }))
        })?;
        let (trade, now) = (Trade::buy(date, receipt.notes, receipt.cost), self.mars.now().await?);
        let deadline = plan.deadline(terms, closing(date));
        let allowance = trade.accrual(now, deadline);
        plan.check_notes(&[trade], allowance, &terms.limits, now).await?;
        plan.check_bad_debt(book?, terms.limits.max_loss).await?;
        let cost_then = receipt.cost.saturating_add(allowance);
        let affordable = receipt.notes.checked_multiply_ratio(receipt.cost, cost_then).unwrap_or_default();
        let notes = affordable.saturating_sub(terms.margin(&trade));
        let hook = Cw20HookMsg::Lend { date, notes, deadline, recipient: None };
        plan.pay(FIXED_INCOME, &self.mars.usdm()?, usdm, &hook)?;
        Ok(plan.finish(Bounded { receipt, bound: notes }))
    }

    /// Sells notes for `usdm`. The bound is the least that they bring.
    pub async fn sell(
        self,
        sender: &Sender,
        date: u64,
        usdm: Uint128,
        terms: &Terms,
    ) -> Planned<Bounded<SellReceipt>> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let receipt =
            plan.receipt(self.simulate_sell(date, sender.address.clone(), Size::Usdm(usdm)).await?)?;
        let trade = Trade::sell(date, receipt.notes, receipt.usdm);
        let (now, deadline) = (self.mars.now().await?, plan.deadline(terms, closing(date)));
        plan.check_notes(&[trade], trade.accrual(now, deadline), &terms.limits, now).await?;
        let min_out = trade.usdm.saturating_sub(terms.margin(&trade));
        plan.call(
            FIXED_INCOME,
            &ExecuteMsg::Sell { date, notes: trade.notes, min_out, deadline, recipient: None },
        )?;
        Ok(plan.finish(Bounded { receipt, bound: min_out }))
    }

    /// Adds liquidity, with a limit on the sender's own notes that go with it. The default slippage is 2%.
    pub async fn provide(
        self,
        sender: &Sender,
        date: u64,
        usdm: Uint128,
        terms: &Terms,
    ) -> Planned<Provision> {
        let mut plan = Planner::new(self.mars, &sender.address);
        let buying = |buy| QueryMsg::SimulateProvide { date, address: sender.address.clone(), usdm, buy };
        let unbought = buying(None);
        let (needed, book) = join!(self.query(&unbought), self.book(date));
        let needed: ProvideReceipt = plan.receipt(needed?)?;
        // Others may sell first, so it buys slightly more notes than it needs. That leaves less USDM for the pool's shares.
        let buy = needed.bought.saturating_add(tolerated(needed.bought.min(needed.usdm)));
        let receipt: ProvideReceipt = plan.receipt(self.query(&buying(Some(buy))).await?)?;
        let (trade, now) = (Trade::buy(date, receipt.bought, receipt.cost), self.mars.now().await?);
        let deadline = plan.deadline(terms, closing(date));
        let allowance = trade.accrual(now, deadline);
        plan.check_notes(&[trade], allowance, &terms.limits, now).await?;
        plan.check_bad_debt(book?, terms.limits.max_loss).await?;
        let margin = |value: Uint128| match terms.slippage {
            Some(slippage) => value.saturating_sub(below(value, slippage)),
            None => tolerated(value).saturating_mul(Uint128::new(2)),
        };
        let own_notes = needed.notes.saturating_sub(needed.bought);
        let max_notes = own_notes.saturating_add(margin(own_notes));
        // What the notes cost more by the deadline is missing from the deposit.
        let left = receipt.usdm.saturating_sub(allowance);
        let units = receipt.units.checked_multiply_ratio(left, receipt.usdm).unwrap_or(receipt.units);
        let min_units = units.saturating_sub(margin(units));
        let hook = Cw20HookMsg::ProvideUpTo { date, buy, max_notes, min_units, deadline };
        plan.pay(FIXED_INCOME, &self.mars.usdm()?, usdm, &hook)?;
        Ok(plan.finish(Provision { receipt, own_notes, max_notes }))
    }
}

//! Mints and redeems USDM, only while the treasury would accept it: a trade without a quote has no safe minimum. A query
//! that only explains never stops either.

use cosmwasm_std::Uint128;
use futures_util::join;
use mars_types::treasury::{MintReceipt, QueryMsg, RedeemReceipt};
use mars_types::{AssetAmount, AssetUnchecked, Refusal, RefusalCode};

use super::Treasury;
use crate::plan::{Advice, Declined, Notice, Planned, Planner};
use crate::trade::warnings::redemption_lags;
use crate::trade::{Deal, Limits, Order, Priced, below, read_ahead, trusted};

impl Treasury<'_> {
    pub async fn mint(
        self,
        order: Order<'_>,
        pays: &AssetAmount,
        limits: &Limits,
    ) -> Planned<Priced<MintReceipt>> {
        let (mut plan, gift) = (Planner::new(self.mars, &order.sender), order.gift);
        let (asset, amount) = (AssetUnchecked::from(pays.asset.clone()), pays.amount);
        let (min_out, deadline) = (limits.min_out, Some(order.deadline));
        let query = QueryMsg::SimulateMint { asset: asset.clone(), amount, min_out, deadline };
        let checked = async {
            let receipt: MintReceipt = plan.receipt(self.query(&query).await?)?;
            let quote = plan.check(Deal::mint(self.mars.network(), &receipt)?, limits).await?;
            Ok::<_, Declined>((receipt, quote))
        };
        let usdm = trusted(self.mars.usdm()?);
        let reads = read_ahead(self.mars, &pays.asset, &usdm, None);
        let (receipt, quote) = self.mars.chain().reading_ahead(reads, checked).await?;
        let min_out = plan.minimum(&quote, limits);
        plan.messages.push(order.mint(&asset, amount, min_out)?);
        plan.finish_checked(Priced { receipt, quote }, gift, Some(self.mars.chain())).await
    }

    /// Redeems USDM for XMS. With `queue`, what is over the budgets is queued.
    pub async fn redeem(
        self,
        order: Order<'_>,
        usdm: Uint128,
        queue: bool,
        limits: &Limits,
    ) -> Planned<Priced<RedeemReceipt>> {
        let (mut plan, gift) = (Planner::new(self.mars, &order.sender), order.gift);
        let query =
            QueryMsg::SimulateRedeem { usdm, queue, min_out: limits.min_out, deadline: Some(order.deadline) };
        let (simulation, lag) = join!(self.query(&query), self.redemption_lag());
        let simulation: mars_types::Simulation<RedeemReceipt> = simulation?;
        plan.notices.extend(lag);
        let receipt = match simulation.result() {
            Ok(receipt) => receipt,
            Err(refusal) => {
                let advice = self.budget(usdm, &refusal).await;
                return Err(plan.refuse(refusal, advice));
            }
        };
        let quote = plan.check(Deal::redemption(self.mars.network(), &receipt)?, limits).await?;
        // The minimum is for the whole amount, even if only a part is paid immediately.
        let whole = |xms: Uint128, part| xms.checked_multiply_ratio(usdm, part).unwrap_or_default();
        let min_out = match (limits.min_out, limits.loss_floors(&quote).pop()) {
            (Some(own), Some(floor)) => {
                plan.raise_minimum(own, whole(floor.least, quote.pays.amount), floor.asset)
            }
            (own, _) => own.unwrap_or_else(|| below(whole(receipt.xms, receipt.usdm), limits.slippage)),
        };
        plan.notices.extend(self.queue_wait(&receipt).await);
        plan.messages.push(order.redeem(usdm, min_out, queue)?);
        plan.finish_checked(Priced { receipt, quote }, gift, Some(self.mars.chain())).await
    }

    /// Explains a redemption's loss after XMS has fallen.
    pub(crate) async fn redemption_lag(self) -> Option<Notice> {
        let xms = AssetUnchecked::cw20(self.mars.contract("xms").ok()?);
        let market = self.mars.oracle().market(xms).await.ok()?.market.filter(redemption_lags)?;
        Some(Notice::RedemptionLags { market: market.mint, payout: market.payout_price() })
    }

    /// Warns if the queued part of a redemption would wait for days.
    async fn queue_wait(self, receipt: &RedeemReceipt) -> Option<Notice> {
        receipt.claim?;
        if receipt.price.is_none() {
            return Some(Notice::QueueWait(None));
        }
        let (waiting, budget) = (self.queue().await.ok()?.waiting, self.epoch().await.ok()?.day_budget);
        let total = waiting.saturating_add(receipt.usdm).saturating_add(receipt.queued);
        let days = total.saturating_sub(budget.level).checked_div(budget.capacity).ok()?.u128();
        (days > 0).then(|| Notice::QueueWait(Some(days.try_into().unwrap_or(u64::MAX))))
    }

    /// Budgets refill, but only up to their capacity.
    async fn budget(self, usdm: Uint128, refusal: &Refusal) -> Option<Advice> {
        let is_daily = match refusal.code {
            RefusalCode::EpochBudget => false,
            RefusalCode::DayBudget => true,
            _ => return None,
        };
        let epoch = self.epoch().await.ok()?;
        let capacity = if is_daily { epoch.day_budget.capacity } else { epoch.epoch_budget.capacity };
        Some(Advice::Budget { is_daily, capacity, usdm })
    }
}

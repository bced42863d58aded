//! Applies [the limits](super::Limits) to the trades of an action, and notes what its user should know.

use cosmwasm_std::Uint128;
use mars_types::{Asset, AssetUnchecked};

use super::{Comparison, Deal, Limits, Order, PoolLoss, Prices, Purpose, Quote, WARN_LOSS, Way, appraise};
use crate::plan::{Declined, Notice, Planned, Planner, Reason};
use crate::{Error, Kind, Mars, Result};

/// A contract's simulated receipt, with its value at the oracle's prices.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Priced<R> {
    pub receipt: R,
    pub quote: Quote,
}

/// Appraises a simulated trade without any limit, for a query.
pub async fn report(mars: &Mars, deal: Deal) -> Planned<Quote> {
    let mut plan = Planner::quoting(mars);
    let quote = plan.appraise(deal, &Limits::of(Purpose::Exit)).await?;
    plan.warn_of(&quote);
    Ok(plan.finish(quote))
}

impl Mars {
    /// Executes the best of these [ways](super::ways) that is within the limits. `goal` is for the reason, like "turn
    /// 5USDM into USDC". Expects the chosen quote.
    pub async fn trade(
        &self,
        order: Order<'_>,
        ways: &Comparison,
        limits: &Limits,
        goal: String,
    ) -> Planned<Quote> {
        let (mut plan, gift) = (Planner::new(self, &order.sender), order.gift);
        if ways.candidates(limits.way).next().is_some_and(|best| best.offer.way == Way::Redeem) {
            plan.notices.extend(self.treasury().redemption_lag().await);
        }
        let quote = plan.choose(ways, limits, goal)?;
        plan.messages.push(order.execute(&quote, limits.slippage)?);
        plan.finish_checked(quote, gift, Some(self.chain())).await
    }
}

impl Planner<'_> {
    /// The best way within the limits. `goal` is for the reason, like "turn 5USDM into USDC".
    pub fn choose(&mut self, ways: &Comparison, limits: &Limits, goal: String) -> Result<Quote, Declined> {
        let (best, chosen) = (ways.preferred(limits).first().copied(), ways.within(limits));
        if let Some(quote) = chosen.as_ref().ok().copied().or(best) {
            self.warn_of(quote);
        }
        let chosen = chosen.map_err(|why| {
            self.decline(Reason::NoQuote { why, ways: ways.clone(), limits: *limits, goal })
        })?;
        if let Some(best) = best.filter(|best| best.offer.way != chosen.offer.way && chosen.lead.is_none()) {
            self.notice(Notice::OverLimit(Box::new(best.clone())));
        }
        Ok(chosen.clone())
    }

    /// Like [`Planner::choose`], for an action that has only one way.
    pub async fn check(&mut self, deal: Deal, limits: &Limits) -> Result<Quote, Declined> {
        let limits = Limits { way: Some(deal.offer.way), ..*limits };
        let quote = self.appraise(deal, &limits).await?;
        self.choose(&quote.into(), &limits, "make this trade".into())
    }

    /// Like [`Planner::choose`], for one-sided liquidity and notes.
    pub fn check_pool(&mut self, trade: PoolLoss, limits: &Limits) -> Result<(), Declined> {
        limits.check_pool(trade).map_err(|why| self.decline(Reason::Pool(why)))?;
        self.notices.extend(trade.distance.filter(|loss| *loss > WARN_LOSS).map(Notice::PoolLoss));
        self.notice(Notice::Impact(trade.impact));
        Ok(())
    }

    /// The prices that a check under these limits goes by.
    pub async fn prices(&mut self, assets: &[Asset], limits: &Limits) -> Result<Prices> {
        Prices::query(self.mars, assets).await.or_else(|error| self.without_prices(error, limits))
    }

    /// The least to accept of a quote that pays one asset: the user's minimum as far as the limit on loss allows, or else
    /// the quote less slippage.
    pub fn minimum(&mut self, quote: &Quote, limits: &Limits) -> Uint128 {
        match (limits.min_out, limits.loss_floors(quote).pop()) {
            (Some(own), Some(floor)) => self.raise_minimum(own, floor.least, floor.asset),
            (Some(own), None) => own,
            (None, _) => quote.floors(limits.slippage).iter().map(|floor| floor.least).sum(),
        }
    }

    /// The greater of the user's minimum and the `least` that the limit on loss implies.
    pub fn raise_minimum(&mut self, own: Uint128, least: Uint128, asset: AssetUnchecked) -> Uint128 {
        if least > own {
            self.notice(Notice::RaisedMinimum { asset, least });
        }
        own.max(least)
    }

    fn warn_of(&mut self, quote: &Quote) {
        self.notices
            .extend(quote.warnings.iter().map(|warning| Notice::Quote(*warning, Box::new(quote.clone()))));
        if !quote.offer.forfeits.is_empty() {
            self.notice(Notice::Forfeits(quote.offer.forfeits.clone()));
        }
    }

    async fn appraise(&mut self, deal: Deal, limits: &Limits) -> Result<Quote> {
        let quote = appraise(self.mars, &deal.pays, deal.offer.clone()).await;
        quote.or_else(|error| Ok(deal.at(&self.without_prices(error, limits)?)))
    }

    /// A broken oracle has no prices, and a missing price alone refuses nothing. But a node that fails to answer lifts no
    /// limit, and a user who names a limit relies on it.
    fn without_prices(&mut self, error: Error, limits: &Limits) -> Result<Prices> {
        let node_failed = error.kind() == Kind::Unreachable && !error.is_unexpected_contract_response();
        if limits.max_loss.is_some() || (node_failed && limits.purpose != Purpose::Exit) {
            return Err(error);
        }
        self.notice(Notice::NoPrices { cause: error.to_string() });
        Ok(Prices::default())
    }
}

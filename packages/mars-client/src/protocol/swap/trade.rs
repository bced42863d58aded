//! Sells and buys in the pools alone. A notice says when the treasury pays more, and failing to ask it stops nothing.

use cosmwasm_std::{Decimal, Uint128};
use futures_util::join;
use mars_types::swap::SwapReceipt;
use mars_types::{AssetAmount, AssetUnchecked};

use super::Swap;
use crate::coins::Funds;
use crate::network::Asset;
use crate::plan::{Declined, Notice, Planned, Planner, Reason};
use crate::trade::route::Goal;
use crate::trade::{Limits, Order, Quote, SwapQuote, WARN_LOSS, Way, above, compare, quote_swap, trusted};
use crate::{Error, Mars, Result};

/// What a swap pays, and what it gets.
#[derive(Debug, Clone)]
pub struct Pair {
    pub offer: AssetUnchecked,
    pub ask: AssetUnchecked,
    /// Pools of unknown tokens that the route may use too.
    pub with_pools: Vec<u32>,
}

#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Swapped {
    pub receipt: SwapReceipt,
    /// See [`SwapQuote::price_impact`].
    pub price_impact: Option<Decimal>,
    pub quote: Quote,
}

impl Swap<'_> {
    /// Simulates the best route. The contract's refusal is a valid result here.
    pub async fn quote(self, pair: &Pair, goal: Goal) -> Planned<SwapQuote> {
        let mut plan = Planner::quoting(self.mars);
        let quote = self.route(&mut plan, pair, goal).await?;
        Ok(plan.finish(quote))
    }

    pub async fn sell(
        self,
        order: Order<'_>,
        pair: &Pair,
        amount: Uint128,
        limits: &Limits,
    ) -> Planned<Swapped> {
        let (mut plan, gift) = (Planner::new(self.mars, &order.sender), order.gift);
        let swapped = self.checked(&mut plan, pair, Goal::Sell(amount.u128()), limits).await?;
        let min_out = plan.minimum(&swapped.quote, limits);
        plan.messages.push(order.sell(&pair.offer, amount, swapped.quote.offer.route.clone(), min_out)?);
        plan.finish_checked(swapped, gift, Some(self.mars.chain())).await
    }

    /// Buys an exact amount. `max_in` replaces the slippage, as far as the limit on loss allows.
    pub async fn buy(
        self,
        order: Order<'_>,
        pair: &Pair,
        amount: Uint128,
        max_in: Option<Uint128>,
        limits: &Limits,
    ) -> Planned<Swapped> {
        let (mut plan, gift) = (Planner::new(self.mars, &order.sender), order.gift);
        let (swapped, funds) = join!(
            self.checked(&mut plan, pair, Goal::Buy(amount.u128()), limits),
            Funds::query(self.mars, &order.sender, &pair.offer),
        );
        let swapped = swapped?;
        let cost = swapped.receipt.offer.amount;
        // The input at which the price is that of the least output.
        let by_loss = limits
            .loss_floors(&swapped.quote)
            .pop()
            .and_then(|it| cost.checked_multiply_ratio(amount, it.least).ok());
        let max =
            max_in.map_or_else(|| above(cost, limits.slippage), |most| most.min(by_loss.unwrap_or(most)));
        let sent = funds?.affordable(cost, max);
        plan.messages.push(order.buy(&pair.offer, sent, swapped.quote.offer.route.clone(), amount)?);
        plan.finish_checked(swapped, gift, Some(self.mars.chain())).await
    }

    /// Quotes a sale for a proposal: enough to bring `minimum` even after the price has fallen by the slippage.
    pub async fn sale_for(self, pair: &Pair, minimum: Uint128, limits: &Limits) -> Planned<Swapped> {
        let mut plan = Planner::quoting(self.mars);
        let swapped =
            self.checked(&mut plan, pair, Goal::Buy(above(minimum, limits.slippage).u128()), limits).await?;
        Ok(plan.finish(swapped))
    }

    async fn checked(
        self,
        plan: &mut Planner<'_>,
        pair: &Pair,
        goal: Goal,
        limits: &Limits,
    ) -> Result<Swapped, Declined> {
        let swap = self.route(plan, pair, goal).await?;
        let receipt = plan.receipt(swap.simulation.clone())?;
        let deal = swap.deal().ok_or_else(|| Error::internal("the swap has no result"))?;
        let quote = plan.check(deal, limits).await?;
        // Otherwise the warning of its loss has named the impact.
        if quote.loss() <= WARN_LOSS || quote.distance > Some(WARN_LOSS) {
            plan.notice(Notice::Impact(quote.offer.impact));
        }
        Ok(Swapped { receipt, price_impact: swap.price_impact, quote })
    }

    async fn route(self, plan: &mut Planner<'_>, pair: &Pair, goal: Goal) -> Result<SwapQuote, Declined> {
        let Pair { offer, ask, with_pools } = pair;
        let (from, to) = (self.mars.symbol(offer), self.mars.symbol(ask));
        if offer == ask {
            return Err(Error::usage(format!("{from} cannot be swapped for itself")).into());
        }
        if let Goal::Sell(0) | Goal::Buy(0) = goal {
            return Err(Error::usage(format!("the amount to swap from {from} to {to} is 0")).into());
        }
        let mut network = self.mars.network_file()?.clone();
        for &pool in with_pools {
            let assets = self.pool(pool).await?.assets;
            network.assets.extend(assets.into_iter().map(|held| Asset::unnamed(&held.asset.into())));
        }
        let quoted = async {
            let quote = quote_swap(&Mars::new(self.mars.chain().clone(), network), offer, ask, goal).await?;
            Ok::<_, Error>((self.better_way(pair, goal, quote.as_ref()).await, quote))
        };
        let (pays, wanted) = (trusted(offer.clone()), trusted(ask.clone()));
        let amount = if let Goal::Sell(amount) = goal { Some(amount.into()) } else { None };
        let reads = crate::trade::read_ahead(self.mars, &pays, &wanted, amount);
        let (better_way, quote) = self.mars.chain().reading_ahead(reads, quoted).await?;
        plan.notices.extend(better_way);
        quote.ok_or_else(|| {
            plan.decline(Reason::Failed(Error::usage(format!(
                "no route of at most 4 pools leads from {from} to {to} for this amount; marsd tx trade also tries the \
                 treasury, and --with-pool a pool of unknown tokens"
            ))))
        })
    }

    /// Says so if the treasury pays more, or takes a sale that the pools cannot.
    async fn better_way(self, pair: &Pair, goal: Goal, swap: Option<&SwapQuote>) -> Option<Notice> {
        let amount = match goal {
            Goal::Sell(amount) => amount.into(),
            Goal::Buy(_) => swap?.simulation.receipt.as_ref()?.offer.amount,
        };
        let pays = AssetAmount { asset: trusted(pair.offer.clone()), amount };
        let quotes = compare(self.mars, &pays, &trusted(pair.ask.clone()), swap).await.ok()?.quotes;
        let swap =
            quotes.iter().find(|quote| quote.offer.way == Way::Swap).map(|quote| quote.offer.gets.clone());
        let best = quotes
            .into_iter()
            .next()
            .filter(|best| !best.other_assets && swap.as_ref() != Some(&best.offer.gets))?;
        Some(Notice::TreasuryPaysMore { treasury: best.offer, swap })
    }
}

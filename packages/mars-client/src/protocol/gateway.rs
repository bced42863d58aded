//! The gateway for orders from other chains.

use cosmwasm_std::Uint128;
use mars_types::AssetUnchecked;
use mars_types::gateway::{
    ExecuteMsg, Forward, Order, OutboxResponse, OutboxesResponse, PaymentsResponse, QueryMsg,
};

use crate::network::Asset;
use crate::network::amount::Amount;
use crate::network::names::GATEWAY;
use crate::plan::{Notice, Planned, Planner};
use crate::protocol::payments::Bill;
use crate::trade::{
    Limits, Purpose, Quote, Way, compare_gateway_payments, compare_orders, order_action, payment_action,
    trusted,
};
use crate::{Error, Result};

contract! {
    /// The gateway for orders from other chains.
    Gateway = gateway(GATEWAY);

    Outbox => fn outbox(owner: String) -> OutboxResponse;
    Outboxes => fn outboxes(start_after: Option<String>, limit: Option<u32>) -> OutboxesResponse;
    Payments => fn payments() -> PaymentsResponse;
}

/// Who places an order, and where its output goes.
#[derive(Debug, Clone)]
pub struct Placement {
    /// The account on this chain that sends the plan's message. Empty for an order in the memo of a transfer.
    pub sender: String,
    /// See [`Order::owner`].
    pub owner: String,
    /// Accepts an owner or a receiver [at which the output is lost](crate::recipient).
    pub gift: bool,
}

/// An order that trades.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Ordered {
    pub order: Order,
    pub quote: Quote,
    /// What it would pay now.
    pub gets: Uint128,
    pub min_out: Uint128,
}

/// An order that pays an invoice.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Settlement {
    pub order: Order,
    pub bill: Bill,
    /// What to transfer, with its margin.
    pub amount: Uint128,
    /// In uusdm.
    pub change: Uint128,
    /// None for USDM.
    pub quote: Option<Quote>,
}

/// A failed query declines an order.
impl Gateway<'_> {
    /// Turns `pays` into `wanted` by the surest way within the limits.
    pub async fn order(
        self,
        by: Placement,
        (pays, wanted): (&Amount, &Asset),
        forward: Option<Forward>,
        limits: &Limits,
        deadline: u64,
    ) -> Planned<Ordered> {
        let mut plan = Planner::new(self.mars, &by.sender);
        let ways = compare_orders(self.mars, pays, wanted, limits.way, limits.slippage).await?;
        let direct = ways.on_this_chain().candidates(None).next();
        let direct =
            direct.filter(|direct| ways.quotes.iter().all(|order| order.gets_value < direct.gets_value));
        plan.notices.extend(direct.map(|direct| Notice::BetterWithoutGateway(direct.offer.clone())));
        let quote =
            plan.choose(&ways, limits, format!("turn {pays} into {} through the gateway", wanted.symbol))?;
        let (way, gets) = (quote.offer.way, quote.offer.amount_of(&trusted(wanted.into())));
        let (own, floor) = (plan.minimum(&quote, limits), limits.order_floor(&quote));
        // The gateway rejects an exit without a minimum.
        let min_out = own.max(floor).max(u8::from(way == Way::Exit).into());
        let has_passed = deadline < self.mars.now().await?;
        plan.notices.extend((own < floor).then_some(Notice::RaisedOrderMinimum(way)));
        plan.notices.extend((min_out > gets).then_some(Notice::MinimumAboveQuote));
        plan.notices.extend(has_passed.then_some(Notice::DeadlinePassed(deadline)));
        self.denom(wanted)?;
        let action = order_action(self.mars.network(), &quote, min_out)?;
        let order = Order { action, deadline, owner: by.owner, forward };
        self.place(&mut plan, pays, &order)?;
        plan.finish_checked(Ordered { order, quote, gets, min_out }, by.gift, Some(self.mars.chain())).await
    }

    /// Pays a link with a coin. The owner gets the change, and any refund.
    pub async fn pay(self, by: Placement, link: &str, coin: &Asset, limits: &Limits) -> Planned<Settlement> {
        let mut plan = Planner::new(self.mars, &by.sender);
        let payments = self.payments().await?.contract;
        let bill = self.mars.payments().bill(&mut plan, link, by.gift).await?;
        if payments.is_none_or(|payments| payments.as_str() != bill.signed.contract) {
            let cause =
                "the gateway cannot pay invoices until its owner sends set_payments; see marsd deploy";
            return Err(Error::NotFound(cause.into()).into());
        }
        let (usdm, due) = (self.mars.usdm()?, bill.signed.invoice.usdm);
        let (mut amount, mut change, mut quote) = (due, Uint128::zero(), None);
        if AssetUnchecked::from(coin) != usdm {
            let ways = compare_gateway_payments(self.mars, coin, due, limits.slippage).await?;
            let (limits, goal) = (
                Limits { purpose: Purpose::Payment, ..*limits },
                format!("pay this invoice with {}", coin.symbol),
            );
            let Quote { pays, offer, .. } = quote.insert(plan.choose(&ways, &limits, goal)?);
            (amount, change) = (pays.amount, offer.amount_of(&trusted(usdm)).saturating_sub(due));
        }
        let action = payment_action(&bill.signed, quote.as_ref());
        let order = Order { action, deadline: bill.signed.invoice.expiry, owner: by.owner, forward: None };
        self.place(&mut plan, &Amount { value: amount, asset: coin.clone() }, &order)?;
        plan.finish_checked(
            Settlement { order, bill, amount, change, quote },
            by.gift,
            Some(self.mars.chain()),
        )
        .await
    }

    fn place(self, plan: &mut Planner<'_>, pays: &Amount, order: &Order) -> Result<()> {
        let coin = AssetUnchecked::Native(self.denom(&pays.asset)?);
        plan.pay(GATEWAY, &coin, pays.value, &ExecuteMsg::Order(order.clone()))
    }

    fn denom(self, asset: &Asset) -> Result<String> {
        let denom = self.mars.coins().denom(&asset.into());
        denom.ok_or_else(|| {
            Error::usage(format!("the gateway takes and pays coins, and {} is only a token", asset.symbol))
        })
    }
}

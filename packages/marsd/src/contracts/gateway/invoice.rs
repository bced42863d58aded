//! `marsd query gateway pay-memo`: the order that pays an invoice.

use clap::Args;
use mars_client::protocol::gateway::{Placement, Settlement};
use mars_format::figures::{amount_text, usdm, utc};
use mars_format::percent::{Percent, SLIPPAGE, slippage};
use serde_json::json;

use super::show::memo;
use crate::context::Context;
use crate::contracts::payments::details::with_details;
use crate::contracts::payments::shop_name;
use crate::contracts::price;
use crate::failure::Outcome;
use crate::output::Output;
use crate::output::table::fields;
use crate::submit::terms::{Gift, PriceArgs};

#[derive(Debug, Args)]
pub struct PayMemo {
    /// Payment link; put it in quotes
    link: String,
    /// Coin to transfer: USDM, or one that mints or buys it, like USDC
    asset: String,
    /// Your account on this chain; it receives the change, and any refund from the shop
    #[arg(long, value_name = "ACCOUNT")]
    owner: String,
    /// Margin for a fall in the coin's price, in percent; a mint at exactly $1 gets none
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    slippage: Percent,
    #[command(flatten)]
    price: PriceArgs,
    #[command(flatten)]
    gift: Gift,
}

impl PayMemo {
    pub async fn run(self, context: &Context) -> Outcome {
        let (coin, owner) = (context.asset(&self.asset)?, context.address(&self.owner)?);
        context.subject.pays(&coin);
        let by = Placement { sender: String::new(), owner, gift: self.gift.gift };
        let planned = context.gateway().pay(by, &self.link, &coin, &self.price.limits(self.slippage)).await;
        let Settlement { order, bill, amount, change, quote, .. } =
            self.gift.unsent(context, planned).await?;
        let (invoice, way) = (&bill.signed.invoice, quote.as_ref().map(|quote| quote.offer.way));
        let table = fields([
            ("shop", shop_name::shown(context, &bill.shop.details.name)),
            ("payout", bill.shop.details.payout.to_string()),
            ("invoice", format!("{} for {}", invoice.id, usdm(invoice.usdm))),
            ("transfer", amount_text(amount, &coin)),
            ("way", way.map_or("none needed".into(), |way| way.to_string())),
            ("change", usdm(change)),
            ("change and refunds to", order.owner.clone()),
            ("deadline", utc(order.deadline)),
        ]);
        let terms = Output::new(
            json!({"amount": amount, "way": way, "change": change, "deadline": order.deadline}),
            table,
        );
        memo(context, order, &with_details(price::with_loss(terms, quote.as_ref()), &bill.details))
    }
}

//! `marsd tx payments pay`.

use clap::Args;
use mars_client::chain::Included;
use mars_client::keyring::Backend;
use mars_client::protocol::payments::Paying;
use mars_client::trade::Order;
use mars_format::percent::{Percent, SLIPPAGE, slippage};

use super::details::with_details;
use super::show::{paid, payment_expected};
use crate::context::Context;
use crate::context::assets::token_asset;
use crate::contracts::price;
use crate::failure::Outcome;
use crate::submit::flags::TxArgs;
use crate::submit::terms::{Gift, PriceArgs};
use crate::submit::{Draft, submit};

#[derive(Debug, Args)]
pub struct Pay {
    /// Payment link from the merchant
    pub link: String,
    /// Maximum to pay in another asset, like 5USDC; it is minted or swapped, whichever costs less
    /// [default: exactly the amount in USDM]
    #[arg(long, value_name = "AMOUNT")]
    pub with: Option<String>,
    /// Refund recipient: an address, a key name or a contract name [default: the sender]
    #[arg(long, value_name = "ACCOUNT")]
    pub refund_to: Option<String>,
    #[command(flatten)]
    pub gift: Gift,
    /// Slippage tolerance when paying in another asset, in percent
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    pub slippage: Percent,
    #[command(flatten)]
    pub price: PriceArgs,
    #[command(flatten)]
    pub tx: TxArgs,
}

impl Pay {
    pub async fn run(self, context: &Context) -> Outcome {
        let mut order = Order::new(context.network_file()?, self.tx.sender(context)?.as_ref(), 0);
        order.recipient = self.refund_to.as_deref().map(|account| context.address(account)).transpose()?;
        order.gift = self.gift.gift;
        let with = self.with.as_deref().map(|with| context.amount(with)).transpose()?;
        if let Some(with) = &with {
            context.subject.trades(&with.asset, &token_asset(context, "usdm")?);
        }
        let limits = self.price.limits(self.slippage);
        let planned = context.payments().pay(order, &self.link, with.as_ref().map(Into::into), &limits).await;
        let (draft, Paying { bill, payment, cost, quote, .. }) = Draft::planned(context, planned)?;
        let expected = payment_expected(context, &bill.shop, &bill.signed.invoice, cost, &payment)?;
        let expected = with_details(price::with_loss(expected, quote.as_ref()), &bill.details);
        // A dry run and the request for confirmation show it anyway.
        if !self.tx.flags.dry_run && (self.tx.flags.yes || context.keyring()?.backend() == Backend::Test) {
            context.say(expected.text());
        }
        let receipt = move |context: &Context, tx: &Included| {
            paid(context, tx).map(|paid| with_details(paid, &bill.details))
        };
        submit(context, &self.tx.accepting(self.gift), draft.expecting(expected).with_receipt(receipt)).await
    }
}

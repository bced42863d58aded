//! `marsd query gateway pay-memo`: the order that pays an invoice.

use clap::Args;
use cosmwasm_std::{HexBinary, Uint128};
use mars_client::Error;
use mars_client::checkout::Details;
use mars_client::checkout::invoice::SignedInvoice;
use mars_client::network::Asset;
use mars_client::network::names::PAYMENTS;
use mars_client::trade::{Purpose, Quote, compare_gateway_payments, payment_action, trusted};
use mars_format::figures::{amount_text, utc};
use mars_format::percent::{Percent, SLIPPAGE, slippage};
use mars_types::Simulation;
use mars_types::gateway::{self, Order};
use mars_types::payments::{PayReceipt, QueryMsg};
use serde_json::json;

use super::quote;
use super::show::memo;
use crate::context::Context;
use crate::contracts::payments::details::with_details;
use crate::contracts::payments::shop_name;
use crate::contracts::price;
use crate::failure::{Failure, Outcome};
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
        let signed = self.invoice(context).await?;
        let SignedInvoice { invoice, signature, .. } = signed.clone();
        let (signature, usdm) = (HexBinary::from(signature), quote::usdm(context)?);
        let query = QueryMsg::SimulatePay {
            invoice: invoice.clone(),
            signature,
            asset: (&usdm).into(),
            amount: invoice.usdm,
            route: vec![],
        };
        let simulation: Simulation<PayReceipt> = context.payments().query(&query).await?;
        let payout = simulation.result().map_err(Failure::would_refuse)?.payout;

        let shop = context.payments().merchant(invoice.merchant).await?;
        context
            .payments()
            .check_payout(invoice.merchant, payout.as_str(), self.gift.gift)
            .await
            .map_err(|declined| context.declined(declined))?;
        let details = Details::verify(&self.link, &signed, &shop.details.keys)?;

        let asset = context.asset(&self.asset)?;
        let quote = self.quote(context, &asset, invoice.usdm).await?;
        let (amount, change) =
            quote.as_ref().map_or((invoice.usdm, Uint128::zero()), |Quote { pays, offer, .. }| {
                (pays.amount, offer.amount_of(&trusted((&usdm).into())).saturating_sub(invoice.usdm))
            });
        let way = quote.as_ref().map(|quote| quote.offer.way);
        let (owner, deadline) = (context.address(&self.owner)?, invoice.expiry);
        let table = fields([
            ("shop", shop_name::shown(context, &shop.details.name)),
            ("payout", payout.to_string()),
            ("invoice", format!("{} for {}", invoice.id, amount_text(invoice.usdm, &usdm))),
            ("transfer", amount_text(amount, &asset)),
            ("way", way.map_or("none needed".into(), |way| way.to_string())),
            ("change", amount_text(change, &usdm)),
            ("change and refunds to", owner.clone()),
            ("deadline", utc(deadline)),
        ]);
        let terms =
            Output::new(json!({"amount": amount, "way": way, "change": change, "deadline": deadline}), table);
        let order = Order { action: payment_action(&signed, quote.as_ref()), deadline, owner, forward: None };
        memo(context, order, &with_details(price::with_loss(terms, quote.as_ref()), &details), self.gift)
            .await
    }

    /// The link's invoice, if this network's gateway can pay it.
    async fn invoice(&self, context: &Context) -> Result<SignedInvoice, Failure> {
        let gateway::PaymentsResponse { contract: payments } = context.gateway().payments().await?;
        let network = context.network_file()?;
        let signed = SignedInvoice::parse(&self.link).map_err(|error| Failure::usage(error.to_string()))?;
        if signed.chain_id != network.chain_id || signed.contract != context.contract(PAYMENTS)? {
            return Err(Failure::usage("the link is for another network"));
        }
        if payments.is_none_or(|payments| payments.as_str() != signed.contract) {
            let cause =
                "the gateway cannot pay invoices until its owner sends set_payments; see marsd deploy";
            return Err(Error::NotFound(cause.into()).into());
        }
        Ok(signed)
    }

    /// The transfer of `coin` that yields `due`. USDM itself needs no quote.
    async fn quote(&self, context: &Context, coin: &Asset, due: Uint128) -> Result<Option<Quote>, Failure> {
        if coin.base == quote::usdm(context)?.base {
            return Ok(None);
        }
        context.subject.pays(coin);
        let all = compare_gateway_payments(context, coin, due, self.slippage.fraction()).await?;
        let goal = format!("pay this invoice with {}", coin.symbol);
        Ok(Some(price::choose(context, &all, &self.price.limits(Purpose::Payment), &goal)?.clone()))
    }
}

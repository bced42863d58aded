//! `marsd query gateway pay-memo`: the order that pays an invoice.

use clap::Args;
use cosmwasm_std::{Decimal, HexBinary, Uint128};
use mars_client::Error;
use mars_client::amount::Amount;
use mars_client::chain::Chain;
use mars_client::checkout::Details;
use mars_client::invoice::SignedInvoice;
use mars_client::network::Asset;
use mars_types::Simulation;
use mars_types::gateway::{Action, Order};
use mars_types::payments::{MerchantResponse, PayReceipt, QueryMsg};
use mars_types::treasury::{self, MintRequirement};
use serde_json::json;

use super::quote;
use super::show::memo;
use crate::context::assets::amount_text;
use crate::context::names::{PAYMENTS, TREASURY};
use crate::context::{Context, ask};
use crate::contracts::payments::details::with_details;
use crate::contracts::payments::shop_name;
use crate::contracts::treasury::warn;
use crate::failure::{Failure, Outcome};
use crate::input::percent::{Percent, SLIPPAGE, slippage};
use crate::input::terms::Gift;
use crate::output::Output;
use crate::output::figures::utc;
use crate::output::table::fields;

#[derive(Debug, Args)]
pub struct PayMemo {
    /// Payment link; put it in quotes
    link: String,
    /// Coin to transfer: USDM, or one that mints it, like USDC
    asset: String,
    /// Your account on this chain; it receives the change, and any refund from the shop
    #[arg(long, value_name = "ACCOUNT")]
    owner: String,
    /// Margin for a fall in the coin's price, in percent; none is added at exactly $1
    #[arg(long, value_name = "PERCENT", value_parser = slippage, default_value_t = SLIPPAGE)]
    slippage: Percent,
    #[command(flatten)]
    gift: Gift,
}

impl PayMemo {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        let signed = self.invoice(context, chain).await?;
        let SignedInvoice { invoice, signature, .. } = signed.clone();
        let (signature, usdm) = (HexBinary::from(signature), quote::usdm(context)?);
        let query = QueryMsg::SimulatePay {
            invoice: invoice.clone(),
            signature: signature.clone(),
            asset: (&usdm).into(),
            amount: invoice.usdm,
            route: vec![],
        };
        let simulation: Simulation<PayReceipt> = ask(context, chain, PAYMENTS, &query).await?;
        let payout = simulation.result().map_err(Failure::would_refuse)?.payout;
        self.gift.payee(context, payout.as_str())?;
        let shop: MerchantResponse =
            ask(context, chain, PAYMENTS, &QueryMsg::Merchant { merchant: invoice.merchant }).await?;
        let details = Details::verify(&self.link, &signed, &shop.details.keys)?;

        let asset = context.asset(&self.asset)?;
        let (amount, change) = match asset.base == usdm.base {
            true => (invoice.usdm, Uint128::zero()),
            false => self.deposit(context, chain, &asset, invoice.usdm).await?,
        };
        let (owner, deadline) = (self.gift.holder(context, &self.owner)?, invoice.expiry);
        let table = fields([
            ("shop", shop_name::shown(&shop.details.name)),
            ("payout", payout.to_string()),
            ("invoice", format!("{} for {}", invoice.id, amount_text(invoice.usdm, &usdm))),
            ("transfer", amount_text(amount, &asset)),
            ("change", amount_text(change, &usdm)),
            ("change and refunds to", owner.clone()),
            ("deadline", utc(deadline)),
        ]);
        let terms = Output::new(json!({"amount": amount, "change": change, "deadline": deadline}), table);
        memo(
            context,
            Order { action: Action::Pay { invoice, signature }, deadline, owner, forward: None },
            &with_details(terms, &details),
        )
    }

    /// The link's invoice, if this network's gateway can pay it.
    async fn invoice(&self, context: &Context, chain: &Chain) -> Result<SignedInvoice, Failure> {
        let (payments, network) = (quote::payments(context, chain).await?.contract, context.network()?);
        let signed = SignedInvoice::parse(&self.link).map_err(|error| Failure::usage(error.to_string()))?;
        if signed.chain_id != network.chain_id || signed.contract != network.contract(PAYMENTS)?.address {
            return Err(Failure::usage("the link is for another network"));
        }
        if payments.is_none_or(|payments| payments.as_str() != signed.contract) {
            let cause =
                "the gateway cannot pay invoices until its owner sends set_payments; see marsd deploy";
            return Err(Error::NotFound(cause.into()).into());
        }
        Ok(signed)
    }

    /// How much of `asset` to transfer, and how much more USDM than `due` that mints.
    async fn deposit(
        &self,
        context: &Context,
        chain: &Chain,
        asset: &Asset,
        due: Uint128,
    ) -> Result<(Uint128, Uint128), Failure> {
        context.subject.pays(asset);
        let query = treasury::QueryMsg::RequiredForMint { asset: asset.into(), usdm: due };
        let MintRequirement { amount, simulation } = ask(context, chain, TREASURY, &query).await?;
        let least = simulation.result().map_err(Failure::would_refuse)?;
        warn::of_deposit(context, chain, &least).await;
        let value = if least.price == Decimal::one() { amount } else { self.slippage.above(amount) };
        let minted = quote::mint(context, chain, Amount { value, asset: asset.clone() }).await?.gets.value;
        Ok((value, minted.saturating_sub(due)))
    }
}

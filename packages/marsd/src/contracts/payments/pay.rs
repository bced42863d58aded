//! `marsd tx payments pay`.

use clap::Args;
use cosmwasm_std::{Decimal, Uint128};
use mars_client::amount::Amount;
use mars_client::chain::{Chain, Included};
use mars_client::checkout::{Details, Funding, Payment, cheaper_mint};
use mars_client::invoice::SignedInvoice;
use mars_client::keyring::Backend;
use mars_client::route::Goal;
use mars_types::payments::{MerchantResponse, PayReceipt, QueryMsg};
use mars_types::swap::Hop;
use mars_types::treasury::{self, MintReceipt};
use mars_types::{AssetUnchecked, Simulation, events};

use super::details::with_details;
use super::show::payment_expected;
use crate::account::balance::Funds;
use crate::context::names::{PAYMENTS, TREASURY};
use crate::context::{Context, ask};
use crate::contracts::swap::pools::{check_impact, quote};
use crate::contracts::trade::points;
use crate::contracts::treasury::warn;
use crate::failure::{Failure, Outcome};
use crate::input::percent::{Percent, SLIPPAGE, slippage};
use crate::input::terms::{Gift, ImpactArgs};
use crate::output::event::show_income;
use crate::submit::flags::TxArgs;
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
    pub impact: ImpactArgs,
    #[command(flatten)]
    pub tx: TxArgs,
}

/// How a payment is funded, what it costs now, and what the buyer sends with the margin for slippage.
struct Quote {
    funding: Funding,
    cost: Uint128,
    sent: Uint128,
}

impl Pay {
    pub async fn run(self, context: &Context) -> Outcome {
        let signed = SignedInvoice::parse(&self.link).map_err(|error| Failure::usage(error.to_string()))?;
        let refund_to =
            self.refund_to.as_deref().map(|account| self.gift.payee(context, account)).transpose()?;
        let (network, chain) = (context.network()?, context.chain()?);
        let chain_id = context.checked_status(&chain).await?.chain_id;
        if signed.contract != network.contract(PAYMENTS)?.address || signed.chain_id != chain_id {
            return Err(Failure::usage("the link is for another network"));
        }
        let offer = self.with.as_deref().map(|with| context.amount(with)).transpose()?;
        let (usdm, due) = (AssetUnchecked::cw20(&network.contract("usdm")?.address), signed.invoice.usdm);
        simulate(context, &chain, &signed, usdm.clone(), due, vec![]).await?;
        let query = QueryMsg::Merchant { merchant: signed.invoice.merchant };
        let shop: MerchantResponse = ask(context, &chain, PAYMENTS, &query).await?;
        let details = Details::verify(&self.link, &signed, &shop.details.keys)?;
        self.gift.payee(context, shop.details.payout.as_str())?;

        let asset = offer.as_ref().map_or_else(|| usdm.clone(), |offer| (&offer.asset).into());
        let Quote { funding, cost, sent } = match &offer {
            None => Quote { funding: Funding::Usdm, cost: due, sent: due },
            Some(offer) if asset == usdm => {
                simulate(context, &chain, &signed, usdm, offer.value.min(due), vec![]).await?;
                Quote { funding: Funding::Usdm, cost: due, sent: due }
            }
            Some(offer) => match cheaper_mint(&chain, network, &asset, due).await? {
                Some(least) => self.mint(context, &chain, offer, least, due).await?,
                None => self.swap(context, &chain, offer, &signed, &usdm).await?,
            },
        };
        let payment = Payment { funding, asset, amount: sent, refund_to };
        let expected =
            with_details(payment_expected(context, &shop, &signed.invoice, cost, &payment)?, &details);
        // A dry run and the request for confirmation show it anyway.
        if !self.tx.flags.dry_run && (self.tx.flags.yes || context.keyring()?.backend() == Backend::Test) {
            context.say(expected.text());
        }
        let messages = payment.messages(network, self.tx.sender(context)?.as_ref(), &signed)?;
        let receipt = Box::new(move |context: &Context, tx: &Included| {
            show_income::<events::Paid>(context, tx).map(|paid| with_details(paid, &details))
        });
        submit(context, chain, &self.tx, Draft { messages, expected: Some(expected), receipt }).await
    }

    /// A mint takes all that it is sent, so it gets no margin if the treasury values the asset at exactly $1.
    async fn mint(
        &self,
        context: &Context,
        chain: &Chain,
        offer: &Amount,
        least: Simulation<MintReceipt>,
        due: Uint128,
    ) -> Result<Quote, Failure> {
        context.subject.pays(&offer.asset);
        context
            .subject
            .receives(&context.asset(&format!("cw20:{}", context.network()?.contract("usdm")?.address))?);
        let least = least.result().map_err(Failure::would_refuse)?;
        let (loss, max) = (warn::of_deposit(context, chain, &least).await, self.impact.max_impact);
        if loss > Some(max.points()) {
            return Err(Failure::Guarded {
                message: format!("minting loses {}, more than the maximum of {max} %", points(loss)),
                hint: "pay with another asset, or accept the loss with --max-impact".into(),
            });
        }
        let (asset, cost) = (AssetUnchecked::from(&offer.asset), least.amount);
        let amount = match least.price == Decimal::one() {
            true => cost.min(offer.value),
            false => self.with_margin(context, offer, cost).await?,
        };
        let advice = format!("the invoice costs {}; raise --with", context.show_amount(&asset, cost));
        let query = treasury::QueryMsg::SimulateMint { asset, amount, min_out: Some(due), deadline: None };
        let simulation: Simulation<MintReceipt> = ask(context, chain, TREASURY, &query).await?;
        let sent = match simulation.result() {
            Ok(_) => amount,
            // The margin gives way to the treasury's limits.
            Err(_) if amount >= cost => cost,
            Err(refusal) => {
                return Err(Failure::WouldRefuse { refusal: Box::new(refusal), advice: Some(advice) });
            }
        };
        Ok(Quote { funding: Funding::Mint, cost, sent })
    }

    async fn swap(
        &self,
        context: &Context,
        chain: &Chain,
        offer: &Amount,
        signed: &SignedInvoice,
        usdm: &AssetUnchecked,
    ) -> Result<Quote, Failure> {
        let asset = AssetUnchecked::from(&offer.asset);
        let swap = quote(context, chain, &asset, usdm, Goal::Buy(signed.invoice.usdm.u128())).await?;
        let cost = simulate(context, chain, signed, asset, offer.value, swap.route.clone()).await?.cost;
        check_impact(context, swap.price_impact, self.impact.max_impact)?;
        let sent = self.with_margin(context, offer, cost).await?;
        Ok(Quote { funding: Funding::Swap(swap.route), cost, sent })
    }

    /// The cost plus slippage, as far as `--with` and the buyer's balance allow.
    async fn with_margin(
        &self,
        context: &Context,
        offer: &Amount,
        cost: Uint128,
    ) -> Result<Uint128, Failure> {
        let funds = Funds::query(context, &self.tx, &(&offer.asset).into()).await?;
        Ok(funds.affordable(cost, self.slippage.above(cost)).min(offer.value))
    }
}

async fn simulate(
    context: &Context,
    chain: &Chain,
    signed: &SignedInvoice,
    asset: AssetUnchecked,
    amount: Uint128,
    route: Vec<Hop>,
) -> Result<PayReceipt, Failure> {
    let (invoice, signature) = (signed.invoice.clone(), signed.signature.clone().into());
    let query = QueryMsg::SimulatePay { invoice, signature, asset, amount, route };
    let simulation: Simulation<PayReceipt> = ask(context, chain, PAYMENTS, &query).await?;
    simulation.result().map_err(Failure::would_refuse)
}

//! `marsd tx payments pay`.

use clap::Args;
use cosmwasm_std::Uint128;
use mars_client::chain::Included;
use mars_client::checkout::invoice::SignedInvoice;
use mars_client::checkout::{Details, Funding, Payment};
use mars_client::keyring::Backend;
use mars_client::network::amount::Amount;
use mars_client::trade::{Purpose, Quote, compare_payments, with_margin};
use mars_format::percent::{Percent, SLIPPAGE, slippage};
use mars_types::payments::{PayReceipt, QueryMsg};
use mars_types::swap::Hop;
use mars_types::treasury::{self, MintReceipt};
use mars_types::{AssetUnchecked, Refusal, RefusalCode, Simulation};

use super::details::with_details;
use super::lookup::{check_network, payment_of_link};
use super::show::{paid, payment_expected};
use crate::context::Context;
use crate::contracts::price;
use crate::failure::{Failure, Outcome};
use crate::submit::flags::TxArgs;
use crate::submit::terms::{Gift, PriceArgs};
use crate::submit::{Draft, submit};
use mars_client::coins::Funds;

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
        let signed = SignedInvoice::parse(&self.link).map_err(|error| Failure::usage(error.to_string()))?;
        let refund_to = self.refund_to.as_deref().map(|account| context.address(account)).transpose()?;
        let network = context.network_file()?;
        check_network(context, &signed).await?;
        let offer = self.with.as_deref().map(|with| context.amount(with)).transpose()?;
        let (usdm, due) = (AssetUnchecked::cw20(context.contract("usdm")?), signed.invoice.usdm);
        if let Some(refusal) = refusal(context, &signed, usdm.clone(), due, vec![]).await? {
            if refusal.code == RefusalCode::Duplicate
                && payment_of_link(context, &signed).await?.payment.is_none()
            {
                let advice = Some("ask the shop for a new invoice".into());
                return Err(Failure::WouldRefuse { refusal: Box::new(refusal), advice });
            }
            return Err(Failure::would_refuse(refusal));
        }
        let shop = context.payments().merchant(signed.invoice.merchant).await?;
        let details = Details::verify(&self.link, &signed, &shop.details.keys)?;

        context
            .payments()
            .check_payout(signed.invoice.merchant, shop.details.payout.as_str(), self.gift.gift)
            .await
            .map_err(|declined| context.declined(declined))?;
        let offer = offer.unwrap_or(Amount { value: due, asset: context.asset(&usdm.to_string())? });
        let asset = AssetUnchecked::from(&offer.asset);
        let (quote, amount) = if asset == usdm {
            (None, due.min(offer.value))
        } else {
            context.subject.trades(&offer.asset, &context.asset(&usdm.to_string())?);
            let (quote, amount) = self.quote(context, &offer, due).await?;
            (Some(quote), amount)
        };
        let (funding, cost) =
            quote.as_ref().map_or((Funding::Usdm, due), |it| (Funding::of(it), it.pays.amount));
        let payment = Payment { funding, asset, amount, refund_to };
        check_amount(context, &signed, &payment, cost).await?;
        let expected = payment_expected(context, &shop, &signed.invoice, cost, &payment)?;
        let expected = with_details(price::with_loss(expected, quote.as_ref()), &details);
        // A dry run and the request for confirmation show it anyway.
        if !self.tx.flags.dry_run && (self.tx.flags.yes || context.keyring()?.backend() == Backend::Test) {
            context.say(expected.text());
        }
        let messages = payment.messages(network, self.tx.sender(context)?.as_ref(), &signed)?;
        let receipt = Box::new(move |context: &Context, tx: &Included| {
            paid(context, tx).map(|paid| with_details(paid, &details))
        });
        submit(
            context,
            &self.tx.accepting(self.gift),
            Draft::of(messages).expecting(expected).with_receipt(receipt),
        )
        .await
    }

    /// The way to get the USDM, and what to send: its cost plus slippage, as far as `--with` and the balance allow.
    async fn quote(
        &self,
        context: &Context,
        offer: &Amount,
        due: Uint128,
    ) -> Result<(Quote, Uint128), Failure> {
        let asset = AssetUnchecked::from(&offer.asset);
        let all = compare_payments(context, &asset, due).await?;
        let goal = format!("pay this invoice with {}", offer.asset.symbol);
        let quote = price::choose(context, &all, &self.price.limits(Purpose::Payment), &goal)?;
        let max = Funds::query(context, self.tx.sender(context)?.as_ref(), &asset)
            .await?
            .affordable(quote.pays.amount, offer.value);
        Ok((quote.clone(), with_margin(context, quote, self.slippage.fraction(), max).await?))
    }
}

/// Fails with the contract's own refusal if `--with` is below the cost.
async fn check_amount(
    context: &Context,
    signed: &SignedInvoice,
    payment: &Payment,
    cost: Uint128,
) -> Result<(), Failure> {
    let Payment { funding, asset, amount, .. } = payment.clone();
    let advice = (amount < cost)
        .then(|| format!("the invoice costs {}; raise --with", context.show_amount(&asset, cost)));
    let refusal = match funding {
        Funding::Usdm => refusal(context, signed, asset, amount, vec![]).await?,
        Funding::Swap(route) => refusal(context, signed, asset, amount, route).await?,
        Funding::Mint => {
            let min_out = Some(signed.invoice.usdm);
            let query = treasury::QueryMsg::SimulateMint { asset, amount, min_out, deadline: None };
            context.treasury().query::<Simulation<MintReceipt>>(&query).await?.refusal
        }
    };
    refusal.map_or(Ok(()), |refusal| Err(Failure::WouldRefuse { refusal: Box::new(refusal), advice }))
}

/// Why the payments contract would reject this payment.
async fn refusal(
    context: &Context,
    signed: &SignedInvoice,
    asset: AssetUnchecked,
    amount: Uint128,
    route: Vec<Hop>,
) -> Result<Option<Refusal>, Failure> {
    let (invoice, signature) = (signed.invoice.clone(), signed.signature.clone().into());
    let query = QueryMsg::SimulatePay { invoice, signature, asset, amount, route };
    let simulation: Simulation<PayReceipt> = context.payments().query(&query).await?;
    Ok(simulation.refusal)
}

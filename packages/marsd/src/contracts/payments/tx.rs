//! Invoice payments and merchant management.

use clap::{Args, Subcommand};
use cosmwasm_std::HexBinary;
use mars_client::amount::Amount;
use mars_client::invoice::SignedInvoice;
use mars_client::keyring::Backend;
use mars_client::message;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::route::Goal;
use mars_types::payments::{Cw20HookMsg, ExecuteMsg, MerchantResponse, PayReceipt, QueryMsg, Switch};
use mars_types::{AssetUnchecked, Bps, Simulation, events};

use super::shop_name::normalized;
use super::show::{merchant_set, payment_expected};
use crate::account::balance::Funds;
use crate::context::assets::of_token;
use crate::context::names::PAYMENTS;
use crate::context::{Context, ask};
use crate::contracts::standard::roles::Roles;
use crate::contracts::swap::pools::{check_impact, quote};
use crate::failure::{Failure, Outcome};
use crate::input::percent::{Percent, SLIPPAGE, slippage};
use crate::input::terms::{Gift, ImpactArgs};
use crate::output::event::show_income;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, execute, send_token, submit, submit_to_contract};

#[derive(Debug, Subcommand)]
pub enum Payments {
    /// Pay an invoice
    Pay(Pay),
    /// Merchant: refund a payment, in full or in part
    Refund {
        /// Merchant id
        merchant: u32,
        /// Invoice id
        invoice: String,
        /// Amount, like 12.5USDM
        amount: String,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Register as a merchant
    Open {
        /// Merchant name, up to 40 characters: letters of any script, digits, spaces and .,&'-
        name: String,
        /// Till keys, which sign invoices: key names, or public keys in hexadecimal
        #[arg(long = "till", value_name = "KEY")]
        tills: Vec<String>,
        /// Account that receives the payments [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Merchant: update the name, tills, payout account or owner
    Update {
        /// Merchant id
        merchant: u32,
        /// New merchant name
        #[arg(long)]
        name: Option<String>,
        /// Replace all till keys
        #[arg(long = "till", value_name = "KEY")]
        tills: Vec<String>,
        /// Account that receives the payments
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        /// Offer ownership to another account, which must accept it; pass your own account to withdraw the
        /// offer
        #[arg(long, value_name = "ACCOUNT")]
        owner: Option<String>,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Accept ownership of a merchant account
    Accept {
        /// Merchant id
        merchant: u32,
        /// Account that receives the payments [default: the sender]
        #[arg(long, value_name = "ACCOUNT")]
        payout: Option<String>,
        #[command(flatten)]
        gift: Gift,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner: set the payment fee, in basis points
    SetFee {
        /// Fee, in basis points
        fee: u16,
        #[command(flatten)]
        tx: TxArgs,
    },
    /// Owner or guardian: pause payments; refunds are not affected
    Pause(TxArgs),
    /// Owner: extend a guardian's pause until the owner lifts it
    ConfirmPause(TxArgs),
    /// Owner or guardian: lift a pause; when the guardian does, it ends an hour later
    Unpause(TxArgs),
    #[command(flatten)]
    Roles(Roles),
}

#[derive(Debug, Args)]
pub struct Pay {
    /// Payment link from the merchant
    pub link: String,
    /// Maximum to pay in another asset, like 0.001BTC [default: exactly the amount in USDM]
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

impl Payments {
    pub async fn run(self, context: &Context) -> Outcome {
        let switch = Switch::Pay;
        let (msg, tx) = match self {
            Self::Pay(args) => return pay(context, args).await,
            Self::Refund { merchant, invoice, amount, tx } => {
                let (usdm, hook) =
                    (of_token(context, &amount, "usdm")?, Cw20HookMsg::Refund { merchant, invoice });
                let token = usdm.asset.cw20_address().unwrap_or_default();
                let contract = &context.network()?.contract(PAYMENTS)?.address;
                let messages = vec![send_token(context, &tx, token, contract, usdm.value, &hook)?];
                let receipt = Box::new(show_income::<events::Refunded>);
                let draft = Draft { messages, expected: None, receipt };
                return submit(context, context.chain()?, &tx, draft).await;
            }
            Self::Open { name, tills, payout, gift, tx } => {
                let payout = payout.map(|account| gift.payee(context, &account)).transpose()?;
                let msg = ExecuteMsg::OpenMerchant {
                    name: normalized(&name),
                    payout,
                    keys: keys(context, &tills)?,
                };
                let receipt = Box::new(merchant_set);
                return execute(context, &tx, PAYMENTS, &msg, receipt).await;
            }
            Self::Update { merchant, name, tills, payout, gift, owner, tx } => {
                let keys = if tills.is_empty() { None } else { Some(keys(context, &tills)?) };
                let payout = payout.map(|account| gift.payee(context, &account)).transpose()?;
                let owner = owner.map(|account| context.address(&account)).transpose()?;
                if let Some(owner) = &owner
                    && owner != tx.sender(context)?.as_ref()
                {
                    context
                        .say(format!("{owner} becomes the owner with: marsd tx payments accept {merchant}"));
                }
                let name = name.as_deref().map(normalized);
                let msg = ExecuteMsg::UpdateMerchant { merchant, name, payout, keys, owner };
                return execute(context, &tx, PAYMENTS, &msg, Box::new(merchant_set)).await;
            }
            Self::Accept { merchant, payout, gift, tx } => {
                let payout = payout.map(|account| gift.payee(context, &account)).transpose()?;
                let msg = ExecuteMsg::AcceptMerchant { merchant, payout };
                let receipt = Box::new(merchant_set);
                return execute(context, &tx, PAYMENTS, &msg, receipt).await;
            }
            Self::SetFee { fee, tx } => (ExecuteMsg::SetFee { fee: Bps(fee) }, tx),
            Self::Pause(tx) => (ExecuteMsg::Pause { switch }, tx),
            Self::ConfirmPause(tx) => (ExecuteMsg::ConfirmPause { switch }, tx),
            Self::Unpause(tx) => (ExecuteMsg::Unpause { switch }, tx),
            Self::Roles(roles) => return roles.run(context, PAYMENTS).await,
        };
        submit_to_contract(context, &tx, PAYMENTS, &msg).await
    }
}

/// Public keys of tills, given in hexadecimal or by their names in the keyring.
fn keys(context: &Context, tills: &[String]) -> Result<Vec<HexBinary>, Failure> {
    let key = |till: &String| match HexBinary::from_hex(till) {
        Ok(key) if key.len() == 33 => Ok(key),
        _ => Ok(context.key(till)?.public.to_bytes().into()),
    };
    tills.iter().map(key).collect()
}

/// Pays an invoice. For assets other than USDM, it sends the simulated cost plus slippage, and never more
/// than `--with`.
async fn pay(context: &Context, args: Pay) -> Outcome {
    let signed = SignedInvoice::parse(&args.link).map_err(|error| Failure::usage(error.to_string()))?;
    let refund_to = args.refund_to.map(|account| args.gift.payee(context, &account)).transpose()?;
    let contract = &context.network()?.contract(PAYMENTS)?.address;
    let chain = context.chain()?;
    let chain_id = context.checked_status(&chain).await?.chain_id;
    if (&signed.contract, &signed.chain_id) != (contract, &chain_id) {
        return Err(Failure::usage("the link is for another network"));
    }
    let (invoice, signature) = (signed.invoice, HexBinary::from(signed.signature));
    let usdm = context.asset(&format!("cw20:{}", context.network()?.contract("usdm")?.address))?;
    let usdm = Amount { value: invoice.usdm, asset: usdm };
    let (mut offer, swap) = match &args.with {
        None => (usdm, None),
        Some(with) => {
            let offer = context.amount(with)?;
            let (from, to) = (AssetUnchecked::from(&offer.asset), AssetUnchecked::from(&usdm.asset));
            (offer, Some(quote(context, &chain, &from, &to, Goal::Buy(usdm.value.u128())).await?))
        }
    };
    let route = swap.as_ref().map(|swap| swap.route.clone()).unwrap_or_default();
    let query = QueryMsg::SimulatePay {
        invoice: invoice.clone(),
        signature: signature.clone(),
        asset: AssetUnchecked::from(&offer.asset),
        amount: offer.value,
        route: route.clone(),
    };
    let simulation: Simulation<PayReceipt> = ask(context, &chain, PAYMENTS, &query).await?;
    let cost = simulation.result().map_err(Failure::would_refuse)?.cost;
    if let Some(swap) = &swap {
        check_impact(context, swap.price_impact, args.impact.max_impact)?;
        let funds = Funds::query(context, &args.tx, &(&offer.asset).into()).await?;
        offer.value = funds.affordable(cost, offer.value.min(args.slippage.above(cost)));
    }
    let query = QueryMsg::Merchant { merchant: invoice.merchant };
    let shop: MerchantResponse = ask(context, &chain, PAYMENTS, &query).await?;
    args.gift.payee(context, shop.details.payout.as_str())?;
    let expected = payment_expected(context, &shop, &invoice, cost, &offer)?;
    // A dry run and the request for confirmation show it anyway.
    if !args.tx.flags.dry_run && (args.tx.flags.yes || context.keyring()?.backend() == Backend::Test) {
        context.say(expected.text());
    }

    let (tx, deadline) = (&args.tx, invoice.expiry);
    let message = match offer.asset.cw20_address() {
        Some(token) => {
            let hook = Cw20HookMsg::Pay { invoice, signature, route, deadline, refund_to };
            send_token(context, tx, token, contract, offer.value, &hook)?
        }
        None => {
            let msg = ExecuteMsg::Pay { invoice, signature, route, deadline, refund_to };
            let coin = Coin { denom: offer.asset.base.clone(), amount: offer.value.to_string() };
            message::execute(tx.sender(context)?.as_ref(), contract, &msg, vec![coin])?
        }
    };
    let receipt = Box::new(show_income::<events::Paid>);
    submit(context, chain, tx, Draft { messages: vec![message], expected: Some(expected), receipt }).await
}

//! Paying invoices, and what merchants do.

use cosmwasm_std::HexBinary;
use mars_client::amount::Amount;
use mars_client::invoice::SignedInvoice;
use mars_client::message;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::route::Goal;
use mars_types::payments::{Cw20HookMsg, ExecuteMsg, Switch};
use mars_types::{AssetUnchecked, Bps, events};

use crate::args::tx::TxArgs;
use crate::args::tx::payments::Payments;
use crate::context::Context;
use crate::context::assets::of_token;
use crate::context::names::PAYMENTS;
use crate::failure::{Failure, Outcome};
use crate::pools::quote;
use crate::render::event::{show_event, show_income};
use crate::submit::{Draft, Receipt, execute, send_token, submit, submit_to_contract};

impl Payments {
    pub async fn run(self, context: &Context) -> Outcome {
        let switch = Switch::Pay;
        let (msg, tx) = match self {
            Self::Pay { link, with, refund_to, tx } => {
                let refund_to = refund_to.map(|account| context.address(&account)).transpose()?;
                return pay(context, &link, with.as_deref(), refund_to, &tx).await;
            }
            Self::Refund { merchant, invoice, amount, tx } => {
                let (usdm, hook) =
                    (of_token(context, &amount, "usdm")?, Cw20HookMsg::Refund { merchant, invoice });
                return send(context, &tx, &usdm, &hook, Box::new(show_income::<events::Refunded>)).await;
            }
            Self::Open { name, tills, payout, tx } => {
                let payout = payout.map(|account| context.address(&account)).transpose()?;
                let msg = ExecuteMsg::OpenMerchant { name, payout, keys: keys(context, &tills)? };
                let receipt = Box::new(show_event::<events::MerchantSet>);
                return execute(context, &tx, PAYMENTS, &msg, receipt).await;
            }
            Self::Update { merchant, name, tills, payout, owner, tx } => {
                let keys = if tills.is_empty() { None } else { Some(keys(context, &tills)?) };
                let payout = payout.map(|account| context.address(&account)).transpose()?;
                let owner = owner.map(|account| context.address(&account)).transpose()?;
                (ExecuteMsg::UpdateMerchant { merchant, name, payout, keys, owner }, tx)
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

async fn send(
    context: &Context,
    tx: &TxArgs,
    amount: &Amount,
    hook: &Cw20HookMsg,
    receipt: Receipt,
) -> Outcome {
    let token = amount.asset.cw20_address().unwrap_or_default();
    let contract = &context.network()?.contract(PAYMENTS)?.address;
    let message = send_token(context, tx, token, contract, amount.value, hook)?;
    submit(context, context.chain()?, tx, Draft { messages: vec![message], expected: None, receipt }).await
}

async fn pay(
    context: &Context,
    link: &str,
    with: Option<&str>,
    refund_to: Option<String>,
    tx: &TxArgs,
) -> Outcome {
    let signed = SignedInvoice::parse(link).map_err(|error| Failure::usage(error.to_string()))?;
    let contract = &context.network()?.contract(PAYMENTS)?.address;
    let chain = context.chain()?;
    let chain_id = context.checked_status(&chain).await?.chain_id;
    if (&signed.contract, &signed.chain_id) != (contract, &chain_id) {
        return Err(Failure::usage("the link is for another network"));
    }
    let (invoice, signature) = (signed.invoice, HexBinary::from(signed.signature));
    let deadline = invoice.expiry;
    let usdm = context.network()?.contract("usdm")?.address.clone();
    let receipt: Receipt = Box::new(show_income::<events::Paid>);
    let Some(with) = with else {
        let value = invoice.usdm;
        let hook = Cw20HookMsg::Pay { invoice, signature, route: vec![], deadline, refund_to };
        let message = send_token(context, tx, &usdm, contract, value, &hook)?;
        return submit(context, chain, tx, Draft { messages: vec![message], expected: None, receipt }).await;
    };
    let amount = context.amount(with)?;
    let (offer, goal) = (AssetUnchecked::from(&amount.asset), Goal::Buy(invoice.usdm.u128()));
    let route = quote(context, &chain, &offer, &AssetUnchecked::cw20(&usdm), goal).await?.route;
    if amount.asset.cw20_address().is_some() {
        let hook = Cw20HookMsg::Pay { invoice, signature, route, deadline, refund_to };
        return send(context, tx, &amount, &hook, receipt).await;
    }
    let msg = ExecuteMsg::Pay { invoice, signature, route, deadline, refund_to };
    let coin = Coin { denom: amount.asset.base.clone(), amount: amount.value.to_string() };
    let message = message::execute(tx.sender(context)?.as_ref(), contract, &msg, vec![coin])?;
    submit(context, chain, tx, Draft { messages: vec![message], expected: None, receipt }).await
}

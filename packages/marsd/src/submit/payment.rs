//! Money that goes to one of the protocol's contracts, with a message for it.

use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::tx::message;
use serde::Serialize;

use super::flags::TxArgs;
use super::{Draft, Receipt, send_token, submit};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::failure::{Failure, Outcome};

/// Sends XMS to the contract called `contract`.
pub async fn send_xms(
    context: &Context,
    tx: &TxArgs,
    contract: &str,
    amount: &str,
    hook: &impl Serialize,
    receipt: Receipt,
) -> Outcome {
    let amount = of_token(context, amount, "xms")?.value;
    let (xms, contract) = (context.contract("xms")?, context.contract(contract)?);
    let message = send_token(context, tx, xms, contract, amount, hook)?;
    submit(context, tx, Draft::of(vec![message]).with_receipt(receipt)).await
}

/// The message of a payment: `msg` with coins, `hook` with tokens.
pub struct PaymentMessage<M, H> {
    pub msg: M,
    pub hook: H,
}

/// Pays the contract called `contract` in a coin or a token.
pub async fn pay(
    context: &Context,
    tx: &TxArgs,
    contract: &str,
    amount: &str,
    told: &PaymentMessage<impl Serialize, impl Serialize>,
    receipt: Receipt,
) -> Outcome {
    let amount = context.amount(amount)?;
    let contract = context.contract(contract)?;
    let message = match amount.asset.cw20_address() {
        Some(token) => send_token(context, tx, token, contract, amount.value, &told.hook)?,
        None => {
            let coin = Coin { denom: amount.asset.base.clone(), amount: amount.value.to_string() };
            message::execute(tx.sender(context)?.as_ref(), contract, &told.msg, vec![coin])
                .map_err(Failure::from)?
        }
    };
    submit(context, tx, Draft::of(vec![message]).with_receipt(receipt)).await
}

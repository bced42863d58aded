//! The redemption queue.

use mars_client::chain::Included;
use mars_types::treasury::{CancelReceipt, ExecuteMsg, QueryMsg, SettleReceipt};

use crate::args::tx::TxArgs;
use crate::cmd::tx::treasury::call::{expected, send, simulate};
use crate::context::Context;
use crate::failure::Outcome;
use crate::render::queue::{cancel_receipt, cancelled, settle_receipt, settled};

pub async fn settle(context: &Context, limit: u32, tx: &TxArgs) -> Outcome {
    let receipt: Option<SettleReceipt> = simulate(context, tx, &QueryMsg::SimulateSettle { limit }).await?;
    let expected = expected(receipt.as_ref(), |receipt| settle_receipt(context, receipt))?;
    let why_nothing = match &receipt {
        Some(receipt) if receipt.waiting.is_zero() => "the redemption queue is empty",
        Some(_) => "a budget or the reserve is exhausted",
        None => "the redemption queue is empty, or a budget or the reserve is exhausted",
    };
    let receipt = Box::new(move |context: &Context, tx: &Included| settled(context, tx, why_nothing));
    send(context, tx, &ExecuteMsg::Settle { limit }, expected, receipt).await
}

pub async fn cancel(context: &Context, id: u64, tx: &TxArgs) -> Outcome {
    let receipt: Option<CancelReceipt> = simulate(context, tx, &QueryMsg::SimulateCancel { id }).await?;
    let expected = expected(receipt.as_ref(), |receipt| cancel_receipt(context, receipt))?;
    send(context, tx, &ExecuteMsg::Cancel { id }, expected, Box::new(cancelled)).await
}

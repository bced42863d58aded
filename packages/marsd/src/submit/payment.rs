//! Money that goes to one of the protocol's contracts, with a message for it.

use serde::Serialize;

use super::flags::TxArgs;
use super::{Draft, Receipt, submit};
use crate::context::Context;
use crate::context::assets::of_token;
use crate::failure::Outcome;

/// Sends XMS to the contract called `contract`.
pub async fn send_xms(
    context: &Context,
    tx: &TxArgs,
    contract: &str,
    amount: &str,
    hook: &impl Serialize,
    receipt: Receipt,
) -> Outcome {
    let draft = Draft::pay(context, tx, contract, &of_token(context, amount, "xms")?, hook)?;
    submit(context, tx, draft.with_receipt(receipt)).await
}

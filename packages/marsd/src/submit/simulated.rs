//! Messages of which the contract says beforehand what would come of them.

use mars_client::tx::message;
use mars_types::Simulation;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::flags::TxArgs;
use super::{Draft, Receipt, submit};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;

/// A message, and the question what would come of it.
pub struct Asked<Q, M> {
    pub question: Q,
    pub msg: M,
}

/// Asks first, and ends here if the contract would refuse.
pub async fn submit_simulated<R: DeserializeOwned>(
    context: &Context,
    tx: &TxArgs,
    contract: &str,
    asked: &Asked<impl Serialize, impl Serialize>,
    expected: impl FnOnce(&R) -> Result<Output, Failure>,
    receipt: Receipt,
) -> Outcome {
    let simulated: Simulation<R> = context.ask(contract, &asked.question).await?;
    if let Some(refusal) = simulated.refusal {
        return Err(Failure::would_refuse(refusal));
    }
    let expected = simulated.receipt.as_ref().map(expected).transpose()?;
    let address = context.contract(contract)?;
    let message = message::execute(tx.sender(context)?.as_ref(), address, &asked.msg, vec![])?;
    submit(context, tx, Draft::of(vec![message]).expecting(expected).with_receipt(receipt)).await
}

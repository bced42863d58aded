//! Calls of the treasury, simulated first.

use mars_client::io::json::json_of;
use mars_client::network::names::TREASURY;
use mars_types::Simulation;
use mars_types::treasury::{ExecuteMsg, QueryMsg};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::output::table::Table;
use crate::submit::flags::TxArgs;
use crate::submit::{Draft, Receipt, submit};

/// Simulates the call, unless a fixed gas limit turns simulation off. Fails if the contract would reject it.
pub async fn simulate<T: DeserializeOwned>(
    context: &Context,
    tx: &TxArgs,
    query: &QueryMsg,
) -> Result<Option<T>, Failure> {
    if !tx.flags.simulates() {
        return Ok(None);
    }
    let simulation: Simulation<T> = context.treasury().query(query).await?;
    match simulation.refusal {
        Some(refusal) => Err(Failure::would_refuse(refusal)),
        None => Ok(simulation.receipt),
    }
}

/// The expected result, if the call was simulated.
pub fn expected<T: Serialize>(
    receipt: Option<&T>,
    table: impl FnOnce(&T) -> Result<Table, Failure>,
) -> Result<Option<Output>, Failure> {
    let Some(receipt) = receipt else {
        return Ok(None);
    };
    Ok(Some(Output::new(json_of(receipt)?, table(receipt)?)))
}

pub async fn send(
    context: &Context,
    tx: &TxArgs,
    msg: &ExecuteMsg,
    expected: Option<Output>,
    receipt: Receipt,
) -> Outcome {
    submit(context, tx, Draft::call(context, tx, TREASURY, msg)?.expecting(expected).with_receipt(receipt))
        .await
}

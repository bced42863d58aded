//! Simulates a proposal's messages on the node.

use std::time::Duration;

use cosmwasm_std::CosmosMsg;
use mars_client::network::names::DAO;
use mars_client::proposal::{self, DryRun, Simulated};
use mars_client::{Error, Mars};
use tokio::time::timeout;

use crate::describe::venues;

const SIMULATION_TIMEOUT: Duration = Duration::from_secs(10);

/// Asks the node whether the DAO could send these messages today.
pub async fn simulate(mars: &Mars, messages: &[CosmosMsg]) -> Result<DryRun, Error> {
    let mut dry_run = proposal::dry_run(mars.chain(), mars.contract(DAO)?, messages).await?;
    if dry_run.outcome == Simulated::Succeeds && venues::are_involved(mars, messages) {
        dry_run.text =
            "the DAO's own messages are accepted today; they do not execute the other proposal".into();
    }
    Ok(dry_run)
}

/// Never fails, so that a proposal cannot hide behind a simulation that does not end.
pub async fn simulate_today(mars: &Mars, messages: &[CosmosMsg]) -> String {
    match timeout(SIMULATION_TIMEOUT, simulate(mars, messages)).await {
        Ok(Ok(dry_run)) => dry_run.text,
        _ => "not known; the node did not answer".into(),
    }
}

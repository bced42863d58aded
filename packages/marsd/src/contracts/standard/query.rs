use clap::Subcommand;
use cw_ownable::Ownership;
use mars_client::io::json::json_of;
use mars_types::pause::PausesResponse;
use serde_json::{Value, json};

use super::answers::{invariants, pauses};
use super::config::config;
use crate::context::Context;
use crate::failure::Outcome;
use crate::output::table::fields_of;

/// Queries that most contracts have.
#[derive(Debug, Subcommand)]
pub enum ContractQuery {
    /// Show contracts and parameters
    Config,
    /// Show the pause switches and their status
    Pauses,
    /// Show the owner and any pending ownership transfer
    Ownership,
    /// Check the contract's invariants
    Invariants,
}

impl ContractQuery {
    pub async fn run(self, context: &Context, contract: &str) -> Outcome {
        match self {
            Self::Config => {
                let answer: Value = context.ask(contract, &json!({"config": {}})).await?;
                Ok(config(context, contract, answer))
            }
            Self::Pauses => {
                let entries = mars_client::protocol::pauses::query(context, contract).await?;
                pauses(context, contract, &PausesResponse { pauses: entries })
            }
            Self::Ownership => {
                let answer: Ownership<String> = context.ask(contract, &json!({"ownership": {}})).await?;
                Ok(fields_of(json_of(&answer)?))
            }
            Self::Invariants => {
                invariants(&mars_client::protocol::invariants::query(context, contract).await?)
            }
        }
    }
}

//! Describes messages as they will execute, for voters and cosigners.
//!
//! A call is decoded into the type that its contract reads, and all of that is shown. What cannot be decoded is
//! shown raw and marked. Two messages that a contract reads differently never get the same description.

pub mod conflicts;
mod messages;
#[cfg(test)]
mod tests;
pub mod text;
mod units;
pub mod values;

use std::collections::BTreeMap;
use std::fmt;

use cosmwasm_std::CosmosMsg;
use mars_client::Kind;
use mars_client::decode::UnknownField;
use mars_client::proposal::current_params;
use mars_types::governance::ProposalResponse;
use serde_json::Value;

pub use text::quoted;

use crate::context::Context;
use crate::failure::Failure;
use crate::proposals::is_open;
use messages::describe_all;

/// What a message does.
#[derive(Debug, Default)]
pub struct Description {
    pub line: String,
    pub warnings: Vec<String>,
    /// Unknown fields that a contract would drop. None are listed for a contract that gets new code first.
    pub ignored: Vec<UnknownField>,
    /// Unknown fields in a message that a contract would refuse.
    pub refused: Vec<UnknownField>,
    settings: Vec<Settings>,
    code_ids: Vec<u64>,
}

impl fmt::Display for Description {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.line)?;
        self.warnings.iter().try_for_each(|warning| write!(f, "\n   warning: {warning}"))
    }
}

/// The value of an optional parameter that `update_params` leaves out.
const DEFAULT: &str = "its default";

/// Parameters that a message sets.
#[derive(Debug)]
struct Settings {
    /// The contract's address.
    contract: String,
    values: Vec<(String, String)>,
    replaces_all: bool,
}

/// What descriptions need from the chain.
#[derive(Debug, Default)]
struct Facts {
    /// Today's parameters, by the contract's address.
    params: BTreeMap<String, Value>,
    checksums: BTreeMap<u64, String>,
}

/// Whether messages can still be executed. Only then are parameters compared with today's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Timing {
    Upcoming,
    Past,
}

/// Describes a message of a transaction. A cosigner may be offline, and then sees no checksums or current values.
pub async fn message(context: &Context, message: CosmosMsg) -> String {
    let message = [message];
    let online = messages(context, &message, Timing::Upcoming).await;
    let described = online.unwrap_or_else(|_| describe_all(context, &Facts::default(), &message));
    described.iter().map(ToString::to_string).collect()
}

/// Describes the messages of a submitted proposal.
pub async fn proposal(context: &Context, proposal: &ProposalResponse) -> Result<Vec<Description>, Failure> {
    if !is_open(proposal.status) {
        return messages(context, &proposal.messages, Timing::Past).await;
    }
    let mut descriptions = messages(context, &proposal.messages, Timing::Upcoming).await?;
    conflicts::warn(context, Some(proposal.proposal), &mut descriptions).await?;
    Ok(descriptions)
}

/// Describes messages that are executed in this order.
pub async fn messages(
    context: &Context,
    messages: &[CosmosMsg],
    timing: Timing,
) -> Result<Vec<Description>, Failure> {
    let chain = context.chain()?;
    let mut facts = Facts::default();
    for draft in describe_all(context, &Facts::default(), messages) {
        for Settings { contract, .. } in draft.settings.into_iter().filter(|_| timing == Timing::Upcoming) {
            let params = current_params(&chain, &contract).await?;
            facts.params.insert(contract, params);
        }
        for id in draft.code_ids {
            match chain.code(id).await {
                Ok((code, _)) => drop(facts.checksums.insert(id, hex::encode(code.data_hash))),
                Err(error) if matches!(error.kind(), Kind::NotFound | Kind::Rejected) => {}
                Err(error) => return Err(error.into()),
            }
        }
    }
    Ok(describe_all(context, &facts, messages))
}

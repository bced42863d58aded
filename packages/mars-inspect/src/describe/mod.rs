//! Describes messages as they will execute, for voters and cosigners.
//!
//! A call is decoded into the type that its contract reads, and all of that is shown. What cannot be decoded is
//! shown raw and marked. Two messages that a contract reads differently never get the same description.

mod chain_params;
pub mod chain_proposal;
mod changes;
pub mod conflicts;
mod decisions;
mod facts;
pub mod messages;
mod omitted;
pub mod parameters;
pub mod payouts;
pub mod risks;
mod routes;
pub mod settings;
mod spending;
#[cfg(test)]
mod tests;
pub mod text;
pub mod tx_message;
pub mod values;
pub mod venues;

use std::fmt;

use cosmwasm_std::CosmosMsg;
use mars_client::protocol::decode::UnknownField;
use mars_client::protocol::governance::is_open;
use mars_client::recipient::Recipient;
use mars_client::{Error, Mars};
use mars_types::hyperlane::RouteTerms;

use self::messages::describe_all;
use crate::governance::standing::Standing;

pub use facts::Facts;
pub use text::quoted;

/// What a message does.
#[derive(Debug, Default)]
pub struct Description {
    pub line: String,
    /// Shown below the line, indented.
    pub details: Vec<String>,
    pub warnings: Vec<String>,
    /// Unknown fields that a contract would drop. None are listed for a contract that is migrated first.
    pub ignored: Vec<UnknownField>,
    /// Unknown fields in a message that a contract would reject.
    pub refused: Vec<UnknownField>,
    /// Why that message cannot be decoded.
    pub malformed: Option<String>,
    /// An explanation of each parameter that the message changes, for [`legend`].
    parameters: Vec<String>,
    settings: Vec<Settings>,
    routes: Vec<RouteTerms>,
    queries: Vec<settings::Query>,
    contracts: Vec<String>,
    code_ids: Vec<u64>,
    merchants: Vec<u32>,
    delegators: Vec<String>,
    recipients: Vec<Recipient>,
}

impl fmt::Display for Description {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.line)?;
        self.details.iter().flat_map(|text| text.lines()).try_for_each(|line| write!(f, "\n   {line}"))?;
        self.warnings.iter().try_for_each(|warning| write!(f, "\n   warning: {warning}"))
    }
}

/// Explains the parameters that a proposal's messages change. Starts with a line break, unless it is empty.
pub fn legend(descriptions: &[Description]) -> String {
    let mut lines: Vec<String> = Vec::new();
    for (number, description) in (1u64..).zip(descriptions) {
        if !description.parameters.is_empty() {
            lines.push(format!("\nparameters in message {number}"));
            lines.extend(description.parameters.join("\n").lines().map(|line| format!("\n  {line}")));
        }
    }
    lines.concat()
}

/// Parameters that a message sets.
#[derive(Debug)]
struct Settings {
    /// The contract's address.
    contract: String,
    values: Vec<(String, String)>,
}

/// Describes the next message of a transaction.
pub async fn message(mars: &Mars, facts: &mut Facts, message: CosmosMsg) -> String {
    let message = [message];
    // A cosigner may be offline. The description then says what is unknown.
    let _ = facts.load(mars, &message, true).await;
    let described = describe_all(mars, facts, &message);
    facts.warnings.extend(described.iter().flat_map(|it| it.warnings.clone()));
    described.iter().map(ToString::to_string).collect()
}

/// Describes the messages of a submitted proposal.
pub async fn proposal(mars: &Mars, standing: &Standing) -> Result<Vec<Description>, Error> {
    let proposal = &standing.proposal;
    if !is_open(proposal.status) {
        return messages(mars, &proposal.messages, None).await;
    }
    let described = async {
        let executable = standing.executable(mars.now().await?);
        let mut descriptions = messages(mars, &proposal.messages, Some(executable)).await?;
        conflicts::warn(mars, Some(proposal.proposal), &mut descriptions).await;
        Ok(descriptions)
    };
    mars.chain().reading_ahead(mars.governance().open(), described).await
}

/// Describes messages that are executed in this order. `executable` is the earliest time for that, unless it is too late.
pub async fn messages(
    mars: &Mars,
    messages: &[CosmosMsg],
    executable: Option<u64>,
) -> Result<Vec<Description>, Error> {
    let mut facts = Facts::default();
    facts.load(mars, messages, executable.is_some()).await?;
    let mut descriptions = describe_all(mars, &mut facts, messages);
    venues::show(mars, messages, executable, &mut descriptions).await;
    if executable.is_some() {
        decisions::warn(messages, &mut descriptions);
    }
    Ok(descriptions)
}

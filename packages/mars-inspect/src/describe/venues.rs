//! Adds to a message the proposal that it votes on or submits, in the chain's governance or in another DAO.

use std::collections::BTreeSet;

use cosmwasm_std::{CosmosMsg, WasmMsg, from_json};
use mars_client::chain::Chain;
use mars_client::chain::governance::Proposal;
use mars_client::{Any, Mars};
use mars_types::delegator::{ConfigResponse, ExecuteMsg, QueryMsg, Venue};
use mars_types::{Contract, treasury};

use super::text::quoted;
use super::{Description, chain_proposal};

/// What a message does at a venue.
enum Act {
    /// Through a delegator, or else on the chain.
    Vote {
        delegator: Option<String>,
        proposal: u64,
    },
    ProposeToChain(Proposal),
    ProposeToDao,
    VoteInDao,
}

/// Whether the messages are about another proposal, which their own simulation does not execute.
pub fn are_involved(mars: &Mars, messages: &[CosmosMsg]) -> bool {
    messages.iter().any(|message| act(mars, message).is_some())
}

/// Never fails, so that nobody can hide a proposal by making a query fail. For `decided`, see
/// [`chain_proposal::review`].
pub async fn show(
    mars: &Mars,
    messages: &[CosmosMsg],
    decided: Option<u64>,
    descriptions: &mut [Description],
) {
    let mut shown = BTreeSet::new();
    for (message, description) in messages.iter().zip(descriptions) {
        let proposal = match act(mars, message) {
            Some(Act::Vote { delegator, proposal }) if shown.insert((delegator.clone(), proposal)) => {
                find(mars.chain(), delegator.as_deref(), proposal).await
            }
            Some(Act::ProposeToChain(proposal)) => Ok(proposal),
            Some(Act::VoteInDao) => Err("it belongs to another DAO".into()),
            _ => continue,
        };
        match proposal {
            Ok(proposal) => {
                let mut found = chain_proposal::review(mars, &proposal, decided).await.description;
                description.warnings.append(&mut found.warnings);
                description.details.push(found.to_string());
            }
            Err(reason) => description.warnings.push(format!(
                "the proposal that this votes on cannot be read, so it could do anything: {reason}"
            )),
        }
    }
}

async fn find(chain: &Chain, delegator: Option<&str>, id: u64) -> Result<Proposal, String> {
    let reason = |error: mars_client::Error| quoted(&error.to_string());
    if let Some(delegator) = delegator {
        let ConfigResponse { venue, .. } =
            chain.smart(delegator, &QueryMsg::Config {}).await.map_err(reason)?;
        if let Venue::Contract { proposals, .. } = venue {
            return Err(format!("it belongs to the DAO at {}", quoted(proposals.as_str())));
        }
    }
    chain.proposal(id).await.map_err(reason)
}

fn act(mars: &Mars, message: &CosmosMsg) -> Option<Act> {
    let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else { return None };
    let address = contract_addr.to_ascii_lowercase();
    match Contract::from_key(&mars.name(&address)) {
        Some(Contract::Treasury) => match from_json(msg).ok()? {
            treasury::ExecuteMsg::VoteChain { proposal, .. } => Some(Act::Vote { delegator: None, proposal }),
            treasury::ExecuteMsg::CallDao { .. } => Some(Act::VoteInDao),
            _ => None,
        },
        // The network file may not list a delegator yet.
        Some(Contract::Delegator) | None => match from_json(msg).ok()? {
            ExecuteMsg::Decide { proposal, .. } | ExecuteMsg::Vote { proposal } => {
                Some(Act::Vote { delegator: Some(address), proposal })
            }
            ExecuteMsg::ProposeChain { messages, expedited, .. } => {
                let messages =
                    messages.into_iter().map(|it| Any { type_url: it.type_url, value: it.value.into() });
                Some(Act::ProposeToChain(Proposal::draft(messages.collect(), expedited)))
            }
            ExecuteMsg::Propose { .. } => Some(Act::ProposeToDao),
            _ => None,
        },
        Some(_) => None,
    }
}

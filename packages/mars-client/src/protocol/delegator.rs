//! The protocol's delegators, and the proposals on which they vote.

use cosmrs::proto::cosmos::gov::v1 as gov;
use mars_types::Contract;
use mars_types::delegator::{ChainVote, DecisionResponse, DecisionsResponse, NAME_PREFIX, QueryMsg, Venue};
use serde::Serialize;
use serde_json::{Value, json};

use crate::chain::Chain;
use crate::chain::governance::Proposal;
use crate::chain::together;
use crate::network::Network;
use crate::protocol::list::PAGE;
use crate::{Kind, Mars, Result};

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Delegator {
    /// Its name in the network file, or the one that it would get there.
    pub name: String,
    pub address: String,
}

/// An open proposal of a delegator's venue.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct Ballot {
    pub proposal: u64,
    /// What the delegator casts; none: it waits for a decision.
    pub option: Option<ChainVote>,
    /// Whether the venue has this vote now.
    pub counted: bool,
}

/// The delegators of the network file.
pub fn listed(network: &Network) -> Vec<Delegator> {
    let listed = network
        .mars
        .contracts
        .iter()
        .filter(|(name, _)| Contract::from_key(name) == Some(Contract::Delegator));
    listed
        .map(|(name, contract)| Delegator { name: name.clone(), address: contract.address.clone() })
        .collect()
}

/// The delegators of the network file, followed by those that the MarsDAO has created since.
pub async fn all(mars: &Mars) -> Result<Vec<Delegator>> {
    let (contracts, mut all) = (&mars.network().mars.contracts, listed(mars.network()));
    let Some(dao) = contracts.get(Contract::Governance.info().key) else { return Ok(all) };
    let mut created = mars.chain().contracts_by_creator(&dao.address).await?;
    created.retain(|address| contracts.values().all(|known| known.address != *address));
    let labels = created.iter().map(|address| async move {
        if !mars.chain().claims_to_be(address, Contract::Delegator).await? {
            return Ok(None);
        }
        mars.chain().contract_info(address).await.map(|info| Some(info.label))
    });
    for (label, address) in together(labels).await?.into_iter().zip(created) {
        if let Some(label) = label {
            all.push(Delegator { name: name(&label, &address, &all), address });
        }
    }
    Ok(all)
}

/// A label is any text, so it becomes a name only if it is a plain one that is still free.
fn name(label: &str, address: &str, taken: &[Delegator]) -> String {
    let is_plain =
        label.starts_with(NAME_PREFIX) && label.chars().all(|c| matches!(c, 'a'..='z' | '0'..='9' | '-'));
    if is_plain && taken.iter().all(|other| other.name != label) {
        label.into()
    } else {
        format!("{NAME_PREFIX}{address}")
    }
}

/// The chain's proposals that are being voted on, or the open ones of another DAO on which the owner has decided.
pub async fn ballots(chain: &Chain, delegator: &str, venue: &Venue) -> Result<Vec<Ballot>> {
    let mut ballots = Vec::new();
    match venue {
        Venue::Chain {} => {
            for Proposal { id: proposal, .. } in chain.open_proposals().await? {
                let DecisionResponse { option, .. } =
                    chain.smart(delegator, &QueryMsg::Decision { proposal }).await?;
                // Only the chain knows: it erases all votes when an expedited proposal becomes a regular one.
                let counted =
                    option.is_some() && option.map(as_in_gov) == chain.vote(proposal, delegator).await?;
                ballots.push(Ballot { proposal, option, counted });
            }
        }
        Venue::Contract { proposals, .. } => {
            let before = |last: Option<&DecisionResponse>| QueryMsg::Decisions {
                start_before: last.map(|last| last.proposal),
                limit: PAGE,
            };
            let decisions = chain.list(delegator, before, |page: DecisionsResponse| page.decisions).await?;
            for DecisionResponse { proposal, option, cast, .. } in decisions {
                let query = json!({"proposal": {"proposal_id": proposal}});
                let found: Value = match chain.smart(proposals.as_str(), &query).await {
                    // The owner can decide on a proposal that does not exist.
                    Err(error) if matches!(error.kind(), Kind::NotFound | Kind::Rejected) => continue,
                    found => found?,
                };
                if found.pointer("/proposal/status").is_some_and(|status| status == "open") {
                    ballots.push(Ballot { proposal, option, counted: cast });
                }
            }
        }
    }
    Ok(ballots)
}

fn as_in_gov(option: ChainVote) -> gov::VoteOption {
    match option {
        ChainVote::Yes => gov::VoteOption::Yes,
        ChainVote::No => gov::VoteOption::No,
        ChainVote::Abstain => gov::VoteOption::Abstain,
        ChainVote::NoWithVeto => gov::VoteOption::NoWithVeto,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_cannot_take_the_name_of_another_contract() {
        let taken = [Delegator { name: "delegator-atom".into(), address: "mars1a".into() }];
        assert_eq!(name("delegator-osmo", "mars1b", &taken), "delegator-osmo");
        for label in ["delegator-atom", "treasury", "bond", "delegator-a\n2. b"] {
            assert_eq!(name(label, "mars1b", &taken), "delegator-mars1b");
        }
    }
}

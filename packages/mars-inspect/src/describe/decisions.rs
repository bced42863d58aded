//! Warns about a delegator's `decide` that is not checked by a `vote` on the same proposal.

use cosmwasm_std::{CosmosMsg, WasmMsg, from_json};
use mars_types::delegator::ExecuteMsg;

use super::Description;

/// Adds the warnings to the descriptions of `messages`.
pub fn warn(messages: &[CosmosMsg], descriptions: &mut [Description]) {
    let calls: Vec<Option<(&str, ExecuteMsg)>> = messages.iter().map(call).collect();
    for (call, description) in calls.iter().zip(descriptions) {
        let Some((contract, ExecuteMsg::Decide { proposal, .. })) = *call else { continue };
        if !calls.contains(&Some((contract, ExecuteMsg::Vote { proposal }))) {
            description.warnings.push(format!(
                "no vote message checks that proposal {proposal} exists; if it does not, whoever gets that \
                 number also gets this vote"
            ));
        }
    }
}

fn call(message: &CosmosMsg) -> Option<(&str, ExecuteMsg)> {
    let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else { return None };
    Some((contract_addr, from_json(msg).ok()?))
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::wasm_execute;
    use mars_types::treasury::ChainVote;

    use super::*;

    #[test]
    fn a_decision_needs_a_vote_with_the_same_contract_and_number() {
        let execute = |contract: &str, msg| wasm_execute(contract, &msg, vec![]).unwrap().into();
        for (contract, proposal, expected) in [("bond", 2, 0), ("bond", 1, 1), ("other", 2, 1)] {
            let messages = [
                execute("bond", ExecuteMsg::Decide { proposal: 2, option: ChainVote::Yes }),
                execute(contract, ExecuteMsg::Vote { proposal }),
            ];
            let mut descriptions = [Description::default(), Description::default()];
            warn(&messages, &mut descriptions);
            assert_eq!(descriptions.map(|description| description.warnings.len()), [expected, 0]);
        }
    }
}

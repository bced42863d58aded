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

//! Leaves out the messages that would fail a transaction for all switches.

use std::collections::BTreeSet;

use mars_client::protocol::guardian;
use mars_client::tx::simulate_for_contract;
use mars_client::{Any, Error};
use mars_inspect::switches::Switch;

use crate::context::Context;
use crate::failure::Failure;

/// While a replacement of the guardian is incomplete, the other guardian's contracts would fail the whole
/// transaction. A sender that guards none of them may be their owner, so the chain decides.
pub async fn guarded_by<'a>(
    context: &Context,
    sender: &str,
    switches: &'a [Switch],
) -> Result<Vec<&'a Switch>, Failure> {
    let mut foreign = vec![];
    let contracts: BTreeSet<&str> = switches.iter().map(|switch| switch.contract).collect();
    for name in &contracts {
        let found = guardian::query(context.chain(), context.contract(name)?).await;
        if found.is_ok_and(|guardian| guardian.is_none_or(|guardian| guardian.address != sender)) {
            foreign.push(*name);
        }
    }
    if foreign.len() == contracts.len() {
        foreign.clear();
    }
    for name in &foreign {
        context
            .say_before_asking(format!("warning: {name} is left out, because {sender} is not its guardian"));
    }
    Ok(switches.iter().filter(|switch| !foreign.contains(&switch.contract)).collect())
}

/// Removes the messages that their contracts refuse, and returns the number of those contracts. If all are refused,
/// the sender is at fault, so the chain decides.
pub async fn drop_refused(context: &Context, calls: &mut Vec<(&Switch, Any)>) -> Result<usize, Failure> {
    let refusal = async |messages: Vec<Any>| match simulate_for_contract(context.chain(), &messages).await {
        Err(Error::Rejected(refused)) if refused.is_of_a_message() => Some(refused),
        _ => None,
    };
    if refusal(calls.iter().map(|(_, message)| message.clone()).collect()).await.is_none() {
        return Ok(0);
    }
    let mut refused = vec![];
    // Most contracts refuse nothing, so one simulation for each saves many.
    for name in calls.iter().map(|(switch, _)| switch.contract).collect::<BTreeSet<_>>() {
        let own = || calls.iter().filter(|(switch, _)| switch.contract == name);
        if refusal(own().map(|(_, message)| message.clone()).collect()).await.is_some() {
            for (switch, message) in own() {
                refused.extend(refusal(vec![message.clone()]).await.map(|reason| (*switch, reason)));
            }
        }
    }
    if refused.len() == calls.len() {
        return Ok(0);
    }
    for (switch, reason) in &refused {
        let (stops, name) = (switch.stops(context), switch.contract);
        context.warn(format!("{stops}: left out, because {name} refuses: {reason}"));
        calls.retain(|(kept, _)| (kept.contract, &kept.id) != (name, &switch.id));
    }
    Ok(refused.iter().map(|(switch, _)| switch.contract).collect::<BTreeSet<_>>().len())
}

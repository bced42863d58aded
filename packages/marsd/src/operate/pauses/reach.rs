//! Leaves out the contracts that would fail a transaction for all switches.

use std::collections::BTreeSet;

use mars_client::contracts::guardian;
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
    let (chain, mut foreign) = (context.chain()?, vec![]);
    let contracts: BTreeSet<&str> = switches.iter().map(|switch| switch.contract).collect();
    for name in &contracts {
        let found = guardian::query(&chain, &context.network()?.contract(name)?.address).await;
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

/// Removes the messages of contracts that refuse them, and returns the number of those contracts. If all refuse,
/// the sender is at fault, so the chain decides.
pub async fn drop_refused(context: &Context, calls: &mut Vec<(&Switch, Any)>) -> Result<usize, Failure> {
    let chain = context.chain()?;
    let refusal = async |contract: Option<&str>| {
        let chosen = calls.iter().filter(|(switch, _)| contract.is_none_or(|name| name == switch.contract));
        let messages: Vec<Any> = chosen.map(|(_, message)| message.clone()).collect();
        match simulate_for_contract(&chain, &messages).await {
            Err(Error::Rejected(refused)) if refused.is_of_a_message() => Some(refused),
            _ => None,
        }
    };
    if refusal(None).await.is_none() {
        return Ok(0);
    }
    let contracts: BTreeSet<&str> = calls.iter().map(|(switch, _)| switch.contract).collect();
    let mut refusing = vec![];
    for name in &contracts {
        refusing.extend(refusal(Some(name)).await.map(|refused| (*name, refused)));
    }
    if refusing.len() == contracts.len() {
        return Ok(0);
    }
    for (name, refused) in &refusing {
        context.warn(format!("{name} is left out, because it refuses: {refused}"));
        calls.retain(|(switch, _)| switch.contract != *name);
    }
    Ok(refusing.len())
}

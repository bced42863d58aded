//! Checks that the issuer still lets the escrow's coins move.
//!
//! Its chain simulates a transfer of one base unit from the escrow account to itself, which needs no key and no fee.
//! Injective's `permissions` module refuses that if the coin is paused or the account is blacklisted.

use std::collections::BTreeMap;
use std::fmt;

use cosmrs::proto::cosmos::base::v1beta1::Coin;

use super::issuer::{Answers, Issuer};
use super::{Unchecked, moment};
use crate::chain::Chain;
use crate::tx::{message, simulate_unsigned};
use crate::{Error, Mars, Refused};

/// What the listed nodes say about a transfer from the escrow.
#[derive(Debug)]
#[non_exhaustive]
pub struct Probe {
    /// None if the coins can move. One node's refusal counts, so that no node can hide a freeze. Without a refusal, there
    /// is no verdict if the transfer fails on any node, or succeeds on none.
    pub freeze: Result<Option<Freeze>, Unchecked>,
    /// Whether each node that gave a verdict refuses it, by its place among the listed nodes.
    pub refusals: BTreeMap<usize, bool>,
}

/// The issuer's refusal, as at least one node reports it.
#[derive(Debug, Clone)]
pub struct Freeze {
    /// The first of them, without any API key.
    node: String,
    chain_id: String,
    account: String,
    refusing_nodes: usize,
    allowing_nodes: usize,
    failed_nodes: usize,
}

impl fmt::Display for Freeze {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { node, chain_id, account, refusing_nodes, allowing_nodes, failed_nodes } = self;
        write!(
            f,
            "frozen according to {node}: the issuer has paused the coin on {chain_id} or blocked the escrow \
             {account}; {refusing_nodes} of {} nodes agree",
            refusing_nodes + allowing_nodes + failed_nodes
        )?;
        if *allowing_nodes > 0 {
            write!(f, "; not frozen according to {allowing_nodes} of them")?;
        }
        if *failed_nodes > 0 {
            write!(f, "; no verdict from {failed_nodes} of them")?;
        }
        Ok(())
    }
}

/// Asks every listed node of the voucher's source chain.
pub async fn probe(mars: &Mars, voucher: &str) -> Probe {
    let issuer = match Issuer::of(mars, voucher).await {
        Ok(issuer) => issuer,
        Err(why) => return Probe { freeze: Err(why), refusals: BTreeMap::new() },
    };
    let Answers { found, failures } = issuer.ask(|there| is_frozen(mars.chain(), there, &issuer)).await;
    let has_failed = failures.iter().any(|(_, why)| matches!(why, Unchecked::Transfer(_)));
    let refusals = found.iter().map(|answer| (answer.place, answer.value)).collect();
    let (refusing, allowing): (Vec<_>, Vec<_>) = found.into_iter().partition(|answer| answer.value);
    let freeze = match refusing.first() {
        None if has_failed || allowing.is_empty() => Err(Unchecked::Nodes(failures)),
        None => Ok(None),
        Some(first) => Ok(Some(Freeze {
            node: first.node.clone(),
            chain_id: issuer.source.chain_id,
            account: issuer.account,
            refusing_nodes: refusing.len(),
            allowing_nodes: allowing.len(),
            failed_nodes: failures.len(),
        })),
    };
    Probe { freeze, refusals }
}

async fn is_frozen(here: &Chain, there: Chain, issuer: &Issuer) -> Result<bool, Unchecked> {
    let Issuer { source, account, .. } = issuer;
    // A simulation runs on the node's latest state, so only one that is behind cannot tell.
    match moment::latest_heights(here, &there, &source.chain_id).await {
        Ok(_) | Err(Unchecked::Ahead(_)) => {}
        Err(why) => return Err(why),
    }
    let unit = Coin { denom: source.denom.clone(), amount: "1".into() };
    match simulate_unsigned(&there, &[message::bank_send(account, account, vec![unit])], "").await {
        Ok(simulation) if simulation.gas_used > 0 => Ok(false),
        Ok(_) => Err(Unchecked::There(there.protocol("an empty simulation".into()))),
        Err(Error::Rejected(refused)) if is_the_issuers(&refused) => Ok(true),
        Err(Error::Rejected(refused)) if refused.is_of_a_message() => {
            let text = refused.to_string();
            Err(Unchecked::Transfer(text.rsplit("message index: 0: ").next().unwrap_or_default().into()))
        }
        Err(error) => Err(Unchecked::There(error)),
    }
}

/// Goes by the text, because a simulation loses the module's error code. If the issuer's hook gives no decision, as for
/// lack of gas, the module uses the same code and words, with the cause between them.
fn is_the_issuers(Refused { log, .. }: &Refused) -> bool {
    const RESTRICTED: &str = ": restricted action";
    let is_restricted = match log.split_once("transfer is restricted by EVM hook") {
        Some((_, rest)) => rest.is_empty() || rest.starts_with(RESTRICTED),
        None => log.contains(RESTRICTED),
    };
    is_restricted && !log.contains("ErrorOutOfGas")
}

//! Shows payments, and finds those that a proposal made.

use mars_client::chain::Event;
use mars_client::chain::search::Page;
use mars_client::network::names::DAO;
use mars_client::statement::Payment;
use mars_client::{Error, Mars, Result};
use mars_types::events::{Executed, MessageExecuted, TypedEvent};
use serde::Serialize;

use crate::describe::values::{amount, word};

pub fn text(mars: &Mars, payment: &Payment) -> String {
    let sum = amount(mars, &payment.asset, payment.units());
    match [&payment.from, &payment.to].map(|party| party.as_deref().map(|address| word(mars, address))) {
        [Some(from), Some(to)] => format!("{from} pays {sum} to {to}"),
        [Some(from), None] => format!("{from} burns {sum}"),
        [None, to] => format!("{sum} is minted for {}", to.unwrap_or_default()),
    }
}

/// The transaction that executed a proposal.
#[derive(Debug, Serialize)]
pub struct Execution {
    pub txhash: String,
    pub height: u64,
    /// In seconds since 1970. None if the node has pruned the block.
    pub time: Option<u64>,
    /// Only those that its messages made.
    pub payments: Vec<Payment>,
}

impl Execution {
    /// Needs a node with an index.
    pub async fn find(mars: &Mars, proposal: u64) -> Result<Self> {
        let dao = mars.contract(DAO)?;
        let ([kind, step], id) =
            ([Executed::TYPE, MessageExecuted::TYPE].map(|it| format!("wasm-{it}")), proposal.to_string());
        let is_its = |event: &Event| {
            [&kind, &step].contains(&&event.kind)
                && event.attribute("_contract_address") == Some(dao)
                && event.attribute("proposal") == Some(&id)
        };
        let query = format!("{kind}.proposal='{id}' AND {kind}._contract_address='{dao}'");
        for tx in mars.chain().search_txs(&query, Page::FIRST).await?.0 {
            let tx =
                if tx.used_its_sequence() { tx } else { mars.chain().tx(&tx.txhash).await?.unwrap_or(tx) };
            // Whoever executes it can put payments of their own before and after it, even within one message.
            let own = tx.events.iter().position(is_its).zip(tx.events.iter().rposition(is_its));
            let Some(events) = own.and_then(|(first, last)| tx.events.get(first..=last)) else { continue };
            let payments = Payment::all(events, mars.coins());
            return Ok(Self {
                txhash: tx.txhash,
                height: tx.height,
                time: mars.chain().kept_block_times(&[tx.height].into(), drop).await?.into_values().next(),
                payments,
            });
        }
        Err(Error::NotFound(format!("the node's index has no execution of proposal {proposal}")))
    }
}

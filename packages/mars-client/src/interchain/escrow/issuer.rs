//! Asks every listed node of the chain from which a voucher came.

use std::collections::BTreeSet;

use futures_util::future::join_all;

use super::source::Source;
use super::{PATIENCE, Unchecked};
use crate::chain::Chain;
use crate::io::http;
use crate::{Error, Mars, Result};

pub struct Issuer {
    pub source: Source,
    /// The escrow's address there.
    pub account: String,
    nodes: Vec<String>,
}

/// Nodes are named without any API key.
pub struct Answers<T> {
    pub found: Vec<Answer<T>>,
    pub failures: Vec<(String, Unchecked)>,
}

pub struct Answer<T> {
    /// Among the listed nodes.
    pub place: usize,
    pub node: String,
    pub value: T,
}

impl Issuer {
    pub async fn of(mars: &Mars, voucher: &str) -> Result<Self, Unchecked> {
        let source = Source::of(mars.chain(), voucher)
            .await
            .map_err(Unchecked::Here)?
            .ok_or(Unchecked::Unsupported)?;
        let listed = mars.network().mars.chains.iter().find(|other| other.chain_id == source.chain_id);
        let Some(issuer) = listed.filter(|issuer| issuer.rpc().is_some()) else {
            return Err(Unchecked::Unlisted(source.chain_id));
        };
        let account = source.escrow_account(&issuer.bech32_prefix).map_err(Unchecked::There)?.to_string();
        let (mut nodes, mut seen) = (issuer.rpcs(), BTreeSet::new());
        // A node that is listed twice is no second opinion.
        nodes.retain(|node| seen.insert(node.trim_end_matches('/')));
        Ok(Self { source, account, nodes: nodes.into_iter().map(String::from).collect() })
    }

    /// Puts the question to all nodes at once.
    pub async fn ask<T, F>(&self, question: impl Fn(Chain) -> F) -> Answers<T>
    where
        F: Future<Output = Result<T, Unchecked>>,
    {
        let question = &question;
        let asked = self.nodes.iter().cloned().map(|node| {
            let answer = async move { question(connect(node).await.map_err(Unchecked::There)?).await };
            tokio::time::timeout(PATIENCE, answer)
        });
        let (results, mut found, mut failures) = (join_all(asked).await, vec![], vec![]);
        for (place, (node, result)) in self.nodes.iter().zip(results).enumerate() {
            let node = http::redact(node);
            match result.unwrap_or(Err(Unchecked::Slow)) {
                Ok(value) => found.push(Answer { place, node, value }),
                Err(why) => failures.push((node, why)),
            }
        }
        Answers { found, failures }
    }
}

/// On another thread, because loading the system's certificates would hold up the caller's other work.
async fn connect(node: String) -> Result<Chain> {
    let client = tokio::task::spawn_blocking(move || Chain::new(&node)).await;
    // The client's error would quote the address with its key.
    client
        .map_err(|error| Error::Internal(error.to_string()))?
        .map_err(|_| Error::Config("expected an address like https://rpc.example.org".into()))
}

//! Finds a transaction, in a node's index or in the blocks.
//!
//! An index can lack whole blocks, for example those during which its node was stopped. So its silence proves nothing.

use std::ops::RangeInclusive;
use std::time::Duration;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use futures_util::{StreamExt, stream};
use serde_json::json;
use tokio::time::timeout;

use super::history::{HEADERS, PARALLEL_REQUESTS};
use super::unpaid::last_block;
use super::{Chain, Included};
use crate::chain::response::{BlockTxs, TxBytes, TxResponse, TxResults, TxSearch};
use crate::chain::transport::{Call, Verdict};
use crate::{Error, Result, tx};

/// How many blocks are read for a transaction that the index lacks: more than a transaction of `marsd` is valid for.
const RECENT_BLOCKS: u64 = 500;
/// How often the height is asked for before that, because one address can stand for several nodes.
const HEIGHT_SAMPLES: usize = 4;
const HINT_TIMEOUT: Duration = Duration::from_secs(2);

/// What a node says if it has a block, but will never have its results.
const LOST_RESULTS: [&str; 2] = ["not persisting", "could not find results"];

/// Where a transaction was not found.
#[derive(Debug, Clone)]
pub struct Missing {
    /// The blocks that were read. It may be in an older one.
    pub read: RangeInclusive<u64>,
    /// The latest block, up to which the index was asked.
    pub latest: u64,
}

/// Selects transactions by their bytes.
type Wanted<'a> = &'a (dyn Fn(&[u8]) -> bool + Sync);

impl Chain {
    /// Queries a transaction. If blocks list it several times, this is the listing that paid its fee. None if it is
    /// neither in the index nor in the last 500 blocks. A failure without a fee is returned only once the transaction can no longer succeed.
    ///
    /// # Errors
    /// `Protocol` if no node has an index, and it is not in the last 500 blocks. It may be in an older one. If it is
    /// listed without a fee, `Lookalike`, or `Unconfirmed` if it may have succeeded or still can.
    pub async fn tx(&self, txhash: &str) -> Result<Option<Included>> {
        Ok(self.tx_until(txhash, None).await?.ok())
    }

    /// Like [`Chain::tx`], for a transaction that expires after the block `last`. Once that block has passed, this
    /// reads the 500 blocks up to it, and fails with `Protocol` if some are pruned. A miss is then final.
    pub async fn tx_until(&self, txhash: &str, last: Option<u64>) -> Result<Result<Included, Missing>> {
        let unpaid = match self.listing(txhash, last).await? {
            Ok(found) if !found.used_its_sequence() => found,
            found => return Ok(found),
        };
        let reason = match self.paid_listing(&unpaid).await {
            Ok(Some(paid)) => return Ok(Ok(paid)),
            Err(error @ Error::Lookalike { .. }) => return Err(error),
            Err(Error::NotIncluded { .. }) => return Ok(Ok(unpaid)),
            Ok(None) => unpaid.describe_unpaid(),
            Err(error) => format!("{}; {error}", unpaid.describe_unpaid()),
        };
        Err(Error::Unconfirmed { txhash: tx::hash(&unpaid.tx), reason, last_block: last_block(&unpaid.tx) })
    }

    /// The events of one kind in the latest 30 transactions that match a query, from one contract or from any. They
    /// are only hints: a node that is slow or has no index gives none.
    pub(crate) async fn latest_events(
        &self,
        query: &str,
        contract: Option<&str>,
        kind: &str,
    ) -> Vec<super::Event> {
        let params = json!({"query": query, "prove": false, "order_by": "desc"});
        let call = Call { repeat_if_lost: false, ..Call::new("tx_search", params) };
        // Not the call's budget, whose end would count against a node that answers everything else.
        let search = timeout(HINT_TIMEOUT, self.shared.transport.call(&call, |_| Verdict::Accept));
        let Ok(Ok(Ok(TxSearch { txs, .. }))) = search.await else { return vec![] };
        let events = txs.into_iter().flat_map(|found| self.included(found).events);
        events
            .filter(|event| event.kind == kind)
            .filter(|event| contract.is_none() || event.attribute("_contract_address") == contract)
            .collect()
    }

    async fn listing(&self, txhash: &str, last: Option<u64>) -> Result<Result<Included, Missing>> {
        let no_index = match self.indexed(txhash, Verdict::Elsewhere).await {
            Ok(Some(found)) => return Ok(Ok(found)),
            Ok(None) => None,
            Err(Error::Protocol { reason, .. }) => Some(reason),
            Err(error) => return Err(error),
        };
        let mut latest = 0;
        for _ in 0..HEIGHT_SAMPLES {
            latest = latest.max(self.executed_height().await?);
        }
        let passed = last.filter(|last| *last <= latest);
        let end = passed.unwrap_or(latest);
        let count =
            match self.in_recent_blocks(end, &|bytes| tx::hash(bytes).eq_ignore_ascii_case(txhash)).await? {
                Ok(found) => return Ok(Ok(found)),
                Err(count) => count,
            };
        let doubt = match passed {
            Some(_) => (count < end.min(RECENT_BLOCKS)).then(|| "it has pruned blocks".into()),
            None => no_index.filter(|_| count < end),
        };
        match doubt {
            Some(doubt) => Err(self.protocol(format!(
                "{doubt}; {txhash} is not in the {count} blocks up to {end}, but may be in an older one"
            ))),
            None => Ok(Err(Missing { read: end.saturating_sub(count).saturating_add(1)..=end, latest })),
        }
    }

    /// Looks a transaction up in the index. `if_missing` says whether to try other nodes then.
    pub(super) async fn indexed(&self, txhash: &str, if_missing: Verdict) -> Result<Option<Included>> {
        let call =
            Call::new("tx", json!({ "hash": BASE64_STANDARD.encode(parse_hash(txhash)?), "prove": false }));
        let judge = |found: &Result<TxResponse>| if found.is_ok() { Verdict::Accept } else { if_missing };
        match self.shared.transport.call(&call, judge).await? {
            Ok(found) if tx::hash(&found.tx).eq_ignore_ascii_case(txhash) => Ok(Some(self.included(found))),
            Ok(_) => Err(self.protocol(format!("it returned another transaction than {txhash}"))),
            Err(Error::NotFound(_)) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Like [`Chain::in_block`], backwards from `latest`. Without success, returns how many blocks it has read.
    pub(super) async fn in_recent_blocks(
        &self,
        latest: u64,
        wanted: Wanted<'_>,
    ) -> Result<Result<Included, u64>> {
        let count = latest.min(RECENT_BLOCKS);
        let (mut end, before) = (latest, latest - count);
        let mut unpaid = None;
        while end > before {
            let start = end.saturating_sub(HEADERS).max(before);
            let mut listings = stream::iter(self.filled_blocks(start + 1..=end).await)
                .map(|height| async move { (height, self.in_block(height, wanted).await) })
                .buffered(PARALLEL_REQUESTS);
            while let Some((height, listing)) = listings.next().await {
                match listing {
                    Ok(Some(found)) if found.used_its_sequence() => return Ok(Ok(found)),
                    Ok(found) => unpaid = unpaid.or(found),
                    // The rest is pruned.
                    Err(Error::NotFound(_)) => return Ok(unpaid.ok_or(latest - height)),
                    Err(error) => return Err(error),
                }
            }
            end = start;
        }
        Ok(unpaid.ok_or(count))
    }

    /// These blocks, newest first, without those that their headers show to be empty.
    async fn filled_blocks(&self, heights: RangeInclusive<u64>) -> Vec<u64> {
        match self.metas(heights.clone()).await {
            Ok(metas) => {
                metas.iter().filter(|meta| meta.num_txs > 0).map(|meta| meta.header.height).collect()
            }
            Err(_) => heights.rev().collect(),
        }
    }

    /// Finds a `wanted` transaction in a block: the one that used its sequence, or else the first.
    pub(super) async fn in_block(&self, height: u64, wanted: Wanted<'_>) -> Result<Option<Included>> {
        let txs = self.block_txs(height).await?;
        let Some(first) = txs.iter().find(|tx| wanted(&tx.0)) else { return Ok(None) };
        let unavailable = |why: &dyn std::fmt::Display| {
            let txhash = tx::hash(&first.0);
            self.protocol(format!("{txhash} is in block {height}, but its result is not available: {why}"))
        };
        let results: TxResults =
            self.call_at("block_results", Some(height)).await.map_err(|error| unavailable(&error))?;
        if results.txs_results.len() < txs.len() {
            return Err(unavailable(&"the block has fewer results than transactions"));
        }
        let listings =
            txs.into_iter().zip(results.txs_results).enumerate().filter(|(_, (tx, _))| wanted(&tx.0));
        Ok(listings
            .map(|(index, (tx, tx_result))| self.included(TxResponse { height, index, tx_result, tx: tx.0 }))
            .min_by_key(|found| !found.used_its_sequence()))
    }

    pub(super) async fn block_txs(&self, height: u64) -> Result<Vec<TxBytes>> {
        let BlockTxs { block } = self.call_at("block", Some(height)).await?;
        if block.header.height != height {
            return Err(self.protocol(format!("it returned block {}, not {height}", block.header.height)));
        }
        Ok(block.data.txs)
    }

    /// Later queries wait for the state after this transaction.
    pub(super) fn included(&self, TxResponse { height, index, tx_result, tx }: TxResponse) -> Included {
        self.shared.transport.saw_height(height);
        Included {
            txhash: tx::hash(&tx),
            height,
            index,
            codespace: tx_result.codespace,
            code: tx_result.code,
            log: tx_result.log,
            gas_used: tx_result.gas_used,
            gas_wanted: tx_result.gas_wanted,
            events: tx_result.events,
            tx,
        }
    }
}

/// Whether the node has answered that it does not keep the result of a transaction.
pub(super) fn has_lost_result(error: &Error) -> bool {
    let text = error.to_string();
    LOST_RESULTS.iter().any(|words| text.contains(words))
}

/// Parses a transaction hash in upper or lower case.
pub(super) fn parse_hash(txhash: &str) -> Result<[u8; 32]> {
    let mut hash = [0; 32];
    hex::decode_to_slice(txhash, &mut hash)
        .map_err(|_| Error::Usage(format!("{txhash:?} is not a transaction hash: 64 hexadecimal digits")))?;
    Ok(hash)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashes_are_case_insensitive() {
        let digits = "0123456789abcdef".repeat(4);
        assert_eq!(parse_hash(&digits).unwrap(), parse_hash(&digits.to_uppercase()).unwrap());
        for wrong in ["", "0", &digits[1..], &"g".repeat(64), &"é".repeat(32)] {
            assert!(matches!(parse_hash(wrong), Err(Error::Usage(_))), "{wrong:?}");
        }
    }
}

//! Finds a transaction, in a node's index or in the blocks.
//!
//! An index can lack whole blocks, for example those during which its node was stopped. So its silence proves nothing.

use std::collections::HashMap;
use std::ops::RangeInclusive;
use std::time::Duration;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use futures_util::future::join_all;
use futures_util::stream::FuturesOrdered;
use futures_util::{StreamExt, stream};
use serde_json::json;
use tokio::time::timeout;

use super::history::{BLOCKS_AT_ONCE, HEADERS};
use super::unpaid::last_block;
use super::{Chain, Included, at_height, together};
use crate::chain::response::{BlockTxs, TxBytes, TxResponse, TxResults, TxSearch};
use crate::chain::transport::{Call, Travel, Verdict};
use crate::{Error, Result, tx};

/// How many blocks are read for a transaction that the index lacks: more than a transaction of `marsd` is valid for.
const RECENT_BLOCKS: u64 = 500;
/// How often the height is asked for before that, because one address can stand for several nodes.
const HEIGHT_SAMPLES: usize = 4;
/// Blocks of up to this many bytes share a request, whose response then stays near a megabyte.
const SMALL_BLOCK: u64 = 32_000;
const SMALL_BLOCKS_AT_ONCE: usize = 320;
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

/// The versions of a transaction, if the index has none that paid its fee.
#[derive(Default)]
struct Unsettled<'a> {
    unpaid: Vec<Included>,
    unindexed: Vec<&'a str>,
    /// Why the index could not be asked.
    no_index: Option<String>,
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
        Ok(self.tx_until(&[txhash], None).await?.ok())
    }

    /// Like [`Chain::tx`], for the versions of a transaction that expires after the block `last`, newest first. Once that
    /// block has passed, this reads the 500 blocks up to it, and fails with `Protocol` if some are pruned. A miss is then
    /// final. Without a version that the chain has executed, a refusal counts only if it has met every version.
    pub async fn tx_until(&self, versions: &[&str], last: Option<u64>) -> Result<Result<Included, Missing>> {
        let Unsettled { mut unpaid, mut unindexed, no_index } = match self.in_index(versions).await? {
            Ok(paid) => return Ok(Ok(paid)),
            Err(unsettled) => unsettled,
        };
        let mut outcomes = Vec::new();
        while !unindexed.is_empty() {
            match self.listing(&unindexed, last, no_index.as_deref()).await {
                Ok(Ok(paid)) if paid.used_its_sequence() => return Ok(Ok(paid)),
                Ok(Ok(found)) => {
                    unindexed.retain(|txhash| !txhash.eq_ignore_ascii_case(&found.txhash));
                    unpaid.push(found);
                }
                unfound => {
                    outcomes.push(unfound);
                    break;
                }
            }
        }
        for listing in unpaid {
            match self.behind_unpaid(listing).await {
                Ok(paid) if paid.used_its_sequence() => return Ok(Ok(paid)),
                refused => outcomes.push(refused.map(Ok)),
            }
        }
        let outcomes: Vec<_> = outcomes.into_iter().collect::<Result<_>>()?;
        outcomes
            .into_iter()
            .reduce(Result::and)
            .ok_or_else(|| Error::internal("a transaction has no version"))
    }

    /// The first of these versions that the index knows to have paid its fee.
    async fn in_index<'a>(&self, versions: &[&'a str]) -> Result<Result<Included, Unsettled<'a>>> {
        let (mut answers, mut unsettled) = (FuturesOrdered::new(), Unsettled::default());
        for txhash in versions {
            answers.push_back(self.indexed(txhash, Verdict::Elsewhere));
        }
        for txhash in versions {
            match answers.next().await {
                Some(Ok(Some(paid))) if paid.used_its_sequence() => return Ok(Ok(paid)),
                Some(Ok(Some(found))) => unsettled.unpaid.push(found),
                Some(Ok(None)) | None => unsettled.unindexed.push(txhash),
                Some(Err(Error::Protocol { reason, .. })) => {
                    unsettled.unindexed.push(txhash);
                    unsettled.no_index = Some(reason);
                }
                Some(Err(error)) => return Err(error),
            }
        }
        Ok(Err(unsettled))
    }

    /// The listing of the same transaction that paid its fee, or `unpaid` itself once there can be none.
    async fn behind_unpaid(&self, unpaid: Included) -> Result<Included> {
        let reason = match self.paid_listing(&unpaid).await {
            Ok(Some(paid)) => return Ok(paid),
            Err(error @ Error::Lookalike { .. }) => return Err(error),
            Err(Error::NotIncluded { .. }) => return Ok(unpaid),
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

    /// Reads the recent blocks once for all these versions.
    async fn listing(
        &self,
        versions: &[&str],
        last: Option<u64>,
        no_index: Option<&str>,
    ) -> Result<Result<Included, Missing>> {
        let latest = self.highest_height().await?;
        let passed = last.filter(|last| *last <= latest);
        let end = passed.unwrap_or(latest);
        let wanted = |bytes: &[u8]| {
            let txhash = tx::hash(bytes);
            versions.iter().any(|version| version.eq_ignore_ascii_case(&txhash))
        };
        let count = match self.in_recent_blocks(end, &wanted).await? {
            Ok(found) => return Ok(Ok(found)),
            Err(count) => count,
        };
        let doubt = match passed {
            Some(_) => (count < end.min(RECENT_BLOCKS)).then_some("it has pruned blocks"),
            None => no_index.filter(|_| count < end),
        };
        match doubt {
            Some(doubt) => Err(self.protocol(format!(
                "{doubt}; {} is not in the {count} blocks up to {end}, but may be in an older one",
                versions.join(" ")
            ))),
            None => Ok(Err(Missing { read: end.saturating_sub(count).saturating_add(1)..=end, latest })),
        }
    }

    async fn highest_height(&self) -> Result<u64> {
        let fresh = Self { memory: None, ..self.clone() };
        // Until a height is known, requests for it are merged into one.
        let first = fresh.executed_height().await?;
        let others = together((1..HEIGHT_SAMPLES).map(|_| fresh.executed_height())).await?;
        Ok(others.into_iter().fold(first, u64::max))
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
        let (before, mut unpaid) = (latest - count, None);
        // Most transactions that are looked for are in the newest blocks.
        let middle = latest.saturating_sub(HEADERS).max(before);
        for heights in [middle + 1..=latest, before + 1..=middle] {
            let blocks = self.filled_blocks(heights).await;
            let large = blocks.iter().filter(|(_, travel)| *travel == Travel::Alone).count();
            let mut listings = stream::iter(blocks)
                .map(
                    |(height, travel)| async move { (height, self.read_block(height, travel, wanted).await) },
                )
                .buffered(if large > BLOCKS_AT_ONCE { BLOCKS_AT_ONCE } else { SMALL_BLOCKS_AT_ONCE });
            while let Some((height, listing)) = listings.next().await {
                match listing {
                    Ok(Some(found)) if found.used_its_sequence() => return Ok(Ok(found)),
                    Ok(found) => unpaid = unpaid.or(found),
                    // The rest is pruned.
                    Err(Error::NotFound(_)) => return Ok(unpaid.ok_or(latest - height)),
                    Err(error) => return Err(error),
                }
            }
        }
        Ok(unpaid.ok_or(count))
    }

    /// These blocks, newest first, without those that their headers show to be empty, and how to ask for each.
    async fn filled_blocks(&self, heights: RangeInclusive<u64>) -> Vec<(u64, Travel)> {
        let (mut pages, mut end) = (Vec::new(), *heights.end());
        while heights.contains(&end) {
            pages.push(self.kept_metas(end.saturating_sub(HEADERS - 1).max(*heights.start())..=end));
            end = end.saturating_sub(HEADERS);
        }
        let metas = join_all(pages).await.into_iter().flatten().flatten();
        let metas: HashMap<_, _> = metas.map(|meta| (meta.header.height, meta)).collect();
        let filled = |height| match metas.get(&height) {
            Some(meta) if meta.num_txs == 0 => None,
            Some(meta) if (1..=SMALL_BLOCK).contains(&meta.block_size) => Some((height, Travel::Batched)),
            // A block whose header cannot be read may hold anything.
            _ => Some((height, Travel::Alone)),
        };
        heights.rev().filter_map(filled).collect()
    }

    /// Finds a `wanted` transaction in a block: the one that used its sequence, or else the first.
    pub(super) async fn in_block(&self, height: u64, wanted: Wanted<'_>) -> Result<Option<Included>> {
        self.read_block(height, Travel::Alone, wanted).await
    }

    async fn read_block(&self, height: u64, travel: Travel, wanted: Wanted<'_>) -> Result<Option<Included>> {
        let txs = self.block_txs(height, travel).await?;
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

    async fn block_txs(&self, height: u64, travel: Travel) -> Result<Vec<TxBytes>> {
        let call = Call { travel, ..Call::new("block", at_height(Some(height))?) };
        let BlockTxs { block } = self.call_about(call, Some(height)).await?;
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

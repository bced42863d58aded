//! Reads past blocks: their times, their own events, and the genesis before them.

mod bracket;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Range, RangeInclusive};

use serde_json::json;

use self::bracket::Bracket;
use super::response::{BlockEvents, BlockMeta, Blockchain, GenesisChunk};
use super::transport::{Call, Verdict};
use super::{Chain, Event, together};
use crate::{Error, Result};

/// The most headers that a node returns at once.
pub(super) const HEADERS: u64 = 20;
/// How many blocks, or results of blocks, are asked for at once. Each can have megabytes, and is a request of its own.
pub(crate) const BLOCKS_AT_ONCE: usize = 16;
/// How many pages of headers are read between two reports of progress.
const PAGES_AT_ONCE: usize = 320;

impl Chain {
    /// The oldest block that the node keeps.
    pub(crate) async fn oldest_block(&self) -> Result<u64> {
        Ok(self.node_status().await?.sync_info.earliest_block_height.max(1))
    }

    /// The times of these blocks, in seconds since 1970. `progress` is told how many are known.
    pub async fn block_times(
        &self,
        heights: &BTreeSet<u64>,
        progress: impl Fn(usize),
    ) -> Result<BTreeMap<u64, u64>> {
        let times = self.kept_block_times(heights, progress).await?;
        match heights.iter().find(|height| !times.contains_key(height)) {
            Some(&height) => Err(lacks(&(height..=height))),
            None => Ok(times),
        }
    }

    /// Like [`Chain::block_times`], but leaves out the blocks that the node has pruned.
    pub async fn kept_block_times(
        &self,
        heights: &BTreeSet<u64>,
        progress: impl Fn(usize),
    ) -> Result<BTreeMap<u64, u64>> {
        let mut pages: Vec<RangeInclusive<u64>> = Vec::new();
        for &height in heights {
            match pages.last_mut() {
                Some(page) if height - page.start() < HEADERS => *page = *page.start()..=height,
                _ => pages.push(height..=height),
            }
        }
        let mut times = BTreeMap::new();
        for pages in pages.chunks(PAGES_AT_ONCE) {
            let metas = together(pages.iter().map(|page| self.kept_metas(page.clone()))).await?;
            let wanted = metas.iter().flatten().filter(|meta| heights.contains(&meta.header.height));
            times.extend(wanted.map(|meta| (meta.header.height, seconds(meta))));
            progress(times.len());
        }
        Ok(times)
    }

    /// The time of a block, in seconds since 1970.
    pub async fn time_of(&self, height: u64) -> Result<u64> {
        Ok(seconds(&self.meta(height).await?))
    }

    /// The first of these blocks whose time is not before `time`, or the end of the range if there is none.
    pub(crate) async fn first_block_from(&self, time: i64, heights: Range<u64>) -> Result<u64> {
        let mut bracket = Bracket::new(time, heights);
        while !bracket.open.is_empty() {
            // A node may prune its oldest blocks meanwhile, which matters only if the wanted one is among them.
            let times = self.kept_block_times(&bracket.probes(), drop).await?;
            if times.is_empty() {
                return Err(lacks(&(bracket.open.start..=bracket.open.end - 1)));
            }
            times.into_iter().for_each(|(height, time)| bracket.learn(height, time));
        }
        Ok(bracket.open.start)
    }

    /// The hash of a block. Fails with `NotFound` if the node lacks it.
    pub async fn block_hash(&self, height: u64) -> Result<String> {
        Ok(self.meta(height).await?.block_id.hash)
    }

    pub(super) async fn meta(&self, height: u64) -> Result<BlockMeta> {
        self.kept_metas(height..=height).await?.pop().ok_or_else(|| lacks(&(height..=height)))
    }

    /// Describes up to [`HEADERS`] blocks, newest first, except those that the node has pruned. Fails with `NotFound` if
    /// it has not reached the newest.
    pub(super) async fn kept_metas(&self, range: RangeInclusive<u64>) -> Result<Vec<BlockMeta>> {
        self.recall(format!("headers {range:?}"), Box::pin(self.ask_for_metas(range))).await
    }

    async fn ask_for_metas(&self, range: RangeInclusive<u64>) -> Result<Vec<BlockMeta>> {
        let (oldest, newest) = (*range.start(), *range.end());
        let params = json!({"minHeight": oldest.to_string(), "maxHeight": newest.to_string()});
        // A node silently cuts the range to the blocks that it has, and names the cut range if that is empty.
        let is_behind = |answer: &Result<Blockchain>| match answer {
            Ok(found) => found.block_metas.first().is_none_or(|meta| meta.header.height < newest),
            Err(Error::Protocol { reason, .. }) => reason.starts_with(&format!("min height {oldest} ")),
            Err(_) => false,
        };
        let judge = |answer: &Result<Blockchain>| match answer {
            _ if is_behind(answer) => self.if_missing(newest),
            Ok(found) if found.block_metas.len() == range.clone().count() => Verdict::Accept,
            _ => Verdict::Elsewhere,
        };
        let call = Call { may_share: self.remembers(), ..Call::new("blockchain", params) };
        let answer = self.shared.transport.call(&call, judge).await?;
        let metas = match answer {
            _ if is_behind(&answer) => return Err(lacks(&range)),
            Err(Error::Protocol { reason, .. }) if reason.starts_with("min height") => Vec::new(),
            answer => answer?.block_metas,
        };
        if !metas.iter().map(|meta| meta.header.height).eq(range.clone().rev().take(metas.len())) {
            return Err(lacks(&range));
        }
        Ok(metas)
    }

    /// The events of a block outside its transactions, such as the end of an unbonding.
    pub(crate) async fn block_events(&self, height: u64) -> Result<Vec<Event>> {
        Ok(self.call_at::<BlockEvents>("block_results", Some(height)).await?.finalize_block_events)
    }

    /// Downloads the genesis file. A public node's proxy does not serve it.
    pub(crate) async fn genesis(&self) -> Result<Vec<u8>> {
        let (mut file, mut chunk) = (Vec::new(), 0_u64);
        loop {
            let GenesisChunk { total, data } =
                self.call("genesis_chunked", json!({"chunk": chunk.to_string()})).await?;
            file.extend(data);
            chunk += 1;
            if chunk >= total {
                return Ok(file);
            }
        }
    }
}

fn seconds(meta: &BlockMeta) -> u64 {
    meta.header.time.unix_timestamp().try_into().unwrap_or(0)
}

fn lacks(heights: &RangeInclusive<u64>) -> Error {
    Error::NotFound(format!("the node lacks blocks from {} to {}", heights.start(), heights.end()))
}

//! Reads past blocks: their times, their own events, and the genesis before them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Range, RangeInclusive};

use futures_util::{StreamExt, TryStreamExt, stream};
use serde_json::json;

use super::response::{BlockEvents, BlockMeta, Blockchain, GenesisChunk, NodeStatus};
use super::{Chain, Event};
use crate::{Error, Result};

/// The most headers that a node returns at once.
pub(super) const HEADERS: u64 = 20;
/// Well below what a public node's proxy admits from one client.
pub(crate) const PARALLEL_REQUESTS: usize = 8;

impl Chain {
    /// The oldest block that the node keeps.
    pub(crate) async fn oldest_block(&self) -> Result<u64> {
        let status: NodeStatus = self.call("status", json!({})).await?;
        Ok(status.sync_info.earliest_block_height.max(1))
    }

    /// The times of these blocks, in seconds since 1970. `progress` is told how many are known.
    pub async fn block_times(
        &self,
        heights: &BTreeSet<u64>,
        progress: &dyn Fn(usize),
    ) -> Result<BTreeMap<u64, u64>> {
        let mut ranges: Vec<RangeInclusive<u64>> = Vec::new();
        for &height in heights {
            match ranges.last_mut() {
                Some(range) if height - range.start() < HEADERS => *range = *range.start()..=height,
                _ => ranges.push(height..=height),
            }
        }
        let mut pages = stream::iter(ranges).map(|range| self.headers(range)).buffered(PARALLEL_REQUESTS);
        let mut times = BTreeMap::new();
        while let Some(page) = pages.try_next().await? {
            times.extend(page.into_iter().filter(|(height, _)| heights.contains(height)));
            progress(times.len());
        }
        Ok(times)
    }

    /// The time of a block, in seconds since 1970.
    pub async fn time_of(&self, height: u64) -> Result<u64> {
        Ok(self.headers(height..=height).await?.first().map_or(0, |(_, time)| *time))
    }

    /// The first of these blocks whose time is not before `time`, or the end of the range if there is none.
    pub(crate) async fn first_block_from(&self, time: i64, mut heights: Range<u64>) -> Result<u64> {
        while !heights.is_empty() {
            let middle = heights.start.midpoint(heights.end);
            if i128::from(self.time_of(middle).await?) < i128::from(time) {
                heights.start = middle + 1;
            } else {
                heights.end = middle;
            }
        }
        Ok(heights.start)
    }

    /// The hash of a block. Fails with `NotFound` if the node lacks it.
    pub async fn block_hash(&self, height: u64) -> Result<String> {
        Ok(self.metas(height..=height).await?.pop().map(|meta| meta.block_id.hash).unwrap_or_default())
    }

    /// The height and time of every block in the range.
    async fn headers(&self, range: RangeInclusive<u64>) -> Result<Vec<(u64, u64)>> {
        let entry =
            |BlockMeta { header, .. }| (header.height, header.time.unix_timestamp().try_into().unwrap_or(0));
        Ok(self.metas(range).await?.into_iter().map(entry).collect())
    }

    /// Describes up to [`HEADERS`] blocks, newest first.
    pub(super) async fn metas(&self, range: RangeInclusive<u64>) -> Result<Vec<BlockMeta>> {
        let params = json!({"minHeight": range.start().to_string(), "maxHeight": range.end().to_string()});
        let lacks =
            || Error::NotFound(format!("the node lacks blocks from {} to {}", range.start(), range.end()));
        let Blockchain { block_metas } =
            self.call("blockchain", params).await.map_err(|error| match error {
                Error::Protocol { reason, .. } if reason.starts_with("min height") => lacks(),
                other => other,
            })?;
        // A node that has some of them silently leaves out the others.
        if !block_metas.iter().rev().map(|meta| meta.header.height).eq(range.clone()) {
            return Err(lacks());
        }
        Ok(block_metas)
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

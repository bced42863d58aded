//! Searches a node's index for transactions and blocks, by their events.
//!
//! For every page, CometBFT loads and sorts all results of the search. Paging through a long history would take
//! quadratic time, so a [`Scan`] instead asks for ranges of heights that each fit one page.

use std::ops::RangeInclusive;
use std::time::Duration;

use serde_json::json;
use tokio::time::{Instant, sleep};

use super::response::{BlockSearch, TxSearch};
use super::{Chain, Included, POLL_INTERVAL};
use crate::{Error, Result};

/// The most results that a node returns at once.
pub const MAX_PAGE: u64 = 100;
/// Each result is a whole block, which can have megabytes.
const BLOCK_PAGE: u64 = 20;
const FIRST_SPAN: u64 = 1_024;
/// How much longer a range may be than the one before it.
const MAX_GROWTH: u64 = 8;
const INDEX_PATIENCE: Duration = Duration::from_secs(10);

/// Which results of a search to return.
#[derive(Debug, Clone, Copy)]
pub struct Page {
    /// The first is 1.
    pub number: u64,
    /// At most [`MAX_PAGE`].
    pub size: u64,
    pub newest_first: bool,
}

impl Page {
    pub const FIRST: Self = Self { number: 1, size: MAX_PAGE, newest_first: false };

    fn params(self, query: &str) -> serde_json::Value {
        let order = if self.newest_first { "desc" } else { "asc" };
        json!({"query": query, "page": self.number.to_string(), "per_page": self.size.to_string(), "order_by": order})
    }
}

impl Chain {
    /// A page of the transactions whose events match a query, and their number on all pages. It needs an index.
    pub async fn search_txs(&self, query: &str, page: Page) -> Result<(Vec<Included>, u64)> {
        let TxSearch { txs, total_count } = self.call("tx_search", page.params(query)).await?;
        Ok((txs.into_iter().map(|found| self.included(found)).collect(), total_count))
    }

    async fn search_blocks(&self, query: &str) -> Result<(Vec<u64>, u64)> {
        let params = Page { size: BLOCK_PAGE, ..Page::FIRST }.params(query);
        let BlockSearch { blocks, total_count } = self.call("block_search", params).await?;
        Ok((blocks.iter().map(|found| found.block.header.height).collect(), total_count))
    }

    /// Waits until searches find what is in a block. A node indexes it after its state can be queried.
    pub(crate) async fn wait_for_index(&self, height: u64) -> Result<()> {
        let has_txs = !self.block_txs(height).await?.is_empty();
        let start = Instant::now();
        loop {
            let found = match has_txs {
                true => {
                    self.search_txs(&format!("tx.height={height}"), Page { size: 1, ..Page::FIRST }).await?.1
                }
                false => self.search_blocks(&format!("block.height={height}")).await?.1,
            };
            if found > 0 {
                return Ok(());
            }
            if start.elapsed() > INDEX_PATIENCE {
                return Err(Error::NotFound(format!("the node has not indexed block {height}")));
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}

/// Reads all results of a search within some heights, oldest first.
pub(crate) struct Scan<'a> {
    chain: &'a Chain,
    condition: &'a str,
    /// The heights that have not been read.
    pub left: RangeInclusive<u64>,
    /// How many of them the next request covers.
    span: u64,
}

impl<'a> Scan<'a> {
    pub fn new(chain: &'a Chain, condition: &'a str, heights: RangeInclusive<u64>) -> Self {
        Self { chain, condition, left: heights, span: FIRST_SPAN }
    }

    /// The next transactions, or none at the end. Each is the listing that paid its fee.
    pub async fn next_txs(&mut self) -> Result<Option<Vec<Included>>> {
        while let Some((query, heights)) = self.query("tx.height") {
            let (mut txs, total) = self.chain.search_txs(&query, Page::FIRST).await?;
            // If a proposer lists a transaction again, the index finds it at its true height, but returns the failed copy.
            let has_copies = !txs.iter().all(Included::used_its_sequence);
            if heights.start() != heights.end() && (total > MAX_PAGE || has_copies) {
                self.narrow(&heights, txs.last().map(|tx| tx.height));
                continue;
            }
            for number in 2..=total.div_ceil(MAX_PAGE) {
                txs.extend(self.chain.search_txs(&query, Page { number, ..Page::FIRST }).await?.0);
            }
            self.require_all(txs.len(), total)?;
            for tx in txs.iter_mut().filter(|tx| !tx.used_its_sequence()) {
                if let Some(paid) = self.chain.in_block(*heights.start(), &|bytes| bytes == tx.tx).await? {
                    *tx = paid;
                }
            }
            self.advance(&heights, total, MAX_PAGE);
            return Ok(Some(txs));
        }
        Ok(None)
    }

    /// The heights of the next blocks, or none at the end.
    pub async fn next_blocks(&mut self) -> Result<Option<Vec<u64>>> {
        while let Some((query, heights)) = self.query("block.height") {
            let (found, total) = self.chain.search_blocks(&query).await?;
            if heights.start() != heights.end() && total > BLOCK_PAGE {
                self.narrow(&heights, found.last().copied());
                continue;
            }
            self.require_all(found.len(), total)?;
            self.advance(&heights, total, BLOCK_PAGE);
            return Ok(Some(found));
        }
        Ok(None)
    }

    /// The next query, and the heights that it covers.
    fn query(&self, key: &str) -> Option<(String, RangeInclusive<u64>)> {
        let first = self.left.clone().next()?;
        let last = first.saturating_add(self.span - 1).min(*self.left.end());
        // A node looks up one height directly, but filters a range.
        let heights = match first == last {
            true => format!("{key}={first}"),
            false => format!("{key}>={first} AND {key}<={last}"),
        };
        Some((format!("{} AND {heights}", self.condition), first..=last))
    }

    /// Ends the next range before the last result of the page, or else halves it.
    fn narrow(&mut self, heights: &RangeInclusive<u64>, last_result: Option<u64>) {
        let end = last_result.filter(|last| heights.contains(last));
        let end = end.unwrap_or(heights.start().midpoint(*heights.end()));
        self.span = (end - heights.start()).max(1);
    }

    /// Chooses a span that fills four fifths of a page, if the results stay as dense.
    fn advance(&mut self, heights: &RangeInclusive<u64>, results: u64, page: u64) {
        let span = heights.end() - heights.start() + 1;
        let fitting = span.saturating_mul(page * 4 / 5) / results.max(1);
        self.span = fitting.clamp(1, span.saturating_mul(MAX_GROWTH));
        self.left = heights.end() + 1..=*self.left.end();
    }

    fn require_all(&self, returned: usize, total: u64) -> Result<()> {
        match u64::try_from(returned) == Ok(total) {
            true => Ok(()),
            false => {
                Err(self.chain.protocol(format!("it returned {returned} of {total} results of a search")))
            }
        }
    }
}

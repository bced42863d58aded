//! Searches a node's index for transactions and blocks, by their events.
//!
//! For every page, CometBFT loads and sorts all results of the search. Paging through a long history would take
//! quadratic time, so a `Scan` instead asks for ranges of heights that each fit one page. Anyone can pay
//! an account in transactions of megabytes, so the page shrinks whenever it does not arrive.

use std::ops::RangeInclusive;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::response::{BlockSearch, TxSearch};
use super::transport::{Call, Verdict};
use super::{Chain, Included, POLL_INTERVAL};
use crate::{Error, Result};

/// The most results that a node returns at once.
pub const MAX_PAGE: u64 = 100;
const FIRST_SPAN: u64 = 1_024;
/// How much longer a range may be than the one before it.
const MAX_GROWTH: u64 = 8;
/// How much smaller the page and its range get after a failure.
const SHRINKAGE: u64 = 10;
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

    fn params(self, query: &str) -> Value {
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

    /// Waits until searches find what is in a block. A node indexes it after its state can be queried.
    pub(crate) async fn wait_for_index(&self, height: u64) -> Result<()> {
        let has_txs = !self.block_txs(height).await?.is_empty();
        let (start, one) = (Instant::now(), Page { size: 1, ..Page::FIRST });
        loop {
            let found = match has_txs {
                true => self.search_txs(&format!("tx.height={height}"), one).await?.1,
                false => {
                    let params = one.params(&format!("block.height={height}"));
                    self.call::<BlockSearch>("block_search", params).await?.total_count
                }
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
    page: Page,
}

impl<'a> Scan<'a> {
    pub fn new(chain: &'a Chain, condition: &'a str, heights: RangeInclusive<u64>) -> Self {
        Self { chain, condition, left: heights, span: FIRST_SPAN, page: Page::FIRST }
    }

    /// The next transactions, which may be none, or `None` at the end. Each is the listing that paid its fee.
    pub async fn next_txs(&mut self) -> Result<Option<Vec<Included>>> {
        let Some((query, heights)) = self.query("tx.height") else { return Ok(None) };
        let found = self.txs(&query, &heights).await;
        self.shrink_on_failure(found).map(Some)
    }

    /// The same for the heights of blocks.
    pub async fn next_blocks(&mut self) -> Result<Option<Vec<u64>>> {
        let Some((query, heights)) = self.query("block.height") else { return Ok(None) };
        let found = self.blocks(&query, &heights).await;
        self.shrink_on_failure(found).map(Some)
    }

    async fn txs(&mut self, query: &str, heights: &RangeInclusive<u64>) -> Result<Vec<Included>> {
        let (mut txs, total) = self.tx_page(query, 1).await?;
        // If a proposer lists a transaction again, the index finds it at its true height, but returns the failed copy.
        let has_copies = !txs.iter().all(Included::used_its_sequence);
        if heights.start() != heights.end() && (total > self.page.size || has_copies) {
            self.narrow(heights, txs.last().map(|tx| tx.height));
            return Ok(Vec::new());
        }
        for number in 2..=total.div_ceil(self.page.size) {
            txs.extend(self.tx_page(query, number).await?.0);
        }
        for tx in txs.iter_mut().filter(|tx| !tx.used_its_sequence()) {
            if let Some(paid) = self.chain.in_block(*heights.start(), &|bytes| bytes == tx.tx).await? {
                *tx = paid;
            }
        }
        self.advance(heights, txs, total)
    }

    async fn blocks(&mut self, query: &str, heights: &RangeInclusive<u64>) -> Result<Vec<u64>> {
        let BlockSearch { blocks, total_count: total } = self.search("block_search", query, 1).await?;
        let found: Vec<u64> = blocks.iter().map(|found| found.block.header.height).collect();
        if heights.start() != heights.end() && total > self.page.size {
            self.narrow(heights, found.last().copied());
            return Ok(Vec::new());
        }
        self.advance(heights, found, total)
    }

    async fn tx_page(&self, query: &str, number: u64) -> Result<(Vec<Included>, u64)> {
        let TxSearch { txs, total_count } = self.search("tx_search", query, number).await?;
        Ok((txs.into_iter().map(|found| self.chain.included(found)).collect(), total_count))
    }

    async fn search<T: DeserializeOwned>(&self, method: &str, query: &str, number: u64) -> Result<T> {
        let params = Page { number, ..self.page }.params(query);
        // Asking again for a page that was too large would only load the node.
        let call = Call { repeat_if_lost: self.page.size == 1, ..Call::new(method, params) };
        let judge = |found: &Result<T>| if found.is_ok() { Verdict::Accept } else { Verdict::Elsewhere };
        self.chain.shared.transport.call(&call, judge).await?
    }

    fn shrink_on_failure<T>(&mut self, found: Result<Vec<T>>) -> Result<Vec<T>> {
        match found {
            Err(Error::Unreachable { .. } | Error::Protocol { .. }) if self.page.size > 1 => {
                self.page.size = self.page.size.div_ceil(SHRINKAGE);
                self.span = self.span.div_ceil(SHRINKAGE);
                Ok(Vec::new())
            }
            found => found,
        }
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

    /// Moves past these heights. The next span fills four fifths of a page, if the results stay as dense.
    fn advance<T>(&mut self, heights: &RangeInclusive<u64>, found: Vec<T>, total: u64) -> Result<Vec<T>> {
        if u64::try_from(found.len()) != Ok(total) {
            return Err(self
                .chain
                .protocol(format!("it returned {} of {total} results of a search", found.len())));
        }
        self.page.size = MAX_PAGE.min(self.page.size + 1);
        let span = heights.end() - heights.start() + 1;
        let fitting = span.saturating_mul(self.page.size * 4) / (5 * total).max(1);
        self.span = fitting.clamp(1, span.saturating_mul(MAX_GROWTH));
        self.left = heights.end() + 1..=*self.left.end();
        Ok(found)
    }
}

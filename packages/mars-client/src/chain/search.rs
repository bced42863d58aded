//! Searches a node's index for transactions and blocks, by their events.
//!
//! For every page, CometBFT loads and sorts all results of the search. Paging through a long history would take
//! quadratic time, so a `Scan` instead asks for ranges of heights that each fit one page, or at most a few. Anyone can
//! pay an account in transactions of megabytes, so the page shrinks whenever it does not arrive.

mod parts;

use std::ops::RangeInclusive;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::response::{BlockSearch, TxSearch};
use super::transport::{Call, Unanswered, Verdict};
use super::{Chain, Included, POLL_INTERVAL, together};
use crate::{Error, Result};

/// The most results that a node returns at once.
pub const MAX_PAGE: u64 = 100;
/// Some months of blocks. Most accounts have few results in them, and for the others the node loads each once more.
const FIRST_SPAN: u64 = 1 << 22;
/// A range with up to this many full pages of transactions is read at once, instead of being cut.
const PAGES_AT_ONCE: u64 = 10;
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
    /// Waits until searches find what is in a block. A node indexes it after its state can be queried.
    pub(crate) async fn wait_for_index(&self, height: u64) -> Result<()> {
        let (start, one) = (Instant::now(), Page { size: 1, ..Page::FIRST });
        let [of_txs, of_block] = ["tx", "block"].map(|kind| format!("{kind}.height={height}"));
        loop {
            // Only the header tells which search counts, but waiting for it would cost a round trip.
            let (meta, txs, blocks) = tokio::join!(
                self.meta(height),
                self.ask_index::<TxSearch>("tx_search", &of_txs, one),
                self.ask_index::<BlockSearch>("block_search", &of_block, one)
            );
            let found = if meta?.num_txs > 0 { txs??.total_count } else { blocks??.total_count };
            if found > 0 {
                return Ok(());
            }
            if start.elapsed() > INDEX_PATIENCE {
                return Err(Error::NotFound(format!("the node has not indexed block {height}")));
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    async fn tx_page(&self, query: &str, page: Page) -> Result<Result<(Vec<Included>, u64)>, Unanswered> {
        let found = self.ask_index("tx_search", query, page).await?;
        Ok(found.map(|TxSearch { txs, total_count }| {
            (txs.into_iter().map(|found| self.included(found)).collect(), total_count)
        }))
    }

    /// The inner result is a node's response.
    async fn ask_index<T: DeserializeOwned>(
        &self,
        method: &str,
        query: &str,
        page: Page,
    ) -> Result<Result<T>, Unanswered> {
        // Asking again for a page that was too large would only load the node.
        let call = Call { repeat_if_lost: page.size == 1, ..Call::new(method, page.params(query)) };
        let judge = |found: &Result<T>| if found.is_ok() { Verdict::Accept } else { Verdict::Elsewhere };
        self.shared.transport.call(&call, judge).await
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
        let span = FIRST_SPAN.min(heights.end().saturating_sub(*heights.start()).saturating_add(1));
        Self { chain, condition, left: heights, span, page: Page::FIRST }
    }

    /// The next transactions, which may be none even while heights are left. Each is the listing that paid its fee.
    pub async fn next_txs(&mut self) -> Result<Vec<Included>> {
        let Some((query, heights)) = self.query("tx.height") else { return Ok(Vec::new()) };
        let found = self.txs(&query, &heights).await;
        self.shrink_on_failure(found)
    }

    /// The same for the heights of blocks.
    pub async fn next_blocks(&mut self) -> Result<Vec<u64>> {
        let Some((query, heights)) = self.query("block.height") else { return Ok(Vec::new()) };
        let found = self.blocks(&query, &heights).await;
        self.shrink_on_failure(found)
    }

    async fn txs(&mut self, query: &str, heights: &RangeInclusive<u64>) -> Result<Vec<Included>> {
        let (mut txs, total) = self.tx_page(query, 1).await?;
        let (pages, can_narrow) = (total.div_ceil(self.page.size), heights.start() != heights.end());
        // A page has shrunk because its transactions were large.
        let at_once = if self.page.size == MAX_PAGE { PAGES_AT_ONCE } else { 1 };
        if can_narrow && pages > at_once {
            self.narrow(heights, txs.last().map(|tx| tx.height));
            return Ok(Vec::new());
        }
        // If a proposer lists a transaction again, the index finds it at its true height, but returns the failed copy.
        let hides_a_height = |txs: &[Included]| can_narrow && !txs.iter().all(Included::used_its_sequence);
        let mut read = 1;
        while read < pages && !hides_a_height(&txs) {
            let numbers = read + 1..=pages.min(read + at_once);
            let more = together(numbers.map(|number| self.tx_page(query, number))).await?;
            txs.extend(more.into_iter().flat_map(|(txs, _)| txs));
            read += at_once;
        }
        if hides_a_height(&txs) {
            self.narrow(heights, None);
            return Ok(Vec::new());
        }
        for tx in txs.iter_mut().filter(|tx| !tx.used_its_sequence()) {
            if let Some(paid) = self.chain.in_block(*heights.start(), &|bytes| bytes == tx.tx).await? {
                *tx = paid;
            }
        }
        self.advance(heights, txs, total)
    }

    async fn blocks(&mut self, query: &str, heights: &RangeInclusive<u64>) -> Result<Vec<u64>> {
        let BlockSearch { blocks, total_count: total } =
            self.chain.ask_index("block_search", query, self.page).await??;
        let found: Vec<u64> = blocks.iter().map(|found| found.block.header.height).collect();
        if heights.start() != heights.end() && total > self.page.size {
            self.narrow(heights, found.last().copied());
            return Ok(Vec::new());
        }
        self.advance(heights, found, total)
    }

    async fn tx_page(&self, query: &str, number: u64) -> Result<(Vec<Included>, u64)> {
        self.chain.tx_page(query, Page { number, ..self.page }).await?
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

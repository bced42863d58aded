//! Fetches a page of transactions, in parts if it is too large to arrive.

use std::ops::Range;

use futures_util::{StreamExt, TryStreamExt, stream};

use super::{Page, SHRINKAGE};
use crate::Result;
use crate::chain::{Chain, Included};

/// A public node's proxy limits the speed of each response, but the parts also share the user's own line.
const PARTS_AT_ONCE: usize = 4;

impl Chain {
    /// A page of the transactions whose events match a query, and their number on all pages. It needs an index.
    pub async fn search_txs(&self, query: &str, page: Page) -> Result<(Vec<Included>, u64)> {
        match self.tx_page(query, page).await {
            Err(_) if page.size > 1 => self.in_parts(query, page).await,
            answer => answer?,
        }
    }

    /// The parts count from the oldest result, because new transactions shift the places from the other end.
    async fn in_parts(&self, query: &str, page: Page) -> Result<(Vec<Included>, u64)> {
        let (_, total) = self.tx_page(query, Page { size: 1, ..Page::FIRST }).await??;
        let places = page.places(total);
        if places.is_empty() && page.number > 1 {
            let pages = total.div_ceil(page.size).max(1);
            return Err(
                self.protocol(format!("page should be within [1, {pages}] range, given {}", page.number))
            );
        }
        let (mut txs, mut missing, mut size) = (Vec::new(), vec![places.clone()], page.size);
        while !missing.is_empty() {
            size = size.div_ceil(SHRINKAGE);
            let parts: Vec<_> = missing.drain(..).flat_map(|places| split(places, size)).collect();
            let mut answers = stream::iter(parts)
                .map(|part| async move { self.part(query, &part, size).await.map(|found| (part, found)) })
                .buffered(PARTS_AT_ONCE);
            while let Some((part, found)) = answers.try_next().await? {
                match found {
                    Some(found) => txs.extend(part.zip(found)),
                    None => missing.push(part),
                }
            }
        }
        if txs.len() != places.count() {
            return Err(self.protocol(format!("it left out some of the {total} results of a search")));
        }
        txs.sort_by_key(|(place, _)| *place);
        if page.newest_first {
            txs.reverse();
        }
        Ok((txs.into_iter().map(|(_, tx)| tx).collect(), total))
    }

    /// The results from the first of these places to the end of its page. None if a smaller page is worth trying.
    async fn part(&self, query: &str, places: &Range<u64>, size: u64) -> Result<Option<Vec<Included>>> {
        let page = Page { number: places.start / size + 1, size, newest_first: false };
        let (txs, _) = match self.tx_page(query, page).await {
            Err(_) if size > 1 => return Ok(None),
            answer => answer??,
        };
        Ok(Some(txs.into_iter().skip((places.start % size).try_into().unwrap_or(usize::MAX)).collect()))
    }
}

impl Page {
    /// The places of its results among `total`, where the oldest has place 0.
    fn places(self, total: u64) -> Range<u64> {
        let bound = |pages: u64| pages.saturating_mul(self.size).min(total);
        let (start, end) = (bound(self.number.saturating_sub(1)), bound(self.number));
        if self.newest_first { total - end..total - start } else { start..end }
    }
}

/// Cuts places where pages of this size end.
fn split(places: Range<u64>, size: u64) -> impl Iterator<Item = Range<u64>> {
    let pages = places.start / size..places.end.div_ceil(size);
    pages.map(move |page| places.start.max(page * size)..places.end.min((page + 1) * size))
}

//! The search index: for each attribute of each event, the positions where it occurs. A search checks only
//! the positions of its rarest condition instead of all transactions.
//!
//! Terms are stored as hashes. A collision only causes additional positions to be checked.

use std::hash::Hasher;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use fnv::FnvHasher;
use imbl::OrdMap;
use mars_codec::event::Event;
use mars_codec::tx::Tx;

use crate::chain::block::Block;

/// A height and a transaction index, or [`OF_BLOCK`] for the block itself.
pub type Place = (u64, u32);

/// Separates key and value. No text contains this byte.
const EQUALS: &[u8] = &[0xff];

/// A term that can be looked up.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Term(pub(super) u64);

impl Term {
    /// An attribute with this composite key exists.
    pub fn key(key: &str) -> Self {
        Self::of(&[key.as_bytes()])
    }

    /// An attribute with this composite key has this value.
    pub fn equal(key: &str, value: &str) -> Self {
        Self::of(&[key.as_bytes(), EQUALS, value.as_bytes()])
    }

    /// The transaction with this hash.
    pub fn tx(hash: &[u8; 32]) -> Self {
        Self::of(&[b"tx.hash", hash])
    }

    /// The block with this hash.
    pub fn block(hash: &[u8]) -> Self {
        Self::of(&[b"block.hash", hash])
    }

    /// The hashes are stored on disk, so they must be the same in every build.
    fn of(parts: &[&[u8]]) -> Self {
        parts.iter().fold(Self(FnvHasher::default().finish()), |term, part| term.followed_by(part))
    }

    /// Continues the hash, so that a prefix of several terms is hashed once.
    fn followed_by(self, bytes: &[u8]) -> Self {
        let mut hasher = FnvHasher::with_key(self.0);
        hasher.write(bytes);
        Self(hasher.finish())
    }
}

/// A term and a place where it occurs.
pub type Posting = (Term, Place);

/// The index for events of a block outside of its transactions.
pub const OF_BLOCK: u32 = u32::MAX;

/// Passes all terms of `events` to `note`, possibly several times.
fn terms(events: &[Event], mut note: impl FnMut(Term)) {
    for event in events.iter().filter(|event| !event.kind.is_empty()) {
        let kind = Term::of(&[event.kind.as_bytes(), b"."]);
        for attribute in event.attributes.iter().filter(|attribute| !attribute.key.is_empty()) {
            let key = kind.followed_by(attribute.key.as_bytes());
            note(key);
            let mut term = key.followed_by(EQUALS);
            // A search for `x` finds `x/y`.
            for byte in attribute.value.bytes() {
                if byte == b'/' {
                    note(term);
                }
                term = term.followed_by(&[byte]);
            }
            note(term);
        }
    }
}

/// Passes all postings of `block` and its transactions to `note`.
pub fn note_block(block: &Block, mut note: impl FnMut(Posting)) {
    let height = block.height();
    note((Term::block(block.id.hash.as_bytes()), (height, OF_BLOCK)));
    terms(&block.events, |term| note((term, (height, OF_BLOCK))));
    for ((index, bytes), result) in (0..).zip(&block.txs).zip(&block.results) {
        note((Term::tx(&Tx::hash(bytes)), (height, index)));
        terms(&result.events, |term| note((term, (height, index))));
    }
}

/// About how many postings `block` has.
pub(super) fn postings_hint(block: &Block) -> usize {
    let of = |events: &[Event]| 2 + events.iter().map(|event| 2 * event.attributes.len() + 1).sum::<usize>();
    of(&block.events) + block.results.iter().map(|result| of(&result.events)).sum::<usize>()
}

/// The number of blocks whose postings are merged into a run.
const RUN: usize = 256;
/// Maximum number of transactions in merged runs. Merging runs of large blocks takes long and has little
/// benefit.
const MAX_JOINED_TXS: usize = 1_000;

/// The sorted postings of consecutive blocks. They are computed on first use, so that the writer does not
/// wait for them.
#[derive(Debug)]
pub struct Run {
    txs: usize,
    postings: OnceLock<Box<[Posting]>>,
    /// The source from which they are computed.
    source: Mutex<Source>,
}

#[derive(Debug, Default)]
enum Source {
    Block(Arc<Block>),
    Runs(Vec<Arc<Run>>),
    #[default]
    Used,
}

impl Run {
    fn new(txs: usize, source: Source) -> Arc<Self> {
        Arc::new(Self { txs, postings: OnceLock::new(), source: Mutex::new(source) })
    }

    fn sorted(txs: usize, mut postings: Vec<Posting>) -> Arc<Self> {
        postings.sort_unstable();
        postings.dedup();
        Arc::new(Self { txs, postings: OnceLock::from(Box::from(postings)), source: Mutex::default() })
    }

    /// The postings, in order.
    pub fn postings(&self) -> &[Posting] {
        self.postings.get_or_init(|| {
            let source = std::mem::take(&mut *self.source.lock().unwrap_or_else(PoisonError::into_inner));
            let mut postings = Vec::new();
            match source {
                Source::Block(block) => {
                    postings.reserve_exact(postings_hint(&block));
                    note_block(&block, |posting| postings.push(posting));
                    // Its transactions are already in order, so only the block's own events can be out of place.
                    postings.sort_by_key(|(term, (_, index))| (*term, *index == OF_BLOCK));
                }
                Source::Runs(runs) => {
                    runs.iter().for_each(|run| postings.extend_from_slice(run.postings()));
                    // Fast for runs that are already sorted.
                    postings.sort();
                }
                Source::Used => {}
            }
            postings.dedup();
            postings.into()
        })
    }
}

/// The search index. Clones share its contents.
///
/// Each of the latest blocks has its own run. When there are enough, they are merged, so that a search reads
/// only few runs.
#[derive(Debug, Clone, Default)]
pub struct Postings {
    /// The runs by their highest height.
    runs: OrdMap<u64, Arc<Run>>,
    /// The number of latest runs that contain a single block.
    single: usize,
}

impl Postings {
    /// Adds the block at `height`, which must be higher than all previous ones. `events` has the events for
    /// each index.
    pub fn insert<'a>(&mut self, height: u64, events: impl IntoIterator<Item = &'a [Event]>) {
        let (mut postings, mut count) = (Vec::new(), 0);
        for (index, events) in (0..).zip(events) {
            terms(events, |term| postings.push((term, (height, index))));
            count += 1;
        }
        self.push(height, Run::sorted(count, postings));
    }

    /// Adds `block`, which must be higher than all previous ones. Its postings are computed later.
    pub fn note(&mut self, block: &Arc<Block>) -> Arc<Run> {
        let run = Run::new(block.txs.len(), Source::Block(block.clone()));
        self.push(block.height(), run.clone());
        run
    }

    fn push(&mut self, height: u64, run: Arc<Run>) {
        self.runs.insert(height, run);
        self.single += 1;
        if self.single == RUN {
            self.single = 0;
            let newest: Vec<(u64, Arc<Run>)> =
                self.runs.iter().rev().take(RUN).map(|(height, run)| (*height, run.clone())).collect();
            let txs = newest.iter().map(|(_, run)| run.txs).sum();
            if txs <= MAX_JOINED_TXS {
                newest.iter().for_each(|(height, _)| drop(self.runs.remove(height)));
                let runs = newest.into_iter().map(|(_, run)| run).collect();
                self.runs.insert(height, Run::new(txs, Source::Runs(runs)));
            }
        }
    }

    /// Removes runs that only contain blocks below `lowest`. A few older positions may remain.
    pub fn forget_below(&mut self, lowest: u64) {
        while let Some((height, _)) = self.runs.get_min().filter(|(height, _)| *height < lowest) {
            let height = *height;
            self.runs.remove(&height);
            self.single = self.single.min(self.runs.len());
        }
    }

    /// The positions of the rarest of `terms` at `heights`, in order. `None` if there are no terms.
    pub fn rarest(&self, terms: &[Term], heights: &RangeInclusive<u64>) -> Option<Vec<Place>> {
        let runs = || self.runs.range(*heights.start()..).map(|(_, run)| run.postings());
        let found = |run: &[Posting], term: Term| {
            let begin = run.partition_point(|posting| *posting < (term, (*heights.start(), 0)));
            let end = run.partition_point(|posting| *posting <= (term, (*heights.end(), u32::MAX)));
            begin..end
        };
        let rarest =
            terms.iter().min_by_key(|term| runs().map(|run| found(run, **term).len()).sum::<usize>())?;
        let postings = runs().flat_map(|run| run.get(found(run, *rarest)).unwrap_or_default());
        Some(postings.map(|(_, place)| *place).collect())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::{Just, Strategy, prop_assert, prop_oneof, proptest};

    use super::*;
    use crate::chain::index::Query;

    #[test]
    fn searches_use_the_rarest_term_and_skip_removed_blocks() {
        let send = |from: &str| {
            vec![Event::new("transfer").with("sender", from), Event::new("wasm-a.b").with("c", "1")]
        };
        let mut postings = Postings::default();
        let (minters, traders) = (send("minter"), send("trader"));
        for height in 1..=9 {
            let events = [&minters[..], &traders[..]];
            postings.insert(height, events.into_iter().take(if height == 5 { 2 } else { 1 }));
        }
        let find = |postings: &Postings, terms: &[Term], heights: RangeInclusive<u64>| {
            postings.rarest(terms, &heights)
        };
        let (minter, trader) =
            (Term::equal("transfer.sender", "minter"), Term::equal("transfer.sender", "trader"));
        assert_eq!(find(&postings, &[minter, trader], 1..=9), Some(vec![(5, 1)]));
        assert_eq!(find(&postings, &[minter, trader], 6..=9), Some(vec![]));
        assert_eq!(find(&postings, &[minter], 3..=4), Some(vec![(3, 0), (4, 0)]));
        assert_eq!(find(&postings, &[], 1..=9), None);
        for key in ["wasm-a.b.c", "transfer.sender"] {
            assert_eq!(find(&postings, &[Term::key(key)], 5..=5), Some(vec![(5, 0), (5, 1)]), "{key}");
        }
        assert_eq!(find(&postings, &[Term::key("transfer")], 1..=9), Some(vec![]));
        postings.forget_below(8);
        assert_eq!(find(&postings, &[minter], 1..=9), Some(vec![(8, 0), (9, 0)]));
        postings.forget_below(10);
        assert_eq!((find(&postings, &[minter], 1..=9), postings.runs.is_empty()), (Some(vec![]), true));
    }

    #[test]
    fn merged_runs_keep_their_postings() {
        let mut postings = Postings::default();
        let (even, odd) = ([Event::new("a").with("b", "even")], [Event::new("a").with("b", "odd")]);
        for height in 1..=1_000 {
            postings.insert(height, [if height % 2 == 0 { &even[..] } else { &odd[..] }]);
        }
        assert_eq!((postings.runs.len(), postings.single), (3 + 232, 232));
        let find =
            |postings: &Postings, heights| postings.rarest(&[Term::equal("a.b", "even")], &heights).unwrap();
        let expected = |heights: RangeInclusive<u64>| -> Vec<Place> {
            heights.filter(|height| height % 2 == 0).map(|height| (height, 0)).collect()
        };
        assert_eq!(find(&postings, 1..=1_000), expected(1..=1_000));
        assert_eq!(find(&postings, 255..=600), expected(255..=600));
        assert_eq!(find(&postings, 900..=5_000), expected(900..=1_000));
        // A run remains as long as one of its blocks is stored.
        postings.forget_below(300);
        assert_eq!(find(&postings, 1..=1_000), expected(257..=1_000));
        postings.forget_below(999);
        assert_eq!((find(&postings, 1..=1_000), postings.single), (vec![(1_000, 0)], 2));
        for height in 1_001..=2_000 {
            postings.insert(height, [&even[..]]);
        }
        assert_eq!(find(&postings, 1_000..=2_000).len(), 1_001);
    }

    fn word() -> impl Strategy<Value = String> {
        proptest::string::string_regex("[ab]{0,2}([.][ab]{0,2})?").unwrap()
    }

    /// A valid event type for a query.
    fn key() -> impl Strategy<Value = String> {
        proptest::string::string_regex("[ab]{1,2}([.][ab]{0,2})?").unwrap()
    }

    proptest! {
        /// All transactions that match a query are among the positions that are checked.
        #[test]
        fn searches_miss_nothing(
            blocks in proptest::collection::vec(proptest::collection::vec((word(), word(), "[0-2]?(/[0-2])?"), 0..4), 1..6),
            conditions in proptest::collection::vec(
                (key(), word(), prop_oneof![Just("EXISTS"), Just("= '1'"), Just("= 1"), Just(">= 1"), Just("CONTAINS '1'")]),
                1..3,
            ),
        ) {
            let text: Vec<String> =
                conditions.iter().map(|(kind, name, test)| format!("{kind}.{name} {test}")).collect();
            let query = Query::parse(&text.join(" AND ")).unwrap();
            let mut postings = Postings::default();
            let mut expected = Vec::new();
            for (height, attributes) in (1..).zip(blocks) {
                let events: Vec<Event> = attributes
                    .into_iter()
                    .map(|(kind, name, value)| Event::new(kind).with(name, value))
                    .collect();
                postings.insert(height, [&events[..]]);
                if query.for_txs().matches(height, &events) {
                    expected.push((height, 0));
                }
            }
            let found = postings.rarest(&query.terms(), &(1..=9)).unwrap();
            prop_assert!(expected.iter().all(|place| found.contains(place)), "{text:?}: {expected:?} {found:?}");
        }
    }
}

//! The archive: older blocks that are only stored on disk, and an index of their events.
//!
//! When a chain is reverted, it may get other blocks at the same heights, while a snapshot still refers to
//! the previous ones. So blocks are stored in branches, and each version of the chain knows the branch of
//! each height. The index contains the blocks of all branches.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use imbl::OrdMap;
use mars_exec::context::Time;
use redb::{
    Database, ReadTransaction, ReadableDatabase, ReadableTable, Table, TableDefinition, TableError,
    WriteTransaction,
};

use super::PendingBlock;
use super::compression::decompress;
use super::disk::{FACTS, set_fact, unreadable};
use super::records::{count_txs, decode_block, decode_time};
use crate::chain::block::Block;
use crate::chain::postings::{Place, Posting, Term, note_block};

/// A branch and a height. The block with a given key never changes.
type BlockKey = (u32, u64);
const ARCHIVE: TableDefinition<'_, BlockKey, &[u8]> = TableDefinition::new("archive");
/// The number of transactions of a block. Empty blocks are omitted.
const TXS: TableDefinition<'_, BlockKey, u32> = TableDefinition::new("archive_txs");
/// The run, and the first posting in the value: its term, height and transaction index.
type PlacesKey = (u64, u64, u64, u32);
/// Sorted runs of postings, split into pieces.
const PLACES: TableDefinition<'_, PlacesKey, &[u8]> = TableDefinition::new("places");
/// The first height of each branch of the current chain.
const BRANCHES: &str = "branches";
/// The height up to which all blocks are indexed.
const INDEXED: &str = "indexed";

/// A run is written after this many postings or blocks. Larger runs make searches faster, because a search
/// reads every run. Blocks must be in a run before they are removed from memory.
const RUN_POSTINGS: usize = 65_536;
const RUN_BLOCKS: u64 = if cfg!(test) { 6 } else { 1_024 };
/// A run is merged with the previous one if they have at most this many postings together.
const MERGED_POSTINGS: usize = 32_768;
const PIECE: usize = 200;
const POSTING_BYTES: usize = 20;

fn encode(postings: &[Posting]) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(postings.len() * POSTING_BYTES);
    for (term, (height, index)) in postings {
        bytes.extend(term.0.to_be_bytes());
        bytes.extend(height.to_be_bytes());
        bytes.extend(index.to_be_bytes());
    }
    bytes
}

fn decode(bytes: &[u8]) -> impl Iterator<Item = Posting> {
    let (postings, _) = bytes.as_chunks::<POSTING_BYTES>();
    postings.iter().map(|[t0, t1, t2, t3, t4, t5, t6, t7, h0, h1, h2, h3, h4, h5, h6, h7, index @ ..]| {
        let term = Term(u64::from_be_bytes([*t0, *t1, *t2, *t3, *t4, *t5, *t6, *t7]));
        let height = u64::from_be_bytes([*h0, *h1, *h2, *h3, *h4, *h5, *h6, *h7]);
        (term, (height, u32::from_be_bytes(*index)))
    })
}

/// The archived blocks of one version of the chain. Cloning is cheap. After the chain is closed, nothing is
/// found.
#[derive(Debug, Clone, Default)]
pub struct Archive {
    database: Weak<Database>,
    /// The branches by their first height.
    branches: OrdMap<u64, u32>,
    /// Clients often ask for the transactions of a block one by one, which would decode it for each.
    last_read: Arc<Mutex<Option<CachedBlock>>>,
}

#[derive(Debug, Clone)]
struct CachedBlock {
    key: BlockKey,
    block: Arc<Block>,
}

impl Archive {
    /// The lowest archived height, if there is one.
    pub fn lowest(&self) -> Option<u64> {
        self.branches.get_min().map(|(height, _)| *height)
    }

    /// Whether both have the same branches.
    pub fn is_same(&self, other: &Self) -> bool {
        self.branches.ptr_eq(&other.branches)
    }

    /// Runs a read transaction. Errors are logged and give `None`.
    fn read<T>(&self, read: impl FnOnce(&ReadTransaction) -> Result<T, redb::Error>) -> Option<T> {
        let database = self.database.upgrade()?;
        let found =
            database.begin_read().map_err(redb::Error::from).and_then(|transaction| read(&transaction));
        found.inspect_err(|error| tracing::error!(%error, "cannot read archived blocks")).ok()
    }

    /// The block at `height`.
    pub fn block(&self, height: u64) -> Option<Arc<Block>> {
        let key = self.key(height)?;
        let last_read = || self.last_read.lock().unwrap_or_else(PoisonError::into_inner);
        self.read(|transaction| {
            let cached = last_read().clone();
            if let Some(cached) = cached.filter(|cached| cached.key == key) {
                return Ok(Some(cached.block));
            }
            let block = read_block(transaction, key, decode_block)?.map(Arc::new);
            *last_read() = block.clone().map(|block| CachedBlock { key, block });
            Ok(block)
        })?
    }

    /// The time of the block at `height`.
    pub(super) fn time(&self, height: u64) -> Option<Time> {
        let key = self.key(height)?;
        self.read(|transaction| read_block(transaction, key, decode_time))?
    }

    fn key(&self, height: u64) -> Option<BlockKey> {
        self.branches.get_prev(&height).map(|(_, branch)| (*branch, height))
    }

    /// The positions of all transactions at `heights`, in order.
    pub fn txs(&self, heights: &RangeInclusive<u64>) -> Vec<Place> {
        let found = self.read(|transaction| {
            let table = transaction.open_table(TXS)?;
            let mut places = Vec::new();
            for (first, branch) in &self.branches {
                let next = self.branches.get_next(&first.saturating_add(1));
                let last = next.map_or(u64::MAX, |(next, _)| next.saturating_sub(1));
                let (first, last) = (*heights.start().max(first), *heights.end().min(&last));
                if first > last {
                    continue;
                }
                for entry in table.range((*branch, first)..=(*branch, last))? {
                    let (key, count) = entry?;
                    places.extend((0..count.value()).map(|index| (key.value().1, index)));
                }
            }
            Ok(places)
        });
        found.unwrap_or_default()
    }

    /// The positions of the rarest of `terms` at `heights`, in order. Some may be false positives. Empty if
    /// there are no terms.
    pub fn rarest(&self, terms: &[Term], heights: &RangeInclusive<u64>) -> Vec<Place> {
        if self.branches.is_empty() || heights.is_empty() {
            return Vec::new();
        }
        let found = self.read(|transaction| {
            let table = match transaction.open_table(PLACES) {
                Err(TableError::TableDoesNotExist(_)) => return Ok(Vec::new()),
                table => table?,
            };
            let mut rarest: Option<Vec<Place>> = None;
            for term in terms {
                let limit = rarest.as_ref().map_or(usize::MAX, Vec::len);
                if let Some(places) = places(&table, *term, heights, limit)? {
                    rarest = Some(places);
                }
            }
            Ok(rarest.unwrap_or_default())
        });
        let mut places = found.unwrap_or_default();
        places.sort_unstable();
        places.dedup();
        places
    }
}

/// Reads a block, or the part of it that `decode` returns.
fn read_block<T>(
    transaction: &ReadTransaction,
    key @ (_, height): BlockKey,
    decode: fn(&[u8]) -> Result<T, String>,
) -> Result<Option<T>, redb::Error> {
    let bytes = transaction.open_table(ARCHIVE)?.get(key)?;
    let decoded = bytes.map(|bytes| decode(&decompress(bytes.value())?)).transpose();
    decoded.map_err(|error| unreadable(&format!("block {height}"), error))
}

/// The positions of `term` at `heights`. `None` if there are `limit` or more.
fn places(
    table: &impl ReadableTable<PlacesKey, &'static [u8]>,
    term: Term,
    heights: &RangeInclusive<u64>,
    limit: usize,
) -> Result<Option<Vec<Place>>, redb::Error> {
    let mut found = Vec::new();
    let mut run = 0;
    while let Some(entry) = table.range((run, 0, 0, 0)..)?.next() {
        run = entry?.0.value().0;
        let first = (run, term.0, *heights.start(), 0);
        let last = (run, term.0, *heights.end(), u32::MAX);
        // The previous piece may end with matching postings.
        let before = table.range((run, 0, 0, 0)..=first)?.next_back().transpose()?;
        let from = before.map_or(first, |(key, _)| key.value());
        for entry in table.range(from..=last)? {
            let (_, piece) = entry?;
            let here = decode(piece.value())
                .filter(|(other, (height, _))| *other == term && heights.contains(height));
            found.extend(here.map(|(_, place)| place));
            if found.len() >= limit {
                return Ok(None);
            }
        }
        run += 1;
    }
    Ok(Some(found))
}

/// The tables of archived blocks.
pub(super) struct Tables<'a> {
    blocks: Table<'a, BlockKey, &'static [u8]>,
    txs: Table<'a, BlockKey, u32>,
}

/// Writes the archive, and collects postings for the next run.
#[derive(Debug, Default)]
pub(super) struct ArchiveWriter {
    archive: Archive,
    /// The highest block of each branch.
    ends: BTreeMap<u32, u64>,
    gathered: Vec<Posting>,
    gathered_blocks: u64,
    /// The latest block whose postings were collected.
    gathered_to: u64,
    /// The latest block whose postings were written.
    indexed: u64,
    /// The last run and its length, if this process wrote it.
    last_run: Option<(u64, usize)>,
}

fn encode_branches(branches: &OrdMap<u64, u32>) -> Vec<u8> {
    branches
        .iter()
        .flat_map(|(height, branch)| [&height.to_be_bytes()[..], &branch.to_be_bytes()].concat())
        .collect()
}

fn decode_branches(bytes: &[u8]) -> OrdMap<u64, u32> {
    let (entries, _) = bytes.as_chunks::<12>();
    let entry = |[h0, h1, h2, h3, h4, h5, h6, h7, branch @ ..]: &[u8; 12]| {
        (u64::from_be_bytes([*h0, *h1, *h2, *h3, *h4, *h5, *h6, *h7]), u32::from_be_bytes(*branch))
    };
    entries.iter().map(entry).collect()
}

impl ArchiveWriter {
    /// Opens the archive in `database`.
    pub fn open(database: &Arc<Database>) -> Result<Self, redb::Error> {
        let mut archive_writer = Self::default();
        archive_writer.archive.database = Arc::downgrade(database);
        let transaction = database.begin_read()?;
        let table = match transaction.open_table(ARCHIVE) {
            Err(TableError::TableDoesNotExist(_)) => return Ok(archive_writer),
            table => table?,
        };
        let facts = transaction.open_table(FACTS)?;
        if let Some(branches) = facts.get(BRANCHES)? {
            archive_writer.archive.branches = decode_branches(branches.value());
        }
        if let Some(indexed) = facts.get(INDEXED)? {
            archive_writer.indexed = indexed.value().try_into().map(u64::from_be_bytes).unwrap_or_default();
            archive_writer.gathered_to = archive_writer.indexed;
        }
        let mut branch = table.last()?.map(|(key, _)| key.value().0);
        while let Some(known) = branch {
            if let Some(entry) = table.range((known, 0)..=(known, u64::MAX))?.next_back() {
                archive_writer.ends.insert(known, entry?.0.value().1);
            }
            branch = known.checked_sub(1);
        }
        Ok(archive_writer)
    }

    pub fn archive(&self) -> &Archive {
        &self.archive
    }

    /// Whether the archive has no blocks in any branch.
    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }

    /// The blocks that no version of the chain refers to after it is opened with `lowest` as its lowest block
    /// in memory.
    pub fn forgotten(&self, lowest: u64) -> Vec<RangeInclusive<BlockKey>> {
        let mut forgotten = Vec::new();
        for (branch, end) in &self.ends {
            let first =
                self.archive.branches.iter().find(|(_, known)| *known == branch).map(|(height, _)| *height);
            let Some(first) = first else {
                forgotten.push((*branch, 0)..=(*branch, u64::MAX));
                continue;
            };
            let next = self.archive.branches.get_next(&(first + 1)).map_or(lowest, |(height, _)| *height);
            if *end >= next {
                forgotten.push((*branch, next)..=(*branch, u64::MAX));
            }
        }
        forgotten
    }

    /// Removes the blocks returned by [`ArchiveWriter::forgotten`].
    pub fn forget(
        &mut self,
        transaction: &WriteTransaction,
        forgotten: &[RangeInclusive<BlockKey>],
    ) -> Result<(), redb::Error> {
        let mut tables = Self::tables(transaction)?;
        for range in forgotten {
            tables.blocks.retain_in(range.clone(), |_, _| false)?;
            tables.txs.retain_in(range.clone(), |_, _| false)?;
            let (branch, next) = *range.start();
            match next.checked_sub(1) {
                Some(end) => self.ends.insert(branch, end),
                None => self.ends.remove(&branch),
            };
        }
        Ok(())
    }

    /// Deletes the archive, because from now on only the latest blocks are stored.
    pub fn clear(&mut self, transaction: &WriteTransaction) -> Result<(), redb::Error> {
        (self.gathered, self.gathered_blocks, self.last_run) = (Vec::new(), 0, None);
        if self.ends.is_empty() && self.indexed == 0 {
            return Ok(());
        }
        transaction.delete_table(ARCHIVE)?;
        transaction.delete_table(TXS)?;
        transaction.delete_table(PLACES)?;
        self.ends.clear();
        self.indexed = 0;
        set_fact(transaction, INDEXED, &[0; 8])?;
        self.go_to(transaction, &Archive::default())
    }

    /// Continues from a version of the chain whose archived blocks are those of `archive`.
    pub fn go_to(&mut self, transaction: &WriteTransaction, archive: &Archive) -> Result<(), redb::Error> {
        self.archive.branches = archive.branches.clone();
        set_fact(transaction, BRANCHES, &encode_branches(&self.archive.branches))
    }

    /// Adds the block at `height`, which is no longer in memory.
    pub fn add(
        &mut self,
        transaction: &WriteTransaction,
        tables: &mut Tables<'_>,
        height: u64,
        block: &[u8],
    ) -> Result<(), redb::Error> {
        let newest = self.archive.branches.get_max().map(|(_, branch)| *branch);
        let mut branch = newest.unwrap_or_default();
        if self.ends.get(&branch).is_some_and(|end| *end >= height) {
            let known = tables.blocks.get((branch, height))?.map(|known| known.value() == block);
            if known != Some(true) {
                // Another version of the chain has a different block here, so start a new branch.
                branch = self.ends.last_key_value().map_or(0, |(last, _)| last.saturating_add(1));
            }
        }
        if newest != Some(branch) {
            self.archive.branches.insert(height, branch);
            set_fact(transaction, BRANCHES, &encode_branches(&self.archive.branches))?;
        }
        if self.ends.get(&branch).is_none_or(|end| *end < height) {
            tables.blocks.insert((branch, height), block)?;
            let count = decompress(block)
                .and_then(|record| count_txs(&record))
                .map_err(|error| unreadable(&format!("block {height}"), error))?;
            if count > 0 {
                tables.txs.insert((branch, height), count)?;
            }
            self.ends.insert(branch, height);
        }
        Ok(())
    }

    /// Opens the tables for [`ArchiveWriter::add`].
    pub fn tables(transaction: &WriteTransaction) -> Result<Tables<'_>, redb::Error> {
        Ok(Tables { blocks: transaction.open_table(ARCHIVE)?, txs: transaction.open_table(TXS)? })
    }

    /// Collects the postings of `block`.
    pub fn gather(&mut self, block: &Block) {
        note_block(block, |posting| self.gathered.push(posting));
        self.gathered_blocks += 1;
        self.gathered_to = block.height();
    }

    /// Collects the postings of a block.
    pub fn gather_run(&mut self, postings: &[Posting]) {
        // There is always a posting for the block's hash.
        let Some((_, (height, _))) = postings.first() else { return };
        self.gathered.extend_from_slice(postings);
        self.gathered_blocks += 1;
        self.gathered_to = *height;
    }

    /// Collects the postings of `block` unless it is already indexed.
    pub fn gather_unindexed(&mut self, block: &Block) {
        if block.height() > self.indexed {
            self.gather(block);
        }
    }

    /// Marks the blocks from `height` on as changed. Their postings must be collected again.
    pub fn changed_from(&mut self, transaction: &WriteTransaction, height: u64) -> Result<(), redb::Error> {
        self.gathered_to = self.gathered_to.min(height.saturating_sub(1));
        if height <= self.indexed {
            self.indexed = height.saturating_sub(1);
            set_fact(transaction, INDEXED, &self.indexed.to_be_bytes())?;
        }
        Ok(())
    }

    /// Writes the collected postings if there are many, or if some are of blocks below `lowest`, which are
    /// only in the archive. `blocks` are the latest ones, whose postings may not have been collected yet.
    pub fn index(
        &mut self,
        transaction: &WriteTransaction,
        blocks: &[PendingBlock],
        lowest: u64,
    ) -> Result<(), redb::Error> {
        for PendingBlock { block, .. } in blocks.iter().take_while(|made| made.block.height() < lowest) {
            if block.height() > self.gathered_to {
                self.gather(block);
            }
        }
        let is_much = self.gathered.len() >= RUN_POSTINGS || self.gathered_blocks >= RUN_BLOCKS;
        if !is_much && lowest <= self.indexed.saturating_add(1) {
            return Ok(());
        }
        let mut table = transaction.open_table(PLACES)?;
        let next = table.last()?.map_or(0, |(key, _)| key.value().0 + 1);
        let is_small = |length: &usize| length + self.gathered.len() <= MERGED_POSTINGS;
        let run = match self.last_run.filter(|(_, length)| is_small(length)) {
            Some((run, _)) => {
                for entry in table.range((run, 0, 0, 0)..)? {
                    self.gathered.extend(decode(entry?.1.value()));
                }
                table.retain_in((run, 0, 0, 0).., |_, _| false)?;
                run
            }
            None => next,
        };
        // Merges the runs of the blocks, which are already sorted.
        self.gathered.sort();
        self.gathered.dedup();
        for piece in self.gathered.chunks(PIECE) {
            let Some((term, (height, index))) = piece.first() else { continue };
            table.insert((run, term.0, *height, *index), encode(piece).as_slice())?;
        }
        self.last_run = Some((run, self.gathered.len()));
        self.gathered.clear();
        self.gathered_blocks = 0;
        self.indexed = self.gathered_to;
        set_fact(transaction, INDEXED, &self.indexed.to_be_bytes())
    }
}

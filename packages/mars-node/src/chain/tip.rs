//! A version of the chain: its state, its blocks and their indexes.

use std::ops::RangeInclusive;
use std::sync::Arc;

use imbl::OrdMap;
use mars_codec::error::{Error, Result};
use mars_codec::tx::Tx;
use mars_exec::app::{App, TxResult};
use mars_exec::context::{BlockInfo, GasPrice, Mode, Time};
use mars_exec::gas::GasMeter;
use mars_exec::genesis::Genesis;
use mars_exec::overrides::Overrides;
use mars_exec::store::{Change, State, Working};
use sha2::{Digest, Sha256};

use super::{ChainError, Retention, block_time};
use crate::chain::backend::{Archive, BackendError, Stored};
use crate::chain::block::Block;
use crate::chain::index::Search;
use crate::chain::postings::{OF_BLOCK, Place, Postings, Run, Term};
use crate::chain::reader::Included;

pub(super) fn invalid_genesis(error: Error) -> ChainError {
    ChainError::Genesis(error.to_string())
}

/// The genesis with derived values.
pub(super) struct Origin {
    pub(super) genesis: Arc<Genesis>,
    /// In the form stored by the backend.
    pub(super) json: String,
    pub(super) prices: Arc<[GasPrice]>,
}

impl Origin {
    pub(super) fn new(genesis: Genesis) -> Result<Self, ChainError> {
        let prices = genesis.gas_prices().map_err(invalid_genesis)?.into();
        let json = serde_json::to_string(&genesis).map_err(|error| ChainError::Genesis(error.to_string()))?;
        Ok(Self { genesis: Arc::new(genesis), json, prices })
    }

    /// The values that must not change, because clients sign or store them.
    pub(super) fn identity(&self) -> String {
        let Genesis { chain_id, prefix, bond_denom, .. } = &*self.genesis;
        format!("{chain_id} ({prefix}1…, {bond_denom})")
    }
}

/// The hash of a transaction as numbers, which compare faster than bytes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TxKey([u64; 4]);

impl TxKey {
    fn new(hash: &[u8; 32]) -> Self {
        let (words, _) = hash.as_chunks();
        Self(std::array::from_fn(|index| words.get(index).copied().map_or(0, u64::from_ne_bytes)))
    }
}

/// An immutable version of the chain. Clones share all data.
#[derive(Clone)]
pub struct Tip {
    pub(super) origin: Arc<Origin>,
    pub(super) height: u64,
    pub(super) time: Time,
    pub(super) app_hash: Vec<u8>,
    pub(super) state: State,
    pub(super) states: OrdMap<u64, (Time, State)>,
    /// The latest blocks.
    pub(super) blocks: OrdMap<u64, Arc<Block>>,
    /// The older blocks.
    pub(super) archive: Archive,
    /// Heights of blocks by the hash of their header.
    pub(super) hashes: OrdMap<[u8; 32], u64>,
    /// Height and index of transactions by hash.
    pub(super) txs: OrdMap<TxKey, Place>,
    /// The blocks with transactions: the memory that each takes, by height.
    pub(super) filled: OrdMap<u64, usize>,
    /// The memory that all of them take.
    pub(super) memory: usize,
    /// The search index.
    pub(super) events: Postings,
}

pub(super) fn first_tip(app: &Arc<App>, origin: Arc<Origin>) -> Result<Tip> {
    let genesis = origin.genesis.clone();
    let working = Working::new(State::default());
    let info = Arc::new(BlockInfo::new(0, Time(genesis.time), None));
    let ctx = app.context(working.clone(), info, Mode::Finalize, origin.prices.clone());
    genesis.write(&ctx)?;
    let (state, changes) = working.settle();
    Ok(Tip::without_blocks(origin, state, next_app_hash(&[], &changes)))
}

pub(super) fn restore(stored: Stored, origin: Arc<Origin>, retention: Retention) -> Result<Tip, ChainError> {
    let mut tip = Tip::without_blocks(origin, stored.state.clone(), Vec::new());
    for block in stored.blocks.values() {
        if tip.height > 0 && block.height() != tip.height.saturating_add(1) {
            return Err(ChainError::Backend(BackendError(format!(
                "block {} follows block {}",
                block.height(),
                tip.height
            ))));
        }
        tip.push(block, stored.state.clone(), retention);
    }
    tip.app_hash = stored.app_hash;
    tip.states = stored.states;
    tip.limit_states(retention);
    Ok(tip)
}

/// The hash of a state, computed from the previous hash and all changes.
pub(super) fn next_app_hash(previous: &[u8], changes: &[Change]) -> Vec<u8> {
    let mut hasher = Sha256::new();
    let length = |hasher: &mut Sha256, bytes: &[u8]| {
        hasher.update(u64::try_from(bytes.len()).unwrap_or(u64::MAX).to_be_bytes());
        hasher.update(bytes);
    };
    length(&mut hasher, previous);
    for (key, value) in changes {
        length(&mut hasher, key);
        match value {
            Some(value) => {
                hasher.update([1]);
                length(&mut hasher, value);
            }
            None => hasher.update([0]),
        }
    }
    hasher.finalize().to_vec()
}

impl Tip {
    fn without_blocks(origin: Arc<Origin>, state: State, app_hash: Vec<u8>) -> Self {
        Self {
            height: 0,
            time: Time(origin.genesis.time),
            origin,
            app_hash,
            state,
            states: OrdMap::new(),
            blocks: OrdMap::new(),
            archive: Archive::default(),
            hashes: OrdMap::new(),
            txs: OrdMap::new(),
            filled: OrdMap::new(),
            memory: 0,
            events: Postings::default(),
        }
    }

    /// Adds `block`, with the state after it. Returns its postings, which must be added to the backend's
    /// index.
    pub(super) fn push(&mut self, block: &Arc<Block>, state: State, retention: Retention) -> Arc<Run> {
        let height = block.height();
        self.height = height;
        self.time = block_time(block);
        self.app_hash.clone_from(&block.app_hash);
        self.states.insert(height, (self.time, state.clone()));
        self.state = state;
        self.blocks.insert(height, block.clone());
        if let Ok(hash) = block.id.hash.as_bytes().try_into() {
            self.hashes.insert(hash, height);
        }
        for ((index, bytes), result) in (0_u32..).zip(&block.txs).zip(&block.results) {
            let hash = TxKey::new(&Tx::hash(bytes));
            // The same transaction may be included again after it failed. The successful one counts.
            if result.is_ok() || !self.txs.get(&hash).is_some_and(|place| self.succeeded(*place)) {
                self.txs.insert(hash, (height, index));
            }
        }
        if !block.txs.is_empty() {
            let memory = block.memory();
            self.filled.insert(height, memory);
            self.memory += memory;
        }
        let run = self.events.note(block);
        self.limit_states(retention);
        let lowest = retention.lowest_in_memory(height);
        self.evict_while(|_, oldest| oldest < lowest);
        run
    }

    /// Removes the oldest blocks from memory until the rest takes at most `limit` bytes. The latest block
    /// always stays.
    pub(super) fn limit_memory(&mut self, limit: usize) {
        self.evict_while(|tip, oldest| tip.memory > limit && oldest < tip.height);
    }

    fn succeeded(&self, (height, index): Place) -> bool {
        let result =
            |block: &Arc<Block>| block.results.get(usize::try_from(index).ok()?).map(TxResult::is_ok);
        self.blocks.get(&height).and_then(result).unwrap_or_default()
    }

    /// The lowest stored height. 0 before the first block.
    pub(super) fn lowest(&self) -> u64 {
        self.archive.lowest().or_else(|| self.lowest_in_memory()).unwrap_or_default()
    }

    pub(super) fn lowest_in_memory(&self) -> Option<u64> {
        self.blocks.get_min().map(|(height, _)| *height)
    }

    /// The block at `height`.
    pub(super) fn block(&self, height: u64) -> Option<Arc<Block>> {
        let is_older = self.lowest_in_memory().is_some_and(|lowest| height < lowest);
        if is_older { self.archive.block(height) } else { self.blocks.get(&height).cloned() }
    }

    /// The part of `heights` that is in the archive.
    fn archived(&self, heights: &RangeInclusive<u64>) -> RangeInclusive<u64> {
        let lowest = self.lowest_in_memory().unwrap_or_default();
        match lowest.checked_sub(1) {
            Some(newest) => *heights.start()..=newest.min(*heights.end()),
            None => RangeInclusive::new(1, 0),
        }
    }

    pub(super) fn find_recent_tx(&self, hash: &[u8; 32]) -> Option<Included> {
        let (height, index) = self.txs.get(&TxKey::new(hash))?;
        Some(Included { block: self.blocks.get(height)?.clone(), index: *index })
    }

    /// The transaction with that hash.
    pub(super) fn find_tx(&self, hash: &[u8; 32]) -> Option<Included> {
        if let Some(found) = self.find_recent_tx(hash) {
            return Some(found);
        }
        let places = self.archive.rarest(&[Term::tx(hash)], &self.archived(&(0..=u64::MAX)));
        let found = places.into_iter().rev().filter(|(_, index)| *index != OF_BLOCK);
        let found =
            found.filter_map(|(height, index)| Some(Included { block: self.archive.block(height)?, index }));
        let found: Vec<Included> = found.filter(|tx| tx.hash() == *hash).collect();
        let succeeded = |tx: &&Included| tx.result().is_some_and(TxResult::is_ok);
        found.iter().find(succeeded).or(found.first()).cloned()
    }

    /// The block with that hash.
    pub(super) fn find_block(&self, hash: &[u8; 32]) -> Option<Arc<Block>> {
        if let Some(height) = self.hashes.get(hash) {
            return self.blocks.get(height).cloned();
        }
        let places = self.archive.rarest(&[Term::block(hash)], &self.archived(&(0..=u64::MAX)));
        let mut found = places.into_iter().filter_map(|(height, _)| self.archive.block(height));
        found.find(|block| block.id.hash.as_bytes() == hash)
    }

    /// The positions of all transactions that `search` may find, in order.
    pub(super) fn places_of_txs(&self, search: &Search<'_>) -> Vec<Place> {
        let (heights, terms) = (search.heights(), search.terms());
        if heights.is_empty() {
            return Vec::new();
        }
        let archived = self.archived(&heights);
        let mut places = if terms.is_empty() {
            self.archive.txs(&archived)
        } else {
            self.archive.rarest(&terms, &archived)
        };
        places.extend(self.events.rarest(&terms, &heights).unwrap_or_else(|| {
            let blocks = self.filled.range(heights).filter_map(|(height, _)| self.blocks.get(height));
            blocks.flat_map(|block| (0..).zip(&block.txs).map(|(index, _)| (block.height(), index))).collect()
        }));
        places.retain(|(_, index)| *index != OF_BLOCK);
        places
    }

    /// The heights of the blocks that `search` may find, in order.
    pub(super) fn heights_of_blocks(&self, search: &Search<'_>) -> Vec<u64> {
        let (heights, terms) = (search.heights(), search.terms());
        if heights.is_empty() {
            return Vec::new();
        }
        if terms.is_empty() {
            return (self.lowest().max(*heights.start())..=self.height.min(*heights.end())).collect();
        }
        let mut places = self.archive.rarest(&terms, &self.archived(&heights));
        places.extend(self.events.rarest(&terms, &heights).unwrap_or_default());
        places.into_iter().filter(|(_, index)| *index == OF_BLOCK).map(|(height, _)| height).collect()
    }

    pub(super) fn limit_states(&mut self, retention: Retention) {
        while self.states.len() > usize::try_from(retention.states.max(1)).unwrap_or(usize::MAX) {
            let Some(oldest) = self.states.get_min().map(|(height, _)| *height) else { break };
            self.states.remove(&oldest);
        }
    }

    /// Removes the oldest block from memory as long as `condition` holds for its height.
    fn evict_while(&mut self, condition: impl Fn(&Self, u64) -> bool) {
        while let Some((height, block)) =
            self.blocks.get_min().filter(|(height, _)| condition(self, *height)).cloned()
        {
            self.evict(height, &block);
        }
    }

    fn evict(&mut self, height: u64, block: &Block) {
        self.blocks.remove(&height);
        self.memory -= self.filled.remove(&height).unwrap_or_default();
        self.events.forget_below(height.saturating_add(1));
        let hash: Option<[u8; 32]> = block.id.hash.as_bytes().try_into().ok();
        if let Some(hash) = hash {
            self.hashes.remove(&hash);
        }
        for bytes in &block.txs {
            let hash = TxKey::new(&Tx::hash(bytes));
            // A later block may contain the same transaction.
            if self.txs.get(&hash).is_some_and(|(found, _)| *found == height) {
                self.txs.remove(&hash);
            }
        }
    }

    /// Maximum gas of a block.
    pub(super) fn max_block_gas(&self) -> Option<u64> {
        Overrides::of_state(&self.state).max_block_gas().unwrap_or(self.origin.genesis.max_block_gas)
    }

    /// The minimum gas prices of the node.
    pub(super) fn prices(&self) -> Arc<[GasPrice]> {
        Overrides::of_state(&self.state).gas_prices().unwrap_or_else(|| self.origin.prices.clone())
    }

    /// The block information for queries and checks at the time `now`.
    pub(super) fn info(&self, now: Time) -> Arc<BlockInfo> {
        let max_gas = self.max_block_gas();
        Arc::new(BlockInfo { height: self.height, time: now, gas: GasMeter::infinite(), max_gas })
    }

    /// The version with the blocks that are in memory.
    pub(super) fn stored(&self) -> Stored {
        Stored {
            genesis: self.origin.json.clone(),
            app_hash: self.app_hash.clone(),
            state: self.state.clone(),
            blocks: self.blocks.clone(),
            states: self.states.clone(),
        }
    }

    /// Like [`Tip::stored`], including the blocks that were archived early because of their size.
    pub(super) fn export(&self) -> Result<Stored, BackendError> {
        let mut stored = self.stored();
        let lowest = self.lowest().max(Retention::default().lowest_in_memory(self.height));
        for height in self.archived(&(lowest..=self.height)) {
            let unreadable = || BackendError(format!("block {height} cannot be read from the archive"));
            stored.blocks.insert(height, self.archive.block(height).ok_or_else(unreadable)?);
        }
        Ok(stored)
    }
}

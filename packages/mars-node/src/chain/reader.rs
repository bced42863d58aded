//! Read access to a chain, which never waits for the writer.

use std::ops::Range;
use std::sync::{Arc, PoisonError, RwLock};

use mars_codec::error::{Result, sdk};
use mars_codec::tx::Tx;
use mars_exec::app::{App, TxResult};
use mars_exec::auth;
use mars_exec::context::{Ctx, GasPrice, Mode, Time};
use mars_exec::genesis::Genesis;
use mars_exec::store::Working;

use super::tip::Tip;
use crate::chain::backend::{BackendError, Stored};
use crate::chain::block::{Block, Validator};
use crate::chain::clock::Clock;
use crate::chain::index::Query;
use crate::chain::postings::Place;
use crate::chain::query::{self, QueryResponse};

/// The state shared by the writer and all readers.
pub(super) struct Shared {
    pub(super) app: Arc<App>,
    pub(super) validator: Validator,
    pub(super) tip: RwLock<Arc<Tip>>,
    /// The state after all transactions in the mempool.
    pub(super) check: RwLock<Working>,
    /// Determines the time of the next block. Without a clock, queries see the time of the latest block.
    pub(super) clock: RwLock<Option<Clock>>,
}

impl Shared {
    pub(super) fn tip(&self) -> Arc<Tip> {
        self.tip.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// The latest stored version of the chain.
    pub(super) fn view(&self) -> View {
        self.view_of(self.tip())
    }

    pub(super) fn view_of(&self, tip: Arc<Tip>) -> View {
        let clock = *self.clock.read().unwrap_or_else(PoisonError::into_inner);
        let now = clock.map_or(tip.time, |clock| Time(clock.next_time(tip.time.0)));
        View { tip, now }
    }

    pub(super) fn context(&self, view: &View, working: Working, mode: Mode) -> Ctx {
        let View { tip, now } = view;
        self.app.context(working, tip.info(*now), mode, tip.prices())
    }
}

/// A transaction in a block.
#[derive(Debug, Clone)]
pub struct Included {
    /// Its block.
    pub block: Arc<Block>,
    /// Its index in the block.
    pub index: u32,
}

impl Included {
    /// Its bytes.
    pub fn bytes(&self) -> &[u8] {
        usize::try_from(self.index)
            .ok()
            .and_then(|index| self.block.txs.get(index))
            .map_or(&[], Vec::as_slice)
    }

    /// Its hash.
    pub fn hash(&self) -> [u8; 32] {
        Tx::hash(self.bytes())
    }

    /// The result of its execution.
    pub fn result(&self) -> Option<&TxResult> {
        self.block.results.get(usize::try_from(self.index).ok()?)
    }
}

/// A page of search results.
#[derive(Debug, Clone)]
pub struct Found<T> {
    pub items: Vec<T>,
    /// The number of results on all pages.
    pub total: usize,
}

/// Loads the results at `places` that satisfy `matches`, and returns those in `range`. With `all`,
/// every place is a result, and only the requested part is loaded.
fn page<P, T>(
    mut places: Vec<P>,
    all: bool,
    descending: bool,
    range: Range<usize>,
    load: impl FnMut(P) -> Option<T>,
    matches: impl Fn(&T) -> bool,
) -> Found<T> {
    if descending {
        places.reverse();
    }
    if all {
        let total = places.len();
        let places = places.into_iter().skip(range.start).take(range.len());
        return Found { items: places.filter_map(load).collect(), total };
    }
    let (mut items, mut total) = (Vec::new(), 0);
    for item in places.into_iter().filter_map(load).filter(matches) {
        if range.contains(&total) {
            items.push(item);
        }
        total += 1;
    }
    Found { items, total }
}

/// A version of the chain, and the time for queries and checks: after the latest block, the time that the
/// next block would have now.
#[derive(Clone)]
pub(super) struct View {
    pub(super) tip: Arc<Tip>,
    pub(super) now: Time,
}

/// Reads a chain. Cheap to clone, and never waits for the writer. A query sees the same version of the chain
/// from beginning to end.
#[derive(Clone)]
pub struct Reader {
    pub(super) shared: Arc<Shared>,
    pub(super) at: Option<View>,
}

impl Reader {
    fn tip(&self) -> Arc<Tip> {
        self.at.as_ref().map_or_else(|| self.shared.tip(), |view| view.tip.clone())
    }

    fn view(&self) -> View {
        self.at.clone().unwrap_or_else(|| self.shared.view())
    }

    /// A reader that stays at the current version while the chain continues.
    #[must_use]
    pub fn freeze(&self) -> Self {
        Self { shared: self.shared.clone(), at: Some(self.view()) }
    }

    /// A reader of the latest version, even if this one is frozen at an older one.
    pub(crate) fn newest(&self) -> Self {
        let now = self.shared.view();
        let view = self.at.clone().filter(|view| view.tip.height >= now.tip.height).unwrap_or(now);
        Self { shared: self.shared.clone(), at: Some(view) }
    }

    /// A reader of the chain as it was at `height`. 0 means the latest height.
    ///
    /// # Errors
    /// The height is in the future, or its state is no longer stored.
    pub fn at(&self, height: u64) -> Result<Self> {
        let view = self.view();
        let tip = &view.tip;
        if height == 0 || height == tip.height {
            return Ok(Self { shared: self.shared.clone(), at: Some(view) });
        }
        if height > tip.height {
            return Err(sdk::INVALID_HEIGHT
                .wrap("cannot query with height in the future; please provide a valid height"));
        }
        let Some((time, state)) = tip.states.get(&height) else {
            return Err(sdk::NOT_FOUND.wrap(format!(
                "failed to load state at height {height}; version does not exist (latest height: {})",
                tip.height
            )));
        };
        let past = Arc::new(Tip { height, time: *time, state: state.clone(), ..(**tip).clone() });
        Ok(Self { shared: self.shared.clone(), at: Some(View { tip: past, now: *time }) })
    }

    /// The application.
    pub fn app(&self) -> &Arc<App> {
        &self.shared.app
    }

    /// The genesis.
    pub fn genesis(&self) -> Arc<Genesis> {
        self.tip().origin.genesis.clone()
    }

    /// The only validator.
    pub fn validator(&self) -> &Validator {
        &self.shared.validator
    }

    /// The minimum gas prices of the node.
    pub fn gas_prices(&self) -> Arc<[GasPrice]> {
        self.tip().prices()
    }

    /// Maximum gas of a block. `None` if there is no limit.
    pub fn max_block_gas(&self) -> Option<u64> {
        self.tip().max_block_gas()
    }

    /// The height of the latest block; 0 before the first.
    pub fn height(&self) -> u64 {
        self.tip().height
    }

    /// The time of the latest block.
    pub fn time(&self) -> Time {
        self.tip().time
    }

    /// The hash of the state after the latest block.
    pub fn app_hash(&self) -> Vec<u8> {
        self.tip().app_hash.clone()
    }

    /// The number of keys in the state.
    pub fn state_len(&self) -> usize {
        self.tip().state.len()
    }

    /// The height of the oldest stored block. 0 before the first block.
    pub fn lowest(&self) -> u64 {
        self.tip().lowest()
    }

    /// The lowest height whose state is stored. 0 before the first block.
    pub fn lowest_state(&self) -> u64 {
        self.tip().states.get_min().map_or(0, |(height, _)| *height)
    }

    /// The block at `height`; 0 for the latest.
    pub fn block(&self, height: u64) -> Option<Arc<Block>> {
        let tip = self.tip();
        tip.block(if height == 0 { tip.height } else { height })
    }

    /// The block with that header hash.
    pub fn block_by_hash(&self, hash: &[u8; 32]) -> Option<Arc<Block>> {
        self.tip().find_block(hash)
    }

    /// The transaction with that hash.
    pub fn tx(&self, hash: &[u8; 32]) -> Option<Included> {
        self.tip().find_tx(hash)
    }

    /// The transaction with that hash, if its block is in memory.
    pub(crate) fn recent_tx(&self, hash: &[u8; 32]) -> Option<Included> {
        self.tip().find_recent_tx(hash)
    }

    /// Like [`Chain::stored`](super::Chain::stored), but fails if the archive cannot be read.
    pub(crate) fn export(&self) -> Result<Stored, BackendError> {
        self.tip().export()
    }

    /// The transactions that match `query`, oldest or newest first: `limit` of them after the first `skip`.
    pub fn search_txs(&self, query: &Query, descending: bool, skip: usize, limit: usize) -> Found<Included> {
        let tip = self.tip();
        if let Some(hash) = query.hash() {
            let found: Vec<Included> = hash.and_then(|hash| tip.find_tx(&hash)).into_iter().collect();
            let total = found.len();
            return Found { items: found.into_iter().skip(skip).take(limit).collect(), total };
        }
        let search = query.for_txs();
        let mut last: Option<Arc<Block>> = None;
        let load = |(height, index): Place| {
            // Transactions of the same block are consecutive.
            let block = last.take().filter(|block| block.height() == height).or_else(|| tip.block(height))?;
            last = Some(block.clone());
            Some(Included { block, index })
        };
        let matches = |tx: &Included| {
            tx.result().is_some_and(|result| search.matches(tx.block.height(), &result.events))
        };
        page(
            tip.places_of_txs(&search),
            search.is_by_height(),
            descending,
            skip..skip.saturating_add(limit),
            load,
            matches,
        )
    }

    /// The blocks that match `query`. See [`Reader::search_txs`].
    pub fn search_blocks(
        &self,
        query: &Query,
        descending: bool,
        skip: usize,
        limit: usize,
    ) -> Found<Arc<Block>> {
        let tip = self.tip();
        let search = query.for_blocks();
        let load = |height| tip.block(height);
        let matches = |block: &Arc<Block>| search.matches(block.height(), &block.events);
        page(
            tip.heights_of_blocks(&search),
            search.is_by_height(),
            descending,
            skip..skip.saturating_add(limit),
            load,
            matches,
        )
    }

    /// The time for queries and checks: that of the next block if it were produced now, or that of the past
    /// block at which this reader is frozen.
    pub fn now(&self) -> Time {
        self.view().now
    }

    /// A context to read the state. Changes are discarded.
    pub fn context(&self) -> Ctx {
        let view = self.view();
        self.shared.context(&view, Working::new(view.tip.state.clone()), Mode::Query)
    }

    /// Calls the gRPC method `path` (such as `/cosmos.bank.v1beta1.Query/Balance`), and returns the encoded
    /// response.
    ///
    /// # Errors
    /// Use `Error::grpc` for the gRPC status, and `Error::query` for the code of `abci_query`.
    pub fn query(&self, path: &str, request: &[u8]) -> Result<Vec<u8>> {
        query::answer(self, path, request)
    }

    /// CometBFT's `abci_query`: a key of a store (`/store/bank/key`), the application itself
    /// (`/app/version`), or the gRPC method `path`. `height` is that of the state, 0 for the latest. Proofs
    /// are not supported.
    pub fn abci_query(&self, path: &str, data: &[u8], height: i64, prove: bool) -> QueryResponse {
        query::abci_query(self, path, data, height, prove)
    }

    /// Verifies the signatures of a transaction before it is broadcast, so that the writer, which processes
    /// one transaction at a time, does not have to. See [`auth::verify_ahead`].
    ///
    /// # Errors
    /// The same errors.
    pub fn verify_ahead(&self, bytes: &[u8]) -> Result<()> {
        let tx = Tx::read(bytes)?;
        auth::verify_ahead(&self.context(), &tx)
    }

    /// A copy of the state after all transactions in the mempool.
    fn checked_state(&self) -> Working {
        match &self.at {
            Some(view) => Working::new(view.tip.state.clone()),
            None => self.shared.check.read().unwrap_or_else(PoisonError::into_inner).fork(),
        }
    }

    /// The account at `address` after all transactions in the mempool.
    ///
    /// # Errors
    /// The account cannot be read.
    pub fn checked_account(&self, address: &[u8]) -> Result<Option<auth::Account>> {
        auth::get(&self.shared.context(&self.view(), self.checked_state(), Mode::Query), address)
    }

    /// Checks whether a transaction would be accepted after those in the mempool. Changes are discarded.
    pub fn check(&self, bytes: &[u8]) -> TxResult {
        self.shared.app.run_tx(&self.shared.context(&self.view(), self.checked_state(), Mode::Check), bytes)
    }

    /// Simulates a transaction on the latest state, after the transactions in the mempool, even if this
    /// reader is frozen. Signatures are not verified.
    pub fn simulate(&self, bytes: &[u8]) -> TxResult {
        let live = Self { shared: self.shared.clone(), at: None };
        let ctx = self.shared.context(&live.view(), live.checked_state(), Mode::Simulate);
        self.shared.app.run_tx(&ctx, bytes)
    }
}

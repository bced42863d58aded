//! The only writer of a chain.

use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock, mpsc};

use mars_codec::error::{Error, Result};
use mars_exec::app::{App, TxResult};
use mars_exec::context::{Ctx, Mode, Time};
use mars_exec::genesis::Genesis;
use mars_exec::store::Working;
use mars_exec::wasm::Vm;

use super::committer::{Commit, Committer, Done};
use super::open_block::OpenBlock;
use super::reader::{Reader, Shared};
use super::tip::{Origin, Tip, first_tip, invalid_genesis, next_app_hash, restore};
use super::{ChainError, Retention};
use crate::chain::backend::{Backend, BackendError, PendingBlock, Stored};
use crate::chain::block::{Block, Validator};
use crate::chain::clock::Clock;
use crate::chain::postings::Run;

/// The writer of a chain.
pub struct Chain {
    shared: Arc<Shared>,
    committer: Committer,
    retention: Retention,
    /// Maximum memory of the latest blocks in bytes, if the backend archives the others.
    block_memory: Option<usize>,
    /// The chain after the newest block. Readers see the last stored block.
    uncommitted: Arc<Tip>,
    /// The next block, if some of its transactions were executed ahead.
    open_block: Option<OpenBlock>,
    /// Blocks that were not sent to the committer yet, and their postings.
    made: Vec<PendingBlock>,
    runs: Vec<Arc<Run>>,
    /// The number of blocks sent to the committer since the last wait.
    handed_over: usize,
}

/// Maximum number of blocks that are not stored yet, to limit memory usage.
const MAX_UNCOMMITTED: usize = 1_000;

/// A version of the chain that can be restored.
#[derive(Clone)]
pub struct Snapshot {
    tip: Arc<Tip>,
}

impl Snapshot {
    /// The height of the snapshot.
    pub fn height(&self) -> u64 {
        self.tip.height
    }
}

impl Chain {
    /// Starts a chain with `genesis`, or continues the one stored in `backend`. Contract codes are stored in
    /// the folder `code`, which must belong to this chain only.
    ///
    /// # Errors
    /// See [`ChainError`].
    pub fn new(
        genesis: Genesis,
        code: &Path,
        mut backend: Box<dyn Backend>,
        retention: Retention,
    ) -> Result<Self, ChainError> {
        let validator = Validator::new(genesis.validator_seed()).map_err(invalid_genesis)?;
        let vm = Vm::new(code).map_err(ChainError::Vm)?;
        let app = App::new(&genesis.chain_id, &genesis.prefix, &genesis.bond_denom, vm);
        let app = Arc::new(app.with_validator(validator.address().as_bytes()));
        let origin = Arc::new(Origin::new(genesis)?);
        let tip = match backend.load()? {
            Some(stored) if stored.genesis != origin.json => {
                return Err(ChainError::Genesis("the stored chain has another genesis".to_owned()));
            }
            Some(stored) => {
                let mut tip = restore(stored, origin, retention)?;
                if retention.keeps_all() {
                    tip.archive = backend.archive();
                }
                tip
            }
            None => {
                let tip = first_tip(&app, origin).map_err(invalid_genesis)?;
                backend.replace(&Stored::default(), &tip.stored())?;
                tip
            }
        };
        let check = Working::new(tip.state.clone());
        let uncommitted = Arc::new(tip);
        let shared = Arc::new(Shared {
            app,
            validator,
            tip: RwLock::new(uncommitted.clone()),
            check: RwLock::new(check),
            clock: RwLock::new(None),
        });
        let block_memory = backend.block_memory().filter(|_| retention.keeps_all());
        let committer = Committer::start(backend, shared.clone())?;
        let chain = Self {
            shared,
            committer,
            retention,
            block_memory,
            uncommitted,
            open_block: None,
            made: Vec::new(),
            runs: Vec::new(),
            handed_over: 0,
        };
        chain.pin_codes().map_err(ChainError::refused)?;
        Ok(chain)
    }

    fn pin_codes(&self) -> Result<()> {
        let reader = self.reader();
        let ctx = reader.context();
        let checksums = mars_exec::wasm::keeper::pinned_checksums(&ctx, None)?;
        self.shared.app.vm.pin_only(&checksums).map_err(Error::panic)
    }

    /// Sets the clock that queries and checks use.
    pub(crate) fn set_clock(&self, clock: Clock) {
        *self.shared.clock.write().unwrap_or_else(PoisonError::into_inner) = Some(clock);
    }

    /// The application.
    pub fn app(&self) -> &Arc<App> {
        &self.shared.app
    }

    /// A reader that follows the chain. Each query sees the latest stored block and never waits for the
    /// writer.
    pub fn reader(&self) -> Reader {
        Reader { shared: self.shared.clone(), at: None }
    }

    /// A reader of the current version, including blocks that are not stored yet.
    pub fn uncommitted(&self) -> Reader {
        Reader { shared: self.shared.clone(), at: Some(self.shared.view_of(self.uncommitted.clone())) }
    }

    /// Checks whether a transaction can enter the mempool. Its changes are remembered until the next block,
    /// so that later transactions of the same sender are checked after it.
    pub fn check_tx(&self, bytes: &[u8]) -> TxResult {
        let check = self.shared.check.read().unwrap_or_else(PoisonError::into_inner).clone();
        let ctx = self.shared.context(&self.shared.view_of(self.uncommitted.clone()), check, Mode::Check);
        self.shared.app.run_tx(&ctx, bytes)
    }

    /// Simulates a transaction. See [`Reader::simulate`].
    pub fn simulate(&self, bytes: &[u8]) -> TxResult {
        self.reader().simulate(bytes)
    }

    /// Produces a block with `txs` at `time`, in nanoseconds since 1970.
    ///
    /// # Errors
    /// The time is not later than the last block, or the block cannot be stored. Then nothing has changed.
    pub fn produce_block(&mut self, txs: Vec<Vec<u8>>, time: u64) -> Result<Arc<Block>, ChainError> {
        let block = self.make_block(txs, time)?;
        self.commit_blocks()?;
        Ok(block)
    }

    /// Produces a block that readers do not see until [`Chain::commit_blocks`]. Storing several blocks
    /// together is cheaper.
    ///
    /// # Errors
    /// The time is not later than the last block, or the chain is halted.
    pub fn make_block(&mut self, txs: Vec<Vec<u8>>, time: u64) -> Result<Arc<Block>, ChainError> {
        self.open_block = self.open_block.take().filter(|open| txs.starts_with(open.txs()));
        let open = self.execute(|executed| txs.into_iter().skip(executed), time)?;
        let (block, state, changes) = open.seal(&self.shared.validator).map_err(ChainError::refused)?;
        let block = Arc::new(block);
        let tip = Arc::make_mut(&mut self.uncommitted);
        self.runs.push(tip.push(&block, state, self.retention));
        if let Some(limit) = self.block_memory {
            tip.limit_memory(limit);
        }
        self.made.push(PendingBlock { block: block.clone(), changes });
        self.clear_checks();
        Ok(block)
    }

    /// Executes transactions before their block is produced. `after(n)` returns those after the first `n`, which
    /// were executed already. This changes nothing, but [`Chain::make_block`] need not execute them again if the
    /// chain is still the same, and its block has this time and starts with them.
    pub(crate) fn execute_ahead<Txs>(&mut self, after: impl FnOnce(usize) -> Txs, time: u64)
    where
        Txs: Iterator<Item = Vec<u8>>,
    {
        // Producing the block returns the same error.
        self.open_block = self.execute(after, time).ok();
    }

    /// Continues the open block, or begins a new one. See [`Chain::execute_ahead`].
    fn execute<Txs>(&mut self, after: impl FnOnce(usize) -> Txs, time: u64) -> Result<OpenBlock, ChainError>
    where
        Txs: Iterator<Item = Vec<u8>>,
    {
        self.require_running()?;
        let tip = &self.uncommitted;
        if time <= tip.time.0 {
            return Err(ChainError::Time { last: tip.time.0, given: time });
        }
        let mut open = match self.open_block.take().filter(|open| open.follows(tip, Time(time))) {
            Some(open) => open,
            None => {
                OpenBlock::begin(&self.shared.app, tip.clone(), Time(time)).map_err(ChainError::refused)?
            }
        };
        after(open.txs().len()).for_each(|tx| open.execute(tx));
        self.halt_if_host_failed()?;
        Ok(open)
    }

    /// Keeps a failure of this computer from being recorded as the result of what was just executed.
    fn halt_if_host_failed(&self) -> Result<(), ChainError> {
        let Some(error) = self.shared.app.vm.host_failure() else { return Ok(()) };
        self.committer.halt(BackendError(format!("contract code: {error}")));
        self.require_running()
    }

    /// Stores all new blocks atomically, and shows them to readers. Returns those that were not stored yet,
    /// oldest first.
    ///
    /// # Errors
    /// The blocks cannot be stored. Then they are dropped, and the chain halts.
    pub fn commit_blocks(&mut self) -> Result<Vec<Arc<Block>>, ChainError> {
        if self.made.is_empty() && self.handed_over == 0 {
            return Ok(Vec::new());
        }
        let blocks = self.made.iter().map(|made| made.block.clone()).collect();
        let (reply, answer) = mpsc::channel();
        self.hand_over(Box::new(move |outcome| drop(reply.send(outcome))));
        self.handed_over = 0;
        let ended = || Err(ChainError::Internal("the thread that stores blocks has ended".to_owned()));
        let outcome = answer.recv().unwrap_or_else(|_| ended());
        self.uncommitted = self.shared.tip();
        if outcome.is_err() {
            self.clear_checks();
        }
        outcome.map(|()| blocks)
    }

    /// Like [`Chain::commit_blocks`], but does not wait. `done` is called on another thread when the blocks
    /// are stored.
    ///
    /// # Errors
    /// Earlier blocks could not be stored.
    pub(crate) fn commit_in_background(
        &mut self,
        done: impl FnOnce(Result<(), ChainError>) + Send + 'static,
    ) -> Result<(), ChainError> {
        self.hand_over(Box::new(done));
        if self.handed_over > MAX_UNCOMMITTED { self.commit_blocks().map(drop) } else { Ok(()) }
    }

    fn hand_over(&mut self, done: Done) {
        self.handed_over += self.made.len();
        self.committer.commit(Commit {
            blocks: std::mem::take(&mut self.made),
            runs: std::mem::take(&mut self.runs),
            tip: self.uncommitted.clone(),
            retention: self.retention,
            done,
        });
    }

    /// Checks that the chain is not halted.
    ///
    /// # Errors
    /// [`ChainError::Halted`] after a failure to store something.
    pub fn require_running(&self) -> Result<(), ChainError> {
        self.committer.halted().map_or(Ok(()), |error| Err(ChainError::Halted(error.clone())))
    }

    /// Shows a change outside of blocks to readers if it was stored. Otherwise, halts the chain at its last
    /// stored version.
    fn show(&mut self, stored: Result<(), BackendError>) -> Result<(), ChainError> {
        match &stored {
            Ok(()) => {
                *self.shared.tip.write().unwrap_or_else(PoisonError::into_inner) = self.uncommitted.clone()
            }
            Err(error) => {
                self.committer.halt(error.clone());
                self.uncommitted = self.shared.tip();
            }
        }
        self.clear_checks();
        Ok(stored?)
    }

    /// Changes the state outside of blocks, for developer controls. The change affects the app hash in the
    /// next block.
    ///
    /// # Errors
    /// The change cannot be stored. If `change` fails, nothing has changed.
    pub fn edit<T>(&mut self, change: impl FnOnce(&Ctx) -> Result<T>) -> Result<Result<T>, ChainError> {
        self.commit_blocks()?;
        self.require_running()?;
        let tip = self.uncommitted.clone();
        let working = Working::new(tip.state.clone());
        let ctx = self.shared.context(&self.shared.view_of(tip.clone()), working.clone(), Mode::Finalize);
        let outcome = change(&ctx);
        self.halt_if_host_failed()?;
        let (state, changes) = working.settle();
        if outcome.is_ok() && !changes.is_empty() {
            let next = Arc::make_mut(&mut self.uncommitted);
            next.app_hash = next_app_hash(&tip.app_hash, &changes);
            next.states.insert(next.height, (next.time, state.clone()));
            next.state = state;
            let app_hash = self.uncommitted.app_hash.clone();
            let stored = self.committer.work(move |backend| backend.edit(&changes, &app_hash));
            self.show(stored.flatten())?;
        }
        Ok(outcome)
    }

    /// Takes a snapshot of the chain, which is cheap.
    pub fn snapshot(&self) -> Snapshot {
        Snapshot { tip: self.uncommitted.clone() }
    }

    /// Restores the state, blocks, indexes and time of `snapshot`.
    ///
    /// # Errors
    /// The change cannot be stored. Then nothing has changed.
    pub fn revert(&mut self, snapshot: &Snapshot) -> Result<(), ChainError> {
        self.go_to(snapshot.tip.clone())
    }

    /// Restarts the chain with `genesis`, or with its own genesis.
    ///
    /// # Errors
    /// The genesis is invalid or of another chain, or the change cannot be stored. Then nothing has changed.
    pub fn reset(&mut self, genesis: Option<Genesis>) -> Result<(), ChainError> {
        let origin = match genesis {
            Some(genesis) => Arc::new(self.same_chain(Origin::new(genesis)?)?),
            None => self.uncommitted.origin.clone(),
        };
        let tip = first_tip(&self.shared.app, origin).map_err(invalid_genesis)?;
        self.go_to(Arc::new(tip))
    }

    /// The stored chain without contract codes. If all blocks are kept, it has the latest 10,000, or
    /// only those in memory if the archive cannot be read.
    pub fn stored(&self) -> Stored {
        let tip = self.shared.tip();
        tip.export().unwrap_or_else(|_| tip.stored())
    }

    /// Replaces the chain by one that was stored elsewhere. Its contract codes must already be in the virtual
    /// machine.
    ///
    /// # Errors
    /// The data is of another chain or has gaps, or the change cannot be stored. Then nothing has changed.
    pub fn load(&mut self, stored: Stored) -> Result<(), ChainError> {
        let genesis =
            serde_json::from_str(&stored.genesis).map_err(|error| ChainError::Genesis(error.to_string()))?;
        let origin = Arc::new(self.same_chain(Origin::new(genesis)?)?);
        let tip = restore(stored, origin, self.retention)?;
        self.go_to(Arc::new(tip))
    }

    fn same_chain(&self, origin: Origin) -> Result<Origin, ChainError> {
        let (ours, theirs) = (self.uncommitted.origin.identity(), origin.identity());
        if ours == theirs { Ok(origin) } else { Err(ChainError::Foreign { ours, theirs }) }
    }

    fn go_to(&mut self, tip: Arc<Tip>) -> Result<(), ChainError> {
        self.commit_blocks()?;
        self.require_running()?;
        let (from, to, archive) = (self.uncommitted.stored(), tip.stored(), tip.archive.clone());
        let stored = self.committer.work(move |backend| backend.go_to(&from, &to, &archive));
        self.uncommitted = tip;
        self.show(stored.flatten())?;
        self.pin_codes().map_err(ChainError::refused)
    }

    /// Discards the changes of checked transactions that are not in a block.
    pub fn clear_checks(&self) {
        // The storage thread halts before it takes this lock, so lost blocks cannot come back here.
        let mut check = self.shared.check.write().unwrap_or_else(PoisonError::into_inner);
        let tip = self.committer.halted().map_or_else(|| self.uncommitted.clone(), |_| self.shared.tip());
        *check = Working::new(tip.state.clone());
    }
}

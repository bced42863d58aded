//! A running chain with a mempool, a clock and a thread that produces blocks.
//!
//! Writing to disk takes longer than producing a block. So another thread stores and indexes blocks while the
//! next ones are produced, and writes several together if possible. Senders, readers and subscribers learn of
//! blocks when they are stored.

pub mod dev;
mod log;
mod mempool;
pub mod metrics;
mod worker;

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::Duration;

use mars_codec::error::Result;
use mars_codec::time::rfc3339;
use mars_exec::app::TxResult;
use mars_exec::context::Ctx;
use mars_exec::wasm::DebugSink;
use tokio::sync::{broadcast, oneshot, watch};

use crate::chain::block::Block;
use crate::chain::clock::Clock;
use crate::chain::{Chain, ChainError, Included, Reader};
use crate::node::dev::{Closed, DebugLog};
use crate::node::metrics::Metrics;
use mempool::Mempool;
use worker::Command;

pub use crate::chain::clock::{ClockSource, MAX_TIME};
pub(crate) use worker::Worker;

/// When blocks are produced.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mining {
    /// Immediately for each transaction.
    Auto,
    /// At fixed intervals, with all transactions in the mempool.
    Interval(Duration),
    /// Only on request.
    Manual,
}

impl Mining {
    fn is_by_clock(self) -> bool {
        matches!(self, Self::Interval(_))
    }
}

/// The settings of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Settings {
    pub mining: Mining,
    pub clock: ClockSource,
    /// Maximum number of transactions in the mempool.
    pub mempool: usize,
    /// Maximum size of one transaction in bytes.
    pub tx_bytes: usize,
    /// Whether the node is public. Then it has no developer controls.
    pub public: bool,
    /// The maximum time for which blocks are collected before they are stored together. A block without
    /// successors is stored immediately.
    pub group_commit: Duration,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            mining: Mining::Auto,
            clock: ClockSource::System,
            mempool: 5_000,
            tx_bytes: 2_097_152,
            public: false,
            group_commit: Duration::from_millis(10),
        }
    }
}

/// Why the node could not do what was requested.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeError {
    /// The node has stopped.
    Stopped,
    /// An error of the chain.
    Chain(ChainError),
    /// The snapshot does not exist, or was removed by a revert.
    NoSnapshot(u64),
    /// A time that is not later than the last block, in nanoseconds since 1970.
    Past { last: u64, given: u64 },
    /// A time after [`MAX_TIME`], in nanoseconds since 1970.
    Late { latest: u64, given: u64 },
    /// A clock with fixed steps has no offset.
    NoOffset,
}

impl std::fmt::Display for NodeError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Stopped => f.write_str("the node has stopped"),
            Self::Chain(error) => error.fmt(f),
            Self::NoSnapshot(id) => write!(f, "there is no snapshot {id}"),
            Self::Past { last, given } => {
                write!(f, "the time {} is not after the last block's {}", rfc3339(*given), rfc3339(*last))
            }
            Self::Late { latest, given } => {
                write!(f, "the time {} is after the latest, {}", rfc3339(*given), rfc3339(*latest))
            }
            Self::NoOffset => f.write_str("the clock of this node has fixed steps and no offset"),
        }
    }
}

impl std::error::Error for NodeError {}

impl From<ChainError> for NodeError {
    fn from(error: ChainError) -> Self {
        Self::Chain(error)
    }
}

/// The result of a broadcast.
#[derive(Debug, Clone)]
pub struct Broadcast {
    /// Its hash.
    pub hash: [u8; 32],
    /// The result of its check.
    pub check: TxResult,
    /// Its block, if it was accepted and its block was already produced.
    pub included: Option<Included>,
}

/// A running chain. Clones share the same chain, which runs until [`Node::stop`] is called.
#[derive(Clone)]
pub struct Node {
    commands: mpsc::Sender<Command>,
    reader: Reader,
    metrics: Arc<Metrics>,
    blocks: broadcast::Sender<Arc<Block>>,
    tx_bytes: usize,
    public: bool,
    locked: Arc<AtomicBool>,
    debug: DebugLog,
    by_clock: Arc<AtomicBool>,
    halted: watch::Receiver<Option<ChainError>>,
    thread: Arc<Mutex<Option<JoinHandle<()>>>>,
}

/// The number of blocks that a slow subscriber can lag behind before it misses some.
const BACKLOG: usize = 1_024;

impl Node {
    /// Runs `chain`. The first block is produced immediately, because clients expect one.
    ///
    /// # Errors
    /// The first block cannot be produced, or the thread cannot be started.
    pub fn start(chain: Chain, settings: Settings) -> Result<Self, NodeError> {
        let (commands, inbox) = mpsc::channel();
        let (blocks, _) = broadcast::channel(BACKLOG);
        let reader = chain.reader();
        let metrics = Metrics::new().map_err(|error| ChainError::Internal(error.to_string()))?;
        let metrics = Arc::new(metrics);
        let by_clock = Arc::new(AtomicBool::new(settings.mining.is_by_clock()));
        let (halt, halted) = watch::channel(None);
        let mut worker = Worker {
            chain,
            settings,
            metrics: metrics.clone(),
            by_clock: by_clock.clone(),
            blocks: blocks.clone(),
            pending: Mempool::default(),
            clock: Clock::new(settings.clock),
            planned: None,
            snapshots: BTreeMap::new(),
            last_wall_time: None,
            last_snapshot: 0,
            made: Vec::new(),
            answers: Vec::new(),
            halt,
        };
        worker.set_clock(worker.clock());
        let debug = DebugLog::default();
        if settings.public {
            // Public nodes do not allow impersonation, even if the chain was used with developer controls
            // before.
            worker.chain.edit(|ctx| ctx.overrides().stop_impersonating())?.map_err(ChainError::refused)?;
        } else {
            let lines = debug.clone();
            let sink: DebugSink = Arc::new(move |ctx, contract, text| lines.add(ctx, contract, text));
            worker.chain.app().vm.set_debug(Some(sink));
        }
        if worker.chain.reader().height() == 0 {
            worker.mine(Vec::new())?;
            worker.commit_and_wait()?;
        }
        let thread = std::thread::Builder::new()
            .name("chain".to_owned())
            .spawn(move || worker.run(&inbox))
            .map_err(|error| NodeError::Chain(ChainError::Internal(error.to_string())))?;
        Ok(Self {
            commands,
            reader,
            metrics,
            blocks,
            tx_bytes: settings.tx_bytes,
            public: settings.public,
            locked: Arc::default(),
            debug,
            by_clock,
            halted,
            thread: Arc::new(Mutex::new(Some(thread))),
        })
    }

    /// The debug output of contracts. Empty on a public node.
    pub fn debug(&self) -> &DebugLog {
        &self.debug
    }

    /// Turns the developer controls off until the node restarts.
    pub fn lock_controls(&self) {
        self.locked.store(true, Ordering::SeqCst);
    }

    /// Checks that the developer controls are on.
    ///
    /// # Errors
    /// The reason why they are off.
    pub fn require_controls(&self) -> Result<(), Closed> {
        match (self.public, self.locked.load(Ordering::SeqCst)) {
            (true, _) => Err(Closed::Public),
            (false, true) => Err(Closed::Locked),
            (false, false) => Ok(()),
        }
    }

    /// A reader of the chain.
    pub fn reader(&self) -> &Reader {
        &self.reader
    }

    /// Whether blocks are produced at fixed intervals.
    pub fn makes_blocks_by_clock(&self) -> bool {
        self.by_clock.load(Ordering::SeqCst)
    }

    /// The metrics.
    pub fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// Subscribes to new blocks. A subscriber that is more than 1,024 blocks behind misses the oldest.
    pub fn subscribe(&self) -> broadcast::Receiver<Arc<Block>> {
        self.blocks.subscribe()
    }

    fn send<T>(&self, make: impl FnOnce(oneshot::Sender<T>) -> Command) -> oneshot::Receiver<T> {
        let (reply, answer) = oneshot::channel();
        // If the node has stopped, the command is dropped, and the receiver returns an error.
        let _ = self.commands.send(make(reply));
        answer
    }

    /// Sends a transaction to the mempool. With [`Mining::Auto`], its block is produced before this returns.
    ///
    /// # Errors
    /// The node has stopped or cannot produce the block. A rejected transaction is not an error here: see
    /// [`Broadcast::check`].
    pub async fn broadcast(&self, bytes: Vec<u8>) -> Result<Broadcast, NodeError> {
        // Errors are reported when the transaction is checked.
        if bytes.len() <= self.tx_bytes {
            let _ = self.reader.verify_ahead(&bytes);
        }
        flatten(self.send(|reply| Command::Broadcast { bytes, reply }).await)
    }

    /// Like [`Node::broadcast`], but blocks the thread.
    ///
    /// # Errors
    /// The same errors.
    pub fn broadcast_blocking(&self, bytes: Vec<u8>) -> Result<Broadcast, NodeError> {
        flatten(self.send(|reply| Command::Broadcast { bytes, reply }).blocking_recv())
    }

    /// Produces `blocks` blocks. The first one contains the transactions in the mempool. With `step`, this is
    /// the time between the blocks.
    ///
    /// # Errors
    /// The node has stopped or cannot produce a block.
    pub async fn mine(&self, blocks: u64, step: Option<Duration>) -> Result<Vec<Arc<Block>>, NodeError> {
        flatten(self.send(|reply| Command::Mine { blocks, step, reply }).await)
    }

    /// Like [`Node::mine`], but blocks the thread.
    ///
    /// # Errors
    /// The same errors.
    pub fn mine_blocking(&self, blocks: u64, step: Option<Duration>) -> Result<Vec<Arc<Block>>, NodeError> {
        flatten(self.send(|reply| Command::Mine { blocks, step, reply }).blocking_recv())
    }

    /// Changes when blocks are produced. With [`Mining::Auto`], the transactions in the mempool are included
    /// before this returns.
    ///
    /// # Errors
    /// The node has stopped or cannot produce the block.
    pub async fn set_mining(&self, mining: Mining) -> Result<(), NodeError> {
        flatten(self.send(|reply| Command::SetMining { mining, reply }).await)
    }

    /// Moves the time of all later blocks forward by `by`.
    ///
    /// # Errors
    /// A time after [`MAX_TIME`].
    pub async fn increase_time(&self, by: Duration) -> Result<(), NodeError> {
        flatten(self.send(|reply| Command::Shift { by, reply }).await)
    }

    /// Sets the time of the next block, in nanoseconds since 1970. The clock continues from there.
    ///
    /// # Errors
    /// A time not after the last block, or after [`MAX_TIME`].
    pub async fn set_time(&self, time: u64) -> Result<(), NodeError> {
        flatten(self.send(|reply| Command::SetTime { time, once: false, reply }).await)
    }

    /// Sets the time of only the next block, in nanoseconds since 1970. If it is ahead of the clock, later
    /// blocks continue from there.
    ///
    /// # Errors
    /// A time not after the last block, or after [`MAX_TIME`].
    pub async fn set_next_block_time(&self, time: u64) -> Result<(), NodeError> {
        flatten(self.send(|reply| Command::SetTime { time, once: true, reply }).await)
    }

    /// Takes a snapshot of state, blocks, mempool and clock, and returns its number.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn snapshot(&self) -> Result<u64, NodeError> {
        self.send(|reply| Command::Snapshot { reply }).await.map_err(|_| NodeError::Stopped)
    }

    /// Reverts to the snapshot `id`, and removes it and all later ones.
    ///
    /// # Errors
    /// There is no such snapshot.
    pub async fn revert(&self, id: u64) -> Result<(), NodeError> {
        flatten(self.send(|reply| Command::Revert { id, reply }).await)
    }

    /// Changes the state outside of any block. Returns what `change` returns; if it is an error, nothing changed.
    ///
    /// # Errors
    /// The node has stopped, or the backend cannot store the change.
    pub async fn edit(
        &self,
        change: impl FnOnce(&Ctx) -> Result<()> + Send + 'static,
    ) -> Result<Result<()>, NodeError> {
        flatten(self.send(|reply| Command::Edit { change: Box::new(change), reply }).await)
    }

    /// The transactions in the mempool, oldest first.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn pending(&self) -> Result<Vec<Vec<u8>>, NodeError> {
        self.send(|reply| Command::Pending { reply }).await.map_err(|_| NodeError::Stopped)
    }

    /// Waits until all blocks that were produced before are stored and visible to readers, or storing them failed.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn stored(&self) -> Result<(), NodeError> {
        self.send(|reply| Command::Stored { reply }).await.map_err(|_| NodeError::Stopped)
    }

    /// Removes a transaction from the mempool. Returns false if it was not there.
    ///
    /// # Errors
    /// The node has stopped.
    pub async fn drop_pending(&self, hash: [u8; 32]) -> Result<bool, NodeError> {
        self.send(|reply| Command::Drop { hash, reply }).await.map_err(|_| NodeError::Stopped)
    }

    /// Runs `work` between two blocks, on the thread that produces them.
    ///
    /// # Errors
    /// The node has stopped.
    pub(crate) async fn work<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Worker) -> T + Send + 'static,
    ) -> Result<T, NodeError> {
        // Ignore the result if the caller is gone.
        let answer = self.send(|reply| Command::Work(Box::new(|worker| drop(reply.send(work(worker))))));
        answer.await.map_err(|_| NodeError::Stopped)
    }

    /// Waits until the chain halts because its storage failed, and returns the error. By then, waiting
    /// callers have received their response. Queries still work.
    pub async fn halted(&self) -> ChainError {
        let mut halted = self.halted.clone();
        // A stopped node can no longer halt.
        match halted.wait_for(Option::is_some).await.map(|error| error.clone()) {
            Ok(Some(error)) => error,
            _ => std::future::pending().await,
        }
    }

    /// Stops the node after all earlier commands.
    pub fn stop(&self) {
        let _ = self.commands.send(Command::Stop);
        let thread = self.thread.lock().unwrap_or_else(PoisonError::into_inner).take();
        if let Some(thread) = thread {
            let _ = thread.join();
        }
    }
}

fn flatten<T>(answer: Result<Result<T, NodeError>, oneshot::error::RecvError>) -> Result<T, NodeError> {
    answer.unwrap_or(Err(NodeError::Stopped))
}

//! The thread that produces blocks.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use mars_codec::error::{Result, sdk};
use mars_codec::tx::Tx;
use mars_exec::app::TxResult;
use mars_exec::context::Ctx;
use tokio::sync::{broadcast, oneshot, watch};

use super::log::log_block;
use super::mempool::Mempool;
use super::{Broadcast, Mining, NodeError, Settings};
use crate::chain::block::Block;
use crate::chain::clock::{Clock, ClockSource, MAX_TIME, nanos, system_time};
use crate::chain::{Chain, ChainError, Included, Snapshot};
use crate::node::metrics::Metrics;

pub(super) type Work = Box<dyn FnOnce(&mut Worker) + Send>;

pub(super) type Edit = Box<dyn FnOnce(&Ctx) -> Result<()> + Send>;

pub(super) enum Command {
    Broadcast { bytes: Vec<u8>, reply: oneshot::Sender<Result<Broadcast, NodeError>> },
    Mine { blocks: u64, step: Option<Duration>, reply: oneshot::Sender<Result<Vec<Arc<Block>>, NodeError>> },
    SetMining { mining: Mining, reply: oneshot::Sender<Result<(), NodeError>> },
    Shift { by: Duration, reply: oneshot::Sender<Result<(), NodeError>> },
    SetTime { time: u64, once: bool, reply: oneshot::Sender<Result<(), NodeError>> },
    Snapshot { reply: oneshot::Sender<u64> },
    Revert { id: u64, reply: oneshot::Sender<Result<(), NodeError>> },
    Edit { change: Edit, reply: oneshot::Sender<Result<Result<()>, NodeError>> },
    Pending { reply: oneshot::Sender<Vec<Vec<u8>>> },
    Stored { reply: oneshot::Sender<()> },
    Drop { hash: [u8; 32], reply: oneshot::Sender<bool> },
    Work(Work),
    Stop,
}

/// How far the planned time of a block may be from the clock when the block is due. They differ if the
/// process was suspended or the computer's clock was set.
const MAX_DRIFT: Duration = Duration::from_secs(1);

/// Maximum size of the transactions in a block.
fn max_block_bytes() -> usize {
    usize::try_from(mars_exec::genesis::MAX_BYTES).unwrap_or(usize::MAX) / 2
}

fn check_latest(time: u64) -> Result<(), NodeError> {
    if time > MAX_TIME { Err(NodeError::Late { latest: MAX_TIME, given: time }) } else { Ok(()) }
}

/// Reports that the chain has halted. Only the first error counts.
fn report_halt(halt: &watch::Sender<Option<ChainError>>, error: ChainError) {
    halt.send_if_modified(|reason| {
        let is_first = reason.is_none();
        reason.get_or_insert(error);
        is_first
    });
}

#[derive(Clone)]
pub(crate) struct NodeSnapshot {
    chain: Snapshot,
    pending: Mempool,
    clock: Clock,
}

pub(crate) struct Worker {
    pub chain: Chain,
    pub settings: Settings,
    pub(super) metrics: Arc<Metrics>,
    pub(super) by_clock: Arc<AtomicBool>,
    pub(super) blocks: broadcast::Sender<Arc<Block>>,
    pub pending: Mempool,
    pub(super) clock: Clock,
    /// The next block at an interval, if its transactions are executed as they arrive.
    pub(super) planned: Option<PlannedBlock>,
    pub snapshots: BTreeMap<u64, NodeSnapshot>,
    /// The computer's time when this process produced the latest block, in nanoseconds since 1970.
    pub last_wall_time: Option<u64>,
    pub(super) last_snapshot: u64,
    /// Blocks that are not being stored yet, and the callers that wait for them.
    pub(super) made: Vec<NewBlock>,
    pub(super) answers: Vec<(oneshot::Sender<Result<Broadcast, NodeError>>, Broadcast)>,
    /// Set when the chain halts.
    pub(super) halt: watch::Sender<Option<ChainError>>,
}

/// A new block with the values for its metrics.
pub(super) struct NewBlock {
    block: Arc<Block>,
    /// The time of the previous block, in nanoseconds since 1970.
    previous: u64,
    took: Duration,
}

/// A block that is not due yet.
#[derive(Clone, Copy)]
pub(super) struct PlannedBlock {
    /// Its time, in nanoseconds since 1970.
    time: u64,
    /// How long its transactions have taken so far.
    took: Duration,
}

impl Worker {
    pub(super) fn run(mut self, inbox: &mpsc::Receiver<Command>) {
        let mut last = Instant::now();
        loop {
            if let Err(error) = self.chain.require_running() {
                report_halt(&self.halt, error);
            }
            let mut next = match inbox.recv_timeout(self.until_due(last).unwrap_or(Duration::MAX)) {
                Ok(command) => Some(command),
                Err(RecvTimeoutError::Timeout) => None,
                Err(RecvTimeoutError::Disconnected) => return,
            };
            let began = Instant::now();
            let mut has_broadcasts = false;
            while let Some(command) = next {
                if matches!(command, Command::Stop) {
                    // Senders receive the error. The caller of `stop` does not need it.
                    let _ = self.commit_and_wait();
                    return;
                }
                has_broadcasts |= matches!(command, Command::Broadcast { .. });
                self.dispatch(command);
                // A block that is due does not wait for an empty inbox, which may never come.
                let is_over = began.elapsed() >= self.settings.group_commit || self.is_due(last);
                next = if is_over { None } else { inbox.try_recv().ok() };
            }
            match self.until_due(last) {
                Some(Duration::ZERO) => {
                    // The interval includes the time for the block.
                    last = Instant::now();
                    let block = self.take_due_block();
                    // The next interval tries again.
                    if let Err(error) = self.mine_pending(block) {
                        tracing::error!(%error, "cannot produce a block");
                    }
                }
                // After the whole group has been answered: waking a thread for each answer is expensive.
                Some(wait) if has_broadcasts => self.execute_ahead(wait),
                _ => {}
            }
            self.commit();
        }
    }

    /// The time until the next block, if blocks are produced at an interval that began at `last`.
    fn until_due(&self, last: Instant) -> Option<Duration> {
        match self.settings.mining {
            Mining::Interval(interval) => Some(interval.saturating_sub(last.elapsed())),
            Mining::Auto | Mining::Manual => None,
        }
    }

    fn is_due(&self, last: Instant) -> bool {
        self.until_due(last) == Some(Duration::ZERO)
    }

    /// Executes the new transactions of the mempool for the block that is due after `wait`. Otherwise all of
    /// them would be executed then, while no others can be checked.
    fn execute_ahead(&mut self, wait: Duration) {
        if self.pending.is_empty() || self.pending.bytes() > max_block_bytes() {
            return;
        }
        let planned = self.planned.get_or_insert_with(|| PlannedBlock {
            time: self.clock.next_time_in(wait, self.chain.uncommitted().time().0),
            took: Duration::ZERO,
        });
        let began = Instant::now();
        self.chain.execute_ahead(|executed| self.pending.skip(executed), planned.time);
        planned.took += began.elapsed();
    }

    /// Stores the new blocks in the background. When they are stored, they are published, and waiting callers
    /// get their response.
    fn commit(&mut self) {
        self.metrics.mempool(self.pending.len(), self.pending.bytes());
        if self.made.is_empty() {
            return;
        }
        let (made, answers) = (std::mem::take(&mut self.made), std::mem::take(&mut self.answers));
        let (metrics, blocks, halt) = (self.metrics.clone(), self.blocks.clone(), self.halt.clone());
        let publish = move |outcome: Result<(), ChainError>| {
            if let Err(ChainError::Backend(reason)) = &outcome {
                report_halt(&halt, ChainError::Halted(reason.clone()));
            }
            for NewBlock { block, previous, took } in made.into_iter().filter(|_| outcome.is_ok()) {
                metrics.block(&block, previous, took);
                // There may be no subscribers.
                let _ = blocks.send(block.clone());
                log_block(&block, took);
            }
            for (reply, broadcast) in answers {
                let _ = reply.send(outcome.clone().map(|()| broadcast).map_err(NodeError::from));
            }
        };
        // If earlier blocks could not be stored, the next change returns the error.
        let _ = self.chain.commit_in_background(publish);
    }

    /// Like [`Worker::commit`], but waits until the blocks are stored.
    pub(crate) fn commit_and_wait(&mut self) -> Result<(), NodeError> {
        self.commit();
        Ok(self.chain.commit_blocks().map(drop)?)
    }

    fn dispatch(&mut self, command: Command) {
        match command {
            // Broadcasts are processed while blocks are being stored.
            Command::Broadcast { .. } => {}
            Command::Pending { .. } | Command::Stored { .. } => self.commit(),
            // All other commands need a stored chain. After an error, those that change the chain return it.
            _ => drop(self.commit_and_wait()),
        }
        // Ignore the result if the caller is gone.
        match command {
            Command::Broadcast { bytes, reply } => {
                let length = bytes.len();
                let answer = self.broadcast(bytes);
                self.metrics.offered(length, answer.as_ref().is_ok_and(|sent| sent.check.is_ok()));
                match answer {
                    Ok(broadcast) if broadcast.included.is_some() => self.answers.push((reply, broadcast)),
                    answer => drop(reply.send(answer)),
                }
            }
            Command::Mine { blocks, step, reply } => drop(reply.send(self.mine_many(blocks, step))),
            Command::SetMining { mining, reply } => drop(reply.send(self.set_mining(mining))),
            Command::Shift { by, reply } => drop(reply.send(self.shift(by))),
            Command::SetTime { time, once, reply } => drop(reply.send(self.set_time(time, once))),
            Command::Snapshot { reply } => drop(reply.send(self.snapshot())),
            Command::Revert { id, reply } => drop(reply.send(self.revert(id))),
            Command::Edit { change, reply } => {
                let outcome = self.chain.edit(change).map_err(NodeError::from);
                self.recheck();
                let _ = reply.send(outcome);
            }
            Command::Pending { reply } => drop(reply.send(self.pending.to_vec())),
            Command::Stored { reply } => {
                let _ = self.chain.commit_in_background(move |_| {
                    let _ = reply.send(());
                });
            }
            Command::Drop { hash, reply } => {
                let found = self.pending.contains(&hash);
                self.pending.retain(|pending, _| *pending != hash);
                self.recheck();
                let _ = reply.send(found);
            }
            Command::Work(work) => work(self),
            Command::Stop => {}
        }
    }

    fn broadcast(&mut self, bytes: Vec<u8>) -> Result<Broadcast, NodeError> {
        self.chain.require_running()?;
        let hash = Tx::hash(&bytes);
        let reject = |kind: mars_codec::error::Kind, text: String| {
            let error = kind.wrap(text).abci();
            let check = TxResult {
                code: error.code,
                codespace: error.codespace,
                log: error.log,
                data: Vec::new(),
                gas_wanted: 0,
                gas_used: 0,
                events: Vec::new(),
            };
            Ok(Broadcast { hash, check, included: None })
        };
        if bytes.len() > self.settings.tx_bytes {
            return reject(
                sdk::TX_TOO_LARGE,
                format!("Tx too large. Max size is {}, but got {}", self.settings.tx_bytes, bytes.len()),
            );
        }
        // CometBFT remembers accepted transactions until they fail in a block.
        let succeeded = |tx: Included| tx.result().is_some_and(TxResult::is_ok);
        if self.pending.contains(&hash) || self.chain.uncommitted().recent_tx(&hash).is_some_and(succeeded) {
            return reject(sdk::TX_IN_MEMPOOL, "tx already exists in cache".to_owned());
        }
        if self.pending.len() >= self.settings.mempool {
            return reject(
                sdk::MEMPOOL_FULL,
                format!("number of txs {} (max: {})", self.pending.len(), self.settings.mempool),
            );
        }
        let check = self.chain.check_tx(&bytes);
        // If storing failed meanwhile, the check may have missed the lost blocks, and would blame the sender.
        self.chain.require_running()?;
        let mut included = None;
        if check.is_ok() {
            self.pending.push(hash, bytes);
            if self.settings.mining == Mining::Auto {
                self.mine_pending(self.next_block())?;
                included = self.chain.uncommitted().recent_tx(&hash);
            }
        }
        Ok(Broadcast { hash, check, included })
    }

    fn mine_many(&mut self, blocks: u64, step: Option<Duration>) -> Result<Vec<Arc<Block>>, NodeError> {
        let mut made = Vec::new();
        let mut began = Instant::now();
        for index in 0..blocks {
            if let Some(step) = step.filter(|_| index > 0) {
                let next = self.chain.uncommitted().time().0.saturating_add(nanos(step));
                check_latest(next)?;
                self.set_clock(Clock { next: Some(next), ..self.clock });
            }
            made.push(self.mine_pending(self.next_block())?);
            if began.elapsed() > self.settings.group_commit {
                self.commit();
                began = Instant::now();
            }
        }
        self.commit_and_wait()?;
        Ok(made)
    }

    /// The block of an interval, at its planned time if that is still right.
    fn take_due_block(&mut self) -> PlannedBlock {
        let now = self.next_block();
        let is_on_time = |planned: &PlannedBlock| planned.time.abs_diff(now.time) <= nanos(MAX_DRIFT);
        self.planned.take().filter(is_on_time).unwrap_or(now)
    }

    /// A block that is produced now.
    fn next_block(&self) -> PlannedBlock {
        PlannedBlock { time: self.clock.next_time(self.chain.uncommitted().time().0), took: Duration::ZERO }
    }

    fn mine_pending(&mut self, planned: PlannedBlock) -> Result<Arc<Block>, NodeError> {
        let block = self.mine_as(self.pending.oldest(max_block_bytes()), planned)?;
        self.pending.remove_oldest(block.txs.len());
        if !self.pending.is_empty() {
            self.recheck();
        }
        Ok(block)
    }

    pub(crate) fn mine(&mut self, txs: Vec<Vec<u8>>) -> Result<Arc<Block>, NodeError> {
        self.mine_as(txs, self.next_block())
    }

    fn mine_as(&mut self, txs: Vec<Vec<u8>>, planned: PlannedBlock) -> Result<Arc<Block>, NodeError> {
        let previous = self.chain.uncommitted().time().0;
        check_latest(planned.time)?;
        let began = Instant::now();
        let block = self.chain.make_block(txs, planned.time)?;
        let took = planned.took + began.elapsed();
        let mut clock = self.clock;
        clock.tick();
        self.set_clock(clock);
        self.last_wall_time = Some(system_time());
        self.made.push(NewBlock { block: block.clone(), previous, took });
        Ok(block)
    }

    fn set_mining(&mut self, mining: Mining) -> Result<(), NodeError> {
        self.settings.mining = mining;
        self.planned = None;
        self.by_clock.store(mining.is_by_clock(), Ordering::SeqCst);
        self.mine_waiting()
    }

    /// With [`Mining::Auto`], includes all transactions in the mempool.
    pub(crate) fn mine_waiting(&mut self) -> Result<(), NodeError> {
        while self.settings.mining == Mining::Auto && !self.pending.is_empty() {
            self.mine_pending(self.next_block())?;
        }
        self.commit_and_wait()
    }

    pub(crate) fn clock(&self) -> Clock {
        self.clock
    }

    /// Sets the clock for blocks, queries and checks.
    pub(crate) fn set_clock(&mut self, clock: Clock) {
        self.clock = clock;
        self.planned = None;
        self.chain.set_clock(clock);
    }

    /// Checks the transactions in the mempool again, and removes those that are no longer valid.
    pub(crate) fn recheck(&mut self) {
        self.chain.clear_checks();
        let chain = &self.chain;
        self.pending.retain(|_, bytes| chain.check_tx(bytes).is_ok());
    }

    fn shift(&mut self, by: Duration) -> Result<(), NodeError> {
        let last = self.chain.reader().time().0;
        let mut clock = self.clock;
        check_latest(clock.next_time(last).saturating_add(nanos(by)))?;
        clock.shift(last, by);
        self.set_clock(clock);
        Ok(())
    }

    /// Sets the offset of the chain's time from the computer's clock, in nanoseconds. If that is before the
    /// last block, time continues from that block until the clock has caught up.
    pub(crate) fn set_offset(&mut self, ahead: i64) -> Result<(), NodeError> {
        if self.clock.source != ClockSource::System {
            return Err(NodeError::NoOffset);
        }
        check_latest(system_time().saturating_add_signed(ahead))?;
        self.set_clock(Clock { ahead, ..self.clock });
        Ok(())
    }

    fn set_time(&mut self, time: u64, once: bool) -> Result<(), NodeError> {
        let last = self.chain.reader().time().0;
        if time <= last {
            return Err(NodeError::Past { last, given: time });
        }
        check_latest(time)?;
        let mut clock = self.clock;
        match once {
            true => clock.next = Some(time),
            false => clock.set(time),
        }
        self.set_clock(clock);
        Ok(())
    }

    fn snapshot(&mut self) -> u64 {
        self.last_snapshot = self.last_snapshot.saturating_add(1);
        let snapshot =
            NodeSnapshot { chain: self.chain.snapshot(), pending: self.pending.clone(), clock: self.clock };
        self.snapshots.insert(self.last_snapshot, snapshot);
        self.last_snapshot
    }

    fn revert(&mut self, id: u64) -> Result<(), NodeError> {
        let snapshot = self.snapshots.get(&id).cloned().ok_or(NodeError::NoSnapshot(id))?;
        self.chain.revert(&snapshot.chain)?;
        self.snapshots.retain(|known, _| *known < id);
        self.pending = snapshot.pending;
        self.set_clock(snapshot.clock);
        self.recheck();
        self.mine_waiting()
    }
}

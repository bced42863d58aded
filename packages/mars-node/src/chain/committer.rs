//! The thread that stores and indexes blocks while the writer produces the next ones.

use std::sync::{Arc, OnceLock, PoisonError, mpsc};
use std::thread::JoinHandle;

use mars_exec::store::Working;

use super::reader::Shared;
use super::tip::Tip;
use super::{ChainError, Retention};
use crate::chain::backend::{Backend, BackendError, PendingBlock};
use crate::chain::postings::Run;

/// Called when blocks are stored and visible to readers, or when storing them failed.
pub(super) type Done = Box<dyn FnOnce(Result<(), ChainError>) + Send>;

type Work = Box<dyn FnOnce(&mut dyn Backend) + Send>;

/// Blocks to store atomically.
pub(super) struct Commit {
    pub blocks: Vec<PendingBlock>,
    /// Their postings.
    pub runs: Vec<Arc<Run>>,
    /// The chain after the last block.
    pub tip: Arc<Tip>,
    pub retention: Retention,
    pub done: Done,
}

enum Job {
    Commit(Commit),
    Work(Work),
}

/// A handle to the thread. Dropping it waits until everything is stored.
pub(super) struct Committer {
    jobs: Option<mpsc::Sender<Job>>,
    thread: Option<JoinHandle<()>>,
    halted: Arc<OnceLock<BackendError>>,
}

impl Committer {
    /// Starts to store the chain of `shared` in `backend`.
    ///
    /// # Errors
    /// The thread cannot be started.
    pub fn start(backend: Box<dyn Backend>, shared: Arc<Shared>) -> Result<Self, ChainError> {
        let (jobs, inbox) = mpsc::channel();
        let halted = Arc::new(OnceLock::new());
        let thread = Thread { backend, shared, halted: halted.clone() };
        let thread = std::thread::Builder::new()
            .name("storage".to_owned())
            .spawn(move || thread.run(&inbox))
            .map_err(|error| ChainError::Internal(error.to_string()))?;
        Ok(Self { jobs: Some(jobs), thread: Some(thread), halted })
    }

    /// The error after which nothing more is stored, if there was one.
    pub fn halted(&self) -> Option<&BackendError> {
        self.halted.get()
    }

    /// Stops storing blocks because of `error`.
    pub fn halt(&self, error: BackendError) {
        // Keep the first error.
        let _ = self.halted.set(error);
    }

    fn send(&self, job: Job) {
        // If the thread has ended, the job is dropped, and with it the channel that waits for the result.
        let _ = self.jobs.as_ref().map(|jobs| jobs.send(job));
    }

    /// Stores blocks after the previous ones, possibly in the same transaction.
    pub fn commit(&self, commit: Commit) {
        self.send(Job::Commit(commit));
    }

    /// Runs `work` after everything before it is stored, and waits for the result.
    ///
    /// # Errors
    /// The thread has ended, which should never happen.
    pub fn work<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut dyn Backend) -> T + Send + 'static,
    ) -> Result<T, BackendError> {
        let (reply, answer) = mpsc::channel();
        self.send(Job::Work(Box::new(move |backend| drop(reply.send(work(backend))))));
        answer.recv().map_err(|_| BackendError("the thread that stores blocks has ended".to_owned()))
    }
}

impl Drop for Committer {
    fn drop(&mut self) {
        drop(self.jobs.take());
        if let Some(thread) = self.thread.take() {
            let _ = thread.join();
        }
    }
}

struct Thread {
    backend: Box<dyn Backend>,
    shared: Arc<Shared>,
    halted: Arc<OnceLock<BackendError>>,
}

impl Thread {
    fn run(mut self, inbox: &mpsc::Receiver<Job>) {
        let mut next = None;
        while let Some(job) = next.take().or_else(|| inbox.recv().ok()) {
            match job {
                Job::Work(work) => work(&mut *self.backend),
                Job::Commit(first) => {
                    // Write all blocks together that arrived while the previous ones were written.
                    let mut commits = vec![first];
                    while next.is_none() {
                        match inbox.try_recv() {
                            Ok(Job::Commit(commit)) => commits.push(commit),
                            Ok(job) => next = Some(job),
                            Err(_) => break,
                        }
                    }
                    self.commit(commits);
                }
            }
        }
    }

    fn commit(&mut self, commits: Vec<Commit>) {
        let (mut blocks, mut runs, mut waiting, mut newest) = (Vec::new(), Vec::new(), Vec::new(), None);
        for commit in commits {
            blocks.extend(commit.blocks);
            runs.extend(commit.runs);
            waiting.push(commit.done);
            newest = Some((commit.tip, commit.retention));
        }
        // It may be the last owner of large blocks. Nobody should wait while they are freed.
        let previous = self.shared.tip();
        let outcome = match (self.halted.get(), newest) {
            (Some(error), _) => Err(ChainError::Halted(error.clone())),
            (None, Some((tip, retention))) if !blocks.is_empty() => self.store(&blocks, tip, retention),
            _ => Ok(()),
        };
        drop(blocks);
        for done in waiting {
            done(outcome.clone());
        }
        drop(previous);
        if self.halted.get().is_none() {
            runs.iter().for_each(|run| self.backend.index(run));
        }
    }

    fn store(
        &mut self,
        blocks: &[PendingBlock],
        mut tip: Arc<Tip>,
        retention: Retention,
    ) -> Result<(), ChainError> {
        let lowest = tip.lowest_in_memory().unwrap_or_default();
        if let Err(error) = self.backend.commit_and_archive(blocks, retention, lowest) {
            let _ = self.halted.set(error.clone());
            // Transactions that were checked on top of these blocks must be checked again.
            let state = self.shared.tip().state.clone();
            *self.shared.check.write().unwrap_or_else(PoisonError::into_inner) = Working::new(state);
            return Err(ChainError::Backend(error));
        }
        let archive = self.backend.archive();
        if !archive.is_same(&tip.archive) {
            Arc::make_mut(&mut tip).archive = archive;
        }
        *self.shared.tip.write().unwrap_or_else(PoisonError::into_inner) = tip;
        Ok(())
    }
}

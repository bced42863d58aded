//! Lets the processes that send for one key take turns.

use std::fs::{File, TryLockError};
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;

use crate::io::atomic_file;
use crate::{Error, Result};

const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The lock on a file. It is released when this is dropped or the process ends.
pub(super) struct Turn(File);

impl Turn {
    pub async fn wait(file: &Path) -> Result<Self> {
        let failed = |e: io::Error| Error::Config(format!("lock file {}: {e}", file.display()));
        if let Some(folder) = file.parent() {
            atomic_file::private_folder(folder).map_err(failed)?;
        }
        let lock = File::options().create(true).read(true).append(true).open(file).map_err(failed)?;
        loop {
            match lock.try_lock() {
                Ok(()) => return Ok(Self(lock)),
                Err(TryLockError::WouldBlock) => tokio::time::sleep(POLL_INTERVAL).await,
                Err(TryLockError::Error(e)) => return Err(failed(e)),
            }
        }
    }

    /// The sequence that the previous turn has left free. It only tells whether an earlier simulation is outdated.
    pub fn next_sequence(&self) -> Option<u64> {
        io::read_to_string(&self.0).ok()?.parse().ok()
    }

    /// If this cannot be written, the next process learns the sequence from the node's refusal.
    pub fn end(mut self, next_sequence: u64) {
        let _ = self.0.set_len(0).and_then(|()| write!(self.0, "{next_sequence}"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn one_turn_follows_another_and_learns_its_sequence() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("locks/mars-local-1-mars1a");
        for (previous, next) in [(None, 100), (Some(100), 7), (Some(7), 8)] {
            let turn = Turn::wait(&file).await.unwrap();
            let waiting = tokio::time::timeout(3 * POLL_INTERVAL, Turn::wait(&file)).await;
            assert!(waiting.is_err(), "the lock is held");
            assert_eq!(turn.next_sequence(), previous);
            turn.end(next);
        }
    }
}

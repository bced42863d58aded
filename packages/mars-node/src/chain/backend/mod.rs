//! Storage of a chain between runs.

mod archive;
mod compression;
pub(crate) mod disk;
pub(crate) mod records;

use std::fmt;
use std::sync::Arc;

use imbl::OrdMap;
use mars_exec::context::Time;
use mars_exec::store::{Change, State};

use crate::chain::Retention;
use crate::chain::block::Block;
use crate::chain::postings::Run;
pub use archive::Archive;
pub use disk::{Disk, DiskError};
pub(crate) use records::{decode_block, decode_changes, encode_block, encode_changes};

/// Why something could not be stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BackendError(pub String);

impl fmt::Display for BackendError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for BackendError {}

/// A new block and its changes to the state.
#[derive(Debug, Clone)]
pub struct PendingBlock {
    pub block: Arc<Block>,
    pub changes: Vec<Change>,
}

/// The contents of a backend.
#[derive(Debug, Clone, Default)]
pub struct Stored {
    /// The genesis of the chain, in JSON.
    pub genesis: String,
    /// The latest state.
    pub state: State,
    /// The hash of the latest state, which the next block contains.
    pub app_hash: Vec<u8>,
    /// The latest blocks by height.
    pub blocks: OrdMap<u64, Arc<Block>>,
    /// The latest states by height, with the times of their blocks.
    pub states: OrdMap<u64, (Time, State)>,
}

/// Stores a chain. Blocks are stored atomically with their changes to the state.
pub trait Backend: Send {
    /// Loads the stored chain. `None` for a new chain.
    ///
    /// # Errors
    /// The store cannot be read.
    fn load(&mut self) -> Result<Option<Stored>, BackendError>;

    /// Stores consecutive blocks atomically, and removes those that `retention` no longer covers. The blocks
    /// are safe when this returns.
    ///
    /// # Errors
    /// The store cannot be written.
    fn commit(&mut self, made: &[PendingBlock], retention: Retention) -> Result<(), BackendError>;

    /// Stores `changes` that were made outside of a block, and the hash of the new state. They are safe when
    /// this returns.
    ///
    /// # Errors
    /// The store cannot be written.
    fn edit(&mut self, changes: &[Change], app_hash: &[u8]) -> Result<(), BackendError>;

    /// Replaces `from`, the current contents, by `to`. The cost depends on the size of the difference.
    ///
    /// # Errors
    /// The store cannot be written.
    fn replace(&mut self, from: &Stored, to: &Stored) -> Result<(), BackendError>;

    /// The older blocks that are not in [`Stored`]. A backend need not have any.
    fn archive(&self) -> Archive {
        Archive::default()
    }

    /// How many bytes the latest blocks may take in memory. Beyond that, the chain leaves the oldest ones to
    /// [`Backend::commit_and_archive`]. `None` if the backend does not implement that.
    fn block_memory(&self) -> Option<usize> {
        None
    }

    /// Like [`Backend::commit`], for a chain that has no blocks below `lowest` in memory. If all blocks are
    /// kept, those are in the archive when this returns.
    ///
    /// # Errors
    /// The store cannot be written.
    fn commit_and_archive(
        &mut self,
        made: &[PendingBlock],
        retention: Retention,
        lowest: u64,
    ) -> Result<(), BackendError> {
        let _ = lowest;
        self.commit(made, retention)
    }

    /// Adds the postings of a committed block to the index, for searches when the block is in the archive.
    fn index(&mut self, run: &Run) {
        let _ = run;
    }

    /// Like [`Backend::replace`], with the older blocks of `to` in `archive`.
    ///
    /// # Errors
    /// Same as [`Backend::replace`].
    fn go_to(&mut self, from: &Stored, to: &Stored, archive: &Archive) -> Result<(), BackendError> {
        let _ = archive;
        self.replace(from, to)
    }
}

/// Stores nothing: the chain exists only in memory.
#[derive(Debug, Default, Clone, Copy)]
pub struct Memory;

impl Backend for Memory {
    fn load(&mut self) -> Result<Option<Stored>, BackendError> {
        Ok(None)
    }

    fn commit(&mut self, _: &[PendingBlock], _: Retention) -> Result<(), BackendError> {
        Ok(())
    }

    fn edit(&mut self, _: &[Change], _: &[u8]) -> Result<(), BackendError> {
        Ok(())
    }

    fn replace(&mut self, _: &Stored, _: &Stored) -> Result<(), BackendError> {
        Ok(())
    }
}

//! The chain: one writer that produces blocks, and any number of readers that never wait for it.

pub mod backend;
pub mod block;
pub(crate) mod clock;
mod committer;
pub mod index;
mod open_block;
pub mod postings;
pub mod query;
mod reader;
#[cfg(test)]
mod tests;
mod tip;
mod writer;

use mars_codec::error::Error;
use mars_exec::context::Time;
use mars_exec::wasm::VmError;
use tendermint_proto::google::protobuf::Timestamp;

use crate::chain::backend::BackendError;
use crate::chain::block::Block;

pub use reader::{Found, Included, Reader};
pub use tip::Tip;
pub use writer::{Chain, Snapshot};

/// How many past blocks and states a chain stores.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Retention {
    /// The number of blocks with their results. [`Retention::ALL`] means all blocks on disk, and the latest
    /// 10,000 in memory, or fewer if they exceed [`Backend::block_memory`](backend::Backend::block_memory).
    pub blocks: u64,
    /// The number of states that can be queried.
    pub states: u64,
}

impl Default for Retention {
    fn default() -> Self {
        Self { blocks: Self::ALL, states: 1_000 }
    }
}

/// Maximum number of blocks in memory if all blocks are stored on disk. Tests use fewer.
const BLOCKS_IN_MEMORY: u64 = if cfg!(test) { 20 } else { 10_000 };

impl Retention {
    /// All blocks.
    pub const ALL: u64 = u64::MAX;

    /// Whether all blocks are stored.
    pub fn keeps_all(self) -> bool {
        self.blocks == Self::ALL
    }

    /// The lowest block that can be in memory if `height` is the latest.
    pub fn lowest_in_memory(self, height: u64) -> u64 {
        let blocks = if self.keeps_all() { BLOCKS_IN_MEMORY } else { self.blocks.max(1) };
        height.saturating_add(1).saturating_sub(blocks)
    }

    /// The lowest stored block if `height` is the latest.
    pub fn lowest_block(self, height: u64) -> u64 {
        height.saturating_add(1).saturating_sub(self.blocks.max(1))
    }

    /// The lowest stored state if `height` is the latest.
    pub fn lowest_state(self, height: u64) -> u64 {
        height.saturating_add(1).saturating_sub(self.states.max(1))
    }
}

/// Why a chain cannot start or continue.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ChainError {
    /// The genesis is invalid.
    Genesis(String),
    /// The virtual machine cannot start.
    Vm(VmError),
    /// The stored chain cannot be read, or a change cannot be stored. After a failed change, the chain in
    /// memory is unchanged and accepts no further changes. When the chain is opened again, it may or may not
    /// include the change.
    Backend(BackendError),
    /// A previous change could not be stored. The chain is read-only until it is opened again.
    Halted(BackendError),
    /// A block time is not later than the last one. In nanoseconds since 1970.
    Time { last: u64, given: u64 },
    /// The data is of another chain, with a different chain ID, address prefix or staking coin.
    Foreign { ours: String, theirs: String },
    /// An unexpected internal error. The text is for a bug report.
    Internal(String),
}

impl std::fmt::Display for ChainError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Genesis(text) => write!(f, "invalid genesis: {text}"),
            Self::Vm(error) => write!(f, "virtual machine: {error}"),
            Self::Backend(error) => write!(f, "storage: {error}"),
            Self::Halted(error) => {
                write!(f, "the chain accepts no more changes because its storage failed: {error}")
            }
            Self::Time { last, given } => {
                write!(f, "block time {given} ns is not after the last block's {last} ns")
            }
            Self::Foreign { ours, theirs } => {
                write!(f, "this is the chain {ours}, not {theirs}")
            }
            Self::Internal(text) => write!(f, "internal: {text}"),
        }
    }
}

impl std::error::Error for ChainError {}

impl From<BackendError> for ChainError {
    fn from(error: BackendError) -> Self {
        Self::Backend(error)
    }
}

impl ChainError {
    /// An unexpected error of the application.
    pub(crate) fn refused(error: Error) -> Self {
        Self::Internal(error.to_string())
    }
}

/// The time of a block.
pub fn block_time(block: &Block) -> Time {
    timestamp_time(block.header.time.into())
}

fn timestamp_time(time: Timestamp) -> Time {
    let seconds = u64::try_from(time.seconds).unwrap_or_default();
    Time(seconds.saturating_mul(1_000_000_000).saturating_add(u64::try_from(time.nanos).unwrap_or_default()))
}

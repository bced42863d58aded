//! A signed transaction, in the form in which its sender can store it.

use cosmwasm_std::Binary;
use serde::{Deserialize, Serialize};

use super::hash;
use crate::chain::last_block;

/// All that another process needs to find out [what became of a transaction](crate::chain::Chain::standing).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sent {
    pub chain_id: String,
    pub sender: String,
    pub bytes: Binary,
    /// The latest block when it was signed, according to one node.
    pub signed_after: Tip,
}

/// The latest block of a chain.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tip {
    pub height: u64,
    pub hash: String,
    /// In seconds since 1970.
    pub time: u64,
}

impl Sent {
    pub fn txhash(&self) -> String {
        hash(&self.bytes)
    }

    /// The last block that can include it, if it expires.
    pub fn last_block(&self) -> Option<u64> {
        last_block(&self.bytes)
    }
}

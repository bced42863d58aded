//! The incremental Merkle tree of the IDs of all outbound messages. Appending a leaf writes one node.

use cosmwasm_std::Storage;
use mars_types::hyperlane::Word;
use mars_types::InvalidInput;

use crate::error::Result;
use crate::message::keccak;
use crate::state::{BRANCH, COUNT};

const DEPTH: u32 = 32;

/// Appends a leaf. `index` must be the current number of leaves.
pub fn append(storage: &mut dyn Storage, index: u32, leaf: Word) -> Result<()> {
    let count = index.checked_add(1).ok_or_else(|| InvalidInput::new("nonce", index, "below 2^32 - 1"))?;
    let (top, mut subtree) = (index.trailing_ones(), leaf);
    for level in 0..top {
        subtree = keccak(&[&node(storage, level)?, &subtree]);
    }
    BRANCH.save(storage, top, &subtree)?;
    Ok(COUNT.save(storage, &count)?)
}

pub fn branch(storage: &dyn Storage) -> Result<Vec<Word>> {
    (0..DEPTH).map(|level| node(storage, level)).collect()
}

pub fn root(storage: &dyn Storage, count: u32) -> Result<Word> {
    let (mut root, mut empty) = (Word::default(), Word::default());
    for level in 0..DEPTH {
        let is_right = (count >> level) & 1 == 1;
        root = if is_right { keccak(&[&node(storage, level)?, &root]) } else { keccak(&[&root, &empty]) };
        empty = keccak(&[&empty, &empty]);
    }
    Ok(root)
}

fn node(storage: &dyn Storage, level: u32) -> Result<Word> {
    Ok(BRANCH.may_load(storage, level)?.unwrap_or_default())
}

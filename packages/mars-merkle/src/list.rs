//! Merkle allowlists for NFT drops.
//!
//! Leaves and sibling pairs are sorted by hash, so proofs need no left/right flags. An unpaired node is
//! promoted to the next level.

use sha2::{Digest, Sha256};

use crate::{Hash, LEAF, NODE};

/// Maximum hashes in a proof.
pub const MAX_PROOF: usize = 24;

/// An allowlist entry, bound to one chain, contract and drop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry<'a> {
    pub chain_id: &'a str,
    /// The membership contract.
    pub contract: &'a str,
    pub drop: u32,
    pub account: &'a str,
    /// How many tokens the account may mint.
    pub limit: u32,
}

impl Entry<'_> {
    pub fn hash(&self) -> Hash {
        let Self { chain_id, contract, drop, account, limit } = self;
        let text = format!("mars-list-1\n{chain_id}\n{contract}\n{drop}\n{account}\n{limit}");
        Sha256::new_with_prefix([LEAF]).chain_update(text).finalize().into()
    }
}

/// Computes the root from a leaf and its proof.
pub fn root_of(leaf: Hash, proof: &[Hash]) -> Hash {
    proof.iter().fold(leaf, |hash, sibling| hash_pair(&hash, sibling))
}

/// An allowlist tree, stored level by level from the sorted leaves to the root.
pub struct ListTree(Vec<Vec<Hash>>);

impl ListTree {
    /// Builds the tree, or returns `None` if there are no leaves.
    pub fn new(mut leaves: Vec<Hash>) -> Option<Self> {
        if leaves.is_empty() {
            return None;
        }
        leaves.sort_unstable();
        let mut levels = vec![leaves];
        while let Some(level) = levels.last()
            && level.len() > 1
        {
            let parents = level.chunks(2).filter_map(|pair| match pair {
                [left, right] => Some(hash_pair(left, right)),
                [unpaired] => Some(*unpaired),
                _ => None,
            });
            let parents = parents.collect();
            levels.push(parents);
        }
        Some(Self(levels))
    }

    pub fn root(&self) -> Option<Hash> {
        self.0.last()?.first().copied()
    }

    /// The sibling hashes from a leaf up to the root, or `None` if the leaf is not in the tree.
    pub fn proof(&self, leaf: &Hash) -> Option<Vec<Hash>> {
        let mut position = self.0.first()?.binary_search(leaf).ok()?;
        let siblings = self.0.iter().filter_map(|level| {
            let sibling = level.get(position ^ 1);
            position >>= 1;
            sibling.copied()
        });
        Some(siblings.collect())
    }
}

fn hash_pair(one: &Hash, other: &Hash) -> Hash {
    let (lesser, greater) = if one <= other { (one, other) } else { (other, one) };
    Sha256::new_with_prefix([NODE]).chain_update(lesser).chain_update(greater).finalize().into()
}

//! SHA-256 Merkle trees for airdrop recipient lists. NFT allowlists use a different tree, in [`list`].
//!
//! A prefix byte separates leaves from internal nodes, so a node cannot pass as a leaf. Each leaf commits to
//! its contract, campaign and index, which prevents replay elsewhere. The list is padded to a power of two
//! with empty leaves of 32 zero bytes.

#![deny(clippy::arithmetic_side_effects)]

pub mod list;
mod tree;

use sha2::{Digest, Sha256};

pub use tree::Tree;

pub type Hash = [u8; 32];

/// An empty leaf.
pub const EMPTY: Hash = [0; 32];

const LEAF: u8 = 0;
const NODE: u8 = 1;

/// One recipient's allocation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leaf<'a> {
    /// The airdrop contract.
    pub contract: &'a str,
    /// Label of the campaign.
    pub label: &'a str,
    /// Zero-based index in the recipient list.
    pub index: u32,
    pub account: &'a str,
    /// Allocation, in uxms.
    pub amount: u128,
}

impl Leaf<'_> {
    /// The leaf hash, or `None` if a string field exceeds 255 bytes, which no valid address does.
    pub fn hash(&self) -> Option<Hash> {
        let mut hasher = Sha256::new_with_prefix([LEAF]);
        let write_str = |hasher: &mut Sha256, text: &str| {
            hasher.update([u8::try_from(text.len()).ok()?]);
            hasher.update(text);
            Some(())
        };
        write_str(&mut hasher, self.contract)?;
        write_str(&mut hasher, self.label)?;
        hasher.update(self.index.to_be_bytes());
        write_str(&mut hasher, self.account)?;
        hasher.update(self.amount.to_be_bytes());
        Some(hasher.finalize().into())
    }
}

fn hash_pair(left: &Hash, right: &Hash) -> Hash {
    Sha256::new_with_prefix([NODE]).chain_update(left).chain_update(right).finalize().into()
}

/// Number of hashes in a proof: ⌈log2 leaves⌉.
pub fn proof_length(leaves: u32) -> u32 {
    u32::BITS.saturating_sub(leaves.saturating_sub(1).leading_zeros())
}

/// Computes the root from a leaf and its proof. Each bit of `index` selects the left or right branch.
pub fn root_of(leaf: Hash, index: u32, proof: &[Hash]) -> Hash {
    let mut position = index;
    proof.iter().fold(leaf, |hash, sibling| {
        let is_right = position & 1 == 1;
        position >>= 1;
        if is_right { hash_pair(sibling, &hash) } else { hash_pair(&hash, sibling) }
    })
}

use crate::{EMPTY, Hash, hash_pair};

/// An airdrop's Merkle tree.
pub struct Tree {
    /// Hashes by level, leaves first. Trailing empty subtrees are omitted.
    levels: Vec<Vec<Hash>>,
    /// The hash of an empty subtree, by level.
    empty: Vec<Hash>,
}

impl Tree {
    /// Builds the tree from leaves in index order, or returns `None` if there are none.
    pub fn new(leaves: Vec<Hash>) -> Option<Self> {
        if leaves.is_empty() {
            return None;
        }
        let (mut levels, mut empty) = (vec![leaves], vec![EMPTY]);
        while let (Some(level), Some(padding)) = (levels.last(), empty.last())
            && level.len() > 1
        {
            let pair = |pair: &[Hash]| match pair {
                [left, right] => hash_pair(left, right),
                [left] => hash_pair(left, padding),
                _ => *padding,
            };
            let parents = level.chunks(2).map(pair).collect();
            let padding = hash_pair(padding, padding);
            levels.push(parents);
            empty.push(padding);
        }
        Some(Self { levels, empty })
    }

    pub fn root(&self) -> Hash {
        self.levels.last().and_then(|level| level.first()).copied().unwrap_or(EMPTY)
    }

    /// The sibling hashes from a leaf up to the root, or `None` if `index` is out of range.
    pub fn proof(&self, index: usize) -> Option<Vec<Hash>> {
        self.levels.first()?.get(index)?;
        let mut position = index;
        let below_root = self.levels.len().saturating_sub(1);
        let siblings = self.levels.iter().zip(&self.empty).take(below_root).map(|(level, empty)| {
            let sibling = level.get(position ^ 1).unwrap_or(empty);
            position >>= 1;
            *sibling
        });
        Some(siblings.collect())
    }
}

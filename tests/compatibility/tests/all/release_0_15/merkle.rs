//! `mars-merkle` as released in 0.15.0.

use std::fmt::Debug;

use mars_merkle::{EMPTY, Hash, Leaf, Tree, proof_length, root_of};

constants! {
    EMPTY: Hash;
}

aliases! {
    Hash = [u8; 32];
}

reads! {
    Leaf<'static> { contract: &'static str, label: &'static str, index: u32, account: &'static str,
        amount: u128 }
}

implements! {
    [Copy + Debug + Eq] Leaf<'static>;
}

calls! {
    Leaf::hash(&Leaf<'_>) -> Option<Hash>;
    proof_length(u32) -> u32;
    root_of(Hash, u32, &[Hash]) -> Hash;
    Tree::new(Vec<Hash>) -> Option<Tree>;
    Tree::root(&Tree) -> Hash;
    Tree::proof(&Tree, usize) -> Option<Vec<Hash>>;
}

mod list {
    use std::fmt::Debug;

    use mars_merkle::Hash;
    use mars_merkle::list::{Entry, ListTree, MAX_PROOF, root_of};

    constants! {
        MAX_PROOF: usize;
    }

    reads! {
        Entry<'static> { chain_id: &'static str, contract: &'static str, drop: u32, account: &'static str,
            limit: u32 }
    }

    implements! {
        [Copy + Debug + Eq] Entry<'static>;
    }

    calls! {
        Entry::hash(&Entry<'_>) -> Hash;
        root_of(Hash, &[Hash]) -> Hash;
        ListTree::new(Vec<Hash>) -> Option<ListTree>;
        ListTree::root(&ListTree) -> Option<Hash>;
        ListTree::proof(&ListTree, &Hash) -> Option<Vec<Hash>>;
    }
}

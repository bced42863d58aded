//! Airdrop trees: known hashes, and exhaustive proof checks on small trees.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::arithmetic_side_effects)]

use mars_merkle::{EMPTY, Hash, Leaf, Tree, proof_length, root_of};

fn leaf(index: u32) -> Hash {
    let account = format!("mars1user{index}");
    let amount = (u128::from(index) + 1) * 1_000_000;
    Leaf { contract: "mars1airdrop", label: "june", index, account: &account, amount }.hash().unwrap()
}

fn tree(leaves: u32) -> Tree {
    Tree::new((0..leaves).map(leaf).collect()).unwrap()
}

#[test]
fn a_leaf() {
    assert_eq!(hex::encode(leaf(0)), "38fd86c6a9eab0f621984944eb60d5d63238844b9ecc728fa61cb2efa82def2a");
}

#[test]
fn the_root_of_three_leaves() {
    assert_eq!(
        hex::encode(tree(3).root()),
        "41be774a33ae0faa6e2385f93ef6b904b2aa998661ac3f75b944979006bc180f"
    );
}

#[test]
fn the_proof_of_the_last_of_three() {
    let proof = tree(3).proof(2).unwrap();
    assert_eq!((proof.len(), proof[0]), (2, EMPTY));
    assert_eq!(hex::encode(proof[1]), "242e4b97d04b6bcdf4e2280670fba33266f55461880d98074b640bf58bf2d180");
}

#[test]
fn proof_lengths() {
    assert_eq!([1, 2, 3, 2_408, 65_537].map(proof_length), [0, 1, 2, 12, 17]);
    for leaves in 1..40 {
        let length = u32::try_from(tree(leaves).proof(0).unwrap().len()).unwrap();
        assert_eq!(length, proof_length(leaves), "{leaves} leaves");
    }
}

#[test]
fn a_proof_is_valid_only_at_its_own_index() {
    for leaves in 1..20 {
        let tree = tree(leaves);
        for index in 0..leaves {
            let proof = tree.proof(usize::try_from(index).unwrap()).unwrap();
            for position in 0..leaves {
                let proven = root_of(leaf(index), position, &proof) == tree.root();
                assert_eq!(proven, position == index, "{index} at {position} of {leaves}");
            }
        }
        assert!(tree.proof(usize::try_from(leaves).unwrap()).is_none());
    }
    assert!(Tree::new(vec![]).is_none());
}

#[test]
fn oversized_fields_cannot_be_hashed() {
    let long = "m".repeat(256);
    let leaf = Leaf { contract: &long, label: "june", index: 0, account: "a", amount: 1 };
    assert!(leaf.hash().is_none());
}

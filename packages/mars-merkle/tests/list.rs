//! Allowlist trees: known hashes, and exhaustive proof checks on small trees.
#![allow(clippy::unwrap_used, clippy::arithmetic_side_effects)]

use mars_merkle::list::{Entry, ListTree, root_of};

const ADA: Entry<'_> =
    Entry { chain_id: "mars-1", contract: "mars1membership", drop: 3, account: "mars1ada", limit: 2 };

#[test]
fn leaf_root_and_proof() {
    let ada = ADA.hash();
    assert_eq!(hex::encode(ada), "cd69e91b6981a2f58088a7c9197238325e13b24a6e4ca87dfb40a9667dedc135");
    let bo = Entry { account: "mars1bo", limit: 1, ..ADA }.hash();
    let cy = Entry { account: "mars1cy", limit: 5, ..ADA }.hash();
    let tree = ListTree::new(vec![ada, bo, cy]).unwrap();
    let root = tree.root().unwrap();
    assert_eq!(hex::encode(root), "667da4caa890c16e2a93e8c360c588e83f8947702eff6b58f3af826261cc72a5");
    let proof = tree.proof(&ada).unwrap();
    let hashes: Vec<String> = proof.iter().map(hex::encode).collect();
    assert_eq!(hashes, ["86cdf1f2a3db043ef0dbfd74bfb2fb027d2a35889bac76ed7453d9b90808ee6e"]);
    assert_eq!(root_of(ada, &proof), root);
    assert_ne!(root_of(Entry { limit: 3, ..ADA }.hash(), &proof), root);
}

#[test]
fn a_proof_is_valid_only_for_its_own_leaf() {
    assert!(ListTree::new(vec![]).is_none());
    for count in 1..40 {
        let leaves: Vec<_> = (1..=count).map(|limit| Entry { limit, ..ADA }.hash()).collect();
        let tree = ListTree::new(leaves.clone()).unwrap();
        for leaf in &leaves {
            let proof = tree.proof(leaf).unwrap();
            assert!(proof.len() <= 6);
            let proven = leaves.iter().filter(|leaf| root_of(**leaf, &proof) == tree.root().unwrap());
            assert_eq!(proven.collect::<Vec<_>>(), [leaf], "of {count}");
        }
        assert!(tree.proof(&ADA.hash()).is_none() || count >= 2);
    }
}

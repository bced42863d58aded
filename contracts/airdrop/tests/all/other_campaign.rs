//! Attack: replay a leaf from another campaign or contract.

use mars_merkle::{Leaf, Tree};
use mars_testing::Actor::{Attacker, Owner};
use mars_testing::{DropList, Mars};
use mars_types::airdrop::{Cw20HookMsg, ExecuteMsg};
use mars_types::RefusalCode;

use super::{list, ONE};

#[test]
fn a_leaf_is_invalid_in_another_campaign() {
    let mut mars = Mars::deploy();
    let (june, july) = (list(&mars, "june"), list(&mars, "july"));
    for drop in [&june, &july] {
        mars.open_drop(drop, drop.sum(), None).unwrap();
    }
    assert_ne!(june.root(), july.root());
    let ExecuteMsg::Claim { index, amount, proof, .. } = june.claim(3) else { unreachable!() };
    let moved = ExecuteMsg::Claim { label: "july".into(), index, amount, proof };
    assert_eq!(mars.claim_drop_as(Attacker, &moved).unwrap_err().code, RefusalCode::Proof);
}

/// The leaf commits to the contract address, so it is invalid in another contract with the same root.
#[test]
fn a_leaf_is_invalid_in_another_contract() {
    let mut mars = Mars::deploy();
    let leaf = Leaf {
        contract: "mars1other",
        label: "june",
        index: 0,
        account: Attacker.addr().as_str(),
        amount: ONE,
    }
    .hash()
    .unwrap();
    let root = Tree::new(vec![leaf]).unwrap().root().into();
    let open =
        Cw20HookMsg::Open { label: "june".into(), root, leaves: 1, start: None, end: None, schedule: None };
    let airdrop = mars.airdrop.clone();
    mars.send_xms(Owner, &airdrop, ONE, &open).unwrap();
    let claim = ExecuteMsg::Claim { label: "june".into(), index: 0, amount: ONE.into(), proof: vec![] };
    assert_eq!(mars.claim_drop_as(Attacker, &claim).unwrap_err().code, RefusalCode::Proof);
    let own = DropList::new(&mars, "own", &[(Attacker.addr(), ONE)]);
    mars.open_drop(&own, ONE, None).unwrap();
    mars.claim_drop(&own, 0).unwrap();
}

//! Attack: forge a claim with an internal node, an empty leaf, a truncated proof, or a changed index or
//! amount.

use cosmwasm_std::HexBinary;
use mars_testing::Actor::{Attacker, Keeper, Minter};
use mars_testing::{refused, Mars};
use mars_types::airdrop::ExecuteMsg;
use mars_types::RefusalCode;

use super::{list, ONE};

fn claim(index: u32, amount: u128, proof: Vec<HexBinary>) -> ExecuteMsg {
    ExecuteMsg::Claim { label: "june".into(), index, amount: amount.into(), proof }
}

#[test]
fn forged_claims_are_rejected() {
    let mut mars = Mars::deploy();
    let june = list(&mars, "june");
    mars.open_drop(&june, june.sum(), None).unwrap();
    let own = june.proof(3);
    assert_eq!(own.len(), 3);
    let forged = |mars: &mut Mars, claim: &ExecuteMsg| {
        let refusal = mars.claim_drop_as(Attacker, claim).unwrap_err();
        assert_eq!(refusal.code, RefusalCode::Proof, "{refusal}");
    };
    // Wrong amount, wrong index, and another recipient's proof.
    forged(&mut mars, &claim(3, 4 * ONE + 1, own.clone()));
    forged(&mut mars, &claim(2, 4 * ONE, own.clone()));
    forged(&mut mars, &claim(4, 4 * ONE, own.clone()));
    forged(&mut mars, &june.claim(2));
    // Proofs that are too short (starting at an internal node) or too long.
    refused(mars.claim_drop_as(Attacker, &claim(3, 4 * ONE, own[1..].to_vec())), RefusalCode::Proof, 2, 3);
    let longer = own.iter().cloned().chain([HexBinary::from([0; 32])]).collect();
    refused(mars.claim_drop_as(Attacker, &claim(3, 4 * ONE, longer)), RefusalCode::Proof, 4, 3);
    // Hashes of the wrong length are rejected before verification.
    let short = vec![HexBinary::from([0; 31]), own[1].clone(), own[2].clone()];
    let refusal = mars.claim_drop_as(Attacker, &claim(3, 4 * ONE, short)).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::InvalidInput);
    for who in [Minter, Keeper] {
        assert_eq!(
            mars.claim_drop_as(who, &claim(3, 4 * ONE, own.clone())).unwrap_err().code,
            RefusalCode::Proof
        );
    }
    mars.claim_drop(&june, 3).unwrap();
    mars.assert_invariants();
}

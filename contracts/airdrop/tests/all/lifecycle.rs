//! Instantiation and migration.

use cw_multi_test::Executor;
use mars_testing::Actor::Owner;
use mars_testing::{Contract, Mars};
use mars_types::airdrop::InstantiateMsg;
use mars_types::{Refusal, RefusalCode};

use super::list;

#[test]
fn instantiation_rejects_invalid_input() {
    let mut mars = Mars::deploy();
    let code = mars.store_code(Contract::Airdrop);
    let good = || InstantiateMsg {
        owner: Owner.addr().into_string(),
        guardian: None,
        xms: mars.xms.to_string(),
        vesting: mars.vesting.to_string(),
    };
    let bad = [
        InstantiateMsg { owner: "Mars".into(), ..good() },
        InstantiateMsg { xms: "XMS".into(), ..good() },
        InstantiateMsg { vesting: "".into(), ..good() },
    ];
    for msg in bad {
        let error =
            mars.app.instantiate_contract(code, Owner.addr(), &msg, &[], "x", None).expect_err("refused");
        let refusal = Refusal::find(&format!("{error:#}")).unwrap();
        assert_eq!(refusal.code, RefusalCode::InvalidInput, "{refusal}");
    }
}

#[test]
fn migration_requires_a_newer_version_and_preserves_campaigns() {
    let mut mars = Mars::deploy();
    let june = list(&mars, "june");
    mars.open_drop(&june, june.sum(), None).unwrap();
    mars.claim_drop(&june, 0).unwrap();
    mars.assert_migrates_only_forward(Contract::Airdrop);
    mars.claim_drop(&june, 1).unwrap();
    mars.assert_invariants();
}

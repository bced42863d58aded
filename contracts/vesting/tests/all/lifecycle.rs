//! Instantiation and migration.

use mars_testing::Actor::{Minter, Owner};
use mars_testing::{Contract, Mars};
use mars_types::vesting::{GrantorRole, GrantorUnchecked, InstantiateMsg};
use mars_types::{Refusal, RefusalCode};

use cw_multi_test::Executor;

use super::{grant, linear, DAY, ONE};

#[test]
fn invalid_instantiations_are_rejected() {
    let mut mars = Mars::deploy();
    let code = mars.store_code(Contract::Vesting);
    let good = || InstantiateMsg {
        owner: Owner.addr().into_string(),
        xms: mars.xms.to_string(),
        grantors: vec![GrantorUnchecked { address: mars.swap.to_string(), role: GrantorRole::Farm }],
    };
    let twice = good().grantors.into_iter().chain(good().grantors).collect();
    let bad = [
        (InstantiateMsg { owner: "Mars".into(), ..good() }, RefusalCode::InvalidInput),
        (InstantiateMsg { xms: "XMS".into(), ..good() }, RefusalCode::InvalidInput),
        (InstantiateMsg { grantors: twice, ..good() }, RefusalCode::Duplicate),
    ];
    let good = good();
    for (msg, code_expected) in bad {
        let error =
            mars.app.instantiate_contract(code, Owner.addr(), &msg, &[], "x", None).expect_err("refused");
        let refusal = Refusal::find(&format!("{error:#}")).unwrap();
        assert_eq!(refusal.code, code_expected, "{refusal}");
    }
    mars.app.instantiate_contract(code, Owner.addr(), &good, &[], "x", None).unwrap();
}

#[test]
fn migration_requires_a_newer_version_and_preserves_grants() {
    let mut mars = Mars::deploy();
    let schedule = linear(&mars, 10);
    grant(&mut mars, Minter, 5 * ONE, schedule);
    mars.assert_migrates_only_forward(Contract::Vesting);
    mars.advance(10 * DAY);
    assert_eq!(mars.claim_vested(Minter).unwrap(), 5 * ONE);
    mars.assert_invariants();
}

//! Tests of 0.1.0 that use `mars-testing`.

use cosmwasm_std::{Addr, BankMsg, CosmosMsg, Uint128};
use mars_testing::{Contract, Manual, Mars, Quirk, Token, Who};
use mars_types::Bps;
use mars_types::swap::PoolResponse;

struct Own;

impl Who for Own {
    fn address(self) -> Addr {
        Addr::unchecked("own")
    }
}

calls! {
    Manual::written() -> Manual;
    Mars::worth(&Mars, &PoolResponse) -> u128;
    Token::first_price(Token) -> &'static str;
}

#[test]
fn a_frozen_chain_can_be_thawed_and_migrated() {
    let mut mars = Mars::deploy();
    mars.pretend_version(Contract::Oracle, Contract::Oracle.name(), "0.0.1");
    let mut thawed = Mars::thaw(&mars.freeze());
    assert_eq!(thawed.version(Contract::Oracle).version, "0.0.1");
    thawed.migrate(Contract::Oracle).unwrap();
    thawed.assert_migrates_only_up(Contract::Oracle);
}

#[test]
fn each_quirk_keeps_its_meaning() {
    let call = CosmosMsg::Bank(BankMsg::Burn { amount: vec![] });
    for (former, current) in [
        (Quirk::Taxes(Bps(1)), Quirk::TakesFee(Bps(1))),
        (Quirk::Sticks, Quirk::RefusesTransfers),
        (Quirk::Idles, Quirk::TransfersNothing),
        (Quirk::Boasts(Uint128::one()), Quirk::ReportsBalance(Uint128::one())),
        (Quirk::IsMute, Quirk::FailsQueries),
        (Quirk::Babbles, Quirk::AnswersNonsense),
        (Quirk::HasDecimals(3), Quirk::ReportsDecimals(3)),
        (Quirk::Calls(call.clone()), Quirk::Reenters(call)),
    ] {
        assert_eq!(former, current);
    }
    assert!(matches!(Quirk::ANSWERS[1], (Quirk::IsMute, true)));
}

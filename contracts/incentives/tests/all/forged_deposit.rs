//! Attack: forge `minted`, or deposit a token of one's own.

use mars_testing::Actor::{Attacker, Owner};
use mars_testing::{refused, XMS_USDC};
use mars_types::incentives::{Cw20HookMsg, ExecuteMsg, Purpose};
use mars_types::RefusalCode;

use super::{funded, MILLION, ONE};

#[test]
fn only_the_swap_contract_can_report_a_mint() {
    let mut mars = funded();
    let staker = Attacker.addr().into_string();
    let minted = ExecuteMsg::Minted { pool: XMS_USDC, staker, lp: MILLION.into() };
    for who in [Attacker.addr(), Owner.addr(), mars.treasury.clone()] {
        refused(mars.tell_incentives(&who, &minted), RefusalCode::Unauthorized, &who, "swap");
    }
}

#[test]
fn only_lp_tokens_of_listed_pools_and_xms_count() {
    let mut mars = funded();
    let own = mars.deploy_cw20(Attacker, "FAKE", 6, MILLION);
    let incentives = mars.incentives.clone();
    let deposit = mars.send_token(Attacker, &own, &incentives, ONE, &Cw20HookMsg::Deposit {});
    refused(deposit, RefusalCode::WrongToken, &own, "the LP token of a listed pool");
    let xms = mars.xms.clone();
    let deposit = mars.send_token(Attacker, &xms, &incentives, ONE, &Cw20HookMsg::Deposit {});
    refused(deposit, RefusalCode::WrongToken, &xms, "the LP token of a listed pool");
    let fund = Cw20HookMsg::Fund { purpose: Purpose::Mining };
    refused(
        mars.send_token(Attacker, &own, &incentives, MILLION, &fund),
        RefusalCode::WrongToken,
        &own,
        &xms,
    );
    // A direct transfer has no effect.
    let (before, amount) = (mars.farms(), MILLION);
    mars.give(Attacker, &incentives, mars_testing::Token::Xms, amount);
    assert_eq!(mars.farms(), before);
    mars.assert_invariants();
}

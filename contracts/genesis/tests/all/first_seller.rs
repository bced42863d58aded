//! Attack: exit right after a launch, and sell XMS into the pool that it opened.

use mars_testing::Actor::{Attacker, Minter, Stranger};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{hop, Mars};
use mars_types::treasury::ExecuteMsg;
use mars_types::{AssetAmount, RefusalCode};

use super::{fresh_with_surplus, until_end, MILLION, ONE, USDM_USDC, XMS_USDC};

/// Two depositors of 2 M USDC have claimed, still in the block of the launch.
fn launched() -> Mars {
    let mut mars = fresh_with_surplus("10", 480_000 * ONE);
    for who in [Minter, Attacker] {
        mars.deposit_genesis(who, Usdc, 2 * MILLION).unwrap();
    }
    until_end(&mut mars);
    mars.launch(Stranger).unwrap();
    for who in [Minter, Attacker] {
        assert!(mars.claim_genesis(who, None).unwrap().bonus.is_zero());
    }
    mars
}

fn sell_xms(mars: &mut Mars) {
    let (xms, usdc) = (mars.asset(Xms), mars.asset(Usdc));
    mars.swap(Attacker, &xms, 40 * MILLION, &[hop(XMS_USDC, &usdc)]).unwrap();
    assert!(mars.reserves(XMS_USDC)[1] < 25_000 * ONE);
    mars.advance_fresh(1_800);
}

/// Returns the exit payout, which must consist only of USDC.
fn exit(mars: &mut Mars, who: mars_testing::Actor, usdm: u128) -> u128 {
    let paid = mars.claim_basket(who, usdm).unwrap().paid;
    let [AssetAmount { asset, amount }] = paid.as_slice() else { panic!("{paid:?}") };
    assert_eq!(*asset, mars.asset(Usdc));
    amount.u128()
}

#[test]
fn an_exit_in_the_block_of_the_launch_counts_the_new_pools() {
    let mut mars = launched();
    mars.fix_price(Xms, "0.25");
    assert_eq!(exit(&mut mars, Attacker, 2 * MILLION), 1_999_000 * ONE);
}

#[test]
fn emptying_the_xms_pool_takes_no_backing() {
    let mut mars = launched();
    mars.advance_fresh(5);
    exit(&mut mars, Attacker, 1_999_000 * ONE);
    sell_xms(&mut mars);
    assert!(mars.solvency().coverage.unwrap().u128() >= 10_000);
    assert_eq!(exit(&mut mars, Minter, 1_000 * ONE), 999_500_000);
    mars.assert_invariants();
}

#[test]
fn recovery_pays_par_and_keeps_the_xms_pool() {
    let mut mars = launched();
    sell_xms(&mut mars);
    mars.tell_treasury(mars_testing::Actor::Owner, &ExecuteMsg::DeclareRecovery {}).unwrap();
    let pool = mars.reserves(XMS_USDC);
    let refusal = mars.tell_treasury(Stranger, &ExecuteMsg::Unwind { pool: XMS_USDC }).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::InvalidInput);
    mars.tell_treasury(Stranger, &ExecuteMsg::Unwind { pool: USDM_USDC }).unwrap();
    assert!(mars.recovery().claims_open);
    // The pool keeps the value of its 1,000 locked LP base units.
    assert_eq!(exit(&mut mars, Minter, 1_000 * ONE), 1_000 * ONE - 1);
    assert_eq!(mars.reserves(XMS_USDC), pool);
    mars.assert_invariants();
}

//! Attack: the guardian pauses pools and prices to start or end a recovery.

use mars_testing::Actor::{Guardian, Keeper, Minter, Owner};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{hop, Mars, Redeem, USDM_USDC, XMS_USDC};
use mars_types::swap::Switch::Swap;
use mars_types::treasury::{Clock, Clocks, RecoveryCause};
use mars_types::{oracle, swap, Asset};

use super::recovery::declared;
use super::runs::priced_by_pools;
use super::{MILLION, THOUSAND};

/// Epoch closes, 15 minutes apart, that run a timer out.
const FULL_DAY: u32 = 97;

#[derive(Clone, Copy)]
enum Switch {
    Pool(u32),
    XmsPrice,
}

impl Switch {
    fn pause(self, mars: &mut Mars) {
        let asset = mars.unchecked(Xms);
        let paused = match self {
            Self::Pool(pool) => mars.tell_swap(Guardian, &swap::ExecuteMsg::Pause { switch: Swap(pool) }),
            Self::XmsPrice => mars.tell_oracle(Guardian, &oracle::ExecuteMsg::Pause { asset }),
        };
        paused.unwrap();
    }

    fn lift(self, mars: &mut Mars) {
        let asset = mars.unchecked(Xms);
        let lifted = match self {
            Self::Pool(pool) => mars.tell_swap(Owner, &swap::ExecuteMsg::Unpause { switch: Swap(pool) }),
            Self::XmsPrice => mars.tell_oracle(Owner, &oracle::ExecuteMsg::Unpause { asset }),
        };
        lifted.unwrap();
    }
}

fn close_epochs(mars: &mut Mars, count: u32) {
    for _ in 0..count {
        mars.advance_fresh(900);
        mars.poke(Keeper).unwrap();
    }
}

fn with_pools(reserve: u128) -> Mars {
    let mut mars = Mars::builder().reserve(reserve).build();
    mars.open_pools();
    mars.mint(Minter, Usdc, 450 * THOUSAND).unwrap();
    priced_by_pools(&mut mars, USDM_USDC);
    mars
}

/// USDM has traded at about $0.85 for an hour, although it is fully backed.
fn off_the_peg() -> Mars {
    let mut mars = with_pools(10 * MILLION);
    let (usdm, usdc) = (Asset::Cw20(mars.usdm.clone()), mars.asset(Usdc));
    mars.swap(Minter, &usdm, 430 * THOUSAND, &[hop(USDM_USDC, &usdc)]).unwrap();
    for _ in 0..4 {
        mars.advance_fresh(900);
    }
    mars
}

/// One paused close just before the timer would run out makes the recovery take a whole day again.
#[track_caller]
fn assert_pause_restarts(mars: &mut Mars, switch: Switch, cause: RecoveryCause) {
    close_epochs(mars, FULL_DAY - 1);
    assert_ne!(mars.recovery().clocks, Clocks::default());
    switch.pause(mars);
    close_epochs(mars, 1);
    assert_eq!(mars.recovery().clocks, Clocks::default());
    switch.lift(mars);
    close_epochs(mars, FULL_DAY - 1);
    assert_eq!(mars.recovery().running, None);
    close_epochs(mars, 1);
    assert_eq!(mars.recovery().running.unwrap().cause, cause);
}

#[test]
fn pausing_the_usdm_pool_resets_the_timer_of_a_depeg() {
    let mut mars = off_the_peg();
    assert_pause_restarts(&mut mars, Switch::Pool(USDM_USDC), RecoveryCause::Depeg);
}

#[test]
fn pausing_the_xms_pool_resets_the_timer_of_a_shortage() {
    let mut mars = with_pools(50 * THOUSAND);
    mars.redeem_with(Minter, Redeem::of(100 * THOUSAND).or_queue()).unwrap();
    assert_pause_restarts(&mut mars, Switch::Pool(XMS_USDC), RecoveryCause::Shortage);
}

#[test]
fn pausing_the_xms_price_resets_the_timer_of_a_missing_price() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, MILLION).unwrap();
    mars.silence(Xms);
    mars.advance_fresh(3_600);
    mars.redeem_with(Minter, Redeem::of(THOUSAND).or_queue()).unwrap();
    assert_pause_restarts(&mut mars, Switch::XmsPrice, RecoveryCause::NoPrice);
}

#[test]
fn pausing_the_xms_pool_does_not_delay_the_recovery_from_a_depeg() {
    let mut mars = off_the_peg();
    Switch::Pool(XMS_USDC).pause(&mut mars);
    close_epochs(&mut mars, FULL_DAY);
    assert_eq!(mars.recovery().running.unwrap().cause, RecoveryCause::Depeg);
}

#[test]
fn a_price_that_is_missing_for_another_reason_only_freezes_the_timer_of_a_depeg() {
    let mut mars = off_the_peg();
    close_epochs(&mut mars, 10);
    let asset = Asset::Cw20(mars.usdm.clone()).into();
    mars.tell_oracle(Owner, &oracle::ExecuteMsg::RemoveSource { asset }).unwrap();
    close_epochs(&mut mars, 5);
    assert!(matches!(mars.recovery().clocks.depeg, Some(Clock { closings: 10, .. })));
}

#[test]
fn coverage_does_not_end_a_recovery_while_the_usdm_pool_is_paused() {
    let mut mars = off_the_peg();
    declared(&mut mars);
    Switch::Pool(USDM_USDC).pause(&mut mars);
    close_epochs(&mut mars, FULL_DAY);
    assert!(mars.recovery().running.is_some());
    assert_eq!(mars.recovery().clocks, Clocks::default());
}

#[test]
fn a_needless_recovery_ends_a_day_after_the_usdm_pool_reopens() {
    let mut mars = with_pools(10 * MILLION);
    let pool = Switch::Pool(USDM_USDC);
    declared(&mut mars);
    close_epochs(&mut mars, FULL_DAY - 1);
    pool.pause(&mut mars);
    close_epochs(&mut mars, 1);
    pool.lift(&mut mars);
    close_epochs(&mut mars, FULL_DAY - 1);
    assert!(mars.recovery().running.is_some());
    close_epochs(&mut mars, 1);
    assert_eq!(mars.recovery().running, None);
}

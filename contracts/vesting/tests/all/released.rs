//! Vesting schedules.

use mars_testing::Actor::{Minter, Owner, Trader};
use mars_testing::{refused, Mars};
use mars_types::vesting::{ExecuteMsg, Schedule, Start};
use mars_types::RefusalCode;

use super::{grant, linear, monthly, DAY, MILLION, ONE};

/// Claimable after each number of seconds from the launch on.
fn after_launch(uxms: u128, schedule: Schedule, seconds: &[u64]) -> Vec<u128> {
    let mut mars = Mars::deploy();
    grant(&mut mars, Minter, uxms, schedule);
    mars.tell_vesting(Owner, &ExecuteMsg::Begin {}).unwrap();
    let begun = mars.now();
    let at = |seconds: &u64| {
        mars.advance(begun + seconds - mars.now());
        mars.assert_vesting();
        mars.vesting_account(Minter).claimable.u128()
    };
    seconds.iter().map(at).collect()
}

#[test]
fn investors_in_18_months() {
    let month = 30 * DAY;
    let seconds = [month - 1, month, 17 * month, 18 * month];
    assert_eq!(
        after_launch(80 * MILLION, monthly(18), &seconds),
        [0, 4_444_444_444_444, 75_555_555_555_555, 80 * MILLION]
    );
}

#[test]
fn the_team_in_36_months() {
    let seconds = [1, 35, 36].map(|months| months * 30 * DAY);
    assert_eq!(
        after_launch(100 * MILLION, monthly(36), &seconds),
        [2_777_777_777_777, 97_222_222_222_222, 100 * MILLION]
    );
}

#[test]
fn linear_over_360_days() {
    let schedule = Schedule { start: Start::AtLaunch, period: 1, count: 360 * DAY };
    assert_eq!(
        after_launch(800_000 * ONE, schedule, &[1, 180 * DAY, 360 * DAY]),
        [25_720, 400_000 * ONE, 800_000 * ONE]
    );
}

#[test]
fn a_grant_from_an_active_plan() {
    let mut mars = Mars::deploy();
    let schedule = linear(&mars, 360);
    mars.open_plan(Owner, "late", 1_000 * ONE, schedule).unwrap();
    mars.advance(90 * DAY);
    mars.assign(Owner, "late", &[(mars_testing::Who::address(Minter), 1_000 * ONE)]).unwrap();
    assert_eq!(mars.claim_vested(Minter).unwrap(), 250 * ONE);
    mars.advance(DAY);
    assert_eq!(mars.claim_vested(Minter).unwrap(), 2_777_777);
    mars.assert_invariants();
}

#[test]
fn nothing_before_the_launch() {
    let mut mars = Mars::deploy();
    grant(&mut mars, Minter, MILLION, monthly(18));
    mars.advance(5 * 365 * DAY);
    refused(mars.claim_vested(Minter), RefusalCode::TooSmall, 0, "more");
    assert_eq!(mars.non_circulating(&mars.vesting), MILLION);
    let account = mars.vesting_account(Minter);
    assert_eq!((account.locked.u128(), account.power.u128()), (MILLION, MILLION));
    assert_eq!(account.grants[0].schedule.start, Start::AtLaunch);
}

#[test]
fn xms_that_does_not_circulate() {
    let mut mars = Mars::deploy();
    let schedule = linear(&mars, 360);
    mars.open_plan(Owner, "bonus", 50 * MILLION, schedule).unwrap();
    mars.assign(Owner, "bonus", &[(mars_testing::Who::address(Minter), 40 * MILLION)]).unwrap();
    mars.advance(90 * DAY);
    assert_eq!(mars.non_circulating(&mars.vesting), 40 * MILLION);
    // Claiming has no effect, because vested XMS already counts as circulating.
    mars.claim_vested(Minter).unwrap();
    assert_eq!(mars.non_circulating(&mars.vesting), 40 * MILLION);
}

#[test]
fn claim_frequency_does_not_change_the_total() {
    let mut mars = Mars::deploy();
    for who in [Minter, Trader] {
        let schedule = linear(&mars, 7);
        grant(&mut mars, who, 1_000_003, schedule);
    }
    let mut claimed = 0;
    for seconds in [1, 86_399, 7, 100_000, 200_001] {
        mars.advance(seconds);
        claimed += mars.claim_vested(Trader).unwrap_or(0);
        let so_far = mars.vesting_account(Minter).claimable.u128();
        assert_eq!(claimed, so_far);
    }
    mars.advance(7 * DAY);
    assert_eq!(mars.claim_vested(Minter).unwrap(), 1_000_003);
    assert_eq!(claimed + mars.claim_vested(Trader).unwrap(), 1_000_003);
    mars.assert_invariants();
}

//! Overdue collateral without a price.

use mars_sandbox::refused;
use mars_types::RefusalCode;

use super::world::{btc, World, BTC, DATE, DAY, ONE};

/// With the late fee of a week.
const DUE: u128 = 42_294 * ONE;

/// `ada` owes 42,000 against 1 BTC, which has no price, and has been late for a week.
fn overdue() -> World {
    let mut world = World::state_a();
    world.set_loan("ada", &btc(), BTC, 42_000 * ONE);
    world.silence(&btc());
    world.chain.set_time(DATE + 8 * DAY);
    world
}

#[test]
fn it_starts_with_a_call_a_week_after_the_loan_became_late() {
    let mut world = overdue();
    world.chain.set_time(DATE + 8 * DAY - 1);
    refused(world.auction(DATE, "ada", &btc()), RefusalCode::TooEarly, DATE + 8 * DAY - 1, DATE + 8 * DAY);
    world.chain.set_time(DATE + 400 * DAY);
    assert_eq!(world.liquidate("ada", &btc(), 100_000 * ONE).unwrap_err().code, RefusalCode::NoPrice);
    let started = world.auction(DATE, "ada", &btc()).unwrap();
    assert_eq!((started.last_call, started.elapsed, started.lot.u128()), (None, 0, 0));
    assert_eq!(world.liquidate("ada", &btc(), 100_000 * ONE).unwrap_err().code, RefusalCode::NoPrice);
}

#[test]
fn the_debt_buys_more_and_more_and_then_the_price_of_everything_falls() {
    // A quarter of the time buys a third of the collateral for the debt at the start; late fees come on top.
    for (hours, paid, taken) in [(84, 42_441 * ONE, 33_449_189), (252, DUE / 3, BTC), (336, 0, BTC)] {
        let mut world = overdue();
        let shown = world.run_auction("ada", hours);
        assert_eq!((shown.max_bid.u128(), shown.lot.u128()), (paid, taken), "after {hours} hours");
        let receipt = world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
        assert_eq!((receipt.paid, receipt.taken, receipt.loan.debt.u128()), (shown.max_bid, shown.lot, 0));
        assert_eq!(world.date(DATE).lost.is_zero(), taken < BTC);
        world.assert_invariants();
    }
}

#[test]
fn a_halt_counts_for_an_hour() {
    let mut world = overdue();
    world.auction(DATE, "ada", &btc()).unwrap();
    world.chain.advance(14 * DAY);
    let receipt = world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    assert!(receipt.taken.u128() < BTC / 300 && receipt.written_off.is_zero(), "{receipt:?}");
}

#[test]
fn a_price_ends_it_and_the_next_one_starts_anew_after_a_day_without() {
    let mut world = overdue();
    assert_eq!(world.run_auction("ada", 300).elapsed, 300 * 3_600);
    world.chain.advance(1);
    world.set_price(&btc(), "60000");
    refused(world.auction(DATE, "ada", &btc()), RefusalCode::WrongStatus, 0, DAY);
    assert_eq!(world.liquidate("ada", &btc(), 6_000 * ONE).unwrap().taken.u128(), BTC * 105 / 1_000);
    world.silence(&btc());
    world.chain.advance(DAY - 1);
    refused(world.auction(DATE, "ada", &btc()), RefusalCode::WrongStatus, DAY - 1, DAY);
    world.chain.advance(1);
    assert_eq!(world.liquidate("ada", &btc(), 6_000 * ONE).unwrap_err().code, RefusalCode::NoPrice);
    assert_eq!(world.auction(DATE, "ada", &btc()).unwrap().elapsed, 0);
}

#[test]
fn a_recovery_stops_it_until_a_week_after_foreclosure_would_be_possible() {
    let mut world = overdue();
    world.run_auction("ada", 300);
    world.start_recovery();
    world.chain.advance(36 * DAY);
    assert_eq!(world.auction(DATE, "ada", &btc()).unwrap_err().code, RefusalCode::TooEarly);
    assert_eq!(world.liquidate("ada", &btc(), 6_000 * ONE).unwrap_err().code, RefusalCode::NoPrice);
    world.chain.advance(DAY);
    assert_eq!(world.auction(DATE, "ada", &btc()).unwrap().elapsed, 301 * 3_600);
}

#[test]
fn bids_in_parts_get_what_one_bid_gets() {
    for hours in [84, 252] {
        let mut world = overdue();
        let whole = world.run_auction("ada", hours);
        while !world.loan("ada", DATE, &btc()).loan.debt.is_zero() {
            if world.liquidate("ada", &btc(), 1_000 * ONE).is_err() {
                world.liquidate("ada", &btc(), 1_100 * ONE).unwrap();
            }
            if world.balance("liquidator", &btc()) == BTC {
                break;
            }
        }
        assert!(world.balance("liquidator", &btc()).abs_diff(whole.lot.u128()) < 50, "after {hours} hours");
        assert!(world.gain("liquidator").unsigned_abs().abs_diff(whole.max_bid.u128()) < ONE / 100);
        world.assert_invariants();
    }
}

#[test]
fn the_borrower_can_still_repay() {
    let mut world = overdue();
    world.run_auction("ada", 300);
    world.repay("ada", &btc(), 42_000 * ONE).unwrap();
    refused(world.auction(DATE, "ada", &btc()), RefusalCode::TooSmall, 0, "more");
    assert_eq!(world.liquidate("ada", &btc(), ONE).unwrap_err().code, RefusalCode::NoPrice);
    world.take("ada", &btc(), BTC).unwrap();
    world.assert_invariants();
}

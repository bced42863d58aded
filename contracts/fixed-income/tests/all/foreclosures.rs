//! The lenders' way out of a long recovery.

use mars_sandbox::refused;
use mars_types::fixed_income::{ExecuteMsg, ForeclosedResponse, QueryMsg};
use mars_types::RefusalCode;

use super::world::{btc, World, BTC, DATE, DAY, ONE};

/// `debtor` owes the pool's 40,000 notes against 10 BTC, and `ada` owes the 60,000 of `lender` against 2 BTC.
fn in_recovery() -> World {
    let mut world = World::state_a();
    world.set_loan("ada", &btc(), 2 * BTC, 60_000 * ONE);
    world.start_recovery();
    world.chain.set_time(DATE + 30 * DAY);
    world
}

/// Satoshis that the account receives.
fn claim(world: &mut World, who: &str) -> u128 {
    let address = world.account(who).into_string();
    let shown: ForeclosedResponse = world.ask(&QueryMsg::Foreclosed { date: DATE, address });
    let before = world.balance(who, &btc());
    let claimed =
        world.tell(who, &ExecuteMsg::ClaimCollateral { date: DATE, asset: btc().into(), recipient: None });
    let paid = world.balance(who, &btc()) - before;
    assert_eq!((claimed.is_ok(), shown.foreclosed[0].claimable.u128()), (paid > 0, paid));
    world.assert_invariants();
    paid
}

#[test]
fn it_takes_thirty_days_of_recovery_after_maturity_and_a_price() {
    let mut world = in_recovery();
    let from = world.chain.now();
    world.chain.set_time(from - 1);
    refused(world.foreclose(DATE, "ada", &btc()), RefusalCode::TooEarly, from - 1, from);
    world.end_recovery(from - 1);
    world.chain.set_time(from);
    assert_eq!(world.foreclose(DATE, "ada", &btc()).unwrap_err().code, RefusalCode::NoRecovery);
    world.start_recovery();
    refused(world.foreclose(DATE, "ada", &btc()), RefusalCode::TooEarly, from, from + 30 * DAY);
    world.chain.advance(30 * DAY);
    world.remove_price(&btc());
    assert_eq!(world.foreclose(DATE, "ada", &btc()).unwrap_err().code, RefusalCode::NoPrice);
}

#[test]
fn all_notes_share_collateral_worth_the_debt_and_the_borrower_keeps_the_rest() {
    let mut world = in_recovery();
    assert_eq!(world.foreclose(DATE, "ada", &btc()).unwrap().taken.u128(), BTC);
    refused(world.foreclose(DATE, "ada", &btc()), RefusalCode::TooSmall, 0, "more");
    world.take("ada", &btc(), BTC).unwrap();
    assert_eq!([claim(&mut world, "lender"), claim(&mut world, "lender")], [BTC * 6 / 10, 0]);

    world.set_price(&btc(), "80000");
    world.foreclose(DATE, "debtor", &btc()).unwrap();
    assert_eq!(claim(&mut world, "lender"), BTC * 3 / 10);
    assert_eq!(claim(&mut world, "provider"), 0, "its notes are still in the pool");
    world.claim("provider", DATE).unwrap();
    assert_eq!(claim(&mut world, "provider"), BTC * 6 / 10 - 1);
    assert_eq!(world.date(DATE).payout.u128(), 10_000);
}

#[test]
fn what_the_collateral_does_not_cover_is_a_loss() {
    let mut world = in_recovery();
    world.set_price(&btc(), "25000");
    let receipt = world.foreclose(DATE, "ada", &btc()).unwrap();
    assert_eq!((receipt.taken.u128(), receipt.written_off.u128()), (2 * BTC, 10_000 * ONE));
    assert_eq!(world.date(DATE).payout.u128(), 9_000);
    world.assert_invariants();
}

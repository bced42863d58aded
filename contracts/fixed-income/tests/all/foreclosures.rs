//! Foreclosure at the oracle price.

use mars_testing::refused;
use mars_testing::Actor::{Guardian, Owner};
use mars_testing::Token::Btc;
use mars_types::fixed_income::{ExecuteMsg, ForeclosedResponse, QueryMsg};
use mars_types::treasury::{self, SwitchUnchecked};
use mars_types::{InvariantsResponse, RefusalCode};

use super::world::{btc, World, BTC, DAY, MATURITY, ONE};

/// When foreclosure opens if recovery began before maturity.
const FORECLOSURE: u64 = MATURITY + 30 * DAY;

/// `debtor` owes the pool's 40,000 notes against 10 BTC, and `ada` owes the 60,000 of `lender` against 2 BTC.
fn in_recovery_at(time: u64) -> World {
    let mut world = World::with_market();
    world.set_loan("ada", &btc(), 2 * BTC, 60_000 * ONE);
    world.start_recovery();
    world.set_time(time);
    world
}

/// Claims foreclosed BTC and returns the satoshis received.
fn claim(world: &mut World, who: &str) -> u128 {
    let address = world.account(who).into_string();
    let shown: ForeclosedResponse = world.query(&QueryMsg::Foreclosed { date: MATURITY, address });
    let before = world.balance(who, &btc());
    let claimed = world
        .execute(who, &ExecuteMsg::ClaimCollateral { date: MATURITY, asset: btc().into(), recipient: None });
    let paid = world.balance(who, &btc()) - before;
    assert_eq!((claimed.is_ok(), shown.foreclosed[0].claimable.u128()), (paid > 0, paid));
    world.assert_invariants();
    paid
}

#[test]
fn foreclosure_requires_a_price_and_thirty_days_of_recovery_after_maturity() {
    let from = FORECLOSURE;
    let mut world = in_recovery_at(from - 1);
    refused(world.foreclose(MATURITY, "ada", &btc()), RefusalCode::TooEarly, from - 1, from);
    world.end_recovery();
    world.set_time(from);
    refused(world.foreclose(MATURITY, "ada", &btc()), RefusalCode::TooEarly, from, from - 1 + 31 * DAY);
    world.start_recovery();
    refused(world.foreclose(MATURITY, "ada", &btc()), RefusalCode::TooEarly, from, from + 30 * DAY);
    world.mars.advance_fresh(30 * DAY);
    world.expire_price(Btc);
    assert_eq!(world.foreclose(MATURITY, "ada", &btc()).unwrap_err().code, RefusalCode::NoPrice);
}

#[test]
fn noteholders_share_the_seized_collateral_and_the_borrower_keeps_the_excess() {
    let mut world = in_recovery_at(FORECLOSURE);
    assert_eq!(world.foreclose(MATURITY, "ada", &btc()).unwrap().taken.u128(), BTC);
    refused(world.foreclose(MATURITY, "ada", &btc()), RefusalCode::TooSmall, 0, "more");
    world.take("ada", &btc(), BTC).unwrap();
    assert_eq!([claim(&mut world, "lender"), claim(&mut world, "lender")], [BTC * 6 / 10, 0]);

    world.mars.jump_price(Btc, "80000");
    world.foreclose(MATURITY, "debtor", &btc()).unwrap();
    assert_eq!(claim(&mut world, "lender"), BTC * 3 / 10);
    assert_eq!(claim(&mut world, "provider"), 0, "its notes are still in the pool");
    world.claim("provider", MATURITY).unwrap();
    assert_eq!(claim(&mut world, "provider"), BTC * 6 / 10 - 1);
    assert_eq!(world.date(MATURITY).payout.u128(), 10_000);
}

#[test]
fn a_collateral_shortfall_is_written_off() {
    let mut world = in_recovery_at(FORECLOSURE);
    // At the high price, 2 BTC are worth $50,000.0000002, which is rounded up.
    world.set_band(Btc, "25000.0000001", [98, 99, 100]);
    let receipt = world.foreclose(MATURITY, "ada", &btc()).unwrap();
    assert_eq!((receipt.taken.u128(), receipt.written_off.u128()), (2 * BTC, 10_000 * ONE - 1));
    assert_eq!(world.date(MATURITY).payout.u128(), 9_000);
    world.assert_invariants();
}

#[test]
fn a_loan_that_is_thirty_days_late_is_foreclosed_without_a_bonus_or_late_fees() {
    let mut world = World::with_market();
    world.set_loan("ada", &btc(), 2 * BTC, 60_000 * ONE);
    let from = MATURITY + 31 * DAY;
    world.set_time(from - 1);
    refused(world.foreclose(MATURITY, "ada", &btc()), RefusalCode::TooEarly, from - 1, from);
    world.set_time(from);
    assert_eq!(world.foreclose(MATURITY, "ada", &btc()).unwrap().taken.u128(), BTC);
    assert_eq!(claim(&mut world, "lender"), BTC * 6 / 10);
}

fn pause_btc() -> treasury::ExecuteMsg {
    treasury::ExecuteMsg::Pause { switch: SwitchUnchecked::Asset(btc().into()) }
}

/// The coin may have failed while feeders still price the real one.
#[test]
fn foreclosure_waits_while_the_treasury_has_paused_the_collateral() {
    let mut world = in_recovery_at(FORECLOSURE - 1);
    world.mars.tell_treasury(Guardian, &pause_btc()).unwrap();
    let end = FORECLOSURE - 1 + 14 * DAY;
    refused(world.foreclose(MATURITY, "ada", &btc()), RefusalCode::TooEarly, FORECLOSURE - 1, FORECLOSURE);
    world.set_time(end - 1);
    refused(world.foreclose(MATURITY, "ada", &btc()), RefusalCode::Paused, btc(), end);
    world.set_time(end);
    assert_eq!(world.foreclose(MATURITY, "ada", &btc()).unwrap().taken.u128(), BTC);
}

#[test]
fn delisted_collateral_is_still_foreclosed() {
    let mut world = in_recovery_at(FORECLOSURE);
    let delist = treasury::ExecuteMsg::UpdateAsset { asset: btc().into(), cap: None, listed: Some(false) };
    world.mars.tell_treasury(Owner, &delist).unwrap();
    assert_eq!(world.foreclose(MATURITY, "ada", &btc()).unwrap().taken.u128(), BTC);
}

/// Otherwise the borrower could hand lenders a failed coin, and no loss would be booked for the reserve to cover.
#[test]
fn paused_collateral_without_a_price_waits_even_after_its_auction() {
    let mut world = World::with_market();
    world.set_loan("ada", &btc(), 2 * BTC, 60_000 * ONE);
    world.mars.tell_treasury(Owner, &pause_btc()).unwrap();
    world.set_time(MATURITY + 8 * DAY);
    world.expire_price(Btc);
    world.mars.advance(DAY);
    world.run_auction("ada", 168);
    refused(world.foreclose(MATURITY, "ada", &btc()), RefusalCode::Paused, btc(), "owner");
    let unpause = treasury::ExecuteMsg::Unpause { switch: SwitchUnchecked::Asset(btc().into()) };
    world.mars.tell_treasury(Owner, &unpause).unwrap();
    assert_eq!(world.foreclose(MATURITY, "ada", &btc()).unwrap().taken.u128(), 2 * BTC);
}

#[test]
fn the_contract_must_hold_foreclosed_collateral_until_it_is_claimed() {
    let mut world = in_recovery_at(FORECLOSURE);
    world.foreclose(MATURITY, "ada", &btc()).unwrap();
    claim(&mut world, "lender");
    let response: InvariantsResponse = world.query(&QueryMsg::Invariants {});
    let name = format!("collateral_{}_is_held", btc().key());
    let held = response.invariants.iter().find(|invariant| invariant.name == name).unwrap();
    // Borrowers still own 11 BTC, and the pool's notes have not claimed their 40% of the twelfth.
    assert_eq!(held.left, (11 * BTC + BTC * 4 / 10).to_string());
}

#[test]
fn a_maturity_without_notes_has_no_collateral_to_claim() {
    let mut world = World::new();
    world.create_market(MATURITY);
    let claim = ExecuteMsg::ClaimCollateral { date: MATURITY, asset: btc().into(), recipient: None };
    refused(world.execute("provider", &claim), RefusalCode::TooSmall, 0, "more");
}

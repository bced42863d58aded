//! A loan placed just before a deposit raises the share of notes that the deposit needs.

use mars_testing::refused;
use mars_types::fixed_income::Cw20HookMsg;
use mars_types::RefusalCode;

use super::world::{btc, World, BTC, MATURITY, ONE};

fn provide(buy: u128, max_notes: u128) -> Cw20HookMsg {
    let (buy, max_notes) = (buy.into(), max_notes.into());
    Cw20HookMsg::ProvideUpTo { date: MATURITY, buy, max_notes, min_units: 1u128.into(), deadline: u64::MAX }
}

#[test]
fn a_deposit_takes_no_more_notes_than_its_sender_allows() {
    let mut world = World::with_market();
    world.set_loan("ada", &btc(), 10 * BTC, 100_000 * ONE);
    let (usdm, notes) = (6_000 * ONE, 4_000 * ONE);
    refused(world.send("lender", usdm, &provide(0, notes - 1)), RefusalCode::MaxIn, notes, notes - 1);
    world.send("lender", usdm, &provide(0, notes)).unwrap();

    world.borrow("attacker", MATURITY, &btc(), 2 * BTC, 50_000 * ONE).unwrap();
    assert_eq!(world.send("lender", usdm, &provide(0, notes)).unwrap_err().code, RefusalCode::MaxIn);
    assert_eq!(world.holder("lender", MATURITY).notes.u128(), 96_000 * ONE);
    world.assert_invariants();
}

#[test]
fn notes_bought_for_the_deposit_do_not_count() {
    let mut world = World::with_market();
    world.send("bo", 10_000 * ONE, &provide(4_000 * ONE, 0)).unwrap();
    world.assert_invariants();
}

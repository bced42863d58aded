//! Attacks: sell notes before others learn of a loss, or halt a market with a tiny loss.

use mars_testing::Token::Btc;
use mars_types::RefusalCode;

use super::world::{btc, World, BTC, MATURITY, ONE};

fn create_bad_debt(world: &mut World, who: &str, debt: u128) -> u128 {
    // The LTV is 100% at $40,000, so paying the minimum bonus leaves bad debt.
    world.mars.jump_price(Btc, "40000");
    world.set_loan(who, &btc(), debt * BTC / (40_000 * ONE), debt);
    world.liquidate(who, &btc(), debt).unwrap().written_off.u128()
}

#[test]
fn bad_debt_halts_note_sales() {
    let mut world = World::with_market();
    world.set_notes("lender", 0);
    let lost = create_bad_debt(&mut world, "ada", 10_000 * ONE);
    assert!(lost > 200 * ONE);
    assert_eq!(world.sell("lender", MATURITY, ONE).unwrap_err().code, RefusalCode::BadDebt);
    // The query reports the reduced payout.
    let response = world.date(MATURITY);
    assert_eq!(response.payout.u128(), 10_000 - lost.div_ceil(5 * ONE));
    assert_eq!(response.closed.unwrap().code, RefusalCode::BadDebt);
}

#[test]
fn a_tiny_loss_does_not_halt_trading() {
    let mut world = World::with_market();
    let lost = create_bad_debt(&mut world, "ada", 1_000 * ONE);
    assert!(lost > 0 && lost <= 41 * ONE);
    world.sell("lender", MATURITY, 100 * ONE).unwrap();
}

#[test]
fn a_liquidator_cannot_hide_a_loss_by_leaving_a_little_collateral() {
    let mut world = World::with_market();
    world.mars.jump_price(Btc, "20500");
    world.set_loan("ada", &btc(), BTC, 30_000 * ONE);
    // 20,000 USDM would take all of it.
    let receipt = world.liquidate("ada", &btc(), 19_900 * ONE).unwrap();
    assert_eq!([receipt.written_off, receipt.loan.debt].map(u128::from), [9_950 * ONE, 150 * ONE]);
    assert_eq!(world.lend("bo", MATURITY, 1_000 * ONE).unwrap_err().code, RefusalCode::BadDebt);
    world.assert_invariants();
}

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

//! Attack: front-run a liquidation with a tiny repayment to make it revert.

use mars_testing::Token::Btc;

use super::world::{btc, World, BTC, ONE};

#[test]
fn liquidation_adjusts_to_the_current_debt() {
    let mut world = World::with_market();
    world.set_loan("ada", &btc(), BTC, 42_000 * ONE);
    world.mars.jump_price(Btc, "52000");
    world.repay("ada", &btc(), 2).unwrap();
    let receipt = world.liquidate("ada", &btc(), 21_000 * ONE).unwrap();
    assert_eq!(receipt.paid.u128(), 21_000 * ONE - 1);
    assert_eq!(world.usdm_of("liquidator"), 1);
    world.assert_invariants();
}

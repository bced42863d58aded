//! Attack: self-liquidate at the lenders' expense.

use mars_testing::Token::Btc;

use super::world::{btc, World, BTC, MATURITY, ONE};

const DEBT: u128 = 42_000 * ONE;

/// The value that the borrower retains after self-liquidating, in µUSD, and the lenders' loss.
fn liquidated(price: u32) -> (u128, u128) {
    let mut world = World::with_market();
    world.set_loan("ada", &btc(), BTC, DEBT);
    world.mars.jump_price(Btc, &price.to_string());
    let receipt = world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    (u128::from(price) * ONE - receipt.paid.u128(), world.date(MATURITY).lost.u128())
}

#[test]
fn self_liquidation_gains_nothing_while_collateral_covers_the_minimum_bonus() {
    // The collateral is worth at least 102.5% of the debt.
    for price in [43_050, 43_500, 44_000] {
        assert_eq!(liquidated(price), (u128::from(price) * ONE - DEBT, 0));
    }
    // Below that, the bonus is 2.5% instead of 5%.
    let (kept, lost) = liquidated(42_840);
    assert!(kept <= DEBT * 251 / 10_000 && lost < 210 * ONE, "kept {kept}, lost {lost}");
}

//! Attack 6: liquidate one's own loan at the cost of the lenders.

use super::world::{btc, World, BTC, DATE, ONE};

const DEBT: u128 = 42_000 * ONE;

/// What the borrower keeps in µUSD by liquidating their own loan, and what lenders lose.
fn liquidated(price: u32) -> (u128, u128) {
    let mut world = World::state_a();
    world.set_loan("ada", &btc(), BTC, DEBT);
    world.set_price(&btc(), &price.to_string());
    let receipt = world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    (u128::from(price) * ONE - receipt.paid.u128(), world.date(DATE).lost.u128())
}

#[test]
fn it_gains_nothing_while_the_collateral_covers_debt_and_least_bonus() {
    // 102.5 % of the debt and more.
    for price in [43_050, 43_500, 44_000] {
        assert_eq!(liquidated(price), (u128::from(price) * ONE - DEBT, 0));
    }
    // Below, it takes 2.5 % of the payment, not 5 %.
    let (kept, lost) = liquidated(42_840);
    assert!(kept <= DEBT * 251 / 10_000 && lost < 210 * ONE, "kept {kept}, lost {lost}");
}

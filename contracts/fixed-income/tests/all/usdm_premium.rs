//! Attack: USDM trades above $1 in a crash, making liquidations unprofitable. Or a liquidator manipulates
//! the USDM pool to be compensated for a fake premium.

use super::world::{btc, World, BTC, MATURITY, ONE};

const DEBT: u128 = 42_000 * ONE;

/// `ada` owes 42,000 against 1 BTC at this price.
fn with_loan(price: u128, usdm: [&str; 2]) -> World {
    let mut world = World::state_a();
    world.set_loan("ada", &btc(), BTC, DEBT);
    world.set_price(&btc(), &price.to_string());
    world.set_band(&world.usdm.clone(), usdm, Some(2));
    world
}

/// Value of the collateral seized at $52,000, in bp of the repayment.
fn reward(world: &mut World) -> u128 {
    let receipt = world.liquidate("ada", &btc(), DEBT).unwrap();
    ((receipt.taken.u128() + 1) * 520 * 10_000) / receipt.paid.u128()
}

#[test]
fn a_liquidator_is_paid_for_the_premium_only_if_the_treasury_cannot_mint_the_debt() {
    for (room, expected) in [(DEBT, 10_500), (DEBT - 1, 11_235)] {
        let mut world = with_loan(52_000, ["1.07", "1.07"]);
        world.set_mint_capacity(room);
        assert_eq!(reward(&mut world), expected);
    }
}

#[test]
fn a_premium_counts_only_once_the_daily_average_shows_it() {
    assert_eq!(reward(&mut with_loan(52_000, ["1", "1.10"])), 10_500);
}

#[test]
fn lenders_never_pay_for_the_premium() {
    for price in [43_050, 43_680, 48_000] {
        let mut world = with_loan(price, ["1.10", "1.10"]);
        assert_eq!(world.liquidate("ada", &btc(), 100_000 * ONE).unwrap().paid.u128(), DEBT);
        assert_eq!(world.date(MATURITY).lost.u128(), 0);
    }
}

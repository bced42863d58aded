//! The first depositor opens a tiny pool and raises the price of its LP unit, to profit from the rounding of
//! the next deposit.

use mars_testing::Actor::{Attacker, Trader};
use mars_testing::Token::{Btc, Usdc};
use mars_testing::{hop, Mars};

use super::ONE;

#[test]
fn neither_donations_nor_trades_can_raise_the_price_of_an_lp_unit() {
    let mut mars = Mars::deploy();
    let [btc, usdc] = [Btc, Usdc].map(|token| mars.asset(token));
    let pool = mars.create_pool(&[btc.clone(), usdc.clone()]);
    // One unit for the attacker, and a thousand that are locked.
    assert_eq!(mars.provide(Attacker, pool, &[1_001, 1_001]).unwrap().lp.u128(), 1);
    // Donations change nothing.
    let swap = mars.swap.clone();
    mars.give(Attacker, &swap, Btc, 1_000_000_000);
    mars.give(Attacker, &swap, Usdc, 1_000_000 * ONE);
    assert_eq!(mars.reserves(pool), [1_001, 1_001]);
    // Wash trades benefit the locked units a thousand times as much as the attacker's.
    let before = mars.balance(Attacker, Usdc);
    for _ in 0..20 {
        let bought = mars.swap(Attacker, &usdc, 10 * ONE, &[hop(pool, &btc)]).unwrap().ask.amount.u128();
        mars.swap(Attacker, &btc, bought, &[hop(pool, &usdc)]).unwrap();
    }
    assert!(mars.balance(Attacker, Usdc) < before, "wash trades cost money");
    // The victim gets LP tokens worth its deposit, except for one unit.
    let [x, y] = mars.reserves(pool)[..] else { unreachable!() };
    let made = mars.provide(Trader, pool, &[x * 1_000, y * 1_000]).unwrap();
    let back = mars.withdraw(Trader, pool, made.lp.u128()).unwrap();
    for (out, into) in back.amounts.iter().zip([x, y]) {
        assert!(out.u128() * 1_000 >= into * 1_000 * 998, "{back:?}");
    }
    mars.assert_invariants();
}

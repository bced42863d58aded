//! Moving a price, using it and moving it back within one block does not affect what other contracts read.

use mars_testing::Actor::Attacker;
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{hop, Mars, Trade, XMS_USDC};

use super::{MILLION, ONE};

#[test]
fn neither_spot_nor_averages_change_within_a_block() {
    let mut mars = Mars::deploy();
    mars.open_pools();
    mars.advance(3_600);
    let ([xms, usdc], windows) = ([Xms, Usdc].map(|token| mars.asset(token)), [180, 1_800]);
    let before = mars.observe(XMS_USDC, &windows);
    // Ten times the price, both in one transaction and in one block.
    let up = mars.swap_message(&Trade::of(usdc.clone(), 5 * MILLION, vec![hop(XMS_USDC, &xms)]));
    mars.transact(Attacker, vec![up]).unwrap();
    let within = mars.observe(XMS_USDC, &windows);
    assert_eq!(
        (&within.prices, &within.reserves, within.lp_supply),
        (&before.prices, &before.reserves, before.lp_supply)
    );
    let bought = 8 * MILLION - mars.reserves(XMS_USDC)[0];
    mars.swap(Attacker, &xms, bought, &[hop(XMS_USDC, &usdc)]).unwrap();
    // Back at the old price except for the fee, so nothing is visible in the next block either.
    mars.advance(5);
    let after = mars.base_price(XMS_USDC, &windows);
    let moved = after.twaps[0].high - before.prices[0].twaps[0].low;
    assert!(moved < mars_testing::decimal("0.0001"), "{after:?}");
    assert!(mars.balance(Attacker, Usdc) < 1_000_000_000 * ONE, "and the fees were paid twice");
}

#[test]
fn a_price_held_for_one_block_counts_as_a_move_by_a_tenth() {
    let mut mars = Mars::deploy();
    mars.open_pools();
    mars.advance(3_600);
    let [xms, usdc] = [Xms, Usdc].map(|token| mars.asset(token));
    mars.swap(Attacker, &usdc, 18 * MILLION, &[hop(XMS_USDC, &xms)]).unwrap();
    mars.advance(5);
    let price = mars.base_price(XMS_USDC, &[180, 1_800]);
    assert!(price.spot.low > mars_testing::decimal("24"), "a hundred times the price");
    // 5 of 180 seconds at 0.275 instead of 0.25.
    assert!(price.twaps[0].high < mars_testing::decimal("0.2507"), "{price:?}");
    assert!(price.twaps[1].high < mars_testing::decimal("0.25007"), "{price:?}");
}

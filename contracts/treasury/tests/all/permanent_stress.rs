//! Attack: keep XMS under stress so that nobody can redeem, by moving its pool at the end of each block and
//! moving it back at the start of the next, before anyone else trades.

use mars_testing::Actor::{Attacker, Keeper, Minter};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{decimal, hop, Mars, Redeem, XMS_USDC};
use mars_types::RefusalCode;

use super::budgets_cut_for_a_block::{bring_back, priced_by_its_pool};
use super::{ONE, THOUSAND};

fn sell_xms(mars: &mut Mars, uxms: u128) {
    let (xms, usdc) = (mars.asset(Xms), mars.asset(Usdc));
    mars.swap(Attacker, &xms, uxms, &[hop(XMS_USDC, &usdc)]).unwrap();
}

/// Returns the uxms bought.
fn buy_xms(mars: &mut Mars, usdc: u128) -> u128 {
    let (offer, xms) = (mars.asset(Usdc), mars.asset(Xms));
    mars.swap(Attacker, &offer, usdc, &[hop(XMS_USDC, &xms)]).unwrap().ask.amount.u128()
}

/// Each move is 5.3% in a pool of 8 M XMS and 2 M USDC, and costs over $300.
#[test]
fn pushing_the_pool_down_in_every_block_stops_no_redemption() {
    let mut mars = priced_by_its_pool();
    for _ in 0..60 {
        sell_xms(&mut mars, 220 * THOUSAND);
        mars.advance_fresh(5);
        assert!(mars.redeem(Minter, 10 * ONE).unwrap().price.unwrap() >= decimal("0.247"));
        bring_back(&mut mars);
    }
}

#[test]
fn pushing_it_up_stops_none_either() {
    let mut mars = priced_by_its_pool();
    for _ in 0..60 {
        buy_xms(&mut mars, 53 * THOUSAND);
        mars.advance_fresh(5);
        mars.redeem(Minter, 10 * ONE).unwrap();
        let [x, y] = mars.reserves(XMS_USDC)[..] else { unreachable!() };
        sell_xms(&mut mars, (4 * x * y).isqrt() - x);
    }
}

#[test]
fn a_move_that_lasts_stops_redemption() {
    let mut mars = priced_by_its_pool();
    sell_xms(&mut mars, 400 * THOUSAND);
    mars.advance_fresh(180);
    assert_eq!(mars.redeem(Minter, 10 * ONE).unwrap_err().code, RefusalCode::Stress);
}

/// A claim has no minimum, and the attacker could choose the block in which it is paid.
#[test]
fn queued_claims_are_not_paid_at_a_price_that_was_pushed_up() {
    let mut mars = priced_by_its_pool();
    mars.redeem_with(Minter, Redeem::of(20 * THOUSAND).or_queue()).unwrap();
    mars.advance_fresh(180);
    let bought = buy_xms(&mut mars, 100 * THOUSAND);
    mars.advance_fresh(5);
    let refusal = mars.settle(Keeper, 30).unwrap_err();
    assert_eq!(refusal.code, RefusalCode::Stress, "{refusal}");
    assert!(mars.redeem_with(Minter, Redeem::of(10 * ONE).or_queue()).unwrap().settled.is_empty());
    sell_xms(&mut mars, bought);
    mars.advance_fresh(5);
    assert!(mars.settle(Keeper, 30).unwrap().price < decimal("0.251"));
}

#[test]
fn queued_claims_are_not_paid_at_an_average_that_lags_a_fall() {
    let mut mars = priced_by_its_pool();
    mars.redeem_with(Minter, Redeem::of(20 * THOUSAND).or_queue()).unwrap();
    mars.advance_fresh(180);
    sell_xms(&mut mars, 1_000 * THOUSAND);
    mars.advance_fresh(5);
    let refusal = mars.settle(Keeper, 30).unwrap_err();
    assert_eq!((refusal.code, refusal.value.as_str() > "0.249"), (RefusalCode::Stress, true), "{refusal}");
}

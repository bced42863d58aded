//! Attack: the owner sends the assets away after a bought or unnoticed vote. The daily limit gives holders
//! time to exit.

use mars_testing::Actor::{Attacker, Minter, Owner};
use mars_testing::Token::{Busd, Usdc};
use mars_testing::{refused, Mars, Token};
use mars_types::treasury::ExecuteMsg;
use mars_types::{Bps, Refusal, RefusalCode};

use super::positions::{deposit, with_pools, with_yield};
use super::{MILLION, ONE, THOUSAND};

const DAY: u64 = 86_400;

fn spend(mars: &mut Mars, token: Token, amount: u128) -> Result<(), Refusal> {
    let (asset, recipient) = (mars.unchecked(token), Attacker.addr().into_string());
    let spend = ExecuteMsg::Spend { asset, amount: amount.into(), recipient };
    mars.tell_treasury(Owner, &spend).map(drop)
}

fn left(mars: &Mars) -> u128 {
    mars.solvency().spend_left.u128()
}

#[test]
fn at_most_a_twentieth_can_be_spent_per_day() {
    let mut mars = with_pools();
    let before = mars.balance(Attacker, Usdc);
    assert_eq!((mars.solvency().external_low.u128(), left(&mars)), (1_500 * THOUSAND, 75 * THOUSAND));
    refused(
        mars.assert_unchanged(|mars| spend(mars, Usdc, 75 * THOUSAND + 1)),
        RefusalCode::SpendLimit,
        75 * THOUSAND + 1,
        75 * THOUSAND,
    );
    spend(&mut mars, Usdc, 25 * THOUSAND).unwrap();
    // 25,000 of 1.5 M is a sixtieth, so a thirtieth of 1.475 M is left.
    assert_eq!(left(&mars), 49_166_666_666);
    spend(&mut mars, Usdc, 49_166_666_666).unwrap();
    assert_eq!(mars.balance(Attacker, Usdc), before + 74_166_666_666);
    refused(spend(&mut mars, Usdc, 1), RefusalCode::SpendLimit, 1, 0);
    // A fortieth in half a day, and a twentieth in any longer time.
    let rest = 1_500 * THOUSAND - 74_166_666_666;
    mars.advance_fresh(DAY / 2);
    assert_eq!(left(&mars), rest / 40);
    mars.advance_fresh(30 * DAY);
    assert_eq!(left(&mars), rest / 20);
    mars.assert_invariants();
}

#[test]
fn neither_new_assets_nor_a_higher_limit_increase_what_can_be_spent_now() {
    let mut mars = with_pools();
    spend(&mut mars, Usdc, 75 * THOUSAND).unwrap();
    mars.mint(Minter, Busd, MILLION).unwrap();
    refused(spend(&mut mars, Busd, 1), RefusalCode::SpendLimit, 1, 0);
    mars.update_params(|params| params.spend_limit = Bps(2_500)).unwrap();
    refused(spend(&mut mars, Busd, 1), RefusalCode::SpendLimit, 1, 0);
    // From then on it refills at the new speed, a quarter per day.
    mars.advance_fresh(DAY / 5);
    assert_eq!(left(&mars), 2_425 * THOUSAND / 20);
    // A lower limit applies immediately.
    mars.update_params(|params| params.spend_limit = Bps(100)).unwrap();
    assert_eq!(left(&mars), 2_425 * THOUSAND / 100);
    mars.update_params(|params| params.spend_limit = Bps(0)).unwrap();
    mars.advance_fresh(DAY);
    refused(spend(&mut mars, Busd, 1), RefusalCode::SpendLimit, 1, 0);
}

/// Assets in a position are unavailable to exits.
#[test]
fn deposits_into_positions_count_against_the_limit() {
    let (mut mars, pool) = with_yield();
    mars.update_params(|params| params.spend_limit = Bps(500)).unwrap();
    assert_eq!(left(&mars), 85 * THOUSAND);
    // Both assets count together.
    refused(deposit(&mut mars, pool, 50 * THOUSAND), RefusalCode::SpendLimit, 100 * THOUSAND, 85 * THOUSAND);
    deposit(&mut mars, pool, 42_500 * ONE).unwrap();
    refused(deposit(&mut mars, pool, 1), RefusalCode::SpendLimit, 2, 0);
    refused(spend(&mut mars, Usdc, 1), RefusalCode::SpendLimit, 1, 0);
    // The pooled amount of each asset is rounded down.
    assert_eq!(mars.exit_window().left.u128(), 1_615 * THOUSAND + 2);
}

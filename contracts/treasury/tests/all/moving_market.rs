//! Pool prices guarded by feeders, as `marsd tx gov template price` proposes them, in a moving market. The
//! feeders always report the pool's price, so the sources never disagree.

use cosmwasm_std::Decimal;
use mars_testing::Actor::{self, Attacker, Keeper, Minter, Owner, Trader};
use mars_testing::Token::{self, Btc, Usdc, Xms};
use mars_testing::{decimal, hop, Mars, Redeem, XMS_USDC};
use mars_types::oracle::{ExecuteMsg, FeederRules, PoolRules, Report, SourceUnchecked};
use mars_types::{Bps, RefusalCode};

use super::{MILLION, ONE, THOUSAND};

const DAY: u64 = 86_400;
const QUARTER: u64 = 900;
/// Scales prices, so that the change within 15 minutes is not rounded away.
const FINE: u128 = 1_000_000_000;

/// Prices `token` by a pool and feeders from now on.
fn set_guarded_source(mars: &mut Mars, token: Token, pool: u32) {
    mars.silence(token);
    let (swap, pools) = (mars.swap.to_string(), vec![pool]);
    let twap = SourceUnchecked::Twap { swap, pools, rules: PoolRules::default() };
    let feeders = Actor::FEEDERS.map(|feeder| feeder.addr().into_string()).into();
    let feeders = SourceUnchecked::Feeders { feeders, rules: FeederRules::default() };
    let source = SourceUnchecked::Guarded { sources: vec![twap, feeders], bound: Bps(500) };
    let asset = mars.unchecked(token);
    mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset, source }).unwrap();
}

/// All feeders report the pool's price.
fn report_pool_price(mars: &mut Mars, token: Token, pool: u32) {
    let [x, y] = mars.reserves(pool)[..] else { unreachable!() };
    let price = Decimal::from_ratio(y * token.units(1), x * ONE);
    for feeder in Actor::FEEDERS {
        let reports = vec![Report { asset: mars.unchecked(token), price, time: mars.now() }];
        mars.tell_oracle(feeder, &ExecuteMsg::Feed { reports }).unwrap();
    }
}

/// Trades until the pool has this price, in base units of USDC per `FINE` base units of `token`.
fn move_price_to(mars: &mut Mars, token: Token, pool: u32, price: u128) {
    let (base, usdc) = (mars.asset(token), mars.asset(Usdc));
    let [x, y] = mars.reserves(pool)[..] else { unreachable!() };
    let target = (x * y / price * FINE).isqrt();
    if target > x {
        mars.swap(Trader, &base, target - x, &[hop(pool, &usdc)]).unwrap();
    } else {
        mars.swap(Trader, &usdc, x * y / target - y, &[hop(pool, &base)]).unwrap();
    }
}

fn guarded_xms() -> Mars {
    let mut mars = Mars::deploy();
    mars.open_pools();
    mars.mint(Minter, Usdc, 400 * THOUSAND).unwrap();
    mars.advance_fresh(DAY);
    set_guarded_source(&mut mars, Xms, XMS_USDC);
    mars
}

#[test]
fn xms_has_a_price_while_it_moves_by_twelve_percent_per_day() {
    // The 96th roots of 0.88 and 1.12.
    for (quarter, after_a_day) in [(998_669_258, FINE * 22 / 100), (1_001_181_197, FINE * 28 / 100)] {
        let mut mars = guarded_xms();
        let mut price = FINE / 4;
        for _ in 0..96 {
            mars.advance_fresh(QUARTER);
            price = price * quarter / FINE;
            move_price_to(&mut mars, Xms, XMS_USDC, price);
            mars.advance_fresh(5);
            report_pool_price(&mut mars, Xms, XMS_USDC);
            mars.poke(Keeper).unwrap();
            assert!(mars.epoch().xms_price.is_some(), "no price at {price}");
        }
        assert!(price.abs_diff(after_a_day) < FINE / 100_000, "{price}");
        mars.mint(Minter, Usdc, ONE).unwrap();
        mars.redeem(Minter, 10 * ONE).unwrap();
    }
}

#[test]
fn xms_has_a_price_after_a_single_move_of_any_size() {
    for percent in [80, 90, 94, 106, 110, 120] {
        let mut mars = guarded_xms();
        move_price_to(&mut mars, Xms, XMS_USDC, FINE / 4 * percent / 100);
        for _ in 0..8 {
            mars.advance_fresh(QUARTER);
            report_pool_price(&mut mars, Xms, XMS_USDC);
            mars.poke(Keeper).unwrap();
            assert!(mars.epoch().xms_price.is_some(), "no price after a move to {percent} %");
        }
    }
}

#[test]
fn xms_has_a_price_after_manipulation_just_before_an_epoch_close() {
    let mut mars = guarded_xms();
    let to_end = 180 - mars.now() % 180;
    mars.advance_fresh(to_end - 5);
    report_pool_price(&mut mars, Xms, XMS_USDC);
    let (xms, usdc) = (mars.asset(Xms), mars.asset(Usdc));
    mars.swap(Attacker, &xms, 250 * THOUSAND, &[hop(XMS_USDC, &usdc)]).unwrap();
    mars.advance_fresh(5);
    mars.poke(Attacker).unwrap();
    assert!(mars.epoch().xms_price.is_some());
    mars.mint(Minter, Usdc, ONE).unwrap();
}

#[test]
fn volatile_assets_are_still_paid_out() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 700 * THOUSAND).unwrap();
    mars.mint(Minter, Btc, Btc.units(1)).unwrap();
    let pool = mars.create_pool(&[Btc, Usdc].map(|token| mars.asset(token)));
    mars.provide(Owner, pool, &[Btc.units(100), 6 * MILLION]).unwrap();
    mars.advance_fresh(DAY);
    set_guarded_source(&mut mars, Btc, pool);
    // From 600 units of USDC per satoshi to 6% less.
    move_price_to(&mut mars, Btc, pool, 564 * FINE);
    mars.advance_fresh(QUARTER);
    report_pool_price(&mut mars, Btc, pool);
    let btc = mars.asset(Btc);
    let receipt = mars.claim_basket(Minter, THOUSAND).unwrap();
    assert!(receipt.paid.iter().any(|paid| paid.asset == btc), "{receipt:?}");
}

#[test]
fn after_xms_halves_redemptions_pay_at_the_daily_average_and_the_queue_waits() {
    let mut mars = guarded_xms();
    let follow_pool = |mars: &mut Mars, rounds: u64, seconds: u64| {
        for _ in 0..rounds {
            mars.advance_fresh(seconds);
            report_pool_price(mars, Xms, XMS_USDC);
            mars.poke(Keeper).unwrap();
        }
    };
    follow_pool(&mut mars, 1, 5);
    assert!(mars.redeem_with(Minter, Redeem::of(10 * THOUSAND).or_queue()).unwrap().claim.is_some());
    move_price_to(&mut mars, Xms, XMS_USDC, FINE / 8);
    // After 90 minutes, the anchor and the half-hour average have followed.
    follow_pool(&mut mars, 45, 120);
    assert_eq!(mars.settle(Keeper, 1).unwrap_err().code, RefusalCode::Stress);

    let waiting = mars.snapshot();
    mars.claim_basket_with(Minter, Some(0), None, mars.any_basket()).unwrap();
    let price = mars.redeem(Minter, THOUSAND).unwrap().price.unwrap();
    assert!((decimal("0.235")..decimal("0.245")).contains(&price), "{price}");

    mars.restore(&waiting);
    follow_pool(&mut mars, 45, 2 * QUARTER);
    let settled = mars.settle(Keeper, 1).unwrap();
    assert!(settled.waiting.is_zero() && settled.price < decimal("0.13"), "{settled:?}");
}

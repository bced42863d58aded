//! Attack: mint USDM and exit through the exit window at once, while feeders still report old prices.

use mars_testing::Actor::{Attacker, Minter};
use mars_testing::Token::{Btc, Defi, Eth, Usdc};
use mars_testing::{Mars, Token};
use mars_types::treasury::EXIT_FEE;
use mars_types::Bps;

use super::{MILLION, ONE, THOUSAND};

const VOLATILE: [Token; 3] = [Btc, Eth, Defi];

/// Users own 10 M USDM, and a quarter of the assets is volatile, the maximum with the default class limits.
fn full_classes(exit_fee: Bps) -> Mars {
    let mut mars = Mars::builder()
        .params(|params| {
            params.exit_fee = Some(exit_fee);
            params.ceiling.floor = (10 * MILLION).into();
            params.mint_limit.floor = (10 * MILLION).into();
            // Each class is filled at once.
            let limit = &mut params.class_limit;
            (limit.gold, limit.layer_one, limit.defi) = (Bps(2_000), Bps(2_000), Bps(2_000));
        })
        .build();
    mars.mint(Minter, Usdc, 7_500 * THOUSAND).unwrap();
    for (token, thousands) in VOLATILE.into_iter().zip([1_500, 700, 300]) {
        mars.mint(Minter, token, units(token, thousands * THOUSAND)).unwrap();
    }
    mars.next_day();
    mars
}

fn price(token: Token) -> u128 {
    token.initial_price().parse().unwrap()
}

/// Units worth `value` µUSD at the reported price.
fn units(token: Token, value: u128) -> u128 {
    token.units(1) / ONE * value / price(token)
}

/// What the attacker owns in µUSD, if volatile assets are truly worth `bps` of their reported prices.
fn wealth(mars: &Mars, bps: u128) -> u128 {
    let volatile = VOLATILE
        .map(|token| mars.balance(Attacker, token) / (token.units(1) / ONE) * price(token) * bps / 10_000);
    mars.balance(Attacker, Usdc) + volatile.iter().sum::<u128>()
}

/// Gain in basis points of $10,000 minted with `token`.
fn gain(exit_fee: u16, token: Token, bps: u128) -> i128 {
    let mut mars = full_classes(Bps(exit_fee));
    let before = wealth(&mars, bps);
    mars.mint(Attacker, token, units(token, 10 * THOUSAND)).unwrap();
    let usdm = mars.usdm_of(Attacker);
    mars.claim_basket(Attacker, usdm).unwrap();
    let signed = |value: u128| i128::try_from(value).unwrap();
    (signed(wealth(&mars, bps)) - signed(before)) * 10_000 / signed(10 * THOUSAND)
}

/// The margin of 2% and the fee cover a lag of 2.2%. A higher fee would cover more, but hold USDM below its
/// peg.
#[test]
fn it_pays_after_a_rise_of_more_than_the_margin() {
    assert_eq!([10_200, 10_500].map(|bps| gain(EXIT_FEE.0, Usdc, bps)), [-5, 69]);
    assert!(gain(50, Usdc, 10_390) < 0);
}

/// The mint fee of 0.8%, and the margin on a quarter of the assets, cover a lag of 1.6%.
#[test]
fn it_pays_after_a_fall_of_two_percent() {
    assert!(gain(EXIT_FEE.0, Defi, 9_840) < 0);
    assert!((1..20).contains(&gain(EXIT_FEE.0, Defi, 9_800)));
    assert!(gain(50, Defi, 9_800) < 0);
}

//! All feeders agree on a false price.

use mars_testing::Actor::{Attacker, Minter};
use mars_testing::Mars;
use mars_testing::Token::{Btc, Usdc};
use mars_types::oracle::{InspectResponse, QueryMsg};

use super::setup::{price, uusdc, Oracle};

/// The feeders report 1, stay silent until the oracle accepts any price, and then report `lie`.
fn lying(silence: u64, lie: &str) -> Oracle {
    let mut oracle = Oracle::with_feeders(3);
    oracle.report_all(&["1"; 3]);
    oracle.wait(silence);
    oracle.report_all(&[lie; 3]);
    oracle
}

fn inspect(oracle: &Oracle) -> InspectResponse {
    oracle.query(QueryMsg::Inspect { asset: uusdc() })
}

#[test]
fn a_price_rises_by_five_percent_and_falls_by_ten_at_once_however_long_they_were_silent() {
    for silence in [600, 30 * 86_400] {
        lying(silence, "100").assert_band("1.05", "1.05", "100");
        lying(silence, "0.01").assert_band("0.01", "0.9", "0.9");
        lying(silence, "1.05").assert_band("1.05", "1.05", "1.05");
        lying(silence, "0.9").assert_band("0.9", "0.9", "0.9");
    }
}

#[test]
fn the_limit_follows_a_lasting_move() {
    for (target, after_a_minute, minutes) in [("2", "1.0521", 323), ("0.5", "0.891089108910891089", 60)] {
        let mut oracle = lying(600, target);
        for minute in 1..=minutes {
            assert_ne!(oracle.band().unwrap().1, price(target), "minute {minute}");
            oracle.wait(60);
            oracle.report_all(&[target; 3]);
            if minute == 1 {
                assert_eq!(oracle.band().unwrap().1, price(after_a_minute));
            }
        }
        oracle.assert_band(target, target, target);
    }
}

#[test]
fn liquidations_see_a_crash_at_once() {
    let oracle = lying(600, "0.5");
    let seen = inspect(&oracle);
    assert_eq!(seen.price.unwrap().band.high, price("0.5"));
    assert!(seen.verdicts.iter().all(|verdict| verdict.refusal.is_none()));
}

/// Exits value an asset without a price at its last known one.
#[test]
fn the_last_known_price_is_limited_too() {
    let mut oracle = lying(600, "0.01");
    oracle.wait(300);
    assert_eq!(inspect(&oracle).price.unwrap().median, price("0.857142857142857142"));
}

#[test]
fn an_absurd_report_does_not_block_later_ones() {
    let mut oracle = Oracle::with_feeders(3);
    oracle.report_all(&["340000000000000000000"; 3]);
    oracle.wait(600);
    oracle.report_all(&["1"; 3]);
    assert_eq!(oracle.band().unwrap().0, price("1"));
}

#[test]
fn small_steps_to_ten_times_the_price_mint_hardly_more() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, Usdc.units(900_000)).unwrap();
    mars.next_day();
    mars.mint(Minter, Usdc, Usdc.units(200_000)).unwrap();
    let honest = mars.mint(Attacker, Btc, Btc.units(1) / 10).unwrap().usdm.u128();
    mars.rush_price(Btc, "600000");
    let dishonest = mars.mint(Attacker, Btc, Btc.units(1) / 10).unwrap().usdm.u128();
    assert!((honest * 105 / 100..honest * 106 / 100).contains(&dishonest), "{dishonest} for {honest}");
}

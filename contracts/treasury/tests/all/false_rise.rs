//! Attack: colluding feeders report an absurd price, so that an exit seems to be worth its dollars with next to nothing.

use mars_testing::Actor::{Guardian, Minter};
use mars_testing::Token::{self, Btc, Usdc};
use mars_testing::{decimal, Actor, Mars};
use mars_types::oracle::{ExecuteMsg, Report};

use super::{ONE, THOUSAND};

/// 450,000 USDC and 1 BTC at $60,000.
fn backed() -> Mars {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 450 * THOUSAND).unwrap();
    mars.mint(Minter, Btc, Btc.units(1)).unwrap();
    mars
}

/// After `seconds`, all feeders report this price.
fn lie(mars: &mut Mars, seconds: u64, token: Token, price: &str) {
    mars.advance_fresh(seconds);
    for feeder in Actor::FEEDERS {
        let reports = vec![Report { asset: mars.unchecked(token), price: decimal(price), time: mars.now() }];
        mars.tell_oracle(feeder, &ExecuteMsg::Feed { reports }).unwrap();
    }
}

/// Whole USDC in an exit of 1,000 USDM.
fn usdc_paid(mars: &Mars) -> u128 {
    let receipt = mars.simulate_basket(None, Some(THOUSAND), mars.any_basket()).result().unwrap();
    receipt.paid.iter().find(|paid| paid.asset == mars.asset(Usdc)).unwrap().amount.u128() / ONE
}

#[test]
fn a_volatile_asset_counts_near_the_speed_limit_which_stands_still_during_a_pause() {
    let mut mars = backed();
    assert_eq!(usdc_paid(&mars), 879);
    mars.silence(Btc);
    lie(&mut mars, 600, Btc, "600000000");
    assert_eq!(usdc_paid(&mars), 850);
    mars.tell_oracle(Guardian, &ExecuteMsg::Pause { asset: mars.unchecked(Btc) }).unwrap();
    for _ in 0..10 {
        lie(&mut mars, 7 * 3_600, Btc, "600000000");
        assert_eq!(usdc_paid(&mars), 850);
    }
}

#[test]
fn a_stablecoin_never_counts_for_much_more_than_a_dollar() {
    let mut mars = backed();
    mars.silence(Usdc);
    for _ in 0..10 {
        lie(&mut mars, 86_400, Usdc, "1000");
    }
    assert_eq!(usdc_paid(&mars), 842);
}

//! Attack: colluding feeders report an extreme price, so that an exit pays almost nothing while appearing to
//! pay full value.

use mars_testing::Actor::{Guardian, Minter, Owner};
use mars_testing::Token::{self, Btc, Usdc};
use mars_testing::{decimal, Actor, Mars};
use mars_types::oracle::{ExecuteMsg, FeederRules, Report, SourceUnchecked};
use mars_types::Bps;

use super::{ONE, THOUSAND};

/// 450,000 USDC and 1 BTC at $60,000.
pub fn backed() -> Mars {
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
        assert_eq!(usdc_paid(&mars), 879);
    }
}

#[test]
fn the_time_of_a_pause_does_not_count_once_it_is_confirmed_or_over() {
    for (confirmed, usdc) in [(true, 879), (false, 850)] {
        let mut mars = backed();
        mars.silence(Btc);
        lie(&mut mars, 600, Btc, "600000000");
        let asset = mars.unchecked(Btc);
        mars.tell_oracle(Guardian, &ExecuteMsg::Pause { asset: asset.clone() }).unwrap();
        mars.advance_fresh(14 * 86_400 - 3_600);
        if confirmed {
            mars.tell_oracle(Owner, &ExecuteMsg::ConfirmPause { asset }).unwrap();
        }
        lie(&mut mars, 3_600, Btc, "600000000");
        assert_eq!(usdc_paid(&mars), usdc);
    }
}

pub fn feeders(count: usize) -> SourceUnchecked {
    let feeders = (0..count).map(|number| Actor::Feeder(number).addr().into_string()).collect();
    SourceUnchecked::Feeders { feeders, rules: FeederRules::default() }
}

#[test]
fn the_speed_limit_also_holds_while_sources_disagree() {
    let mut mars = backed();
    let sources = vec![SourceUnchecked::Fixed { price: decimal("60000") }, feeders(3)];
    let source = SourceUnchecked::Guarded { sources, bound: Bps(500) };
    mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset: mars.unchecked(Btc), source }).unwrap();
    mars.silence(Btc);
    lie(&mut mars, 600, Btc, "600000000");
    assert_eq!(usdc_paid(&mars), 853);
}

#[test]
fn new_feeders_start_from_the_last_price() {
    let mut mars = backed();
    mars.jump_price(Btc, "120000");
    let before = usdc_paid(&mars);
    mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset: mars.unchecked(Btc), source: feeders(4) })
        .unwrap();
    assert_eq!(usdc_paid(&mars), before);
}

#[test]
fn the_dao_can_start_new_feeders_from_the_true_price() {
    let mut mars = backed();
    mars.jump_price(Btc, "0.000001");
    for source in [SourceUnchecked::Fixed { price: decimal("60000") }, feeders(4)] {
        mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset: mars.unchecked(Btc), source }).unwrap();
    }
    assert_eq!(usdc_paid(&mars), 879);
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

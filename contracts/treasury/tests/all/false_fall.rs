//! Attack: colluding feeders report a fall for a moment, so that an exit or a redemption pays too much.

use mars_testing::Actor::{self, Minter, Owner};
use mars_testing::Token::{Btc, Usdc, Xms};
use mars_testing::{decimal, Mars, XMS_USDC};
use mars_types::oracle::{ExecuteMsg, MarketResponse, PoolRules, QueryMsg, Report, SourceUnchecked};
use mars_types::{treasury, AssetAmount};

use super::false_rise::{backed, feeders};
use super::{MILLION, ONE, THOUSAND};

/// What an exit of 100,000 USDM would pay.
fn quote(mars: &Mars) -> Vec<AssetAmount> {
    mars.simulate_basket(None, Some(100 * THOUSAND), mars.any_basket()).result().unwrap().paid
}

fn xms_paid(mars: &Mars) -> u128 {
    quote(mars).iter().find(|paid| paid.asset == mars.asset(Xms)).map_or(0, |paid| paid.amount.u128())
}

fn pool_source(mars: &Mars, pool: u32) -> SourceUnchecked {
    SourceUnchecked::Twap { swap: mars.swap.to_string(), pools: vec![pool], rules: PoolRules::default() }
}

#[test]
fn a_lie_within_a_block_takes_neither_the_reserve_nor_the_surplus() {
    let states: [fn(&mut Mars); 4] = [
        |_| {},
        |mars| drop(mars.fund_surplus(Owner, Usdc, 100 * THOUSAND).unwrap()),
        |mars| mars.move_price(Usdc, "0.95"),
        |mars| drop(mars.tell_treasury(Owner, &treasury::ExecuteMsg::DeclareRecovery {}).unwrap()),
    ];
    for prepare in states {
        for lies in [["0.9", "54000", "0.225"], ["0.01", "1", "0.01"]] {
            let mut mars = backed();
            prepare(&mut mars);
            mars.advance(1);
            let honest = quote(&mars);
            for (token, lie) in [Usdc, Btc, Xms].into_iter().zip(lies) {
                mars.set_price(token, lie);
            }
            assert_eq!(mars.claim_basket(Minter, 100 * THOUSAND).unwrap().paid, honest);
        }
    }
}

#[test]
fn feeders_gain_nothing_by_leaving_a_lie_as_the_last_known_price() {
    for are_replaced in [false, true] {
        let mut mars = backed();
        mars.fund_surplus(Owner, Usdc, 100 * THOUSAND).unwrap();
        mars.advance(2);
        let (honest, asset) = (quote(&mars), mars.unchecked(Btc));
        let report = |price, time| ExecuteMsg::Feed {
            reports: vec![Report { asset: asset.clone(), price: decimal(price), time }],
        };
        for feeder in Actor::FEEDERS {
            mars.tell_oracle(feeder, &report("30000", mars.now() - 1)).unwrap();
        }
        if are_replaced {
            mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset, source: feeders(4) }).unwrap();
        } else {
            mars.tell_oracle(Actor::FEEDERS[0], &report("1", mars.now())).unwrap();
        }
        assert!(mars.price(Btc).is_err());
        assert_eq!(quote(&mars), honest);
    }
}

#[test]
fn a_lie_about_xms_does_not_cheapen_a_redemption() {
    let mut mars = backed();
    mars.set_price(Xms, "0.225");
    assert_eq!(mars.redeem(Minter, THOUSAND).unwrap().xms.u128(), 3_988 * ONE);
}

#[test]
fn a_lie_about_the_quote_asset_does_not_cheapen_what_its_pools_price() {
    let mut mars = backed();
    mars.next_day();
    mars.claim_basket(Minter, 100 * THOUSAND).unwrap();
    mars.open_pools();
    let btc_pool = mars.create_pool(&[Btc, Usdc].map(|token| mars.asset(token)));
    mars.provide(Owner, btc_pool, &[Btc.units(100), 6 * MILLION]).unwrap();
    for (token, pool) in [(Xms, XMS_USDC), (Btc, btc_pool)] {
        mars.silence(token);
        let (asset, source) = (mars.unchecked(token), pool_source(&mars, pool));
        mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset, source }).unwrap();
    }
    mars.next_day();
    mars.advance(1);
    let honest = quote(&mars);
    mars.set_price(Usdc, "0.5");
    assert_eq!(quote(&mars), honest);
    let response: MarketResponse = mars.ask_oracle(&QueryMsg::Market { asset: mars.unchecked(Xms) });
    let market = response.market.unwrap();
    assert_eq!([market.mint, market.redeem, market.twap_24h], ["0.125", "0.25", "0.25"].map(decimal));
}

#[test]
fn after_a_real_fall_of_a_tenth_exits_underpay_for_eleven_minutes() {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, 900 * THOUSAND).unwrap();
    mars.set_price(Usdc, "0.9");
    let mut paid = vec![];
    for _ in 0..=11 {
        paid.push(xms_paid(&mars) / ONE);
        mars.advance_fresh(60);
    }
    // A tenth of 99,950 USD is 39,980 XMS.
    assert_eq!([paid[0], paid[1], paid[10], paid[11]], [0, 3_958, 37_866, 39_980]);
}

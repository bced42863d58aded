//! Once XMS has been priced by a pool, the supply cap and the budgets depend on its depth. Without a pool
//! both would fall to 0 for no visible reason.

use mars_testing::Actor::{self, Keeper, Owner};
use mars_testing::Token::{Eth, Usdc, Xms};
use mars_testing::{refused, Mars, Token, XMS_USDC};
use mars_types::oracle::{ExecuteMsg, FeederRules, PoolRules, SourceUnchecked};
use mars_types::{Asset, Bps, Refusal, RefusalCode};

const ONE: u128 = 1_000_000;

fn set_source(mars: &mut Mars, token: Token, source: SourceUnchecked) -> Result<(), Refusal> {
    let asset = mars.unchecked(token);
    mars.tell_oracle(Owner, &ExecuteMsg::SetSource { asset, source }).map(|_| ())
}

fn twap(mars: &Mars, pools: Vec<u32>) -> SourceUnchecked {
    SourceUnchecked::Twap { swap: mars.swap.to_string(), pools, rules: PoolRules::default() }
}

fn feeders() -> SourceUnchecked {
    let feeders = Actor::FEEDERS.map(|feeder| feeder.addr().into_string()).into();
    SourceUnchecked::Feeders { feeders, rules: FeederRules::default() }
}

fn assert_refused_without_depth(mars: &mut Mars, source: SourceUnchecked) {
    let limit = "a source with a pool that quotes XMS in an asset other than USDM";
    let xms = mars.asset(Xms);
    refused(set_source(mars, Xms, source), RefusalCode::SourceForbidden, xms, limit);
}

#[test]
fn feeders_can_supplement_but_not_replace_the_pool() {
    let mut mars = Mars::deploy();
    mars.open_pools();
    // Allowed as long as XMS has never had a pool.
    set_source(&mut mars, Xms, feeders()).unwrap();
    let pool = twap(&mars, vec![XMS_USDC]);
    set_source(&mut mars, Xms, pool.clone()).unwrap();
    mars.silence(Xms);
    mars.advance_fresh(1_800);
    mars.poke(Keeper).unwrap();
    let cap = mars.epoch().cap_user;
    assert_refused_without_depth(&mut mars, feeders());
    assert_refused_without_depth(&mut mars, SourceUnchecked::Fixed { price: "0.25".parse().unwrap() });
    set_source(&mut mars, Xms, SourceUnchecked::Guarded { sources: vec![pool, feeders()], bound: Bps(500) })
        .unwrap();
    assert!(cap.u128() > 0);
}

#[test]
fn only_pools_of_xms_quoted_in_other_assets_than_usdm_count() {
    let mut mars = Mars::deploy();
    mars.open_pools();
    let usdm = Asset::Cw20(mars.usdm.clone());
    let [xms, usdc, eth] = [Xms, Usdc, Eth].map(|token| mars.asset(token));
    let through_usdm = mars.create_pool(&[xms.clone(), usdm]);
    let backwards = mars.create_pool(&[usdc.clone(), xms]);
    let other = mars.create_pool(&[eth, usdc]);
    for pool in [through_usdm, backwards, other, 99] {
        let source = twap(&mars, vec![pool]);
        assert_refused_without_depth(&mut mars, source);
    }
    let source = twap(&mars, vec![through_usdm, XMS_USDC]);
    set_source(&mut mars, Xms, source).unwrap();
}

#[test]
fn other_assets_can_return_to_feeders() {
    let mut mars = Mars::deploy();
    let pool = mars.create_pool(&[Eth, Usdc].map(|token| mars.asset(token)));
    mars.provide(Owner, pool, &[Eth.units(2_000), 6_000_000 * ONE]).unwrap();
    let source = twap(&mars, vec![pool]);
    set_source(&mut mars, Eth, source).unwrap();
    set_source(&mut mars, Eth, feeders()).unwrap();
}

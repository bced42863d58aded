//! Guarded sources: several sources whose prices must not be too far apart.

use cosmwasm_std::Uint128;
use mars_types::oracle::{
    ActionKind, ExecuteMsg, Held, InspectResponse, PoolRules, QueryMsg, SourceUnchecked,
};
use mars_types::{Bps, RefusalCode};

use super::pools::{band, code, flat, pool, Pools, MILLION};
use super::setup::{assert_refused, fixed, price, uatom, uusdc, Oracle};

fn guarded(sources: [SourceUnchecked; 2]) -> SourceUnchecked {
    SourceUnchecked::Guarded { sources: sources.into(), bound: Bps(200) }
}

fn in_both_orders(one: SourceUnchecked, other: SourceUnchecked) -> [SourceUnchecked; 2] {
    [[one.clone(), other.clone()], [other, one]].map(guarded)
}

/// Guards the first pool with three feeders.
fn add_feeders(pools: &mut Pools) {
    let source = guarded([pools.twap(vec![1]), pools.oracle.source(3, Default::default())]);
    pools.oracle.set_source(uatom(), source);
}

#[test]
fn a_guarded_price_spans_its_sources_and_fails_if_they_disagree() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    let set = |pools: &mut Pools, other: &str| {
        pools.oracle.set_source(uatom(), guarded([pools.twap(vec![1]), fixed(other)]));
    };
    set(&mut pools, "0.495");
    let market = pools.market().unwrap();
    assert_eq!((market.mint, market.redeem), (price("0.495"), price("0.5")));
    set(&mut pools, "0.51");
    let market = pools.market().unwrap();
    assert_eq!((market.mint, market.redeem), (price("0.5"), price("0.51")));
    assert_eq!(market.depth, Some(Uint128::new(100_000_000_000)));
    assert_eq!(pools.inspect().price.unwrap().median, price("0.505"));
    set(&mut pools, "0.510000000000000001");
    assert_eq!(code(pools.market()), RefusalCode::Disagree);
    use ActionKind::{Mint, Redeem};
    assert_eq!(pools.stopped(), [Mint, Redeem]);
    // If one source fails, there is no price.
    set(&mut pools, "0.5");
    pools.change(|pools| pools[0].age = 1);
    assert_eq!(code(pools.market()), RefusalCode::PoolYoung);
}

#[test]
fn only_the_gap_between_sources_counts_as_disagreement() {
    // After a rise of 10% within a day the averages are far apart, with the other source in between.
    let windows = ["0.55", "0.548", "0.54", "0.5"];
    let mut pools = Pools::new(vec![pool(1, uatom(), uusdc(), [8 * MILLION, 4 * MILLION], windows)]);
    for (other, disagree) in
        [("0.5", false), ("0.55", false), ("0.561", false), ("0.562", true), ("0.49", true)]
    {
        pools.oracle.set_source(uatom(), guarded([pools.twap(vec![1]), fixed(other)]));
        assert_eq!(pools.market().is_err(), disagree, "{other}");
    }
}

#[test]
fn feeders_can_report_to_a_guarded_source() {
    let mut oracle = Oracle::empty();
    let feeders = oracle.source(3, Default::default());
    let source = SourceUnchecked::Guarded { sources: vec![feeders, fixed("1")], bound: Bps(100) };
    oracle.owner_does(ExecuteMsg::SetSource { asset: uusdc(), source }).unwrap();
    oracle.assert_no_price(RefusalCode::NoPrice, 0, 3);
    oracle.report_all(&["0.995", "0.996", "1.002"]);
    oracle.assert_band("0.995", "0.998", "1.002");
    oracle.assert_invariants();
    assert_eq!(oracle.feeds().feeds.len(), 3);
    oracle.wait(60);
    oracle.report_all(&["0.99", "0.99", "0.99"]);
    let price: mars_types::oracle::PriceResponse = oracle.price();
    assert_eq!(price.refusal.unwrap().code, RefusalCode::Disagree);
}

#[test]
fn an_unusable_price_can_still_be_displayed() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    pools.oracle.owner_does(ExecuteMsg::Pause { asset: uatom() }).unwrap();
    assert_eq!(code(pools.market()), RefusalCode::Paused);
    use ActionKind::{Liquidate, Mint, Redeem};
    assert_eq!(pools.stopped(), [Mint, Redeem, Liquidate]);
    assert_eq!(pools.inspect().price.unwrap().median, price("0.5"));
    // The same applies to a price that depends on it.
    pools.oracle.owner_does(ExecuteMsg::Unpause { asset: uatom() }).unwrap();
    pools.oracle.owner_does(ExecuteMsg::Pause { asset: uusdc() }).unwrap();
    assert_eq!(code(pools.market()), RefusalCode::Paused);
}

#[test]
fn the_last_median_is_displayed_if_the_reports_are_old() {
    let mut oracle = Oracle::with_feeders(3);
    oracle.report_all(&["1", "1.01", "1.02"]);
    oracle.wait(500);
    let inspect: InspectResponse = oracle.query(QueryMsg::Inspect { asset: uusdc() });
    let shown = inspect.price.unwrap();
    assert_eq!((shown.band, shown.age), (band("1.01"), 500));
    let stopped: Vec<bool> = inspect.verdicts.iter().map(|verdict| verdict.refusal.is_some()).collect();
    assert_eq!(stopped, [true, true, true, false]);
}

#[test]
fn the_bounds_of_sources() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    let swap = pools.swap.to_string();
    let twap = |pools: Vec<u32>, rules| SourceUnchecked::Twap { swap: swap.clone(), pools, rules };
    let rules = PoolRules::default();
    let bad = [
        (twap(vec![], rules), "0", "1 to 5"),
        (twap((1..=6).collect(), rules), "6", "1 to 5"),
        (twap(vec![1, 2, 1], rules), "1", "once"),
        (twap(vec![1], PoolRules { min_age: 1_799, ..rules }), "1799", "1800 to 86400"),
        (
            twap(vec![1], PoolRules { min_depth: Uint128::new(1), ..rules }),
            "1",
            "10000000000 to 10000000000000",
        ),
        (SourceUnchecked::Guarded { sources: vec![fixed("1")], bound: Bps(100) }, "1", "2 to 4"),
        (
            SourceUnchecked::Guarded { sources: vec![fixed("1"), fixed("1")], bound: Bps(9) },
            "9 bp",
            "10 bp to 2000 bp",
        ),
        (
            SourceUnchecked::Guarded {
                sources: vec![
                    fixed("1"),
                    SourceUnchecked::Guarded { sources: vec![fixed("1"), fixed("1")], bound: Bps(100) },
                ],
                bound: Bps(100),
            },
            "guarded",
            "a source that is not guarded",
        ),
    ];
    for (source, value, limit) in bad {
        let outcome = pools.oracle.owner_does(ExecuteMsg::SetSource { asset: uatom(), source });
        assert_refused(outcome, RefusalCode::InvalidInput, value, limit);
    }
    let feeders = pools.oracle.source(3, Default::default());
    let twice = SourceUnchecked::Guarded { sources: vec![feeders.clone(), feeders], bound: Bps(100) };
    let outcome = pools.oracle.owner_does(ExecuteMsg::SetSource { asset: uatom(), source: twice });
    assert_refused(outcome, RefusalCode::InvalidInput, "twice", "once");
    // A fixed price of USDM cannot be hidden among other sources.
    let usdm = pools.usdm();
    let hidden = SourceUnchecked::Guarded { sources: vec![pools.twap(vec![1]), fixed("1")], bound: Bps(100) };
    let outcome = pools.oracle.owner_does(ExecuteMsg::SetSource { asset: usdm.clone(), source: hidden });
    assert_refused(outcome, RefusalCode::SourceForbidden, format!("cw20:{}", pools.oracle.usdm), "feeders");
}

#[test]
fn a_pushed_pool_does_not_move_the_median_of_its_feeders() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "4.5", 100_000)]);
    add_feeders(&mut pools);
    pools.oracle.wait(86_400);
    pools.oracle.report_all_of(&uatom(), &["4.6"; 3]);
    pools.change(|pools| pools[0] = flat(1, uatom(), uusdc(), "0.5", 100_000));
    assert_eq!(pools.inspect().price.unwrap().median, price("4.6"));
}

#[test]
fn the_speed_limit_applies_to_feeders_that_a_pool_confirms() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    add_feeders(&mut pools);
    pools.set(vec![flat(1, uatom(), uusdc(), "0.4", 100_000)]);
    pools.oracle.report_all_of(&uatom(), &["0.404"; 3]);
    let seen = pools.inspect();
    let [reported, limited] =
        [seen.price, seen.limited].map(|it| it.map(|it| [it.band.low, it.median, it.band.high]));
    assert_eq!(reported, Some(["0.4", "0.404", "0.404"].map(price)));
    // 10% below the anchor.
    assert_eq!(limited, Some(["0.4", "0.45", "0.45"].map(price)));
    assert_eq!((seen.held, seen.anchor), (Some(Held::Up), Some(price("0.5"))));
    assert_eq!(pools.market().unwrap().redeem, price("0.5"));
}

#[test]
fn a_guarded_pool_keeps_the_anchor_of_its_quote_asset() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]).with_reported_quote();
    pools.oracle.report_all(&["0.92"; 3]);
    for source in in_both_orders(pools.twap(vec![1]), fixed("0.46")) {
        pools.oracle.set_source(uatom(), source);
        assert_eq!(pools.inspect().anchor, Some(price("0.5")));
    }
}

#[test]
fn a_pushed_pool_does_not_move_the_anchor_of_its_feeders() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]).with_reported_quote();
    add_feeders(&mut pools);
    pools.oracle.report_all_of(&uatom(), &["0.5"; 3]);
    pools.set(vec![flat(1, uatom(), uusdc(), "4", 100_000)]);
    pools.oracle.report_all(&["0.92"; 3]);
    assert_eq!(pools.inspect().anchor, None);
}

#[test]
fn a_guarded_price_has_the_age_and_the_gaps_of_its_reports() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    for source in in_both_orders(pools.oracle.source(3, Default::default()), fixed("1")) {
        pools.oracle.set_source(uusdc(), source);
        pools.oracle.wait(1_801);
        pools.oracle.report_all(&["1"; 3]);
        assert_eq!(code(pools.market()), RefusalCode::NoPrice);
        pools.oracle.wait(7);
        pools.market().unwrap();
        assert_eq!([pools.oracle.price().price, pools.inspect().price].map(|it| it.unwrap().age), [7; 2]);
    }
}

#[test]
fn sources_that_round_to_zero_can_still_be_inspected() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.000000000000000001", 200_000)]);
    pools.oracle.set_source(uusdc(), fixed("0.5"));
    // Until they report, the feeders inherit the pool's median.
    add_feeders(&mut pools);
    assert_eq!(pools.inspect().price.unwrap().median, price("0"));
    assert_eq!(code(pools.market()), RefusalCode::InvalidPrice);
}

#[test]
fn silent_feeders_do_not_hide_the_pause_of_a_pool() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    pools.change(|pools| pools[0].paused = true);
    for source in in_both_orders(pools.twap(vec![1]), pools.oracle.source(3, Default::default())) {
        pools.oracle.set_source(uatom(), source);
        assert_eq!(code(pools.market()), RefusalCode::Paused);
    }
}

//! Guarded sources: several sources whose prices must not be too far apart.

use cosmwasm_std::Uint128;
use mars_types::oracle::{ActionKind, ExecuteMsg, InspectResponse, PoolRules, QueryMsg, SourceUnchecked};
use mars_types::{Bps, RefusalCode};

use super::pools::{band, code, flat, pool, Pools, MILLION};
use super::setup::{assert_refused, fixed, price, report, uatom, uusdc, Oracle};

#[test]
fn a_guarded_price_spans_its_sources_and_fails_if_they_disagree() {
    let mut pools = Pools::new(vec![flat(1, uatom(), uusdc(), "0.5", 100_000)]);
    let guarded = |pools: &Pools, other: &str| SourceUnchecked::Guarded {
        sources: vec![pools.twap(vec![1]), fixed(other)],
        bound: Bps(200),
    };
    let set = |pools: &mut Pools, other: &str| {
        let source = guarded(pools, other);
        pools.oracle.owner_does(ExecuteMsg::SetSource { asset: uatom(), source }).unwrap();
    };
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
        let sources = vec![pools.twap(vec![1]), fixed(other)];
        let source = SourceUnchecked::Guarded { sources, bound: Bps(200) };
        pools.oracle.owner_does(ExecuteMsg::SetSource { asset: uatom(), source }).unwrap();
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
    let sources = vec![pools.twap(vec![1]), pools.oracle.source(3, Default::default())];
    let source = SourceUnchecked::Guarded { sources, bound: Bps(200) };
    pools.oracle.owner_does(ExecuteMsg::SetSource { asset: uatom(), source }).unwrap();
    pools.oracle.wait(86_400);
    for feeder in pools.oracle.feeders.clone().into_iter().take(3) {
        let reports = vec![report(uatom(), "4.6", pools.oracle.now())];
        pools.oracle.execute(&feeder, ExecuteMsg::Feed { reports }).unwrap();
    }
    pools.change(|pools| pools[0] = flat(1, uatom(), uusdc(), "0.5", 100_000));
    assert_eq!(pools.inspect().price.unwrap().median, price("4.6"));
}

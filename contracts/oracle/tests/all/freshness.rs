//! The exact limits within which a report counts.

use mars_types::oracle::{ExecuteMsg, FeederRules};
use mars_types::{Bps, RefusalCode as Code};

use super::setup::{price, uusdc, Oracle, START};

#[test]
fn a_report_counts_for_exactly_120_seconds() {
    let mut oracle = Oracle::with_feeders(3);
    oracle.report_all(&["1", "1", "1"]);
    oracle.wait(120);
    assert_eq!(oracle.price().price.unwrap().age, 120);
    oracle.wait(1);
    oracle.assert_no_price(Code::NoPrice, 0, 3);
    assert!(oracle.feeds().feeds.iter().all(|entry| !entry.fresh));
}

#[test]
fn a_report_can_be_exactly_two_percent_from_the_median() {
    // The median is 1. Then the fourth feeder moves to the limit.
    for (text, fresh) in [("1.02", 4), ("1.020000000000000001", 3), ("0.98", 4), ("0.979999999999999999", 3)]
    {
        let mut oracle = Oracle::with_feeders(4);
        oracle.report_all(&["1", "1", "1"]);
        oracle.report(3, text).unwrap();
        let counted = oracle.feeds().feeds.iter().filter(|entry| entry.fresh).count();
        assert_eq!(counted, fresh, "{text}");
        let expected = if fresh == 4 { price(text) } else { price("1") };
        let (low, _, high) = oracle.band().unwrap();
        assert!(low == expected || high == expected, "{text}: {low} to {high}");
    }
}

#[test]
fn a_median_is_accepted_only_from_enough_fresh_reports() {
    let mut oracle = Oracle::with_feeders(4);
    oracle.report_all(&["1", "1", "1"]);
    oracle.wait(100);
    oracle.report(0, "1.01").unwrap();
    assert_eq!(oracle.last_median(), Some((price("1"), START + 100)));
    oracle.wait(21);
    // Only feeders 0 and 3 are fresh now, so no median is accepted.
    oracle.report(3, "1.01").unwrap();
    assert_eq!(oracle.last_median(), Some((price("1"), START + 100)));
    oracle.assert_no_price(Code::NoPrice, 2, 3);
    oracle.report(1, "1.015").unwrap();
    assert_eq!(oracle.last_median(), Some((price("1.01"), START + 121)));
}

#[test]
fn each_source_has_its_own_rules() {
    let mut oracle = Oracle::empty();
    let rules = FeederRules { max_age: 30, deviation: Bps(1_000), memory: 60, min_fresh: 5 };
    let source = oracle.source(6, rules);
    oracle.owner_does(ExecuteMsg::SetSource { asset: uusdc(), source }).unwrap();
    oracle.report_all(&["1", "1", "1", "1"]);
    oracle.assert_no_price(Code::NoPrice, 4, 5);
    oracle.report(4, "1").unwrap();
    oracle.report(5, "1.1").unwrap();
    oracle.assert_band("1", "1", "1.1");
    oracle.wait(31);
    oracle.assert_no_price(Code::NoPrice, 0, 5);
}

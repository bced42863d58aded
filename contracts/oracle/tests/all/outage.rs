//! How prices return after an outage of the feeders or a jump of the market (R57).

use mars_types::oracle::ExecuteMsg;
use mars_types::RefusalCode as Code;

use super::setup::{price, uusdc, Oracle, START};

#[test]
fn after_an_outage_reports_are_compared_with_each_other() {
    let mut oracle = Oracle::with_feeders(4);
    oracle.report_all(&["1", "1", "1", "1"]);
    oracle.wait(600);
    oracle.report_all(&["0.7", "0.702", "0.704"]);
    assert_eq!(oracle.last_median(), Some((price("0.702"), START + 600)));
    oracle.assert_band("0.7", "0.9", "0.9");
    oracle.report(3, "0.75").unwrap();
    assert_eq!(oracle.last_median(), Some((price("0.702"), START + 600)));
    assert_eq!(oracle.feeds().feeds.iter().filter(|feed| feed.fresh).count(), 3);
    oracle.assert_band("0.7", "0.9", "0.9");
}

#[test]
fn five_feeders_keep_a_price_while_they_report_a_jump_one_by_one() {
    let mut oracle = Oracle::with_feeders(5);
    oracle.report_all(&["1"; 5]);
    for (feeder, expected) in ["1", "1", "1.03", "1.03", "1.03"].into_iter().enumerate() {
        oracle.wait(5);
        oracle.report(feeder, "1.03").unwrap();
        oracle.assert_band(expected, expected, expected);
    }
}

#[test]
fn feeders_that_disagree_after_an_outage_give_no_price_until_they_agree() {
    let mut oracle = Oracle::with_feeders(3);
    oracle.report_all(&["1", "1.1", "1.05"]);
    // Only one of them is close to their median, so it is not stored.
    assert_eq!(oracle.last_median(), None);
    oracle.assert_no_price(Code::NoPrice, 1, 3);
    oracle.wait(5);
    oracle.report(0, "1.045").unwrap();
    oracle.report(1, "1.055").unwrap();
    oracle.assert_band("1.045", "1.05", "1.055");
}

#[test]
fn the_guardian_can_withhold_a_price_while_the_feeders_return() {
    let mut oracle = Oracle::with_feeders(3);
    oracle.report_all(&["1", "1", "1"]);
    oracle.wait(700);
    oracle.guardian_does(ExecuteMsg::Pause { asset: uusdc() }).unwrap();
    oracle.report_all(&["0.2", "0.2", "0.2"]);
    oracle.assert_no_price(Code::Paused, "native:uusdc", START + 700 + 14 * 86_400);
    oracle.owner_does(ExecuteMsg::Unpause { asset: uusdc() }).unwrap();
    oracle.assert_band("0.2", "0.9", "0.9");
}

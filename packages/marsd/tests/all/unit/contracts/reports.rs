use cosmwasm_std::{Addr, Decimal};
use mars_types::oracle::{AcceptedMedian, FeedEntry, FeederRules, FeedsResponse};
use marsd::tested::percent::Percent;
use marsd::tested::reports::{Ignored, Reports};

#[test]
fn reports_outside_the_band_are_not_reported_as_old() {
    let report = |price, time, fresh| FeedEntry {
        feeder: Addr::unchecked("mars1"),
        price: Decimal::percent(price),
        time,
        fresh,
    };
    let reports = Reports {
        feeds: FeedsResponse {
            feeds: vec![
                report(103, 990, false),
                report(97, 990, false),
                report(100, 990, true),
                report(100, 10, false),
            ],
            // The oracle does not compare reports with it.
            last_median: Some(AcceptedMedian { price: Decimal::percent(50), time: 900 }),
        },
        rules: Some(FeederRules::default()),
        now: 1_000,
    };
    let ignored: Vec<_> = reports.feeds.feeds.iter().map(|report| reports.ignored(report)).collect();
    let three = || Some(Ignored::OutOfBand(Percent(Decimal::percent(3))));
    assert_eq!(ignored, [three(), three(), None, Some(Ignored::TooOld(990))]);
    let why = reports.out_of_band().unwrap();
    assert!(
        why.starts_with("2 reports are outside the band of 2 % around the median of the current reports, 1 USD; the price returns once 3 feeders agree"),
        "{why}"
    );
}

//! The feeders' reports behind a price, and why some are ignored, which the contract does not say.

use cosmwasm_std::Decimal;
use mars_client::{Error, Mars};
use mars_format::figures::{count, grouped, span};
use mars_format::percent::Percent;
use mars_format::refusal::refusal_text;
use mars_types::oracle::{FeedEntry, FeederRules, FeedsResponse, MAX_ASSETS, Source, SourcesResponse};
use mars_types::{Asset, AssetUnchecked, Price, Refusal, RefusalCode};

use super::pools::why_unusable;

/// The reports for an asset, with the rules that apply to them.
pub struct Reports {
    pub feeds: FeedsResponse,
    pub rules: Option<FeederRules>,
    pub now: u64,
}

/// Why a report is ignored.
#[derive(Debug, PartialEq, Eq)]
pub enum Ignored {
    /// Its age in seconds.
    TooOld(u64),
    /// How far it is from the median of the current reports.
    OutOfBand(Percent),
}

pub async fn sources(mars: &Mars) -> Result<SourcesResponse, Error> {
    let limit = u32::try_from(MAX_ASSETS).ok();
    mars.oracle().sources(None, limit).await
}

/// How old a price is. A fixed price is an assumption, so it has no age.
pub fn price_age(sources: &SourcesResponse, asset: &Asset, price: &Price) -> String {
    match sources.sources.iter().find(|entry| entry.asset == *asset).map(|entry| &entry.source) {
        Some(Source::Fixed { .. }) => "fixed, not measured".into(),
        _ => format!("{} old", span(price.age)),
    }
}

pub async fn reports(mars: &Mars, asset: &AssetUnchecked) -> Result<Reports, Error> {
    let feeds = mars.oracle().feeds(asset.clone()).await?;
    let sources = sources(mars).await?.sources;
    let source = sources.iter().find(|entry| AssetUnchecked::from(entry.asset.clone()) == *asset);
    let rules = source.and_then(|entry| entry.source.feeders()).map(|(_, rules)| *rules);
    Ok(Reports { feeds, rules, now: mars.now().await? })
}

impl Reports {
    /// Why a report is ignored, or none if it counts.
    pub fn ignored(&self, report: &FeedEntry) -> Option<Ignored> {
        if report.fresh {
            return None;
        }
        let age = self.now.saturating_sub(report.time);
        let median = self.median().filter(|_| self.is_current(report));
        let distance = median.and_then(|median| median.abs_diff(report.price).checked_div(median).ok());
        Some(distance.map_or(Ignored::TooOld(age), |distance| Ignored::OutOfBand(Percent(distance))))
    }

    fn is_current(&self, report: &FeedEntry) -> bool {
        self.rules.is_some_and(|rules| self.now.saturating_sub(report.time) <= rules.max_age)
    }

    /// The median of all current reports, with which the oracle compares each of them.
    fn median(&self) -> Option<Decimal> {
        let current = self.feeds.feeds.iter().filter(|report| self.is_current(report));
        let prices: Vec<u128> = current.map(|report| report.price.atomics().u128()).collect();
        mars_math::median(&prices).map(Decimal::raw)
    }

    /// The explanation if there is no price because the reports disagree.
    pub fn out_of_band(&self) -> Option<String> {
        let (median, rules) = (self.median()?, self.rules?);
        let out = self
            .feeds
            .feeds
            .iter()
            .filter(|report| matches!(self.ignored(report), Some(Ignored::OutOfBand(_))));
        let out = u64::try_from(out.count()).ok().filter(|out| *out > 0)?;
        let band = Percent(Decimal::bps(rules.deviation.0.into()));
        Some(format!(
            "{} outside the band of {band} % around the median of the current reports, {} USD; the price \
             returns once {} feeders agree, and marsd query oracle feeds shows which ones differ",
            match out {
                1 => "1 report is".into(),
                _ => format!("{} are", count(out, "report")),
            },
            grouped(&median.to_string()),
            rules.min_fresh,
        ))
    }
}

/// Explains why an asset has no price, with details from its reports or pools.
pub async fn why_no_price(mars: &Mars, asset: &Asset, refusal: &Refusal) -> String {
    let text = mars.with_symbols(&refusal_text(refusal));
    match refusal.code {
        RefusalCode::NoPrice => {
            // Only assets with feeders have reports.
            let found = reports(mars, &asset.clone().into()).await.ok();
            found
                .and_then(|reports| reports.out_of_band())
                .map_or(text.clone(), |why| format!("{text}: {why}"))
        }
        RefusalCode::PoolShallow | RefusalCode::PoolYoung => {
            match why_unusable(mars, asset).await.ok().flatten() {
                Some(why) => why,
                None if refusal.code == RefusalCode::PoolShallow => {
                    format!("{text}; only the quote side counts, and at most its 30-minute average")
                }
                None => text,
            }
        }
        _ => text,
    }
}

#[cfg(test)]
mod tests {
    use cosmwasm_std::Addr;
    use mars_types::oracle::AcceptedMedian;

    use super::*;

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
}

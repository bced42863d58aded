//! The feeders' reports behind a price, and why some are ignored, which the contract does not say.

use cosmwasm_std::Decimal;
use mars_client::chain::Chain;
use mars_types::oracle::{
    FeedEntry, FeederRules, FeedsResponse, MAX_ASSETS, QueryMsg, Source, SourcesResponse,
};
use mars_types::{Asset, AssetUnchecked, Price, Refusal, RefusalCode};

use super::pools::why_unusable;
use crate::context::names::ORACLE;
use crate::context::{Context, ask};
use crate::failure::Failure;
use crate::failure::refusal::refusal_text;
use crate::input::percent::Percent;
use crate::output::figures::{count, grouped, span};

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

pub async fn sources(context: &Context, chain: &Chain) -> Result<SourcesResponse, Failure> {
    let limit = u32::try_from(MAX_ASSETS).ok();
    ask(context, chain, ORACLE, &QueryMsg::Sources { start_after: None, limit }).await
}

/// How old a price is. A fixed price is an assumption, so it has no age.
pub fn price_age(sources: &SourcesResponse, asset: &Asset, price: &Price) -> String {
    match sources.sources.iter().find(|entry| entry.asset == *asset).map(|entry| &entry.source) {
        Some(Source::Fixed { .. }) => "fixed, not measured".into(),
        _ => format!("{} old", span(price.age)),
    }
}

pub async fn reports(context: &Context, chain: &Chain, asset: &AssetUnchecked) -> Result<Reports, Failure> {
    let feeds = ask(context, chain, ORACLE, &QueryMsg::Feeds { asset: asset.clone() }).await?;
    let sources = sources(context, chain).await?.sources;
    let source = sources.iter().find(|entry| AssetUnchecked::from(entry.asset.clone()) == *asset);
    let rules = source.and_then(|entry| entry.source.feeders()).map(|(_, rules)| *rules);
    Ok(Reports { feeds, rules, now: context.now().await? })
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
pub async fn why_no_price(context: &Context, chain: &Chain, asset: &Asset, refusal: &Refusal) -> String {
    let text = context.with_symbols(&refusal_text(refusal));
    match refusal.code {
        RefusalCode::NoPrice => {
            // Only assets with feeders have reports.
            let found = reports(context, chain, &asset.clone().into()).await.ok();
            found
                .and_then(|reports| reports.out_of_band())
                .map_or(text.clone(), |why| format!("{text}: {why}"))
        }
        RefusalCode::PoolShallow | RefusalCode::PoolYoung => {
            match why_unusable(context, chain, asset).await.ok().flatten() {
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

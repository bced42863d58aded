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
    /// How far it is from the last accepted median.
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
        let median = self.feeds.last_median.filter(|_| self.rules.is_some_and(|rules| age <= rules.max_age));
        let distance = median.and_then(|median| {
            median
                .price
                .abs_diff(report.price)
                .checked_div(median.price)
                .ok()
                .filter(|distance| !distance.is_zero())
        });
        Some(distance.map_or(Ignored::TooOld(age), |distance| Ignored::OutOfBand(Percent::of(distance))))
    }

    /// The explanation if there is no price because reports are too far from the last one.
    pub fn out_of_band(&self) -> Option<String> {
        let (median, rules) = (self.feeds.last_median?, self.rules?);
        let out = self
            .feeds
            .feeds
            .iter()
            .filter(|report| matches!(self.ignored(report), Some(Ignored::OutOfBand(_))));
        let out = u64::try_from(out.count()).ok().filter(|out| *out > 0)?;
        let band = Percent::of(Decimal::bps(rules.deviation.0.into()));
        Some(format!(
            "{} outside the band of {band} % around the last accepted price, {} USD; a price that really moved this far is \
             accepted once the last one is {} old",
            match out {
                1 => "1 report is".into(),
                _ => format!("{} are", count(out, "report")),
            },
            grouped(&median.price.to_string()),
            span(rules.memory),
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

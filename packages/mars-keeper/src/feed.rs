//! Reporting prices as feeders of the oracle.

use std::time::Duration;

use cosmwasm_std::Decimal;
use futures_util::future::join_all;
use mars_client::network::amount::find_asset;
use mars_client::protocol::list::PAGE;
use mars_client::{Error, Result};
use mars_types::AssetUnchecked;
use mars_types::oracle::{ExecuteMsg, FeedsResponse, Report, Source, SourcesResponse};
use tokio::time::sleep;

use crate::account::Account;
use crate::gauges;
use crate::jobs::Job;
use crate::node::clock;
use crate::prices::{LastReport, Quote};
use crate::shared::{Planned, Shared};
use crate::tick::{Call, Tick};

/// How long a single run waits before the second reading that confirms a jump.
const CONFIRMATION_DELAY: Duration = Duration::from_secs(3);

/// Whether the oracle accepts prices of an asset from a feeder.
pub fn may_report(sources: &SourcesResponse, asset: &AssetUnchecked, feeder: &str) -> bool {
    let feeders = source_of(sources, asset).and_then(Source::feeders);
    feeders.is_some_and(|(feeders, _)| feeders.iter().any(|known| known.as_str() == feeder))
}

/// Whether the asset needs no reports. A feeder lists it for its guard, or to be ready when the MarsDAO appoints feeders.
pub fn is_fixed(sources: &SourcesResponse, asset: &AssetUnchecked) -> bool {
    matches!(source_of(sources, asset), Some(Source::Fixed { .. }))
}

fn source_of<'a>(sources: &'a SourcesResponse, asset: &AssetUnchecked) -> Option<&'a Source> {
    let entry = sources.sources.iter().find(|entry| AssetUnchecked::from(entry.asset.clone()) == *asset);
    entry.map(|entry| &entry.source)
}

pub async fn sources(tick: Tick<'_>) -> Result<SourcesResponse> {
    tick.oracle().sources(None, PAGE).await
}

/// The keeper's prices beside the reports that the oracle has. All feeders share its queries.
pub struct Round {
    sources: SourcesResponse,
    assets: Vec<Entry>,
    /// Time of the block.
    now: u64,
}

struct Entry {
    name: String,
    id: AssetUnchecked,
    /// None if the sources give no price.
    quote: Option<Quote>,
    /// None if the asset has no feeders.
    feeds: Option<FeedsResponse>,
}

impl Entry {
    fn last_report(&self, feeder: &str) -> Option<LastReport> {
        let own = self.feeds.as_ref()?.feeds.iter().find(|entry| entry.feeder.as_str() == feeder)?;
        Some(LastReport { price: own.price.atomics().u128(), time: own.time })
    }

    /// The price that the feeder can report.
    fn price(&self, feeder: &str) -> Option<u128> {
        self.quote.filter(|quote| quote.is_confirmed(self.last_report(feeder))).map(|quote| quote.price)
    }
}

impl Round {
    pub async fn read(shared: &Shared) -> Result<Self> {
        let quotes = shared.markets.quotes(&shared.watcher, &shared.health).await;
        let tick = shared.tick_for(Job::Feed).await?;
        let sources = sources(tick).await?;
        let fed = sources.sources.iter().filter(|entry| entry.source.feeders().is_some());
        let fed: Vec<AssetUnchecked> = fed.map(|entry| entry.asset.clone().into()).collect();
        let mut assets = vec![];
        for name in shared.markets.names() {
            let id = AssetUnchecked::from(find_asset(name, &tick.network().assets)?);
            if is_fixed(&sources, &id) {
                shared.health.forget_reports(name);
                continue;
            }
            let feeds = if fed.contains(&id) { Some(tick.oracle().feeds(id.clone()).await?) } else { None };
            let quote = quotes.iter().find(|(of, _)| of == name).map(|(_, quote)| *quote);
            assets.push(Entry { name: name.into(), id, quote, feeds });
        }
        Ok(Self { sources, assets, now: tick.now })
    }

    /// Whether a price needs a second round before the feeder can report it.
    fn has_jump(&self, feeder: &str) -> bool {
        self.assets.iter().any(|asset| asset.quote.is_some() && asset.price(feeder).is_none())
    }

    /// The assets for which the feeder has no price to report.
    fn unpriced(&self, feeder: &str) -> Vec<&str> {
        self.assets
            .iter()
            .filter(|asset| asset.price(feeder).is_none())
            .map(|asset| asset.name.as_str())
            .collect()
    }

    /// One message with all prices, as soon as one of them is due. The oracle takes all reports of a message or none,
    /// so assets for which it does not list the feeder are left out. If that is all of them, it is left to refuse them.
    pub fn due(&self, shared: &Shared, feeder: &str) -> Result<Option<Call>> {
        let is_listed = |asset: &Entry| may_report(&self.sources, &asset.id, feeder);
        let is_feeder = self.assets.iter().any(is_listed);
        let mut reports = vec![];
        let mut is_due = false;
        for asset in &self.assets {
            let (about, last) = (format!("{} by {feeder}", asset.name), asset.last_report(feeder));
            shared.health.report(about.clone(), last.map(|last| last.time), clock());
            shared.health.role(about, is_listed(asset));
            if let Some(last) = last {
                shared.watcher.metrics.set(gauges::REPORT_TIME, &[&asset.name, feeder], last.time);
            }
            let Some(price) = asset.price(feeder).filter(|_| is_listed(asset) || !is_feeder) else {
                continue;
            };
            is_due |= last.is_none_or(|last| last.is_due(price, shared.chain_time()));
            // A report must be later than the last one.
            if last.is_none_or(|last| last.time < self.now) {
                reports.push(Report {
                    asset: asset.id.clone(),
                    price: Decimal::new(price.into()),
                    time: self.now,
                });
            }
        }
        if !is_due || reports.is_empty() {
            return Ok(None);
        }
        let why = if reports.len() == 1 { "1 price".into() } else { format!("{} prices", reports.len()) };
        let tick = Tick::new(&shared.watcher.mars, self.now).by(feeder);
        tick.call("oracle", &ExecuteMsg::Feed { reports }, why).map(Some)
    }

    /// Sends the reports that are due, for all feeders at once.
    pub async fn report(&self, shared: &Shared, feeders: &mut [Account]) -> Vec<Result<Planned>> {
        let report = async |feeder: &mut Account| match self.due(shared, feeder.address.as_ref())? {
            Some(call) => shared.send(feeder, Job::Feed, &call, self.now).await.map(Some),
            None => Ok(None),
        };
        join_all(feeders.iter_mut().map(report)).await.into_iter().filter_map(Result::transpose).collect()
    }
}

/// Reads a round for a keeper that does not keep running, and a second one if a price has jumped.
pub async fn confirmed_round(shared: &Shared, feeders: &[Account]) -> Result<Round> {
    let round = Round::read(shared).await?;
    if !feeders.iter().any(|feeder| round.has_jump(feeder.address.as_ref())) {
        return Ok(round);
    }
    sleep(CONFIRMATION_DELAY).await;
    shared.markets.forget().await;
    Round::read(shared).await
}

/// Reports what is due now. A missing price is an error, and the others are still reported.
pub async fn once(shared: &Shared, feeders: &mut [Account]) -> Result<Vec<Result<Planned>>> {
    let round = confirmed_round(shared, feeders).await?;
    let mut done = round.report(shared, feeders).await;
    let mut unpriced = feeders.iter().map(|feeder| round.unpriced(feeder.address.as_ref()));
    if let Some(names) = unpriced.find(|names| !names.is_empty()) {
        done.push(Err(Error::NotFound(format!("the sources confirm no price of {}", names.join(", ")))));
    }
    Ok(done)
}

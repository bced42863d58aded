//! Reporting prices as feeders of the oracle.

use std::collections::BTreeMap;

use cosmwasm_std::Decimal;
use futures_util::future::join_all;
use mars_client::amount::find_asset;
use mars_client::list::PAGE;
use mars_client::{Error, Result};
use mars_types::oracle::{ExecuteMsg, FeedsResponse, QueryMsg, Report, SourcesResponse};
use mars_types::{Asset, AssetUnchecked};

use crate::config::AssetConfig;
use crate::jobs::{Call, View, asset_of};
use crate::node::clock;
use crate::prices::{LastReport, Quote, agreed};
use crate::shared::Shared;
use crate::source::{Http, Source};

/// The price sources of all assets.
pub struct Feed {
    http: Http,
    assets: Vec<AssetConfig>,
    /// The last price by name of the asset.
    previous: BTreeMap<String, u128>,
}

impl Feed {
    pub fn new(assets: Vec<AssetConfig>) -> Result<Self> {
        let http = Http::new().map_err(|error| Error::Internal(error.to_string()))?;
        Ok(Self { http, assets, previous: BTreeMap::new() })
    }

    /// Reads the prices of all assets whose sources agree, by name.
    pub async fn read(&mut self, shared: &Shared) -> Vec<(String, Quote)> {
        // All at once, so that sources that hang delay a round only by one timeout.
        let prices = join_all(self.assets.iter().map(|asset| read(&self.http, asset, shared))).await;
        let mut quotes = vec![];
        for (asset, price) in self.assets.iter().zip(prices) {
            let Some(price) = price else { continue };
            let previous = self.previous.insert(asset.name.clone(), price);
            quotes.push((asset.name.clone(), Quote { price, previous }));
        }
        quotes
    }

    /// Like [`Feed::read`], but by asset, and without the prices of the round before.
    pub async fn prices(&self, shared: &Shared) -> Result<Vec<(Asset, u128)>> {
        let prices = join_all(self.assets.iter().map(|asset| read(&self.http, asset, shared))).await;
        let known = self.assets.iter().zip(prices).filter_map(|(asset, price)| Some((&asset.name, price?)));
        known.map(|(name, price)| Ok((asset_of(find_asset(name, &shared.network.assets)?), price))).collect()
    }

    /// Reads every source, all at once.
    pub async fn read_all(&self) -> Vec<(String, Result<Decimal, String>)> {
        let read = async |asset: &AssetConfig, source: &Source| {
            (format!("{} from {source}", asset.name), source.read(&self.http, clock()).await)
        };
        let sources = self.assets.iter().flat_map(|asset| asset.sources.iter().map(move |one| (asset, one)));
        join_all(sources.map(|(asset, source)| read(asset, source))).await
    }
}

/// Whether the oracle accepts prices of an asset from a feeder.
pub fn may_report(sources: &SourcesResponse, asset: &AssetUnchecked, feeder: &str) -> bool {
    let entry = sources.sources.iter().find(|entry| AssetUnchecked::from(entry.asset.clone()) == *asset);
    let feeders = entry.and_then(|entry| entry.source.feeders());
    feeders.is_some_and(|(feeders, _)| feeders.iter().any(|known| known.as_str() == feeder))
}

pub async fn sources(view: View<'_>) -> Result<SourcesResponse> {
    view.ask("oracle", &QueryMsg::Sources { start_after: None, limit: PAGE }).await
}

/// One message with all prices, as soon as one of them is due. The oracle takes all reports of a message or none, so
/// assets for which it does not list the feeder are left out. If that is all of them, it is left to refuse them.
pub async fn due(
    shared: &Shared,
    view: View<'_>,
    feeder: &str,
    quotes: &[(String, Quote)],
) -> Result<Option<Call>> {
    let sources = sources(view).await?;
    let mut assets = vec![];
    for (name, quote) in quotes {
        let id = AssetUnchecked::from(find_asset(name, &view.network.assets)?);
        let is_listed = may_report(&sources, &id, feeder);
        shared.health.role(format!("{name} by {feeder}"), is_listed);
        assets.push((name, quote, id, is_listed));
    }
    if assets.iter().any(|(.., is_listed)| *is_listed) {
        assets.retain(|(.., is_listed)| *is_listed);
    }
    let mut reports = vec![];
    let mut is_due = false;
    for (name, quote, id, _) in assets {
        let feeds: FeedsResponse = view.ask("oracle", &QueryMsg::Feeds { asset: id.clone() }).await?;
        let own = feeds.feeds.iter().find(|entry| entry.feeder.as_str() == feeder);
        let last = own.map(|entry| LastReport { price: entry.price.atomics().u128(), time: entry.time });
        if let Some(last) = last {
            shared.metrics.report_age(name, feeder, view.now.saturating_sub(last.time));
            shared.health.report(format!("{name} by {feeder}"), last.time);
        }
        if !quote.is_confirmed(last) {
            continue;
        }
        is_due |= last.is_none_or(|last| last.is_due(quote.price, shared.chain_time()));
        // A report must be later than the last one.
        if last.is_none_or(|last| last.time < view.now) {
            reports.push(Report { asset: id, price: Decimal::new(quote.price.into()), time: view.now });
        }
    }
    if !is_due || reports.is_empty() {
        return Ok(None);
    }
    let why = if reports.len() == 1 { "1 price".into() } else { format!("{} prices", reports.len()) };
    Ok(Some(Call::new("oracle", &ExecuteMsg::Feed { reports }, why)?))
}

/// The price of an asset on which enough sources agree, in units of 10^-18 US dollars.
async fn read(http: &Http, asset: &AssetConfig, shared: &Shared) -> Option<u128> {
    let answers = join_all(asset.sources.iter().map(|source| source.read(http, clock()))).await;
    let mut prices = vec![];
    for (source, answer) in asset.sources.iter().zip(answers) {
        let read = answer.ok();
        shared.metrics.source(&asset.name, &source.to_string(), read);
        shared.health.source(format!("{} from {source}", asset.name), read.is_some(), clock());
        prices.extend(read.map(|price| price.atomics().u128()));
    }
    agreed(&prices, asset.min_sources)
}

//! Accepts price reports from feeders.

use std::collections::BTreeSet;

use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage};
use mars_types::oracle::{AcceptedMedian, Report, MAX_ASSETS};
use mars_types::price::is_price;
use mars_types::{events, Asset, InvalidInput, ListError};

use crate::error::ContractError;
use crate::feeders::accepted_median;
use crate::state::{Quote, FEEDS, SOURCES};

/// Records a batch of reports atomically. Reports for paused assets are accepted, so that a price is
/// available as soon as the pause ends.
pub fn feed(
    deps: DepsMut,
    env: &Env,
    feeder: &Addr,
    reports: Vec<Report>,
) -> Result<Response, ContractError> {
    if reports.is_empty() {
        return Err(InvalidInput::new("reports", 0, "at least 1").into());
    }
    ListError::unless_at_most("reports", reports.len(), MAX_ASSETS)?;
    let mut seen = BTreeSet::new();
    let mut response = Response::new().add_attribute("action", "feed");
    for report in reports {
        let asset = report.asset.check(deps.api)?;
        if !seen.insert(asset.clone()) {
            return Err(ListError::duplicate("a report for this asset", asset).into());
        }
        let quote = Quote { price: report.price, time: report.time };
        response =
            response.add_event(record_report(deps.storage, env.block.time.seconds(), feeder, asset, quote)?);
    }
    Ok(response)
}

fn record_report(
    storage: &mut dyn Storage,
    now: u64,
    feeder: &Addr,
    asset: Asset,
    quote: Quote,
) -> Result<events::Feed, ContractError> {
    let key = asset.key();
    let Some(source) = SOURCES.may_load(storage, &key)? else {
        return Err(ContractError::NotListed { asset });
    };
    let not_feeder = || ContractError::NotFeeder { sender: feeder.clone(), asset: asset.clone() };
    let (feeders, rules) = source.feeders().ok_or_else(not_feeder)?;
    let position = feeders.iter().position(|known| known == feeder).ok_or_else(not_feeder)?;
    if !is_price(quote.price) {
        return Err(ContractError::InvalidPrice { price: quote.price });
    }
    let mut feed = FEEDS.may_load(storage, &key)?.unwrap_or_default();
    feed.quotes.resize(feeders.len(), None);
    let slot = feed.quotes.get_mut(position).ok_or_else(not_feeder)?;
    let earliest = slot.map_or(0, |last| last.time.saturating_add(1));
    if quote.time < earliest || quote.time > now {
        return Err(ContractError::ReportTime { time: quote.time, earliest, latest: now });
    }
    *slot = Some(quote);
    // Apply the same quorum check as a price query. Otherwise a minority could move the stored median, and
    // with it the speed limit's anchor, while the price is unavailable.
    let median = accepted_median(&feed.fresh(rules, now)?, rules);
    if let Some(price) = median {
        feed.accept(rules, AcceptedMedian { price, time: now });
    }
    FEEDS.save(storage, &key, &feed)?;
    Ok(events::Feed {
        feeder: feeder.clone(),
        asset,
        price: quote.price,
        time: quote.time,
        median: median.map_or_else(|| "none".into(), |median| median.to_string()),
    })
}

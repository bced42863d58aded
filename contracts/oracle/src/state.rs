use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Decimal};
use cw_storage_plus::{Item, Map};
use mars_types::oracle::{AcceptedMedian, Source};

/// The USDM token, which cannot have a fixed price.
pub const USDM: Item<Addr> = Item::new("usdm");
/// Price sources, keyed by [`mars_types::Asset::key`]. Holds at most [`mars_types::oracle::MAX_ASSETS`]
/// entries.
pub const SOURCES: Map<&str, Source> = Map::new("source");
/// Assets that have ever had a pool as a price source. Liquidity depth is always reported for them.
pub const POOLED: Map<&str, bool> = Map::new("pooled");
/// Reports by asset key, for sources with `Feeders`. Stored separately from the source because they are
/// updated frequently.
pub const FEEDS: Map<&str, Feed> = Map::new("feed");

/// The reports for one asset, in a single item so that a report costs one read and one write.
#[cw_serde]
#[derive(Default)]
pub struct Feed {
    /// Each feeder's latest report, in the same order as the source's feeder list.
    pub quotes: Vec<Option<Quote>>,
    pub median: Option<AcceptedMedian>,
    /// Time of the first median after an outage. Cleared when a later block accepts a median.
    #[serde(rename = "r", default, skip_serializing_if = "Option::is_none")]
    pub resumed: Option<u64>,
    /// The rate limiter's anchor price as of its last update. `None` means that it equals the median.
    #[serde(rename = "a", default, skip_serializing_if = "Option::is_none")]
    pub anchor: Option<Decimal>,
    /// Block time until which the anchor is frozen, because the price is paused.
    #[serde(rename = "h", default, skip_serializing_if = "Option::is_none")]
    pub held_until: Option<u64>,
}

/// A price report. Field names are short because every stored byte costs gas in each report.
#[cw_serde]
#[derive(Copy)]
pub struct Quote {
    /// Reported price, in USD per whole token.
    #[serde(rename = "p")]
    pub price: Decimal,
    /// Observation time, in Unix seconds.
    #[serde(rename = "t")]
    pub time: u64,
}

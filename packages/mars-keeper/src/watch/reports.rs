//! Every price report, read from the events of each block.

use std::collections::BTreeMap;

use futures_util::{StreamExt, stream, try_join};
use mars_client::Result;
use mars_client::chain::BlockResults;
use mars_client::chain::together;
use mars_types::Asset;
use mars_types::events::{Feed, TypedEvent};
use mars_types::oracle::AcceptedMedian;
use mars_types::treasury::{AssetsResponse, Level};

use super::or_unanswered;
use crate::alerts::{Alert, AlertKind};
use crate::feed;
use crate::spikes::{Spike, Spikes};
use crate::tick::Tick;

/// The most blocks to read in one round, so that catching up cannot hold up the other checks for long.
const MAX_BLOCKS: u64 = 600;
/// Few, because the results of a full block take megabytes.
const PARALLEL_BLOCKS: usize = 5;

#[derive(Debug, Default)]
pub struct Reports {
    /// The last block that was read; none before the first round.
    height: Option<u64>,
    medians: BTreeMap<Asset, Spikes>,
}

impl Reports {
    /// Reads the blocks since the last round. A block that fails is read again in the next one.
    pub async fn alerts(&mut self, tick: Tick<'_>) -> Vec<Alert> {
        let mut alerts = vec![];
        let read = self.read(tick, &mut alerts).await;
        alerts.extend(or_unanswered("price reports", read.map(|()| vec![])));
        alerts
    }

    async fn read(&mut self, tick: Tick<'_>, alerts: &mut Vec<Alert>) -> Result<()> {
        let Some(last) = self.height else { return self.start(tick).await };
        let (status, AssetsResponse { assets }) = try_join!(tick.chain().status(), tick.treasury().assets())?;
        let latest = status.height;
        let skipped = last.max(latest.saturating_sub(MAX_BLOCKS));
        if skipped > last {
            let text = format!("the watcher fell behind, and skipped blocks {} to {skipped}", last + 1);
            alerts.push(Alert::new(AlertKind::Unanswered, "old price reports", text));
        }
        let read = async |height| (height, tick.chain().block_results(height).await);
        let mut blocks = stream::iter(skipped.saturating_add(1)..=latest).map(read).buffered(PARALLEL_BLOCKS);
        while let Some((height, results)) = blocks.next().await {
            for (asset, median) in medians(&results?, tick.contract("oracle")?) {
                let is_stable =
                    assets.iter().any(|entry| entry.asset == asset && entry.level == Level::Stable);
                let name = tick.symbol(&asset);
                let spike = self.medians.entry(asset).or_default().see(median.price, median.time, is_stable);
                alerts.extend(spike.map(|Spike { before, peak, after }| {
                    let text = format!(
                        "its feeders moved the price from {before} to {peak} USD, and back to {after} in block {height}"
                    );
                    Alert::new(AlertKind::Spike, name, text)
                }));
            }
            self.height = Some(height);
        }
        Ok(())
    }

    /// Begins with the current medians, because the very next report can be false.
    async fn start(&mut self, tick: Tick<'_>) -> Result<()> {
        let sources = feed::sources(tick).await?.sources;
        let feeds =
            together(sources.iter().map(|entry| tick.oracle().feeds(entry.asset.clone().into()))).await?;
        for (entry, feeds) in sources.into_iter().zip(feeds) {
            if let Some(median) = feeds.last_median {
                self.medians.entry(entry.asset).or_default().see(median.price, median.time, false);
            }
        }
        self.height = Some(tick.chain().status().await?.height);
        Ok(())
    }
}

/// The median after each of a block's reports. Any contract can emit such an event, but not with the oracle's address.
fn medians(block: &BlockResults, oracle: &str) -> Vec<(Asset, AcceptedMedian)> {
    let events = block.txs_results.iter().flatten().flat_map(|result| &result.events);
    events
        .filter(|event| event.kind.strip_prefix("wasm-") == Some(Feed::TYPE))
        .filter_map(|event| {
            let field = |key: &str| {
                event.attributes.iter().find(|it| it.key_bytes() == key.as_bytes())?.value_str().ok()
            };
            field("_contract_address").filter(|address| *address == oracle)?;
            let median =
                AcceptedMedian { price: field("median")?.parse().ok()?, time: field("time")?.parse().ok()? };
            Some((Asset::from_key(field("asset")?).ok()?, median))
        })
        .collect()
}

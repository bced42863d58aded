//! Lets time pass on the copy, at today's prices.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Addr, Decimal};
use mars_client::Error;
use mars_client::network::names::{ORACLE, TREASURY};
use mars_inspect::oracle::reports;
use mars_types::oracle::{ExecuteMsg, FeedsResponse, InspectResponse, Report, SourceEntry};
use mars_types::{AssetUnchecked, treasury};

use crate::replica::Replica;

/// Twice the longest average of a pool, in seconds.
const SETTLING: u64 = 2 * 86_400;

/// A feeder is silent if all its reports are this many seconds older than the newest.
const SILENCE: u64 = 3_600;

pub struct Market {
    /// The last known price of each asset that has a source today, in USD.
    prices: BTreeMap<AssetUnchecked, Option<Decimal>>,
    pub silent: BTreeSet<Addr>,
}

/// Empty if the oracle is broken, which `doctor` reports.
pub async fn sources(replica: &Replica) -> Vec<SourceEntry> {
    reports::sources(&replica.mars).await.map(|all| all.sources).unwrap_or_default()
}

async fn inspect_all(replica: &Replica) -> Vec<(AssetUnchecked, Option<InspectResponse>)> {
    let mut all = vec![];
    for SourceEntry { asset, .. } in sources(replica).await {
        all.push((asset.clone().into(), replica.mars.oracle().inspect(asset.into()).await.ok()));
    }
    all
}

async fn silent_feeders(replica: &Replica) -> BTreeSet<Addr> {
    let mut latest = BTreeMap::<Addr, u64>::new();
    for SourceEntry { asset, source, .. } in sources(replica).await {
        let Some((feeders, _)) = source.feeders() else { continue };
        let Ok(FeedsResponse { feeds, .. }) = replica.mars.oracle().feeds(asset.into()).await else {
            continue;
        };
        for feeder in feeders {
            let time = latest.entry(feeder.clone()).or_default();
            *time = feeds
                .iter()
                .filter(|feed| feed.feeder == feeder)
                .fold(*time, |time, feed| time.max(feed.time));
        }
    }
    let newest = latest.values().max().copied().unwrap_or_default();
    latest.into_iter().filter(|(_, time)| newest - time > SILENCE).map(|(feeder, _)| feeder).collect()
}

impl Market {
    /// Nobody trades on the copy, so a pool's averages will settle at its present price. Feeders must report that
    /// one, or a gap of a few minutes between them and the pool would last for the whole rehearsal.
    pub async fn today(replica: &mut Replica) -> Result<Self, Error> {
        let mut market = Self { prices: BTreeMap::new(), silent: silent_feeders(replica).await };
        for (asset, found) in inspect_all(replica).await {
            market.prices.insert(asset, found.and_then(|found| Some(found.price?.median)));
        }
        let (today, settled) = (replica.snapshot(), replica.now().saturating_add(SETTLING));
        market.pass(replica, &[settled, settled]).await?;
        for found in inspect_all(replica).await.into_iter().filter_map(|(_, found)| found) {
            if let Some(leg) = found.path.iter().find(|leg| leg.asset == found.asset && leg.pool.is_some()) {
                market.prices.insert(found.asset.into(), Some(leg.band.low));
            }
        }
        replica.revert(&today).map(|()| market)
    }

    pub fn prices(&self) -> BTreeMap<AssetUnchecked, Decimal> {
        self.prices.iter().filter_map(|(asset, price)| Some((asset.clone(), (*price)?))).collect()
    }

    /// At each of these times, each feeder that is not silent repeats today's prices, and an epoch closes. A new asset
    /// is reported at $1. Refusals are ignored here, because the comparison shows what follows from them.
    pub async fn pass(&self, replica: &mut Replica, times: &[u64]) -> Result<(), Error> {
        for time in times {
            replica.mine(1, *time)?;
            for SourceEntry { asset, source, .. } in sources(replica).await {
                let asset = AssetUnchecked::from(asset);
                let price = self.prices.get(&asset).copied().unwrap_or(Some(Decimal::one()));
                let Some((price, (feeders, _))) = price.zip(source.feeders()) else { continue };
                let feed = ExecuteMsg::Feed { reports: vec![Report { asset, price, time: replica.now() }] };
                for feeder in feeders.iter().filter(|feeder| !self.silent.contains(feeder)) {
                    let _ = replica.call(feeder.as_str(), ORACLE, &feed);
                }
            }
            replica.mine(1, replica.now() + 1)?;
            let _ = replica.call(&replica.newcomer(), TREASURY, &treasury::ExecuteMsg::Poke {});
        }
        Ok(())
    }
}

//! The oracle's prices, whoever reports them.

use cosmwasm_std::Addr;
use futures_util::future::join_all;
use futures_util::try_join;
use mars_client::Result;
use mars_types::Asset;
use mars_types::oracle::SourceEntry;
use mars_types::treasury::AssetsResponse;

use super::or_unanswered;
use crate::alerts::{Alert, AlertKind};
use crate::metrics::Metrics;
use crate::tick::Tick;
use crate::{feed, gauges, loans};

/// The state of one asset's price.
struct State {
    name: String,
    /// Why there is no price.
    missing: Option<String>,
    is_held: bool,
    feeders: Option<Feeders>,
}

#[derive(Clone, Copy)]
struct Feeders {
    listed: usize,
    counted: usize,
    needed: usize,
}

impl Feeders {
    fn spare(self) -> isize {
        self.counted.cast_signed() - self.needed.cast_signed()
    }

    /// Whether feeders have failed, and the price cannot survive another failure.
    fn are_too_few(self) -> bool {
        self.spare() <= 0 && self.counted < self.listed
    }
}

pub async fn alerts(tick: Tick<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
    let (sources, needed) = try_join!(feed::sources(tick), needed(tick))?;
    let queried = join_all(needed.iter().map(|asset| State::query(tick, asset, &sources.sources))).await;
    let (mut alerts, mut states) = (vec![], vec![]);
    for (asset, state) in needed.iter().zip(queried) {
        let found = state.map(|state| {
            let found = state.alerts();
            states.push(state);
            found
        });
        alerts.extend(or_unanswered(&format!("price of {}", tick.symbol(asset)), found));
    }
    metrics.replace(gauges::PRICED, states.iter().map(|it| (&it.name, u8::from(it.missing.is_none()))));
    metrics.replace(gauges::HELD, states.iter().map(|it| (&it.name, u8::from(it.is_held))));
    metrics
        .replace(gauges::SPARE_FEEDERS, states.iter().filter_map(|it| Some((&it.name, it.feeders?.spare()))));
    Ok(alerts)
}

/// XMS, the assets that the treasury accepts or holds, and those that secure a debt.
async fn needed(tick: Tick<'_>) -> Result<Vec<Asset>> {
    let (AssetsResponse { assets }, collateral) =
        try_join!(tick.treasury().assets(), loans::securing_debt(tick))?;
    let mut needed = vec![Asset::Cw20(Addr::unchecked(tick.contract("xms")?))];
    needed.extend(assets.into_iter().filter(|it| it.listed || !it.held.is_zero()).map(|it| it.asset));
    needed.extend(collateral);
    needed.sort_by_key(Asset::key);
    needed.dedup();
    Ok(needed)
}

impl State {
    async fn query(tick: Tick<'_>, asset: &Asset, sources: &[SourceEntry]) -> Result<Self> {
        let response = tick.oracle().price(asset.clone().into()).await?;
        let missing = response.refusal.as_ref().map(ToString::to_string);
        let mut state = Self { name: tick.symbol(asset), missing, is_held: false, feeders: None };
        let source = sources.iter().find(|entry| entry.asset == *asset);
        if let Some((listed, rules)) = source.and_then(|entry| entry.source.feeders()) {
            let reports = tick.oracle().feeds(asset.clone().into()).await?;
            let counted = reports.feeds.iter().filter(|report| report.fresh).count();
            state.feeders = Some(Feeders { listed: listed.len(), counted, needed: rules.min_fresh.into() });
            state.is_held = response.held.is_some();
        }
        Ok(state)
    }

    fn alerts(&self) -> Vec<Alert> {
        let unpriced =
            self.missing.as_ref().map(|why| (AlertKind::Unpriced, format!("the oracle has no price: {why}")));
        let held = self.is_held.then(|| {
            (
                AlertKind::SpeedLimit,
                "the speed limit holds the price back; check that the reported move is real".into(),
            )
        });
        let feeders = self.feeders.filter(|feeders| feeders.are_too_few()).map(
            |Feeders { listed, counted, needed }| {
                (
                    AlertKind::Feeders,
                    format!("{counted} of {listed} feeders have a valid report, and a price needs {needed}"),
                )
            },
        );
        [unpriced, held, feeders]
            .into_iter()
            .flatten()
            .map(|(kind, text)| Alert::new(kind, &self.name, text))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_alert_about_feeders_comes_before_the_price_is_lost() {
        let too_few = |(counted, listed)| Feeders { listed, counted, needed: 3 }.are_too_few();
        assert_eq!([(4, 5), (3, 5), (3, 3), (2, 3)].map(too_few), [false, true, false, true]);
    }
}

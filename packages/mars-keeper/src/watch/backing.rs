//! The market price of the backing. The chain cannot show its fall while the oracle's price is fixed or false.

use cosmwasm_std::Decimal;
use mars_client::Result;
use mars_client::network::amount::find_asset;
use mars_types::treasury::Level;

use crate::alerts::{Alert, AlertKind};
use crate::config::{AssetConfig, Sources};
use crate::health::Health;
use crate::jobs::guard::assets::{self, Guarded};
use crate::markets::Markets;
use crate::node::clock;
use crate::source::Source;
use crate::tick::{Tick, asset_of};
use crate::watcher::Watcher;

/// In percent of the price that the treasury counts, worst first. Each is a new alert, so that a lasting small gap
/// cannot hide a real fall.
const STEPS: [u64; 4] = [80, 90, 97, 99];
/// Other assets than stablecoins move further between two reports.
const VOLATILE_STEP: u64 = 97;

pub struct Backing<'a> {
    sources: &'a Sources,
    /// For the assets that backed USDM in the last round.
    markets: Option<(Vec<String>, Markets)>,
    health: Health,
}

impl<'a> Backing<'a> {
    pub fn new(sources: &'a Sources) -> Self {
        Self { sources, markets: None, health: Health::default() }
    }

    pub async fn alerts(&mut self, watcher: &Watcher, tick: Tick<'_>) -> Result<Vec<Alert>> {
        let mut backing = assets::query(tick).await?;
        backing.retain(matters);
        let (configs, mut alerts) = self.configs(tick, &backing);
        let names: Vec<String> = configs.iter().map(|config| config.name.clone()).collect();
        let markets = match self.markets.take().filter(|(known, _)| *known == names) {
            Some((_, markets)) => markets,
            None => {
                self.health = Health::default();
                Markets::new(&Sources { assets: configs, ..self.sources.clone() }, tick.mars)?
            }
        };
        let prices = self.markets.insert((names, markets)).1.prices(watcher, &self.health).await?;
        for asset in &backing {
            let name = tick.symbol(&asset.entry.asset);
            let market = asset.price_among(&prices).and_then(|own| own.ceiling).map(Decimal::raw);
            match market.zip(counted_price(tick, asset).await?) {
                Some((market, counted)) => alerts.extend(fall(&name, asset.entry.level, market, counted)),
                // An outage is announced once it has lasted.
                None => alerts.push(Alert::new(AlertKind::Price, name, "").silent()),
            }
        }
        // One silent source among several needs no action.
        alerts.extend(self.health.alerts(clock()).into_iter().filter(|alert| alert.kind == AlertKind::Price));
        Ok(alerts)
    }

    /// The sources of each asset under its symbol, and an alert for each asset without one.
    fn configs(&self, tick: Tick<'_>, backing: &[Guarded]) -> (Vec<AssetConfig>, Vec<Alert>) {
        let (mut configs, mut alerts, known) = (vec![], vec![], &tick.network().assets);
        for asset in backing.iter().map(|asset| &asset.entry.asset) {
            let name = tick.symbol(asset);
            let is_meant = |name: &str| find_asset(name, known).is_ok_and(|known| asset_of(known) == *asset);
            if let Some(own) = self.sources.assets.iter().find(|config| is_meant(&config.name)) {
                configs.push(AssetConfig { name, ..own.clone() });
            } else if is_meant(&name) {
                configs.push(AssetConfig { sources: Source::usual(&name), name, min_sources: 2 });
            } else {
                let text =
                    "it backs USDM, but its price is not checked, because the network file does not list it";
                alerts.push(Alert::new(AlertKind::Price, name, text));
            }
        }
        (configs, alerts)
    }
}

/// Anyone can mint with a failed coin whose price is fixed, even if the treasury has none of it yet.
fn matters(asset: &Guarded) -> bool {
    asset.needs_own_price() && (!asset.entry.held.is_zero() || asset.fixed_price().is_some())
}

/// A stablecoin should be worth a dollar, whatever its feeders say.
async fn counted_price(tick: Tick<'_>, asset: &Guarded) -> Result<Option<Decimal>> {
    if let Some(price) = asset.fixed_price().or((asset.entry.level == Level::Stable).then(Decimal::one)) {
        return Ok(Some(price));
    }
    Ok(tick
        .oracle()
        .inspect(asset.entry.asset.clone().into())
        .await?
        .limited_price()
        .map(|price| price.median))
}

fn fall(name: &str, level: Level, market: Decimal, counted: Decimal) -> Option<Alert> {
    let mut steps = STEPS.into_iter().filter(|step| level == Level::Stable || *step <= VOLATILE_STEP);
    let step = steps.find(|step| market < counted.saturating_mul(Decimal::percent(*step)))?;
    let about = |step| format!("{name} below {step}%");
    let text = format!(
        "{name} backs USDM and should be worth {counted} USD, but trades at {market}; see marsd query treasury solvency"
    );
    let alert = Alert::new(AlertKind::Backing, about(step), text).hidden_by(AlertKind::Price, name);
    let worse = STEPS.into_iter().filter(|worse| *worse < step);
    Some(worse.fold(alert, |alert, step| alert.hidden_by(AlertKind::Backing, about(step))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_step_of_a_fall_is_an_alert_of_its_own() {
        for (level, market, about) in [
            (Level::Stable, "1.05", None),
            (Level::Stable, "0.99", None),
            (Level::Stable, "0.9899", Some("X below 99%")),
            (Level::Stable, "0.88", Some("X below 90%")),
            (Level::Stable, "0.1", Some("X below 80%")),
            (Level::Gold, "0.97", None),
            (Level::Gold, "0.9699", Some("X below 97%")),
        ] {
            let alert = fall("X", level, market.parse().unwrap(), Decimal::one());
            assert_eq!(alert.map(|alert| alert.about).as_deref(), about, "{market}");
        }
    }
}

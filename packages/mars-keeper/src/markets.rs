//! The keeper's own prices: reads the sources of all assets, and converts their quotes to US dollars.

use std::cell::Cell;
use std::time::Duration;

use cosmwasm_std::Decimal;
use futures_util::future::{join, join_all};
use mars_client::network::amount::find_asset;
use mars_client::{Error, Mars, Result};
use mars_types::Asset;
use tokio::time::Instant;

use crate::config::{AssetConfig, Sources};
use crate::health::Health;
use crate::node::clock;
use crate::prices::{MOVE, Quote, agreed, ceiling, is_beyond};
use crate::source::{Clients, Reader, Reading, share_quota};
use crate::tick::asset_of;
use crate::watcher::Watcher;

pub struct Markets {
    clients: Clients,
    assets: Vec<Market>,
    /// Quote currencies other than the US dollar.
    currencies: Vec<Market>,
    /// Assets and sources that the file repeats. Only the first of each is used.
    pub duplicates: Vec<String>,
}

/// The sources of one asset or currency.
pub struct Market {
    pub name: String,
    min_sources: usize,
    readers: Vec<Reader>,
    /// The last round in which enough sources were freshly queried.
    round: Cell<Option<(Instant, Quote)>>,
}

/// The prices from a market's sources, in US dollars.
pub struct Sample<'a> {
    pub market: &'a Market,
    pub readings: Vec<(&'a Reader, Result<Reading, String>)>,
}

/// What the keeper's sources say of an asset, in units of 10^-18 US dollars.
pub struct OwnPrice {
    pub asset: Asset,
    pub agreed: Option<u128>,
    /// Known even while the sources disagree, as exchanges do during a depeg.
    pub ceiling: Option<u128>,
}

impl Markets {
    pub fn new(file: &Sources, mars: &Mars) -> Result<Self> {
        for AssetConfig { name, .. } in &file.assets {
            find_asset(name, &mars.network().assets)
                .map_err(|error| Error::Config(format!("keeper file: [[asset]]: {error}")))?;
        }
        let mut duplicates = vec![];
        // An asset has several names, like BTC and sats.
        let id = |name: &String| {
            find_asset(name, &mars.network().assets).map_or(name, |asset| &asset.base).clone()
        };
        let mut open = |configs: &[AssetConfig]| {
            let mut markets: Vec<Market> = vec![];
            for config in configs {
                if markets.iter().any(|market| id(&market.name) == id(&config.name)) {
                    duplicates.push(config.name.clone());
                } else {
                    markets.push(Market::new(config, config.readers(&file.endpoints)?, &mut duplicates));
                }
            }
            Ok::<_, Error>(markets)
        };
        let (mut assets, mut currencies) = (open(&file.assets)?, open(&file.quotes)?);
        share_quota(assets.iter_mut().chain(&mut currencies).flat_map(|market| &mut market.readers));
        let clients = Clients::new(mars.clone()).map_err(|error| Error::Internal(error.to_string()))?;
        Ok(Self { clients, assets, currencies, duplicates })
    }

    /// The names of the assets.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.assets.iter().map(|market| market.name.as_str())
    }

    /// Reads the assets and the currencies, all at once, so that sources that hang cost only one timeout.
    pub async fn sample(&self) -> (Vec<Sample<'_>>, Vec<Sample<'_>>) {
        let assets = join_all(self.assets.iter().map(|market| market.sample(&self.clients)));
        let currencies = join_all(self.currencies.iter().map(|market| market.sample(&self.clients)));
        let (mut assets, currencies) = join(assets, currencies).await;
        for (reader, reading) in assets.iter_mut().flat_map(|sample| &mut sample.readings) {
            if let (Some(quote), Ok(quoted)) = (&reader.quote, &reading) {
                *reading = in_dollars(*quoted, quote, &currencies);
            }
        }
        (assets, currencies)
    }

    /// Reads the assets, and notes what fails in the log, metrics and alerts.
    async fn recorded(&self, watcher: &Watcher, health: &Health) -> Vec<Sample<'_>> {
        let (assets, currencies) = self.sample().await;
        for sample in assets.iter().chain(&currencies) {
            sample.expire_dissent().await;
        }
        for sample in &currencies {
            sample.record(&format!("quote {}", sample.market.name), watcher, health);
        }
        for sample in &assets {
            sample.record(&sample.market.name, watcher, health);
        }
        assets
    }

    /// The prices of the assets whose sources agree, by name.
    pub async fn quotes(&self, watcher: &Watcher, health: &Health) -> Vec<(String, Quote)> {
        let assets = self.recorded(watcher, health).await;
        assets.iter().filter_map(|sample| Some((sample.market.name.clone(), sample.quote()?))).collect()
    }

    /// An entry for each asset in the keeper file.
    pub async fn prices(&self, watcher: &Watcher, health: &Health) -> Result<Vec<OwnPrice>> {
        let own = |sample: &Sample<'_>| {
            Ok(OwnPrice {
                asset: asset_of(find_asset(&sample.market.name, &watcher.mars.network().assets)?),
                agreed: sample.quote().map(|quote| quote.price),
                ceiling: ceiling(&sample.prices(), sample.market.min_sources),
            })
        };
        self.recorded(watcher, health).await.iter().map(own).collect()
    }

    /// Makes the next round query every source.
    pub async fn forget(&self) {
        self.expire(Duration::ZERO).await;
    }

    /// Makes the next round query every source whose reading is at least this old.
    pub async fn expire(&self, age: Duration) {
        for reader in self.assets.iter().chain(&self.currencies).flat_map(|market| &market.readers) {
            reader.expire(age).await;
        }
    }
}

impl Market {
    fn new(config: &AssetConfig, listed: Vec<Reader>, duplicates: &mut Vec<String>) -> Self {
        let mut readers: Vec<Reader> = vec![];
        for (mut reader, number) in listed.into_iter().zip(1_usize..) {
            if readers.iter().any(|other| other.name == reader.name) {
                reader.name = format!("{} #{number}", reader.name);
            }
            if readers.iter().any(|other| reader.repeats(other)) {
                duplicates.push(format!("{} from {}", config.name, reader.name));
            } else {
                readers.push(reader);
            }
        }
        Self { name: config.name.clone(), min_sources: config.min_sources, readers, round: Cell::default() }
    }

    async fn sample(&self, clients: &Clients) -> Sample<'_> {
        let readings = join_all(self.readers.iter().map(|reader| reader.read(clients, clock()))).await;
        Sample { market: self, readings: self.readers.iter().zip(readings).collect() }
    }
}

impl Sample<'_> {
    fn working(&self) -> impl Iterator<Item = &Reading> {
        self.readings.iter().filter_map(|(_, reading)| reading.as_ref().ok())
    }

    fn prices(&self) -> Vec<u128> {
        self.working().map(|reading| reading.price.atomics().u128()).collect()
    }

    /// The price on which enough sources agree.
    pub fn price(&self) -> Result<Decimal, String> {
        let (prices, min) = (self.prices(), self.market.min_sources);
        if prices.len() < min {
            return Err(format!("{} of its sources give a price, and min_sources is {min}", prices.len()));
        }
        agreed(&prices, min).map(|price| Decimal::new(price.into())).ok_or_else(|| {
            let prices: Vec<String> = self.working().map(|reading| reading.price.to_string()).collect();
            format!("its sources do not agree: {} USD", prices.join(", "))
        })
    }

    /// Whether a slow source's old reading could veto the current ones, or side with an exchange that is frozen.
    fn is_disputed(&self) -> bool {
        let fast = self.readings.iter().filter(|(reader, _)| !reader.is_rationed);
        let prices = fast.filter_map(|(_, reading)| Some(reading.as_ref().ok()?.price.atomics().u128()));
        let is_split =
            prices.clone().min().zip(prices.max()).is_some_and(|(low, high)| is_beyond(low, high, MOVE));
        is_split || self.working().count() >= self.market.min_sources && self.price().is_err()
    }

    /// During a dispute, the slow sources are read every minute.
    async fn expire_dissent(&self) {
        if self.is_disputed() {
            for reader in self.market.readers.iter().filter(|reader| reader.is_rationed) {
                reader.expire(Duration::from_secs(60)).await;
            }
        }
    }

    /// The current and previous round's price. A cached price does not confirm itself.
    fn quote(&self) -> Option<Quote> {
        let price = self.price().ok()?.atomics().u128();
        let last = self.market.round.get();
        if let Some((time, quote)) = last
            && self.working().filter(|reading| reading.fetched > time).count() < self.market.min_sources
        {
            return Some(Quote { price, ..quote });
        }
        let quote = Quote { price, previous: last.map(|(_, quote)| quote.price) };
        self.market.round.set(Some((Instant::now(), quote)));
        Some(quote)
    }

    fn record(&self, name: &str, watcher: &Watcher, health: &Health) {
        let mut changes = vec![];
        for (reader, reading) in &self.readings {
            watcher.metrics.source(name, &reader.name, reading.as_ref().ok().map(|reading| reading.price));
            changes.extend(health.source(
                format!("{name} from {}", reader.name),
                reading.clone().err(),
                clock(),
            ));
        }
        changes.extend(health.price(name.into(), self.price().err(), clock()));
        changes.iter().for_each(|change| watcher.log(change));
    }
}

fn in_dollars(mut reading: Reading, quote: &str, currencies: &[Sample<'_>]) -> Result<Reading, String> {
    let rate =
        currencies.iter().find(|sample| sample.market.name == quote).and_then(|sample| sample.price().ok());
    let rate = rate.ok_or_else(|| format!("it quotes in {quote}, which has no price"))?;
    let price = reading.price.checked_mul(rate).ok().filter(|price| !price.is_zero());
    reading.price =
        price.ok_or_else(|| format!("{} {quote} at {rate} USD is out of range", reading.price))?;
    Ok(reading)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn markets(assets: Value, quotes: Value) -> Markets {
        let config = serde_json::from_value(json!({"asset": assets, "quote": quotes})).unwrap();
        let btc = mars_client::network::Asset::native("sats", "BTC", 8);
        let network = json!({"chain_id": "c", "bech32_prefix": "mars", "assets": [btc]});
        let chain = mars_client::chain::Chain::new("http://127.0.0.1:1").unwrap();
        Markets::new(&config, &Mars::new(chain, serde_json::from_value(network).unwrap())).unwrap()
    }

    fn market(name: &str, sources: &[Value]) -> Value {
        json!({"name": name, "min_sources": sources.len(), "sources": sources})
    }

    fn echo(price: &str, quote: &str) -> Value {
        json!({"command": ["echo", price], "quote": quote, "interval": "5m"})
    }

    #[tokio::test]
    async fn a_price_in_another_currency_is_never_taken_for_dollars() {
        for (rate, price) in [("0.96", Some("60000")), ("down", None)] {
            let usdt = json!([market("USDT", &[echo(rate, "USD")])]);
            let markets = markets(json!([market("BTC", &[echo("62500", "USDT")])]), usdt);
            assert_eq!(markets.sample().await.0[0].price().ok(), price.map(|price| price.parse().unwrap()));
        }
    }

    #[tokio::test]
    async fn an_old_reading_does_not_settle_a_dispute_between_exchanges() {
        for (live, slow, is_disputed) in
            [("0.8", "1.0", true), ("0.995", "1.0", true), ("0.999", "0.98", false)]
        {
            let sources = ["1", live, slow].map(|price| echo(price, "USD"));
            let mut markets =
                markets(json!([{"name": "BTC", "min_sources": 2, "sources": sources}]), json!([]));
            markets.assets[0].readers[2].is_rationed = true;
            assert_eq!(markets.sample().await.0[0].is_disputed(), is_disputed, "{live}");
        }
    }

    #[tokio::test]
    async fn what_is_listed_twice_counts_once() {
        let twice = [echo("1", "USD"), echo("1", "USD")];
        let markets = markets(json!([market("BTC", &twice), market("sats", &twice)]), json!([]));
        assert_eq!(markets.duplicates, ["BTC from echo #2", "sats"]);
        assert!(markets.sample().await.0[0].price().unwrap_err().contains("min_sources is 2"));
    }

    #[tokio::test]
    async fn a_remembered_price_is_no_second_round() {
        let markets = markets(json!([market("BTC", &[echo("1", "USD")])]), json!([]));
        let has_previous = async || markets.sample().await.0[0].quote().unwrap().previous.is_some();
        assert!(!has_previous().await);
        assert!(!has_previous().await);
        markets.forget().await;
        assert!(has_previous().await);
    }
}

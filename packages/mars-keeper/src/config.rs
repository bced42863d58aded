//! The keeper's configuration file.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use cosmwasm_std::Decimal;
use mars_client::io::{decimal, document, moment};
use mars_client::network::GasPrice;
use mars_client::{AccountId, Error, Result};
use serde::{Deserialize, Deserializer};

use crate::guard::{CONFIRMATION, ROUND};
use crate::source::{Endpoints, Reader, Source};

/// A file with every setting.
pub const EXAMPLE: &str = include_str!("example.toml");

/// The whole file.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    pub chain: ChainConfig,
    #[serde(default)]
    pub watch: WatchConfig,
    /// None: no prices are reported.
    pub feed: Option<FeedConfig>,
    /// None: nothing is paused.
    pub guard: Option<GuardConfig>,
    /// None: no loans are liquidated.
    pub liquidate: Option<LiquidateConfig>,
    /// None: the keeper does not trade.
    pub peg: Option<PegConfig>,
    #[serde(default, rename = "asset")]
    pub assets: Vec<AssetConfig>,
    /// Currencies that sources quote in. Their prices are not reported.
    #[serde(default, rename = "quote")]
    pub(crate) quotes: Vec<AssetConfig>,
    #[serde(default)]
    pub(crate) endpoints: Endpoints,
    #[serde(default, rename = "route")]
    pub(crate) routes: Vec<RouteConfig>,
}

impl Config {
    /// Reads and checks the file, TOML or JSON.
    pub fn load(path: &Path) -> Result<Self> {
        let config: Self = document::load("keeper file", path).map_err(without_quoted_lines)?;
        config.check()?;
        Ok(config)
    }

    /// Names of the keys that it needs.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        let feeders = self.feed.iter().flat_map(|feed| &feed.keys);
        let guardian = self.guard.iter().map(|guard| &guard.key);
        std::iter::once(&self.chain.key).chain(feeders).chain(guardian).map(String::as_str)
    }

    pub(crate) fn sources(&self) -> Sources {
        Sources {
            assets: self.assets.clone(),
            quotes: self.quotes.clone(),
            endpoints: self.endpoints.clone(),
        }
    }

    fn check(&self) -> Result<()> {
        let Self { feed, guard, assets, .. } = self;
        let has_feeders = feed.as_ref().is_some_and(|feed| !feed.keys.is_empty());
        if has_feeders && assets.is_empty() {
            return wrong("[feed] needs [[asset]]".into());
        }
        if !has_feeders && guard.is_none() && !assets.is_empty() {
            return wrong("[[asset]] needs [guard], or [feed] with keys".into());
        }
        self.sources().check()?;
        let mut domains = BTreeSet::new();
        if let Some(repeated) = self.routes.iter().find(|route| !domains.insert(route.domain)) {
            return wrong(format!("route {} is listed twice", repeated.domain));
        }
        self.routes.iter().try_for_each(RouteConfig::check)
    }
}

/// The sections of a keeper file that say where prices come from. A watcher's file has only these.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sources {
    #[serde(default, rename = "asset")]
    pub(crate) assets: Vec<AssetConfig>,
    #[serde(default, rename = "quote")]
    pub(crate) quotes: Vec<AssetConfig>,
    #[serde(default)]
    pub(crate) endpoints: Endpoints,
}

impl Sources {
    /// Reads and checks the file, TOML or JSON.
    pub fn load(path: &Path) -> Result<Self> {
        let sources: Self = document::load("file of price sources", path).map_err(without_quoted_lines)?;
        sources.check()?;
        Ok(sources)
    }

    fn check(&self) -> Result<()> {
        for asset in &self.assets {
            for Reader { name, quote, .. } in asset.readers(&self.endpoints)? {
                if let Some(quote) =
                    quote.filter(|quote| self.quotes.iter().all(|known| known.name != *quote))
                {
                    return wrong(format!(
                        "{}: {name} quotes in {quote}; add a [[quote]] with that name",
                        asset.name
                    ));
                }
            }
        }
        for quote in &self.quotes {
            if let Some(reader) = quote.readers(&self.endpoints)?.iter().find(|reader| reader.quote.is_some())
            {
                return wrong(format!(
                    "[[quote]] {}: {} does not quote in US dollars",
                    quote.name, reader.name
                ));
            }
        }
        Ok(())
    }
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChainConfig {
    /// The keeper uses the most up-to-date of these nodes. If empty, it uses those in the network file.
    #[serde(default)]
    pub nodes: Vec<String>,
    /// Name of the key that pays the fees.
    pub key: String,
    #[serde(deserialize_with = "gas_price")]
    pub max_gas_price: GasPrice,
    /// Like `50MARS`.
    pub max_daily_spend: String,
    #[serde(default, deserialize_with = "duration")]
    pub wait: Duration,
    /// A node whose latest block is older is not used.
    #[serde(default = "seconds::<30>", deserialize_with = "duration")]
    pub max_block_age: Duration,
    /// US dollars per whole fee coin; 0: every reward is worth its fee.
    #[serde(default, deserialize_with = "price")]
    pub fee_coin_usd: Decimal,
}

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WatchConfig {
    /// Address and port of the metrics server. None disables it.
    pub metrics: Option<String>,
    /// Program and arguments.
    #[serde(default)]
    pub alert: Vec<String>,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FeedConfig {
    /// Feeders of the oracle. Each reports all prices.
    pub keys: Vec<String>,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GuardConfig {
    pub key: String,
    /// The guardian, if the key only has its grant to pause.
    pub on_behalf_of: Option<AccountId>,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LiquidateConfig {
    /// The most that one transaction pays, like `5000USDM`.
    pub max_usdm: String,
}

/// Limits of the job `peg`.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PegConfig {
    /// Symbol of the stablecoin to pay with, like `USDC`. It must have a stable pool with USDM.
    pub coin: String,
    /// Minimum and maximum size of a trade, like `5000USDM`.
    #[serde(default = "min_trade")]
    pub min_trade: String,
    #[serde(default = "max_trade")]
    pub max_trade: String,
    /// Minimum profit of a trade, in basis points of its size.
    #[serde(default = "margin_bp")]
    pub margin_bp: u16,
    /// Other assets that count as payment of an exit, each until the keeper holds this much, like `0.5BTC`.
    #[serde(default)]
    pub accept: Vec<String>,
}

/// A Hyperlane route whose escrow the keeper checks.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RouteConfig {
    pub domain: u32,
    /// JSON-RPC address of a node of that chain.
    pub node: String,
    #[serde(default = "seconds::<ROUND>", deserialize_with = "duration")]
    pub interval: Duration,
    /// For how long a deficit must last.
    #[serde(default = "seconds::<CONFIRMATION>", deserialize_with = "duration")]
    pub confirmation: Duration,
    /// How far back a starting keeper searches for unpaid burns.
    #[serde(default = "seconds::<{ 30 * 86_400 }>", deserialize_with = "duration")]
    pub lookback: Duration,
    /// Like `100USDM`.
    #[serde(default = "max_surplus")]
    pub max_surplus: String,
    /// A past loss that nobody will refill. It applies only while the route's `out` is 0.
    pub accepted_deficit: Option<String>,
}

impl RouteConfig {
    fn check(&self) -> Result<()> {
        for (name, value, max) in
            [("interval", self.interval, 60), ("confirmation", self.confirmation, 3_600)]
        {
            let seconds = value.as_secs();
            if !(1..=max).contains(&seconds) {
                return wrong(format!("route {}: {name} is {seconds} s, expected 1 to {max} s", self.domain));
            }
        }
        Ok(())
    }
}

/// The price sources for one asset.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AssetConfig {
    /// Symbol in the network file.
    pub name: String,
    /// Minimum number of sources that must agree.
    pub min_sources: usize,
    pub sources: Vec<Source>,
}

impl AssetConfig {
    /// Checks the sources, and returns their readers.
    pub(crate) fn readers(&self, endpoints: &Endpoints) -> Result<Vec<Reader>> {
        let Self { name, min_sources, sources } = self;
        if !(1..=sources.len()).contains(min_sources) {
            return wrong(format!("{name}: min_sources is {min_sources}, expected 1 to {}", sources.len()));
        }
        let reader = |source: &Source| {
            source.reader(name, endpoints).or_else(|why| wrong(format!("{name}: {source}: {why}")))
        };
        sources.iter().map(reader).collect()
    }
}

fn wrong<T>(text: String) -> Result<T> {
    Err(Error::Config(format!("keeper file: {text}")))
}

/// Errors name their line, but do not quote it, because it may have a key.
fn without_quoted_lines(error: Error) -> Error {
    let is_quoted =
        |line: &str| line.trim_start_matches(|c: char| c == ' ' || c.is_ascii_digit()).starts_with('|');
    match error {
        Error::Config(text) => {
            Error::Config(text.lines().filter(|line| !is_quoted(line)).collect::<Vec<_>>().join(": "))
        }
        other => other,
    }
}

fn gas_price<'de, D: Deserializer<'de>>(file: D) -> Result<GasPrice, D::Error> {
    String::deserialize(file)?.parse().map_err(serde::de::Error::custom)
}

fn min_trade() -> String {
    "5000USDM".into()
}

fn max_trade() -> String {
    "100000USDM".into()
}

fn margin_bp() -> u16 {
    2
}

fn max_surplus() -> String {
    "100USDM".into()
}

fn seconds<const N: u64>() -> Duration {
    Duration::from_secs(N)
}

fn duration<'de, D: Deserializer<'de>>(file: D) -> Result<Duration, D::Error> {
    moment::seconds(&String::deserialize(file)?).map_err(serde::de::Error::custom)
}

fn price<'de, D: Deserializer<'de>>(file: D) -> Result<Decimal, D::Error> {
    decimal::parse(&String::deserialize(file)?).map_err(serde::de::Error::custom)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Config, String> {
        let config: Config = toml::from_str(text).map_err(|error| error.to_string())?;
        config.check().map_err(|error| error.to_string())?;
        Ok(config)
    }

    #[test]
    fn the_example_can_be_read_with_all_that_it_leaves_out() {
        let plain = read(EXAMPLE).unwrap();
        assert!(plain.assets.iter().map(|asset| &asset.name).eq(["BTC", "USDC"]) && plain.peg.is_none());
        // Settings that are off begin with `# ` and have no word before their sign.
        let is_setting = |line: &str| {
            let rest = line.trim_start();
            rest.starts_with(['[', '{', ']'])
                || rest.split_once(" = ").is_some_and(|(name, _)| !name.contains(' '))
        };
        let on = |line: &str| match line.strip_prefix("# ") {
            Some(rest) if is_setting(rest) => rest.to_string(),
            _ => line.to_string(),
        };
        let all = read(&EXAMPLE.lines().map(on).collect::<Vec<_>>().join("\n")).unwrap();
        let Config { guard, peg, routes, .. } = all.clone();
        assert!(guard.unwrap().on_behalf_of.is_some());
        let defaults: RouteConfig =
            toml::from_str(&format!("domain = 1\nnode = '{}'", routes[0].node)).unwrap();
        assert_eq!(format!("{routes:?}"), format!("[{defaults:?}]"));
        let peg = peg.unwrap();
        assert_eq!((peg.min_trade, peg.max_trade, peg.margin_bp), (min_trade(), max_trade(), margin_bp()));
        assert_eq!((all.assets[0].sources.len(), all.assets[0].min_sources), (3, 2));
        assert!(
            all.feed.is_some()
                && all.guard.is_some()
                && all.liquidate.is_some()
                && !all.watch.alert.is_empty()
        );
    }

    #[test]
    fn an_error_does_not_quote_its_line() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, "[[asset]]\nsources = [{ uri = 'http://127.0.0.1:1/?key=secret' }]").unwrap();
        let refused = Config::load(file.path()).unwrap_err().to_string();
        assert!(
            refused.contains("line 2") && refused.contains("`uri`") && !refused.contains("secret"),
            "{refused}"
        );
    }

    #[test]
    fn mistakes_are_named() {
        let chain = "[chain]\nkey = 'k'\nmax_gas_price = '0.1umars'\nmax_daily_spend = '5MARS'\n";
        assert!(read(chain).is_ok());
        let guard =
            "[guard]\nkey = 'g'\n[[asset]]\nname = 'BTC'\nmin_sources = 1\nsources = [{ command = ['p'] }]";
        assert!(read(&format!("{chain}{guard}")).is_ok(), "a guard has sources without being a feeder");
        for (text, named) in [
            ("[feed]\nkeys = ['f']", "[feed] needs [[asset]]"),
            ("[feed]\nkeys = []\n[[asset]]\nname = 'BTC'\nmin_sources = 1\nsources = []", "needs [guard]"),
            ("[[asset]]\nname = 'BTC'\nmin_sources = 1\nsources = []", "needs [guard]"),
            (
                "[feed]\nkeys = ['f']\n[[asset]]\nname = 'BTC'\nmin_sources = 2\nsources = [{ command = ['p'] }]",
                "1 to 1",
            ),
            (
                "[feed]\nkeys = ['f']\n[[asset]]\nname = 'BTC'\nmin_sources = 1\nsources = [{ command = [] }]",
                "no program",
            ),
            ("[guard]\nkey = 'k'\non_behalf_of = 'council'", "council"),
            (
                "[guard]\nkey = 'g'\n[[asset]]\nname = 'BTC'\nmin_sources = 1\nsources = ['okx']",
                "add a [[quote]]",
            ),
            ("[[quote]]\nname = 'USDT'\nmin_sources = 1\nsources = ['okx']", "not quote in US dollars"),
            ("[endpoints]\nkrakn = 'http://127.0.0.1:1'", "unknown variant `krakn`"),
            ("[[route]]\ndomain = 1\nnode = 'a'\n[[route]]\ndomain = 1\nnode = 'b'", "listed twice"),
            ("[[route]]\ndomain = 1\nnode = 'a'\ninterval = '0s'", "interval is 0 s, expected 1 to 60 s"),
            ("[[route]]\ndomain = 1\nnode = 'a'\nconfirmation = '2h'", "confirmation is 7200 s"),
            ("[watch]\nmetric = 'x'", "metric"),
            ("[peg]\nmax_trade = '9USDM'", "missing field `coin`"),
            ("[peg]\ncoin = 'USDC'\nmargin = 2", "unknown field `margin`"),
        ] {
            let refused = read(&format!("{chain}{text}")).unwrap_err();
            assert!(refused.contains(named), "{refused}");
        }
    }
}

//! A source's settings in the keeper file.

use std::collections::BTreeMap;
use std::fmt;
use std::path::PathBuf;
use std::time::Duration;

use mars_client::io::{http, moment};
use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use tokio::sync::Mutex;

use super::Reader;
use super::fields::{Exponent, Fields};
use super::origin::Origin;
use super::preset::{Endpoints, Preset};
use crate::web::{Request, secure_url};

const POOL: &str = "pool";
const DEFAULT_INTERVAL: Duration = Duration::from_secs(10);
const MAX_INTERVAL: Duration = Duration::from_secs(300);
/// By default a price may be this old when it is fetched, and then lasts for an interval.
const DEFAULT_DELAY: Duration = Duration::from_secs(50);

/// `"pool"`, the name of a preset, or a table.
#[derive(Debug, Clone)]
pub struct Source(Table);

#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct Table {
    // Exactly one of these six.
    #[serde(skip)]
    is_pool: bool,
    preset: Option<Preset>,
    url: Option<String>,
    file: Option<PathBuf>,
    list: Option<PathBuf>,
    command: Option<Vec<String>>,

    market: Option<String>,
    key_env: Option<String>,
    headers: Option<BTreeMap<String, String>>,
    path: Option<String>,
    time: Option<String>,
    exponent: Option<Exponent>,

    name: Option<String>,
    quote: Option<String>,
    interval: Option<String>,
    max_age: Option<String>,
}

/// By hand, because `#[serde(untagged)]` would hide what is wrong with a table.
impl<'de> Deserialize<'de> for Source {
    fn deserialize<D: Deserializer<'de>>(file: D) -> Result<Self, D::Error> {
        struct NameOrTable;

        impl<'de> Visitor<'de> for NameOrTable {
            type Value = Table;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a preset like \"kraken\", \"pool\", or a table")
            }

            fn visit_str<E: Error>(self, name: &str) -> Result<Table, E> {
                if name == POOL {
                    return Ok(Table { is_pool: true, ..Table::default() });
                }
                if name.contains('/') {
                    return Err(E::custom("write an address as { url = \"…\", path = \"…\" }"));
                }
                Ok(Table {
                    preset: Some(Preset::deserialize(StrDeserializer::<E>::new(name))?),
                    ..Table::default()
                })
            }

            fn visit_map<A: MapAccess<'de>>(self, table: A) -> Result<Table, A::Error> {
                Table::deserialize(MapAccessDeserializer::new(table))
            }
        }

        file.deserialize_any(NameOrTable).map(Self)
    }
}

/// Its name. Paths of addresses and arguments of programs are left out, because they may have a key.
impl fmt::Display for Source {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Table { is_pool: true, .. } => f.write_str(POOL),
            Table { list: Some(list), .. } => write!(f, "{}", list.display()),
            Table { name: Some(name), .. } => f.write_str(name),
            Table { preset: Some(preset), .. } => write!(f, "{preset}"),
            Table { url: Some(url), .. } => f.write_str(&http::redact(url)),
            Table { file: Some(file), .. } => write!(f, "{}", file.display()),
            Table { command, .. } => {
                let program = command.iter().flatten().flat_map(|word| word.split_whitespace()).next();
                f.write_str(program.unwrap_or("a source"))
            }
        }
    }
}

impl Source {
    /// Free services that quote the asset in US dollars. Coinbase has no such market for USDC.
    pub(crate) fn usual(symbol: &str) -> Vec<Self> {
        let third = if symbol.eq_ignore_ascii_case("USDC") { Preset::CoinGecko } else { Preset::Coinbase };
        let presets = [Preset::Kraken, Preset::Bitstamp, third];
        presets.map(|preset| Self(Table { preset: Some(preset), ..Table::default() })).into()
    }

    /// Checks the settings that do not depend on the asset.
    pub fn check(&self) -> Result<(), String> {
        Self(Table { quote: Some("USD".into()), ..self.0.clone() }).reader("BTC", &Endpoints::new()).map(drop)
    }

    /// Checks the settings, and returns the reader for the asset `symbol`.
    pub(crate) fn reader(&self, symbol: &str, endpoints: &Endpoints) -> Result<Reader, String> {
        let mut table = self.0.clone();
        let origin = table.take_origin(symbol, endpoints)?;
        if let Some(setting) = table.left_over() {
            return Err(format!("{setting} does not apply to this kind of source"));
        }
        if let Origin::Url(request, _) = &origin {
            secure_url(&request.url)?;
        }
        let duration = |text: Option<String>, default| {
            text.map_or(Ok(default), |text| moment::seconds(&text)).map_err(|error| error.to_string())
        };
        let is_timed = table.interval.is_some() || table.max_age.is_some();
        let is_rationed = !is_timed && table.preset.is_some_and(|preset| preset.has_quota(endpoints));
        let cache = self.0.preset.map_or(Duration::ZERO, Preset::cache);
        let interval = duration(table.interval, DEFAULT_INTERVAL.max(cache))?;
        let max_age = duration(table.max_age, DEFAULT_DELAY + cache + interval.max(DEFAULT_INTERVAL))?;
        let max = MAX_INTERVAL.min(max_age);
        if interval.is_zero() || interval > max {
            return Err(format!("interval is {}s, expected 1s to {}s", interval.as_secs(), max.as_secs()));
        }
        let (name, quote) = (self.to_string(), table.quote.filter(|quote| quote != "USD"));
        Ok(Reader {
            name,
            quote,
            origin,
            interval,
            is_rationed,
            max_age: max_age.as_secs(),
            last: Mutex::default(),
        })
    }
}

impl Table {
    /// Takes out the settings that this kind of source uses.
    fn take_origin(&mut self, symbol: &str, endpoints: &Endpoints) -> Result<Origin, String> {
        match (self.preset, self.url.take(), self.file.take(), self.list.take(), self.command.take()) {
            (Some(preset), None, None, None, None) => {
                let market = self.market.take().map_or_else(|| preset.market(symbol), Ok)?;
                let mut request = preset.request(&market, self.key_env.take().as_deref(), endpoints)?;
                request.headers.extend(self.headers.take().unwrap_or_default());
                if self.quote.is_none() {
                    self.quote = Some(preset.quote(&market, symbol)?.into());
                }
                Ok(Origin::Url(request, preset.fields()))
            }
            (None, Some(url), None, None, None) => {
                let service = url.split('?').next().unwrap_or_default().into();
                let headers = self.headers.take().unwrap_or_default();
                Ok(Origin::Url(Request { url, headers, service }, self.take_fields()?))
            }
            (None, None, Some(file), None, None) => Ok(Origin::File(file, self.take_fields()?)),
            (None, None, None, Some(list), None) => {
                Ok(Origin::List(list, self.name.take().unwrap_or_else(|| symbol.into())))
            }
            (None, None, None, None, Some(command)) => {
                let (program, arguments) = command.split_first().ok_or("there is no program to run")?;
                Ok(Origin::Command(program.clone(), arguments.into()))
            }
            _ if self.is_pool => Ok(Origin::Pool(symbol.into())),
            _ => Err("expected exactly one of preset, url, file, list and command".into()),
        }
    }

    fn take_fields(&mut self) -> Result<Fields, String> {
        let price = self.path.take().ok_or("path is missing: where the price is, like \"/data/amount\"")?;
        Ok(Fields { price, time: self.time.take(), exponent: self.exponent.take(), error: None })
    }

    fn left_over(&self) -> Option<&'static str> {
        let settings = [
            ("market", self.market.is_some()),
            ("key_env", self.key_env.is_some()),
            ("headers", self.headers.is_some()),
            ("path", self.path.is_some()),
            ("time", self.time.is_some()),
            ("exponent", self.exponent.is_some()),
        ];
        settings.into_iter().find_map(|(name, is_set)| is_set.then_some(name))
    }
}

//! The requests and responses of well-known price services.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use serde::Deserialize;

use super::fields::{Exponent, Fields};
use crate::web::Request;

/// CoinGecko's free plan allows 10,000 requests a month. This makes 8,928 in 31 days.
pub const FREE_INTERVAL: Duration = Duration::from_secs(300);

/// Addresses that replace those of the presets.
pub type Endpoints = BTreeMap<Preset, String>;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Preset {
    Coinbase,
    Kraken,
    Bitstamp,
    Okx,
    Binance,
    CoinGecko,
    Pyth,
}

impl fmt::Display for Preset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format!("{self:?}").to_lowercase())
    }
}

impl Preset {
    /// The service's name for the usual market of an asset.
    pub fn market(self, symbol: &str) -> Result<String, String> {
        let symbol = symbol.to_uppercase();
        Ok(match (self, symbol.as_str()) {
            (Self::Coinbase, _) => format!("{symbol}-USD"),
            (Self::Kraken, "BTC") => "XBTUSD".into(),
            (Self::Kraken, _) => format!("{symbol}USD"),
            (Self::Bitstamp, _) => format!("{}usd", symbol.to_lowercase()),
            (Self::Okx, _) => format!("{symbol}-USDT"),
            (Self::Binance, _) => format!("{symbol}USDT"),
            (Self::CoinGecko, "BTC") => "bitcoin".into(),
            (Self::CoinGecko, "USDC") => "usd-coin".into(),
            (Self::CoinGecko, "USDT") => "tether".into(),
            (Self::CoinGecko | Self::Pyth, _) => {
                return Err(format!("set market to the id of {symbol} at {self}"));
            }
        })
    }

    /// The currency of a market's prices.
    pub fn quote(self, market: &str, symbol: &str) -> Result<&'static str, String> {
        if matches!(self, Self::CoinGecko | Self::Pyth) {
            return Ok("USD");
        }
        // The end of the name is not enough: BTCFDUSD is not in dollars.
        let [name, base] = [market, symbol].map(|text| text.to_uppercase().replace("XBT", "BTC"));
        let rest = name.split_once('-').map(|(_, rest)| rest).or(name.strip_prefix(base.as_str()));
        let known = ["USD", "USDT", "USDC"].into_iter().find(|quote| rest == Some(*quote));
        known.ok_or_else(|| format!("set quote to the currency of the market {market}"))
    }

    /// How long the service caches a price.
    pub fn cache(self) -> Duration {
        if self == Self::CoinGecko { Duration::from_secs(60) } else { Duration::ZERO }
    }

    /// Whether requests count toward a free monthly quota.
    pub fn has_quota(self, endpoints: &Endpoints) -> bool {
        self == Self::CoinGecko && !endpoints.get(&self).is_some_and(|base| base.contains("//pro-api."))
    }

    /// `key_env` is the environment variable that holds the API key.
    pub fn request(
        self,
        market: &str,
        key_env: Option<&str>,
        endpoints: &Endpoints,
    ) -> Result<Request, String> {
        if market.is_empty() || !market.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c)) {
            return Err(format!("{market:?} is not the name of a market"));
        }
        let (base, path) = match self {
            Self::Coinbase => ("https://api.exchange.coinbase.com", format!("products/{market}/ticker")),
            Self::Kraken => ("https://api.kraken.com", format!("0/public/Ticker?pair={market}")),
            Self::Bitstamp => ("https://www.bitstamp.net", format!("api/v2/ticker/{market}/")),
            Self::Okx => ("https://www.okx.com", format!("api/v5/market/ticker?instId={market}")),
            Self::Binance => ("https://api.binance.com", format!("api/v3/ticker/price?symbol={market}")),
            Self::CoinGecko => (
                "https://api.coingecko.com",
                format!("api/v3/simple/price?ids={market}&vs_currencies=usd&include_last_updated_at=true"),
            ),
            Self::Pyth => ("https://hermes.pyth.network", format!("v2/updates/price/latest?ids[]={market}")),
        };
        let base = endpoints.get(&self).map_or(base, |base| base.trim_end_matches('/'));
        let header = match (self, key_env.map(|name| format!("${{{name}}}"))) {
            (_, None) => None,
            (Self::CoinGecko, Some(key)) if !self.has_quota(endpoints) => {
                Some(("x-cg-pro-api-key".into(), key))
            }
            (Self::CoinGecko, Some(key)) => Some(("x-cg-demo-api-key".into(), key)),
            (Self::Pyth, Some(key)) => Some(("authorization".into(), format!("Bearer {key}"))),
            (_, Some(_)) => return Err(format!("{self} takes no key; remove key_env")),
        };
        Ok(Request {
            url: format!("{base}/{path}"),
            headers: header.into_iter().collect(),
            service: self.to_string(),
        })
    }

    pub fn fields(self) -> Fields {
        let at = |price: &str, time: Option<&str>| Fields {
            price: price.into(),
            time: time.map(Into::into),
            ..Fields::default()
        };
        match self {
            Self::Coinbase => at("/price", Some("/time")),
            // The response has another name for the market than the request.
            Self::Kraken => Fields { error: Some("/error/0"), ..at("/result/*/c/0", None) },
            Self::Bitstamp => at("/last", Some("/timestamp")),
            Self::Okx => Fields { error: Some("/msg"), ..at("/data/0/last", Some("/data/0/ts")) },
            Self::Binance => at("/price", None),
            Self::CoinGecko => at("/*/usd", Some("/*/last_updated_at")),
            Self::Pyth => Fields {
                exponent: Some(Exponent::At("/parsed/0/price/expo".into())),
                ..at("/parsed/0/price/price", Some("/parsed/0/price/publish_time"))
            },
        }
    }
}

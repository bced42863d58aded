//! Exchange rates, which a shop types or takes from a source. One USDM counts as one US dollar.

use std::time::Duration;

use serde_json::Value;

use super::number::Notation;
use super::{CheckoutError, Currency};
use crate::{http, moment};

const DAY: u64 = 86_400;
/// Central banks publish no rates on weekends.
const MAX_AGE: u64 = 4 * DAY;
/// Larger timestamps are not in seconds.
const MAX_TIME: u64 = 10_000_000_000;
const TIMEOUT: Duration = Duration::from_secs(10);
const MAX_RESPONSE: usize = 1 << 20;

#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Rate {
    pub currency: Currency,
    /// Units of the currency per USDM, as a plain decimal.
    pub value: String,
    /// When its source published it, in Unix seconds.
    pub time: Option<u64>,
}

impl Rate {
    pub fn typed(text: &str, currency: Currency) -> Result<Self, CheckoutError> {
        let value = Notation { decimals: 6, mark: None }.read(text)?;
        Ok(Self { currency, value: value.trim_end_matches('0').trim_end_matches('.').into(), time: None })
    }

    /// Asks a source for a rate that is current at `now`, in Unix seconds.
    pub async fn fetch(url: &str, currency: Currency, now: u64) -> Result<Self, CheckoutError> {
        let response = download(url).await;
        let failed = |cause| CheckoutError::Source(format!("({}) failed: {cause}", http::redact(url)));
        Self::read(&response.map_err(failed)?, currency, now)
    }

    /// Reads a source's response, such as `{"base": "USD", "date": "2027-01-29", "rates": {"MXN": 17.1}}`.
    pub fn read(response: &Value, currency: Currency, now: u64) -> Result<Self, CheckoutError> {
        let either = |name: &str, other: &str| response.get(name).or_else(|| response.get(other));
        if either("base", "base_code").and_then(Value::as_str) != Some("USD") {
            return Err(CheckoutError::Source("does not name USD as its base".into()));
        }
        let value = response
            .pointer(&format!("/rates/{currency}"))
            .and_then(|listed| listed.as_f64().or_else(|| listed.as_str()?.parse().ok()))
            .filter(|value| (1e-6..1e15).contains(value))
            .ok_or_else(|| CheckoutError::Source(format!("has no rate for {currency}")))?;
        let time = either("timestamp", "time_last_update_unix")
            .map_or_else(|| midnight(response.get("date")?.as_str()?), Value::as_u64)
            .filter(|time| *time < MAX_TIME)
            .ok_or_else(|| CheckoutError::Source("does not date its rates".into()))?;
        let rate = Self::typed(&format!("{value:.6}"), currency)?;
        if now.saturating_sub(time) > MAX_AGE || time.saturating_sub(now) > DAY {
            return Err(CheckoutError::OldRate { rate: format!("{} {}", rate.value, rate.currency), time });
        }
        Ok(Self { time: Some(time), ..rate })
    }
}

fn midnight(date: &str) -> Option<u64> {
    moment::date(&format!("{date}T00:00Z")).ok().map(|nanos| Duration::from_nanos(nanos).as_secs())
}

async fn download(url: &str) -> Result<Value, String> {
    let client = reqwest::Client::builder().user_agent(http::USER_AGENT).timeout(TIMEOUT).build();
    let response = client.map_err(http::cause)?.get(url).send().await;
    let response = response.and_then(reqwest::Response::error_for_status).map_err(http::cause)?;
    let text = crate::text::decode(&http::body(response, MAX_RESPONSE).await?).ok();
    text.and_then(|text| serde_json::from_str(&text).ok()).ok_or_else(|| "its response is not JSON".into())
}

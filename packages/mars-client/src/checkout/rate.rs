//! Exchange rates, which a shop types or takes from a source. One USDM counts as one US dollar.

use std::time::Duration;

use serde_json::Value;

use super::number::{Notation, rounded};
use super::{CheckoutError, Currency};
use crate::io::{http, moment};

const DAY: u64 = 86_400;
/// Central banks publish no rates on weekends and holidays. At Easter, the ECB's gets almost six days old.
pub const MAX_AGE_DAYS: u64 = 7;
/// Larger timestamps are not in seconds.
const MAX_TIME: u64 = 10_000_000_000;
const TIMEOUT: Duration = Duration::from_secs(10);
const MAX_RESPONSE: usize = 1 << 20;
/// With more decimals than a calculator shows.
const TYPED: Notation = Notation { decimals: 40, mark: None, cents: false };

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
    /// Reads a rate as a person types it, and rounds it to six decimals.
    pub fn typed(text: &str, currency: Currency) -> Result<Self, CheckoutError> {
        let value = rounded(&TYPED.read(text)?).ok_or_else(|| CheckoutError::Number(text.into()))?;
        Ok(Self { currency, value, time: None })
    }

    /// Asks a source for a rate that is current at `now`, in Unix seconds.
    pub async fn fetch(url: &str, currency: Currency, now: u64) -> Result<Self, CheckoutError> {
        let response = download(url).await;
        let failed = |cause| CheckoutError::Source(format!("({}) failed: {cause}", http::redact(url)));
        Self::read(&response.map_err(failed)?, currency, now)
    }

    /// Reads a source's response, such as `{"base": "USD", "date": "2027-01-29", "rates": {"MXN": 17.1}}`.
    pub fn read(response: &Value, currency: Currency, now: u64) -> Result<Self, CheckoutError> {
        let row = row_of(response, &currency);
        let field = |name: &str| row.get(name).filter(|value| !value.is_null());
        let either = |name: &str, other: &str| field(name).or_else(|| field(other));
        let has_failed = row.get("error").is_some() || text_of(row, "result") == Some("error");
        let unusable = |cause: &str| Err(CheckoutError::Source(cause.into()));
        match either("base", "base_code").and_then(Value::as_str) {
            Some("USD") => {}
            Some(_) => return unusable("does not have USD as its base; ask for that in its URL"),
            None if has_failed => return unusable("reports an error; check its URL, API key and quota"),
            None => return unusable("has an unsupported format; it must give a base, a date and rates"),
        }
        let listed = if quotes(row, &currency) {
            field("rate")
        } else {
            either("rates", "conversion_rates").and_then(|rates| rates.get(&currency.code))
        };
        #[allow(
            clippy::float_arithmetic,
            reason = "sources publish floats, and the result is rounded to a decimal"
        )]
        let value = listed
            .and_then(|listed| Some(number_of(listed)? / field("amount").map_or(Some(1.0), number_of)?))
            .filter(|value| (1e-6..1e15).contains(value))
            .ok_or_else(|| CheckoutError::Source(format!("has no rate for {currency}")))?;
        let time = either("timestamp", "time_last_update_unix")
            .map_or_else(|| midnight(text_of(row, "date")?), Value::as_u64)
            .filter(|time| *time < MAX_TIME)
            .ok_or_else(|| CheckoutError::Source("does not date its rates".into()))?;
        let rate = Self::typed(&format!("{value:.6}"), currency)?;
        if now.saturating_sub(time) > MAX_AGE_DAYS * DAY || time.saturating_sub(now) > DAY {
            return Err(CheckoutError::OldRate { rate: format!("{} {}", rate.value, rate.currency), time });
        }
        Ok(Self { time: Some(time), ..rate })
    }
}

/// Of a list with a row for each currency and day, the currency's newest, or else the first.
fn row_of<'a>(response: &'a Value, currency: &Currency) -> &'a Value {
    let rows = response.as_array().into_iter().flatten().filter(|row| quotes(row, currency));
    rows.max_by_key(|row| text_of(row, "date")).or(response.get(0)).unwrap_or(response)
}

fn quotes(row: &Value, currency: &Currency) -> bool {
    text_of(row, "quote") == Some(currency.code.as_str())
}

fn text_of<'a>(row: &'a Value, name: &str) -> Option<&'a str> {
    row.get(name)?.as_str()
}

fn number_of(listed: &Value) -> Option<f64> {
    listed.as_f64().or_else(|| listed.as_str()?.parse().ok())
}

fn midnight(date: &str) -> Option<u64> {
    moment::date(&format!("{date}T00:00Z")).ok().map(|nanos| Duration::from_nanos(nanos).as_secs())
}

async fn download(url: &str) -> Result<Value, String> {
    let client = reqwest::Client::builder().user_agent(http::USER_AGENT).timeout(TIMEOUT).build();
    let response = client.map_err(http::cause)?.get(url).send().await;
    let response = response.and_then(reqwest::Response::error_for_status).map_err(http::cause)?;
    let text = crate::io::text::decode(&http::body(response, MAX_RESPONSE).await?).ok();
    text.and_then(|text| serde_json::from_str(&text).ok()).ok_or_else(|| "its response is not JSON".into())
}

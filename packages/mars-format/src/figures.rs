//! Formats numbers and times.

use cosmwasm_std::Uint128;
use cw20::Expiration;
use mars_client::Mars;
use mars_client::protocol::value::{LoanHealth, Risk, Status};
use mars_types::AssetAmount;

pub use mars_client::network::amount::{amount_text, decimal, grouped};

/// Units of time in seconds, longest first.
const SPANS: [(u64, &str); 4] = [(86_400, "day"), (3_600, "hour"), (60, "minute"), (1, "second")];

/// A block time, in seconds since 1970, like `2026-11-24 22:33:00 UTC`.
pub fn utc(seconds: u64) -> String {
    format!("{} UTC", rfc3339(seconds).trim_end_matches('Z').replace('T', " "))
}

/// The same in machine-readable form: `2027-06-01T12:00:00Z`.
pub fn rfc3339(seconds: u64) -> String {
    mars_codec::time::rfc3339(i128::from(seconds) * 1_000_000_000)
}

/// Formats a duration in its two largest units: `2 days`, `1 hour 30 minutes`.
pub fn span(seconds: u64) -> String {
    let parts = span_parts(seconds).skip_while(|(whole, _)| *whole == 0);
    span_text(parts.take(2))
}

/// Formats a duration without rounding: `1 day 1 second`.
pub fn exact_span(seconds: u64) -> String {
    span_text(span_parts(seconds))
}

fn span_parts(mut seconds: u64) -> impl Iterator<Item = (u64, &'static str)> {
    SPANS.into_iter().map(move |(length, name)| {
        let whole = seconds / length;
        seconds %= length;
        (whole, name)
    })
}

fn span_text(parts: impl Iterator<Item = (u64, &'static str)>) -> String {
    let parts: Vec<String> =
        parts.filter(|(whole, _)| *whole > 0).map(|(whole, name)| count(whole, name)).collect();
    if parts.is_empty() { "0 seconds".into() } else { parts.join(" ") }
}

/// Formats a count: `1 block`, `2 blocks`.
pub fn count(number: u64, thing: &str) -> String {
    let plural = match (number, thing.strip_suffix('y')) {
        (1, _) => return format!("1 {thing}"),
        (_, Some(stem)) if !stem.ends_with(['a', 'e', 'o', 'u']) => format!("{stem}ies"),
        _ if thing.ends_with("ch") => format!("{thing}es"),
        (_, _) => format!("{thing}s"),
    };
    format!("{} {plural}", decimal(number.into(), 0))
}

/// Converts a length for [`count`].
pub fn length(entries: usize) -> u64 {
    u64::try_from(entries).unwrap_or(u64::MAX)
}

/// µUSD as dollars.
pub fn usd(micro: Uint128) -> String {
    format!("{} USD", decimal(micro, 6))
}

/// Completes "the price is".
pub fn price_status(status: Status) -> &'static str {
    match status {
        Status::Current => "current",
        Status::Held => "ahead of the speed limit",
        Status::Stale => "not current",
        Status::Paused => "paused",
        Status::Unknown => "unknown",
    }
}

/// Basis points as percent.
pub fn percent(bp: Option<Uint128>) -> String {
    bp.map_or("-".into(), |bp| format!("{} %", decimal(bp, 2)))
}

/// Formats an amount of LP tokens.
pub fn lp_text(units: Uint128) -> String {
    format!("{} LP", decimal(units, 6))
}

pub fn expiration(expires: Expiration) -> String {
    match expires {
        Expiration::AtHeight(height) => format!("at block {height}"),
        Expiration::AtTime(time) => utc(time.seconds()),
        Expiration::Never {} => "never".into(),
    }
}

/// A day, like `2027-06-01`.
pub fn day(date: u64) -> String {
    utc(date).split(' ').next().unwrap_or_default().into()
}

/// Formats uusdm.
pub fn usdm(micro: Uint128) -> String {
    format!("{} USDM", decimal(micro, 6))
}

/// µUSD as dollars, if there is a price.
pub fn dollars(value: Option<Uint128>) -> String {
    value.map_or("no price".into(), usd)
}

/// Basis points that may be negative or unknown, as percent.
pub fn points(points: Option<i64>) -> String {
    let Some(points) = points else { return "unknown".into() };
    format!("{}{} %", if points < 0 { "-" } else { "" }, decimal(points.unsigned_abs().into(), 2))
}

/// Like `5 USDC + 2 XMS`.
pub fn amounts(mars: &Mars, all: &[AssetAmount]) -> String {
    all.iter().map(|each| mars.show_amount(&each.asset, each.amount)).collect::<Vec<_>>().join(" + ")
}

/// A loan's health, like `1.42`, or `0.95 (price paused)`.
pub fn health_ratio(health: &LoanHealth) -> String {
    let ratio = health.health.map(|bps| decimal(bps / Uint128::new(100), 2));
    match (ratio, health.status) {
        (None, _) if health.risk == Risk::Safe => "no debt".into(),
        (None, _) => "unknown".into(),
        (Some(ratio), Status::Current) => ratio,
        (Some(ratio), status) => format!("{ratio} (price {})", price_status(status)),
    }
}

pub fn liquidation_price(health: &LoanHealth) -> String {
    health.liquidation_price.map_or("-".into(), |price| usd(price.atomics() / Uint128::new(10).pow(12)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thousands_are_separated() {
        for (number, text) in [
            ("0", "0"),
            ("999", "999"),
            ("1000", "1,000"),
            ("123456", "123,456"),
            ("1234567.890123", "1,234,567.890123"),
            ("0.000001", "0.000001"),
            (
                "340282366920938463463374607431768211455",
                "340,282,366,920,938,463,463,374,607,431,768,211,455",
            ),
            ("none", "none"),
        ] {
            assert_eq!(grouped(number), text);
        }
        assert_eq!(decimal(Uint128::new(1_234_500_000), 6), "1,234.5");
    }

    #[test]
    fn times_are_in_utc() {
        assert_eq!(utc(0), "1970-01-01 00:00:00 UTC");
        assert_eq!(utc(951_782_399), "2000-02-28 23:59:59 UTC");
        assert_eq!(utc(951_827_696), "2000-02-29 12:34:56 UTC");
        assert_eq!(utc(1_795_650_894), "2026-11-25 23:54:54 UTC");
        assert_eq!(utc(4_102_444_800), "2100-01-01 00:00:00 UTC");
    }

    #[test]
    fn durations_have_at_most_two_units() {
        for (seconds, text) in [
            (0, "0 seconds"),
            (1, "1 second"),
            (59, "59 seconds"),
            (90, "1 minute 30 seconds"),
            (3_600, "1 hour"),
            (3_601, "1 hour"),
            (5_400, "1 hour 30 minutes"),
            (86_400, "1 day"),
            (90_061, "1 day 1 hour"),
            (691_200, "8 days"),
        ] {
            assert_eq!(span(seconds), text);
        }
    }

    #[test]
    fn counts_use_singular_and_plural() {
        assert_eq!(
            [0, 1, 2, 1_000].map(|n| count(n, "block")),
            ["0 blocks", "1 block", "2 blocks", "1,000 blocks"]
        );
        assert_eq!(
            [count(2, "entry"), count(2, "day"), count(2, "switch")],
            ["2 entries", "2 days", "2 switches"]
        );
    }
}

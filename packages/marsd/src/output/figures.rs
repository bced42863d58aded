//! Formats numbers and times.

use cosmwasm_std::Uint128;
use mars_client::amount::decimal_text;
pub use mars_client::amount::grouped;
use mars_client::value::Status;

/// Units of time in seconds, longest first.
const SPANS: [(u64, &str); 4] = [(86_400, "day"), (3_600, "hour"), (60, "minute"), (1, "second")];

/// `value` × 10^-`decimals`, with thousands separators: `1,234.5`.
pub fn decimal(value: Uint128, decimals: u32) -> String {
    grouped(&decimal_text(value, decimals))
}

/// A block time, in seconds since 1970, like `2026-11-24 22:33:00 UTC`.
pub fn utc(seconds: u64) -> String {
    let moment = mars_node::time::rfc3339(i128::from(seconds) * 1_000_000_000);
    format!("{} UTC", moment.trim_end_matches('Z').replace('T', " "))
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

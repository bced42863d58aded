//! Parses durations and points in time.

use std::str::FromStr;
use std::time::Duration;

use cosmrs::tendermint::Time;
use jiff::fmt::friendly::SpanParser;
use jiff::{SpanRelativeTo, Timestamp, civil};

/// The maximum duration, 100 years, with which sums of times cannot overflow.
pub const MAX_DURATION: Duration = Duration::from_secs(36_525 * 86_400);
/// The last timestamp that chains support, in 2554, because they count nanoseconds in 64 bits.
pub const MAX_TIMESTAMP: u64 = u64::MAX / NANOS_PER_SECOND;
const NANOS_PER_SECOND: u64 = 1_000_000_000;
/// In 1973. Smaller numbers are probably meant as durations.
const MIN_TIMESTAMP: u64 = 100_000_000;

const FORMS: &str =
    "a duration like 2h or in 2h, a date with its zone like 2027-01-31T18:00Z, or seconds since 1970";

/// Why a text is not a valid duration or time.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum MomentError {
    #[error(
        "{text:?} is not a duration; expected whole numbers with w, d, h, m, s or ms, in this order, like 30s, 1h30m or 8 days; the maximum is 36525d"
    )]
    Duration { text: String },
    #[error("{text:?} is too long; the maximum is 36525d, 100 years")]
    Long { text: String },
    #[error("{text:?} is not a whole number of seconds")]
    Fraction { text: String },
    #[error("{text:?} is too short; the minimum is 1ms")]
    Nothing { text: String },
    #[error("{text:?} is not a valid time; expected {FORMS}")]
    Moment { text: String },
    #[error("{text:?} has no time zone; add Z for UTC, or an offset like +01:00")]
    Zone { text: String },
    #[error("{text} is in {unit} since 1970; use seconds: {seconds}")]
    Unit { text: String, unit: &'static str, seconds: u64 },
    #[error("{text} seconds after 1970 is in the past; for a duration write {text}s")]
    Early { text: String },
    #[error("{text:?} is after 2554-07-21, the last date that chains support")]
    Late { text: String },
}

/// Parses `500ms`, `30s`, `2m`, `1h`, `1d`, `2w`, `8 days`, or several parts like `1h30m`, up to [`MAX_DURATION`].
pub fn duration(text: &str) -> Result<Duration, MomentError> {
    let invalid = || MomentError::Duration { text: text.into() };
    // jiff would read the thousands separator of `1,000s` or `1.000s` as a decimal mark, and the time of day
    // `18:00:00` as 18 hours.
    if text.contains([',', '.', ':']) {
        return Err(invalid());
    }
    let span =
        SpanParser::new().parse_span(text.replace(char::is_whitespace, " ").trim()).map_err(|_| invalid())?;
    let signed = span.to_duration(SpanRelativeTo::days_are_24_hours()).map_err(|_| invalid())?;
    match Duration::try_from(signed).map_err(|_| invalid())? {
        long if long > MAX_DURATION => Err(MomentError::Long { text: text.into() }),
        duration => Ok(duration),
    }
}

/// Parses a [`duration`] in whole seconds, as used by chains and contracts.
pub fn seconds(text: &str) -> Result<Duration, MomentError> {
    match duration(text)? {
        whole if whole.subsec_nanos() == 0 => Ok(whole),
        _ => Err(MomentError::Fraction { text: text.into() }),
    }
}

/// Parses a [`duration`] of at least a millisecond.
pub fn interval(text: &str) -> Result<Duration, MomentError> {
    match duration(text)? {
        short if short.as_millis() == 0 => Err(MomentError::Nothing { text: text.into() }),
        interval => Ok(interval),
    }
}

/// A point in time: a duration after the latest block, or seconds since 1970.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Moment {
    After(Duration),
    At(u64),
}

impl FromStr for Moment {
    type Err = MomentError;

    fn from_str(text: &str) -> Result<Self, MomentError> {
        let text = text.trim();
        if is_number(text) {
            return since_1970(text).map(Self::At);
        }
        Ok(match text.parse()? {
            BlockTime::After(duration) => Self::After(duration),
            BlockTime::At(nanos) => Self::At(nanos / NANOS_PER_SECOND),
        })
    }
}

impl Moment {
    /// The time in seconds since 1970.
    pub fn after(self, block_time: u64) -> u64 {
        match self {
            Self::At(seconds) => seconds,
            Self::After(duration) => block_time.saturating_add(duration.as_secs()),
        }
    }
}

/// A [`Moment`] as exact as the time of a block: dates keep fractions of a second, and numbers can also be
/// nanoseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BlockTime {
    After(Duration),
    /// Nanoseconds since 1970.
    At(u64),
}

impl FromStr for BlockTime {
    type Err = MomentError;

    fn from_str(text: &str) -> Result<Self, MomentError> {
        let text = text.trim();
        if is_number(text) {
            let nanos =
                since_1970(text).map(|seconds| seconds * NANOS_PER_SECOND).or_else(|error| match error {
                    MomentError::Unit { unit: "nanoseconds", .. } | MomentError::Late { .. } => {
                        text.parse().map_err(|_| error)
                    }
                    _ => Err(error),
                });
            return nanos.map(Self::At);
        }
        // Starts with a year.
        if text.get(4..5) == Some("-") {
            return date(text).map(Self::At);
        }
        let after = text.strip_prefix("in ").or(text.strip_prefix('+')).unwrap_or(text);
        match seconds(after.trim_start()) {
            Err(MomentError::Duration { .. }) => Err(MomentError::Moment { text: text.into() }),
            after => after.map(Self::After),
        }
    }
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn since_1970(text: &str) -> Result<u64, MomentError> {
    let text = || text.to_string();
    let number: u128 = text().parse().map_err(|_| MomentError::Late { text: text() })?;
    for (unit, per_second) in
        [("milliseconds", 1_000), ("microseconds", 1_000_000), ("nanoseconds", 1_000_000_000)]
    {
        // With the right unit, the date is between 2001 and 2128.
        let seconds = u64::try_from(number / per_second).unwrap_or(u64::MAX);
        if (1_000_000_000..5_000_000_000).contains(&seconds) {
            return Err(MomentError::Unit { text: text(), unit, seconds });
        }
    }
    match u64::try_from(number) {
        Ok(seconds) if seconds < MIN_TIMESTAMP => Err(MomentError::Early { text: text() }),
        Ok(seconds) if seconds <= MAX_TIMESTAMP => Ok(seconds),
        _ => Err(MomentError::Late { text: text() }),
    }
}

/// Parses an RFC 3339 date into nanoseconds since 1970. Seconds are optional, `T` can be a space, and the zone
/// can be `UTC`, as in the output of marsd.
pub fn date(text: &str) -> Result<u64, MomentError> {
    let invalid = || MomentError::Moment { text: text.into() };
    let plain = text.replace(" UTC", "Z").replace(" +", "+").replace(" -", "-");
    let time: Timestamp = plain.parse().map_err(|_| match plain.parse::<civil::DateTime>() {
        Ok(_) => MomentError::Zone { text: text.into() },
        Err(_) => invalid(),
    })?;
    let nanos = u128::try_from(time.as_nanosecond()).map_err(|_| invalid())?;
    u64::try_from(nanos).map_err(|_| MomentError::Late { text: text.into() })
}

/// Formats seconds since 1970 like `2027-01-15T08:00:00Z`.
pub fn utc(seconds: u64) -> String {
    let time = i64::try_from(seconds).ok().and_then(|seconds| Time::from_unix_timestamp(seconds, 0).ok());
    time.map_or_else(|| seconds.to_string(), |time| time.to_rfc3339())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations() {
        for (text, seconds) in [
            ("90s", 90),
            ("2d", 172_800),
            ("2w", 1_209_600),
            ("1h30m", 5_400),
            ("1h 30m", 5_400),
            ("30 s", 30),
            ("8 days", 691_200),
            ("1 day 2 hours 1 second", 93_601),
            ("1\u{a0}week", 604_800),
        ] {
            assert_eq!(duration(text), Ok(Duration::from_secs(seconds)), "{text}");
        }
        assert_eq!(duration("1s250ms"), Ok(Duration::from_millis(1_250)));
        for invalid in [
            "",
            "s",
            "30",
            "-1s",
            "1.5s",
            "1 month",
            "1,000 days",
            "1 000 days",
            "1y",
            "1h30",
            "1hm",
            "1,000s",
            "1.000 hours",
            "30m1h",
            "18:00:00",
            "2d 18:00:00",
            "1h ago",
            "99999999999999999999d",
        ] {
            assert_eq!(duration(invalid), Err(MomentError::Duration { text: invalid.into() }), "{invalid}");
        }
        assert!(duration("8 Days").unwrap_err().to_string().contains("like 30s, 1h30m or 8 days"));
        assert_eq!(duration("36525d"), Ok(MAX_DURATION));
        for too_long in ["36525d1ms", "6000w", "9000000000000ms"] {
            assert_eq!(duration(too_long), Err(MomentError::Long { text: too_long.into() }), "{too_long}");
        }
        assert_eq!(seconds("1000ms"), Ok(Duration::from_secs(1)));
        assert!(matches!(seconds("1500ms"), Err(MomentError::Fraction { .. })));
        assert_eq!(interval("1ms"), Ok(Duration::from_millis(1)));
        assert!(matches!(interval("1us"), Err(MomentError::Nothing { .. })));
        assert!(matches!(interval("0s"), Err(MomentError::Nothing { .. })));
    }

    #[test]
    fn moments() {
        let at = |text: &str| text.parse::<Moment>().map(|moment| moment.after(1_000));
        for (text, seconds) in [
            ("60s", 1_060),
            ("in 2h", 8_200),
            ("+2h", 8_200),
            ("1796000000", 1_796_000_000),
            ("18446744073", MAX_TIMESTAMP),
            ("2026-11-24T22:33:00Z", 1_795_559_580),
            ("2026-11-24 22:33:00 UTC", 1_795_559_580),
            ("2026-11-24 23:33 +01:00", 1_795_559_580),
            ("2026-11-24T22:33:00.123Z", 1_795_559_580),
        ] {
            assert_eq!(at(text), Ok(seconds), "{text}");
        }
        for (text, error) in [
            ("1796000000000", "1796000000000 is in milliseconds since 1970; use seconds: 1796000000"),
            (
                "1796000000000000000",
                "1796000000000000000 is in nanoseconds since 1970; use seconds: 1796000000",
            ),
            ("3600", "3600 seconds after 1970 is in the past; for a duration write 3600s"),
            ("18446744074", "\"18446744074\" is after 2554-07-21, the last date that chains support"),
            (
                "2026-11-24 22:33",
                "\"2026-11-24 22:33\" has no time zone; add Z for UTC, or an offset like +01:00",
            ),
            ("2026-11-24", "\"2026-11-24\" has no time zone; add Z for UTC, or an offset like +01:00"),
        ] {
            assert_eq!(at(text).unwrap_err().to_string(), error);
        }
        for invalid in
            ["", "tomorrow", "24.11.2026", "2026-13-24T22:33:00Z", "1969-12-31T00:00:00Z", "1500ms", "in"]
        {
            assert!(at(invalid).is_err(), "{invalid}");
        }
        assert!(matches!(at("2600-01-01T00:00:00Z"), Err(MomentError::Late { .. })));
        assert!(matches!(at(&"9".repeat(50)), Err(MomentError::Late { .. })));
    }

    #[test]
    fn block_times_have_nanoseconds() {
        for (text, nanos) in [
            ("1796000000", 1_796_000_000_000_000_000),
            ("1796000000000000001", 1_796_000_000_000_000_001),
            ("18446744073709551615", u64::MAX),
            ("2026-11-24 22:33:00.5 UTC", 1_795_559_580_500_000_000),
            ("2026-11-24T23:33:00.000000001+01:00", 1_795_559_580_000_000_001),
        ] {
            assert_eq!(text.parse(), Ok(BlockTime::At(nanos)), "{text}");
        }
        for invalid in ["1796000000000", "3600", "18446744073709551616"] {
            let error = invalid.parse::<Moment>().unwrap_err();
            assert_eq!(invalid.parse::<BlockTime>(), Err(error));
        }
    }
}

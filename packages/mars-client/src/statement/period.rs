//! Calendar days in a time zone.

use std::ops::Range;
use std::str::FromStr;

use jiff::civil::Date;
use jiff::tz::TimeZone;

use crate::Error;

/// Why a statement's period or time zone cannot be read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum InvalidPeriod {
    #[error("{0:?} is not a period like 2026, 2026-01, 2026-01-31 or 2026-01..2026-03")]
    Format(String),
    #[error("the period ends on {to}, before it starts on {from}")]
    Reversed { from: String, to: String },
    #[error("{0:?} is not a time zone like America/Mexico_City or UTC")]
    Zone(String),
}

impl From<InvalidPeriod> for Error {
    fn from(error: InvalidPeriod) -> Self {
        Self::Usage(error.to_string())
    }
}

/// Whole days, parsed from a year, a month, a day, or a range that includes both ends: `2026-01..2026-03`.
#[derive(Debug, Clone, Copy)]
pub struct Period {
    pub(super) from: Date,
    pub(super) to: Date,
}

impl Period {
    /// From its first second to the first one after it, in Unix time.
    pub(super) fn seconds(self, zone: &Zone) -> Range<i64> {
        let start_of = |day: Date| Some(zone.rules.to_timestamp(day.into()).ok()?.as_second());
        // Only the last days of the year 9999 have no timestamp.
        start_of(self.from).unwrap_or(i64::MAX)
            ..self.to.tomorrow().ok().and_then(start_of).unwrap_or(i64::MAX)
    }
}

impl FromStr for Period {
    type Err = InvalidPeriod;

    fn from_str(text: &str) -> Result<Self, InvalidPeriod> {
        let (first, last) = text.split_once("..").unwrap_or((text, text));
        let (Some(Self { from, .. }), Some(Self { to, .. })) = (days_of(first), days_of(last)) else {
            return Err(InvalidPeriod::Format(text.into()));
        };
        if to < from {
            return Err(InvalidPeriod::Reversed { from: from.to_string(), to: to.to_string() });
        }
        Ok(Self { from, to })
    }
}

/// Reads a year, a month or a day.
fn days_of(text: &str) -> Option<Period> {
    let mut parts = text.trim().split('-');
    let year = number(parts.next()?, 4).filter(|year: &i16| *year >= 1000)?;
    let rest: Vec<i8> = parts.map(|part| number(part, 2)).collect::<Option<_>>()?;
    let period = match *rest.as_slice() {
        [] => Date::new(year, 1, 1).map(|from| Period { from, to: from.last_of_year() }),
        [month] => Date::new(year, month, 1).map(|from| Period { from, to: from.last_of_month() }),
        [month, day] => Date::new(year, month, day).map(|from| Period { from, to: from }),
        _ => return None,
    };
    period.ok()
}

fn number<T: FromStr>(text: &str, max_digits: usize) -> Option<T> {
    text.parse().ok().filter(|_| text.len() <= max_digits && !text.starts_with('+'))
}

/// A time zone, parsed from `UTC` or an IANA name like `Asia/Tokyo`.
#[derive(Debug, Clone)]
pub struct Zone {
    /// As typed, because libraries disagree on the canonical names.
    pub(super) name: String,
    pub(super) rules: TimeZone,
}

impl FromStr for Zone {
    type Err = InvalidPeriod;

    fn from_str(text: &str) -> Result<Self, InvalidPeriod> {
        let name = text.trim();
        // An abbreviation such as EST can mean several zones, or ignore daylight saving time.
        let is_full_name = name.contains('/') || name.eq_ignore_ascii_case("UTC");
        match TimeZone::get(name) {
            Ok(rules) if is_full_name && !rules.is_unknown() => Ok(Self { name: name.into(), rules }),
            _ => Err(InvalidPeriod::Zone(name.into())),
        }
    }
}

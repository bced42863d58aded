//! Formatting, parsing and validating times.
//!
//! Formatting has its own calendar, because stored chains can hold years after 9999, where `jiff` ends.

use crate::proto::Timestamp;

/// Nanoseconds in a second.
pub(crate) const NANOS: i128 = 1_000_000_000;
/// Go's zero time: the beginning of the year 1.
pub const GO_ZERO: Timestamp = Timestamp { seconds: -62_135_596_800, nanos: 0 };
/// The first second of the year 1, as seconds since 1970. The SDK accepts no earlier times.
pub const FIRST_SECOND: i128 = -62_135_596_800;
/// The first second of the year 10000, as seconds since 1970. The SDK accepts only earlier times.
pub const END_SECOND: i128 = 253_402_300_800;

/// Formats nanoseconds since 1970 as Go prints a time in UTC: `2026-11-24 23:13:15.07304607 +0000 UTC`.
pub fn go(nanos: i128) -> String {
    let (date, fraction) = parts(nanos);
    format!("{}{fraction} +0000 UTC", date.replace('T', " "))
}

/// Formats nanoseconds since 1970 in RFC 3339: `2026-11-24T23:13:15.07304607Z`.
pub fn rfc3339(nanos: impl Into<i128>) -> String {
    let (date, fraction) = parts(nanos.into());
    format!("{date}{fraction}Z")
}

/// Formats nanoseconds since 1970 in RFC 3339 without a fraction.
pub fn rfc3339_seconds(nanos: impl Into<i128>) -> String {
    format!("{}Z", parts(nanos.into()).0)
}

/// Formats nanoseconds since 1970 so that the text sorts by time: `2026-11-24T23:13:15.073046070`.
pub fn sortable(nanos: impl Into<i128>) -> String {
    let nanos = nanos.into();
    format!("{}.{:09}", parts(nanos).0, nanos.rem_euclid(NANOS))
}

/// Parses a time in the form that [`rfc3339`] writes, with any trailing zeros, to nanoseconds since 1970.
///
/// # Errors
/// The text is no time, or has another form.
pub fn parse(text: &str) -> Result<i128, String> {
    let nanos = text.parse::<jiff::Timestamp>().map_err(|error| error.to_string())?.as_nanosecond();
    // `jiff` also reads forms of ISO 8601 that a node refuses in its genesis.
    match text.strip_prefix(&parts(nanos).0).and_then(|rest| rest.strip_suffix('Z')) {
        Some(fraction) if fraction.is_empty() || fraction.starts_with('.') => Ok(nanos),
        _ => Err(format!("expected a time like {}", rfc3339(nanos))),
    }
}

fn parts(nanos: i128) -> (String, String) {
    let (seconds, fraction) = (nanos.div_euclid(1_000_000_000), nanos.rem_euclid(1_000_000_000));
    let (days, second) = (seconds.div_euclid(86_400), seconds.rem_euclid(86_400));
    let (year, month, day) = date(days);
    let fraction = match fraction {
        0 => String::new(),
        some => format!(".{some:09}").trim_end_matches('0').to_owned(),
    };
    let (hour, minute, second) = (second / 3_600, second / 60 % 60, second % 60);
    (format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}"), fraction)
}

/// The Gregorian date `days` after 1970-01-01. Years are counted from March, so that the leap day is the
/// last.
fn date(days: i128) -> (i128, i128, i128) {
    let days = days.saturating_add(719_468);
    let (era, day) = (days.div_euclid(146_097), days.rem_euclid(146_097));
    let year = (day - day / 1_460 + day / 36_524 - day / 146_096) / 365;
    let day = day - (365 * year + year / 4 - year / 100);
    let month = (5 * day + 2) / 153;
    let day = day - (153 * month + 2) / 5 + 1;
    let (month, carry) = if month < 10 { (month + 3, 0) } else { (month - 9, 1) };
    (era * 400 + year + carry, month, day)
}

/// Converts a timestamp to nanoseconds since 1970.
pub fn nanos(timestamp: &Timestamp) -> i128 {
    i128::from(timestamp.seconds) * NANOS + i128::from(timestamp.nanos)
}

/// Checks that the SDK accepts `timestamp`.
///
/// # Errors
/// The error of the SDK, with the same text.
pub fn validate(timestamp: &Timestamp) -> Result<(), String> {
    let Timestamp { seconds, nanos } = timestamp;
    let shown = format!("timestamp: &timestamppb.Timestamp{{Seconds: {seconds},\nNanos: {nanos},\n}}");
    match i128::from(*seconds) {
        ..FIRST_SECOND => Err(format!("{shown} before 0001-01-01")),
        END_SECOND.. => Err(format!("{shown} after 10000-01-01")),
        _ if !(0..1_000_000_000).contains(nanos) => Err(format!("{shown}: nanos not in range [0, 1e9)")),
        _ => Ok(()),
    }
}

/// Checks that the SDK accepts a duration.
///
/// # Errors
/// The error of the SDK, with the same text.
pub fn validate_duration(seconds: i64, nanos: i32) -> Result<(), String> {
    const MAX_SECONDS: i64 = 315_576_000_000;
    let shown = format!("duration: &durationpb.Duration{{Seconds: {seconds},\nNanos: {nanos},\n}}");
    if !(-MAX_SECONDS..=MAX_SECONDS).contains(&seconds) {
        return Err(format!("{shown}: seconds out of range"));
    }
    if !(-999_999_999..1_000_000_000).contains(&nanos) {
        return Err(format!("{shown}: nanos out of range"));
    }
    if seconds.signum() * i64::from(nanos.signum()) < 0 {
        return Err(format!("{shown}: seconds and nanos have different signs"));
    }
    match i64::try_from(i128::from(seconds) * NANOS + i128::from(nanos)) {
        Ok(_) => Ok(()),
        Err(_) => Err(format!("{shown} is out of range for time.Duration")),
    }
}

/// Converts nanoseconds since 1970 to a timestamp.
pub fn timestamp(nanos: i128) -> Timestamp {
    Timestamp {
        seconds: i64::try_from(nanos.div_euclid(NANOS)).unwrap_or(i64::MAX),
        nanos: i32::try_from(nanos.rem_euclid(NANOS)).unwrap_or_default(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_match_go() {
        assert_eq!(rfc3339(0), "1970-01-01T00:00:00Z");
        assert_eq!(rfc3339(1_709_164_800_000_000_001_u64), "2024-02-29T00:00:00.000000001Z");
        assert_eq!(go(-4_999_999_995), "1969-12-31 23:59:55.000000005 +0000 UTC");
        assert_eq!(go(1_795_561_995_073_046_070), "2026-11-24 23:13:15.07304607 +0000 UTC");
        let first = nanos(&GO_ZERO);
        assert_eq!(
            (rfc3339(first), sortable(first - 1)),
            ("0001-01-01T00:00:00Z".to_owned(), "0000-12-31T23:59:59.999999999".to_owned())
        );
        assert_eq!(timestamp(first + 5), Timestamp { nanos: 5, ..GO_ZERO });
    }

    #[test]
    fn years_after_9999_are_formatted() {
        assert_eq!(rfc3339(END_SECOND * NANOS), "10000-01-01T00:00:00Z");
    }

    #[test]
    fn only_the_form_of_a_genesis_is_parsed() {
        for nanos in [0, 1_709_164_800_000_000_001, -4_999_999_995, FIRST_SECOND * NANOS] {
            assert_eq!(parse(&rfc3339(nanos)), Ok(nanos));
        }
        assert_eq!(parse("1970-01-01T00:00:01.500Z"), Ok(1_500_000_000));
        for text in [
            "1970-01-01 00:00:59Z",
            "1970-01-01t00:00:59z",
            "19700101T000059Z",
            "1970-01-01T00:00:60Z",
            "1970-01-01T00:00:59,0Z",
            "1970-01-01T01:00:59+01:00",
            "1970-01-01T00:00:59Z[UTC]",
        ] {
            assert_eq!(parse(text).unwrap_err(), "expected a time like 1970-01-01T00:00:59Z", "{text}");
        }
        for (text, reason) in [("1970-02-29T00:00:00Z", "day"), ("1970-01-01T00:00:00", "offset")] {
            let error = parse(text).unwrap_err();
            assert!(error.contains(reason), "{text}: {error}");
        }
    }
}

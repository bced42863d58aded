//! Maturities, which always fall on midnight UTC.

use std::str::FromStr;

use mars_client::io::moment::Moment;

/// `2027-06-01`, or a Unix timestamp.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NoteDate(pub u64);

impl FromStr for NoteDate {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let is_day = text.len() == 10 && text.bytes().filter(|byte| *byte == b'-').count() == 2;
        let moment = if is_day { format!("{text}T00:00Z") } else { text.to_string() };
        // A maturity is an absolute time, so durations are rejected.
        let seconds = |moment: Moment| (moment.after(0) == moment.after(1)).then(|| moment.after(0));
        let date = moment.parse::<Moment>().ok().and_then(seconds);
        date.map(Self).ok_or_else(|| format!("{text:?} is not a date like 2027-06-01"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_a_day_or_seconds() {
        for text in ["2027-06-01", "1811808000"] {
            assert_eq!(text.parse(), Ok(NoteDate(1_811_808_000)), "{text}");
        }
        for text in ["90d", "31.5.2027", "2027-13-01", ""] {
            assert!(text.parse::<NoteDate>().is_err(), "{text}");
        }
    }
}

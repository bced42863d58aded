//! Formats refusals of the protocol's contracts for people, and for scripts, which get value and limit in
//! brackets.

use std::ops::RangeInclusive;

use cosmwasm_std::Uint128;
use mars_client::io::moment::MAX_TIMESTAMP;
use mars_client::network::Asset;
use mars_client::{Error, Mars, Refused};
use mars_types::{Refusal, RefusalCode as Code};

use crate::figures::{decimal, exact_span, grouped, percent, utc};
use crate::meaning::{self, Unit};
use crate::subject::Subject;

/// How messages name a base unit, which would contradict the converted numbers.
const BASE_UNITS: [&str; 6] = [" (uusdm)", " (uxms)", " (µUSD)", " (bp)", " (10^-6)", " (10^-6 notes)"];

/// The numbers that are displayed as dates. Heights and durations in the same refusals are smaller.
const TIMESTAMPS: RangeInclusive<u64> = 1_000_000_000..=MAX_TIMESTAMP;

/// The years 2020 to 2096. An input with such a bound is a time.
const TIME_BOUNDS: RangeInclusive<u64> = 1_600_000_000..=4_000_000_000;

/// How the numbers of one refusal are shown.
enum Format {
    Amount { decimals: u32, symbol: String },
    BaseUnits,
    Percent,
    Duration,
    Time,
    Day,
    Number,
    Verbatim,
}

/// The message with value and limit in readable units, for a refusal that no input of the user caused.
pub fn refusal_text(refusal: &Refusal) -> String {
    refusal_text_about(refusal, &Subject::default())
}

/// The message with value and limit in readable units.
pub fn refusal_text_about(refusal: &Refusal, subject: &Subject) -> String {
    let format = Format::of(refusal, subject);
    let mut message = refusal.message.clone();
    if matches!(format, Format::Amount { .. } | Format::Percent) {
        message = BASE_UNITS.iter().fold(message, |text, unit| text.replace(unit, ""));
    }
    let (value, limit) = (format.figure(&refusal.value), format.figure(&refusal.limit));
    let limit = match refusal.code {
        Code::PauseResting | Code::TooEarly | Code::Unreleased | Code::Window => {
            let Some(last) = refusal.limit.rsplit(' ').find_map(timestamp) else { return message };
            let is_over = timestamp(&refusal.value).is_some_and(|now| now >= last);
            let verb = if is_over { "was" } else { "is" };
            return format!("{message}; it {verb} possible from {}", limit.trim_start_matches("from "));
        }
        Code::WrongStatus => format!("; it must be {limit}"),
        Code::Paused | Code::AlreadyPaused => match refusal.limit.as_str() {
            "owner" => " until the owner lifts it".into(),
            _ => format!(" until {limit}"),
        },
        // Limits without a number only repeat the message.
        _ if limit.contains(|c: char| c.is_ascii_digit()) => format!(", limit {limit}"),
        _ => String::new(),
    };
    match mentions(&message, &value) {
        true => format!("{message}{limit}"),
        false => format!("{message}: {value}{limit}"),
    }
}

/// Whether `message` already shows `value`. A digit inside an address or a longer number does not count.
fn mentions(message: &str, value: &str) -> bool {
    let words = |text: &str| format!(" {} ", text.replace(|c: char| !c.is_alphanumeric(), " "));
    value.is_empty() || words(message).contains(&words(value))
}

/// The message for scripts, with value and limit in brackets if it has them.
pub fn refusal_message(refusal: &Refusal) -> String {
    match refusal.value.is_empty() && refusal.limit.is_empty() {
        true => format!("{}: {}", refusal.code, refusal.message),
        false => refusal.to_string(),
    }
}

impl Format {
    fn of(refusal: &Refusal, subject: &Subject) -> Self {
        let Refusal { code, value, limit, .. } = refusal;
        let micro = |symbol: &str| Self::Amount { decimals: 6, symbol: symbol.into() };
        let amount = |asset: Asset| Self::Amount { decimals: asset.decimals(), symbol: asset.symbol };
        let typed = || subject.asset_of(value);
        let field = refusal
            .message
            .strip_prefix("invalid value for ")
            .filter(|_| value.trim_end_matches(" bp").parse::<Uint128>().is_ok());
        let of_field = field.and_then(|field| serde_json::from_value(subject.unit_of(field)?.into()).ok());
        match of_field.unwrap_or_else(|| meaning::unit(refusal, subject.contract())) {
            Unit::Usd => micro("USD"),
            Unit::Usdm => micro("USDM"),
            Unit::Xms => micro("XMS"),
            Unit::Token => typed().map_or_else(|| micro("tokens"), amount),
            Unit::Paid => subject.paid().or_else(typed).map_or(Self::BaseUnits, amount),
            Unit::Received => {
                subject.received().or_else(|| subject.asset_of(limit)).map_or(Self::BaseUnits, amount)
            }
            Unit::Input => {
                let is_time = *code == Code::InvalidInput
                    && limit.split(' ').filter_map(timestamp).any(|time| TIME_BOUNDS.contains(&time));
                typed().map_or(if is_time { Self::Time } else { Self::Number }, amount)
            }
            Unit::Bps => Self::Percent,
            Unit::Duration => Self::Duration,
            Unit::Time => Self::Time,
            Unit::Day => Self::Day,
            Unit::Number => Self::Number,
            Unit::Text => Self::Verbatim,
        }
    }

    /// Formats a value or a limit: a number, or words with numbers like `1795650894 to 1795660894`.
    fn figure(&self, text: &str) -> String {
        let text = text.replace(&format!(" to {}", u64::MAX), " or more");
        let text = if matches!(self, Self::Percent) { text.replace(" bp", "") } else { text };
        // Without a unit, the value can be any text of a user, so only ranges are split.
        let separator = if matches!(self, Self::Number) { " to " } else { " " };
        let words = text.split(separator).map(|word| self.number(word).unwrap_or_else(|| word.into()));
        words.collect::<Vec<_>>().join(separator)
    }

    fn number(&self, word: &str) -> Option<String> {
        let number = word.parse::<Uint128>().ok();
        Some(match self {
            Self::Amount { decimals, symbol } => format!("{} {symbol}", decimal(number?, *decimals)),
            Self::BaseUnits if word == "1" => "1 base unit".into(),
            Self::BaseUnits => format!("{} base units", decimal(number?, 0)),
            Self::Percent => percent(Some(number?)),
            Self::Duration => exact_span(word.parse().ok()?),
            Self::Time => utc(timestamp(word)?),
            Self::Day => utc(timestamp(word)?).replace(" 00:00:00 UTC", ""),
            Self::Number => number.map(|_| grouped(word))?,
            Self::Verbatim => return None,
        })
    }
}

/// Parses seconds since 1970, which can have a fraction.
fn timestamp(word: &str) -> Option<u64> {
    let seconds = word.split_once('.').map_or(word, |(seconds, _)| seconds);
    seconds.parse().ok().filter(|seconds| TIMESTAMPS.contains(seconds))
}

/// The refusal and its code, for people.
pub fn coded_text(refusal: &Refusal, subject: &Subject) -> String {
    format!("{} [{}]", refusal_text_about(refusal, subject), refusal.code)
}

/// A client's error for people, in which a refusal has units.
pub trait Readable {
    fn text(&self) -> String;

    /// With assets and amounts as the user writes them.
    fn text_in(&self, mars: &Mars, subject: &Subject) -> String;
}

impl Readable for Error {
    fn text(&self) -> String {
        error_text(self, &Subject::default())
    }

    fn text_in(&self, mars: &Mars, subject: &Subject) -> String {
        let text = mars.with_symbols(&error_text(self, subject));
        if self.refused().is_some() { mars.with_whole_coins(&text) } else { text }
    }
}

/// Like [`Readable::text`], for a command whose subject is known.
pub fn error_text(error: &Error, subject: &Subject) -> String {
    let Some(refusal) = error.refused().and_then(Refused::refusal) else { return error.to_string() };
    let text = coded_text(&refusal, subject);
    match error {
        Error::Failed { txhash, height, .. } => {
            format!("transaction {txhash} failed in block {height}: {text}")
        }
        _ => text,
    }
}

/// A client's error for scripts, with a refusal's value and limit in brackets.
pub fn error_message(error: &Error) -> String {
    match error.refused().and_then(Refused::refusal) {
        Some(refusal) => error.to_string().replace(&refusal.to_string(), &refusal_message(&refusal)),
        None => error.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use mars_client::network::amount::Amount;
    use mars_types::{Contract, ListError};

    use super::*;
    use crate::meaning::hint;

    #[test]
    fn value_and_limit_have_readable_units() {
        for (refusal, text) in [
            (
                Refusal::new(
                    Code::EpochBudget,
                    "the redemption (uusdm) is above what the epoch has left",
                    20_000_000_000u64,
                    4_500_000,
                ),
                "the redemption is above what the epoch has left: 20,000 USDM, limit 4.5 USDM",
            ),
            (
                Refusal::new(Code::Paused, "mint is paused", "mint", 1_795_650_894),
                "mint is paused until 2026-11-25 23:54:54 UTC",
            ),
            (
                Refusal::new(Code::Paused, "mint is paused", "mint", "owner"),
                "mint is paused until the owner lifts it",
            ),
            (
                Refusal::new(Code::WrongStatus, "the proposal is in another state", "pending", "active"),
                "the proposal is in another state: pending; it must be active",
            ),
            (
                Refusal::new(Code::AlreadyListed, "the asset is registered already", "native:uusdc", "once"),
                "the asset is registered already: native:uusdc",
            ),
            (
                Refusal::new(Code::NoPrice, "too few fresh reports for cw20:mars1x0q", 0, 3),
                "too few fresh reports for cw20:mars1x0q: 0, limit 3",
            ),
            (Refusal::new(Code::Chain, "the contract gave no answer", "", ""), "the contract gave no answer"),
            (
                Refusal::new(Code::Recovery, "this is closed in recovery", "since 1795650894", ""),
                "this is closed in recovery: since 2026-11-25 23:54:54 UTC",
            ),
            (
                Refusal::new(
                    Code::Window,
                    "nobody can launch now",
                    1_795_650_000,
                    "1795650894 to 1795650900",
                ),
                "nobody can launch now; it is possible from 2026-11-25 23:54:54 UTC to 2026-11-25 23:55:00 UTC",
            ),
            (
                Refusal::new(Code::Window, "the sale has not ended", 1_795_650_000, "from 1795650894"),
                "the sale has not ended; it is possible from 2026-11-25 23:54:54 UTC",
            ),
            (
                Refusal::new(
                    Code::Window,
                    "nothing is taken now",
                    1_795_650_900,
                    "1795650894 to before 1795650900",
                ),
                "nothing is taken now; it was possible from 2026-11-25 23:54:54 UTC to before 2026-11-25 23:55:00 UTC",
            ),
            (
                Refusal::new(Code::TooEarly, "the day is not over", 3, 1_795_650_894),
                "the day is not over; it is possible from 2026-11-25 23:54:54 UTC",
            ),
            (Refusal::new(Code::TooEarly, "this is not open", 1_795_650_000, u64::MAX), "this is not open"),
            (
                Refusal::new(Code::ExpiryPast, "it expired", "time: 1795650894.000000000", "after height 70"),
                "it expired: time: 2026-11-25 23:54:54 UTC, limit after height 70",
            ),
            (
                Refusal::new(
                    Code::InvalidInput,
                    "invalid value for end",
                    5,
                    format!("1795650894 to {}", u64::MAX),
                ),
                "invalid value for end: 5, limit 2026-11-25 23:54:54 UTC or more",
            ),
            (
                Refusal::new(Code::InvalidInput, "invalid value for min_depth", 1_795_650_894, "0 to 1000"),
                "invalid value for min_depth: 1,795,650,894, limit 0 to 1,000",
            ),
            (
                Refusal::new(Code::InvalidInput, "invalid value for name", "Shop 20000", "letters"),
                "invalid value for name: Shop 20000",
            ),
            (
                Refusal::new(Code::Balance, "the balance is smaller than the amount", 5_000_000, 1),
                "the balance is smaller than the amount: 5,000,000 base units, limit 1 base unit",
            ),
        ] {
            assert_eq!(refusal_text(&refusal), text);
        }
    }

    #[test]
    fn amounts_are_in_the_asset_of_the_command_unless_it_is_ambiguous() {
        let (btc, usdc) = (Asset::native("sats", "BTC", 8), Asset::native("uusdc", "USDC", 6));
        let subject = Subject::default();
        let shown = |code| refusal_text_about(&Refusal::new(code, "no", 100_000_000, 2_000_000), &subject);
        subject.was_typed(&Amount { value: 100_000_000u128.into(), asset: btc.clone() });
        assert_eq!(shown(Code::Balance), "no: 1 BTC, limit 0.02 BTC");
        assert_eq!(shown(Code::MinOut), "no: 100,000,000 base units, limit 2,000,000 base units");
        subject.was_typed(&Amount { value: 100_000_000u128.into(), asset: usdc.clone() });
        assert_eq!(shown(Code::Balance), "no: 100,000,000 base units, limit 2,000,000 base units");
        subject.trades(&btc, &usdc);
        assert_eq!(shown(Code::Balance), "no: 1 BTC, limit 0.02 BTC");
        assert_eq!(shown(Code::MinOut), "no: 100 USDC, limit 2 USDC");
    }

    #[test]
    fn shared_vectors() {
        let vectors: serde_json::Value =
            serde_json::from_str(include_str!("../../../tests/vectors/refusals.json")).unwrap();
        for case in vectors["refusals"].as_array().unwrap() {
            let refusal: Refusal = serde_json::from_value(case["refusal"].clone()).unwrap();
            assert_eq!(case["hint"], hint(&refusal, None).unwrap(), "{case}");
            if let Some(text) = case["text"].as_str() {
                assert_eq!(refusal_text(&refusal), text);
            }
        }
    }

    #[test]
    fn a_contract_can_have_its_own_unit() {
        let (refusal, subject) =
            (Refusal::from(&ListError::not_found("entry", 1_811_808_000)), Subject::default());
        assert_eq!(refusal_text_about(&refusal, &subject), "there is no such entry: 1811808000");
        subject.calls(Contract::FixedIncome);
        assert_eq!(refusal_text_about(&refusal, &subject), "there is no such entry: 2027-06-01");
    }
}

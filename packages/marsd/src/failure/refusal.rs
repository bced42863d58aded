//! Formats refusals of the protocol's contracts for people, and for programs, which get value and limit in
//! brackets.

use std::ops::RangeInclusive;

use mars_client::moment::MAX_TIMESTAMP;
use mars_types::{Refusal, RefusalCode as Code};

use crate::output::figures::{decimal, grouped, utc};

/// Unit marks in messages of contracts, and the unit to display: one million base units.
const UNITS: [(&str, &str); 3] = [(" (uusdm)", "USDM"), (" (uxms)", "XMS"), (" (µUSD)", "USD")];

/// The numbers that are displayed as dates. Heights and durations in the same refusals are smaller.
const TIMESTAMPS: RangeInclusive<u64> = 1_000_000_000..=MAX_TIMESTAMP;

/// The fields of messages that are times.
const TIME_FIELDS: [&str; 8] =
    ["end", "end of the schedule", "to", "expires", "guardian sunset", "schedule.start", "start", "until"];

/// Refusals that contracts word in general terms: their message, ours, and our hint. `{value}` and `{limit}` are
/// filled in.
const REWORDED: [(&str, &str, &str); 10] = [
    (
        "a payment for this invoice already exists",
        "invoice {value} is already paid",
        "An invoice can be paid only once.",
    ),
    ("the invoice has expired", "the invoice expired at {limit}", "Ask the shop for a new one."),
    (
        "the proposer already has an undecided proposal",
        "the proposer already has an undecided proposal, number {value}",
        "Wait until it is decided, or cancel it.",
    ),
    (
        "there is no such maturity",
        "there is no pool for {value}",
        "marsd query notes maturities lists the maturities; the first liquidity provider opens a pool.",
    ),
    (
        "this maturity has no liquidity",
        "the pool for {value} has no liquidity",
        "Add liquidity with marsd tx notes provide.",
    ),
    (
        "a reward claim for this token already exists",
        "the reward of token {value} is already claimed",
        "Each token gets a reward once.",
    ),
    (
        "an equipped token of this class already exists",
        "the account already wears a token of class {value}",
        "Take that one off first.",
    ),
    (
        "a pool with these assets already exists",
        "pool {value} already has these assets",
        "Add liquidity to that pool instead.",
    ),
    (
        "a vesting plan with this name already exists",
        "a plan named {value} already exists",
        "Fund that plan, or choose another name.",
    ),
    (
        "a campaign with this label already exists",
        "a campaign named {value} already exists",
        "Choose another label.",
    ),
];

/// The unit of the numbers in a refusal.
#[derive(Clone, Copy)]
enum Unit {
    /// Millionths of the asset with this symbol.
    Micro(&'static str),
    /// Base units of an asset that the refusal does not name.
    Base,
    Time,
    /// A maturity.
    Day,
    /// A name or a number that identifies something.
    Id,
    Other,
}

/// The message with value and limit in readable units.
pub fn refusal_text(refusal: &Refusal) -> String {
    let message = UNITS.iter().fold(refusal.message.clone(), |text, (mark, _)| text.replace(mark, ""));
    let (value_unit, limit_unit) = units(refusal);
    let (value, limit) = (figure(&refusal.value, value_unit), figure(&refusal.limit, limit_unit));
    if let Some((text, _)) = reworded(refusal) {
        return text.replace("{limit}", &limit).replace("{value}", &value);
    }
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

/// The message for programs, with value and limit in brackets if it has them.
pub fn refusal_message(refusal: &Refusal) -> String {
    match reworded(refusal) {
        // `Refusal::find` reads this again, so it keeps the form.
        Some(_) => Refusal { message: refusal_text(refusal), ..refusal.clone() }.to_string(),
        None if refusal.value.is_empty() && refusal.limit.is_empty() => {
            format!("{}: {}", refusal.code, refusal.message)
        }
        None => refusal.to_string(),
    }
}

/// Advice for this refusal, or else what `describe` says about its code.
pub fn refusal_hint(refusal: &Refusal, describe: fn(Code) -> &'static str) -> &'static str {
    reworded(refusal).map_or_else(|| describe(refusal.code), |(_, hint)| hint)
}

fn reworded(refusal: &Refusal) -> Option<(&'static str, &'static str)> {
    REWORDED.iter().find(|(message, ..)| *message == refusal.message).map(|(_, text, hint)| (*text, *hint))
}

/// The sentences of `hint` that add something for people who have read `error`.
pub fn hint_text(hint: &str, error: &str) -> String {
    let error = error.to_lowercase();
    let is_new = |sentence: &&str| !error.contains(&sentence.trim_end_matches(['.', ' ']).to_lowercase());
    hint.split_inclusive(". ").filter(is_new).collect::<String>().trim_end().into()
}

/// The units of value and limit.
fn units(refusal: &Refusal) -> (Unit, Unit) {
    let mut marked: Vec<(usize, &str)> = UNITS
        .iter()
        .filter_map(|(mark, symbol)| refusal.message.find(mark).map(|index| (index, *symbol)))
        .collect();
    marked.sort_unstable();
    // If a message has two units, the first is that of the value.
    if let (Some((_, first)), Some((_, last))) = (marked.first(), marked.last()) {
        return (Unit::Micro(first), Unit::Micro(last));
    }
    // Contracts before 0.16.0 use the second wording.
    let field = refusal.message.strip_prefix("invalid value for ");
    let field = field.or_else(|| refusal.message.strip_suffix(" is out of bounds")).unwrap_or_default();
    let unit = match refusal.code {
        Code::NotFound | Code::EmptyPool if refusal.message.contains("maturity") => Unit::Day,
        Code::NotFound | Code::Duplicate => Unit::Id,
        Code::InvalidInput if TIME_FIELDS.contains(&field) => Unit::Time,
        Code::AlreadyPaused
        | Code::DateClosed
        | Code::DeadlinePassed
        | Code::ExpiryPast
        | Code::Paused
        | Code::PauseResting
        | Code::RampStep
        | Code::RatioStep
        | Code::Recovery
        | Code::ReportTime
        | Code::TooEarly
        | Code::Unreleased
        | Code::Unwinding
        | Code::Window
        | Code::WrongStatus => Unit::Time,
        Code::AccountCap
        | Code::Allowance
        | Code::AssetCap
        | Code::BadDebt
        | Code::Balance
        | Code::BridgeLimit
        | Code::DebtCap
        | Code::LiquidityShort
        | Code::MaxIn
        | Code::MinOut
        | Code::WrongAmount => Unit::Base,
        _ => Unit::Other,
    };
    (unit, unit)
}

/// Formats a value or a limit: a number, or words with numbers like `1795650894 to 1795660894`.
fn figure(text: &str, unit: Unit) -> String {
    if let (Ok(number), Unit::Micro(symbol)) = (text.parse::<u128>(), unit) {
        return format!("{} {symbol}", decimal(number.into(), 6));
    }
    let word = |word: &str| match (unit, word.parse::<u128>()) {
        (Unit::Time, _) => timestamp(word).map_or_else(|| word.into(), utc),
        (Unit::Day, _) => {
            timestamp(word).map_or_else(|| word.into(), |date| utc(date).replace(" 00:00:00 UTC", ""))
        }
        (Unit::Id, _) => word.into(),
        (Unit::Base, Ok(1)) => "1 base unit".into(),
        (Unit::Base, Ok(_)) => format!("{} base units", grouped(word)),
        (_, Ok(_)) => grouped(word),
        (_, Err(_)) => word.into(),
    };
    let text = text.replace(&format!(" to {}", u64::MAX), " or more");
    // Other values can be any text of a user, so only ranges are split.
    let separator = if matches!(unit, Unit::Other) { " to " } else { " " };
    text.split(separator).map(word).collect::<Vec<_>>().join(separator)
}

/// Parses seconds since 1970, which can have a fraction.
fn timestamp(word: &str) -> Option<u64> {
    let seconds = word.split_once('.').map_or(word, |(seconds, _)| seconds);
    seconds.parse().ok().filter(|seconds| TIMESTAMPS.contains(seconds))
}

#[cfg(test)]
mod tests {
    use super::*;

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
                Refusal::new(
                    Code::CoverageShort,
                    "user-owned USDM (uusdm) is above external assets (µUSD)",
                    2_000_000,
                    1_000_000,
                ),
                "user-owned USDM is above external assets: 2 USDM, limit 1 USD",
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
    fn hints_leave_out_repetitions_and_what_is_for_programs() {
        let hint = |code: Code, error: &str| hint_text(code.summary(), error);
        assert_eq!(hint(Code::Worn, "the token is equipped: 7"), "Take it off first.");
        assert_eq!(hint(Code::TooSmall, "the amount is too small to yield anything: 0"), "");
        assert_eq!(hint(Code::RefundLimit, "too much"), "Refunds cannot exceed what was paid.");
        assert_eq!(
            Code::RefundLimit.explain(),
            "Refunds cannot exceed what was paid. Both numbers are in uusdm."
        );
    }

    #[test]
    fn general_wording_is_replaced() {
        let paid = Refusal::from(&mars_types::ListError::duplicate("a payment for this invoice", "1001"));
        assert_eq!(refusal_text(&paid), "invoice 1001 is already paid");
        assert_eq!(
            refusal_message(&paid),
            "duplicate: invoice 1001 is already paid (value 1001, limit once)"
        );
        let date = Refusal::from(&mars_types::ListError::not_found("maturity", 1_811_808_000));
        assert_eq!(refusal_text(&date), "there is no pool for 2027-06-01");
        assert_eq!(refusal_message(&Refusal::new(Code::Chain, "no logo", "", "")), "chain: no logo");
    }
}

//! Queries for transactions and blocks by their events, in the query language of CometBFT.
//!
//! Queries have different semantics for subscriptions and searches. For a subscription ([`Query::matches`]),
//! each condition must match any event of the block or transaction. A search ([`Query::for_txs`],
//! [`Query::for_blocks`]) follows the rules of CometBFT's index, see `search`.

mod search;
mod syntax;

use std::ops::RangeInclusive;

use mars_codec::event::Event;
use mars_codec::gotext;

use crate::chain::postings::Term;
pub use search::Search;

/// A query. All conditions must match.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Query {
    conditions: Vec<Condition>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Condition {
    /// The event type and attribute, such as `transfer.sender`.
    key: String,
    test: Test,
    /// The value as written in the query. Empty for `EXISTS`.
    text: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Test {
    Exists,
    Contains,
    Equals,
    Compare(Comparison, Number),
    /// Compares times or dates.
    CompareTime(Comparison, DateTime),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Comparison {
    Less,
    LessOrEqual,
    Equal,
    GreaterOrEqual,
    Greater,
}

/// A decimal number, compared by value: 0.`digits` times 10^`exponent`.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Number {
    negative: bool,
    /// Without leading and trailing zeros. Empty for zero.
    digits: String,
    exponent: i64,
}

/// A time, or the start of a date.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct DateTime {
    layout: Layout,
    time: tendermint::Time,
}

/// The format of a [`DateTime`]: `2026-01-31T12:00:00Z` or `2026-01-31`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Layout {
    Time,
    Date,
}

impl Layout {
    /// Parses `text` in this format.
    fn read(self, text: &str) -> Option<DateTime> {
        let time = match self {
            Self::Time => tendermint::Time::parse_from_rfc3339(text),
            Self::Date if text.len() == 10 => {
                tendermint::Time::parse_from_rfc3339(&format!("{text}T00:00:00Z"))
            }
            Self::Date => return None,
        };
        time.ok().map(|time| DateTime { layout: self, time })
    }
}

impl Number {
    /// Parses a whole text as a number like Go: `5`, `-0.5` or `1e3`.
    fn parse(text: &str) -> Option<Self> {
        let (negative, unsigned) = match text.strip_prefix('-') {
            Some(rest) => (true, rest),
            None => (false, text.strip_prefix('+').unwrap_or(text)),
        };
        let (mantissa, power) = unsigned.split_once(['e', 'E']).unwrap_or((unsigned, "0"));
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let all = [whole, fraction].concat();
        if all.is_empty() || !all.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        let power: i32 = power.parse().ok()?;
        let significant = all.trim_start_matches('0');
        let leading_zeros = i64::try_from(all.len() - significant.len()).ok()?;
        let digits = significant.trim_end_matches('0').to_owned();
        let exponent = i64::try_from(whole.len()).ok()? - leading_zeros + i64::from(power);
        let is_zero = digits.is_empty();
        Some(Self { negative: negative && !is_zero, digits, exponent: if is_zero { 0 } else { exponent } })
    }

    /// Parses the number at the start of `text`. For subscriptions, attributes such as `10umars` are compared
    /// by their amount.
    fn leading(text: &str) -> Option<Self> {
        let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
        Self::parse(text.get(..end)?.trim_end_matches('.'))
    }

    /// The integer part, limited to the range of heights.
    fn floor(&self) -> u64 {
        let length = usize::try_from(self.exponent).unwrap_or_default();
        match (self.negative, length) {
            (true, _) | (_, 0) => 0,
            (_, 21..) => u64::MAX,
            _ => format!("{:0<length$.length$}", self.digits).parse().unwrap_or(u64::MAX),
        }
    }

    fn compare(&self, other: &Self) -> std::cmp::Ordering {
        let sign = |number: &Self| match (number.negative, number.digits.is_empty()) {
            (true, _) => -1,
            (false, true) => 0,
            (false, false) => 1,
        };
        let size = |number: &Self| (number.exponent, number.digits.clone());
        sign(self).cmp(&sign(other)).then_with(|| {
            let by_size = size(self).cmp(&size(other));
            if self.negative { by_size.reverse() } else { by_size }
        })
    }
}

impl Comparison {
    fn holds(self, ordering: std::cmp::Ordering) -> bool {
        match self {
            Self::Less => ordering.is_lt(),
            Self::LessOrEqual => ordering.is_le(),
            Self::Equal => ordering.is_eq(),
            Self::GreaterOrEqual => ordering.is_ge(),
            Self::Greater => ordering.is_gt(),
        }
    }
}

/// Why a query is invalid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QueryError(pub String);

impl std::fmt::Display for QueryError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "failed to parse query: {}", self.0)
    }
}

impl std::error::Error for QueryError {}

/// An attribute that queries can match: of an event, or a property of a transaction or block. Its key
/// consists of the type, a dot and the name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Fact<'a> {
    pub kind: &'a str,
    pub name: &'a str,
    pub value: &'a str,
}

impl Fact<'_> {
    fn has_key(&self, key: &str) -> bool {
        let name = key.strip_prefix(self.kind).and_then(|rest| rest.strip_prefix('.'));
        name == Some(self.name)
    }

    /// Whether `kind` is the event type. CometBFT uses everything before the last dot of the key.
    fn is_of(&self, kind: &str) -> bool {
        match self.name.rsplit_once('.') {
            None => self.kind == kind,
            Some((rest, _)) => Fact { kind: self.kind, name: rest, value: "" }.has_key(kind),
        }
    }
}

/// The attributes of `events`.
pub fn facts(events: &[Event]) -> impl Iterator<Item = Fact<'_>> {
    events.iter().flat_map(|event| {
        let attributes = event.attributes.iter();
        attributes.map(|attribute| Fact { kind: &event.kind, name: &attribute.key, value: &attribute.value })
    })
}

const MAX_QUERY_BYTES: usize = 512;

impl Query {
    /// Parses a query such as `tm.event='Tx' AND transfer.amount >= 5`.
    ///
    /// # Errors
    /// The position of a syntax error, or that the text is longer than 512 bytes.
    pub fn parse(text: &str) -> Result<Self, QueryError> {
        if text.len() > MAX_QUERY_BYTES {
            return Err(QueryError(format!(
                "query has {} bytes, the maximum is {MAX_QUERY_BYTES}",
                text.len()
            )));
        }
        Ok(Self { conditions: syntax::Parser::new(text).conditions()? })
    }

    /// Checks the transaction hash in the query, if there is one.
    ///
    /// # Errors
    /// The hash is invalid.
    pub fn require_hash(&self) -> Result<(), QueryError> {
        let Some(written) = self.hash_text() else { return Ok(()) };
        match gotext::hex(written) {
            Ok(hash) if hash.is_empty() => Err(QueryError(
                "error while retrieving the result: transaction hash cannot be empty".to_owned(),
            )),
            Ok(_) => Ok(()),
            Err(error) => Err(QueryError(format!("error during searching for a hash in the query: {error}"))),
        }
    }

    fn hash_text(&self) -> Option<&str> {
        self.conditions.iter().find(|condition| condition.key == "tx.hash").map(|found| found.text.as_str())
    }

    /// The transaction hash in the query, which overrides all other conditions. `Some(None)` if it is
    /// invalid.
    pub fn hash(&self) -> Option<Option<[u8; 32]>> {
        self.hash_text().map(|text| hex::decode(text).ok()?.try_into().ok())
    }

    /// The value that `key` must have, if there is such a condition.
    pub fn equal(&self, key: &str) -> Option<&str> {
        let equal = |condition: &&Condition| condition.key == key && condition.test == Test::Equals;
        self.conditions.iter().find(equal).map(|condition| condition.text.as_str())
    }

    /// The heights that can match the conditions on `key` (`tx.height` or `block.height`).
    pub fn heights(&self, key: &str) -> RangeInclusive<u64> {
        if key == "block.height" { self.for_blocks().heights() } else { self.for_txs().heights() }
    }

    /// The terms that all transactions found by a search have.
    pub fn terms(&self) -> Vec<Term> {
        self.for_txs().terms()
    }

    /// Whether each condition matches any of `facts`.
    pub fn matches(&self, facts: &[Fact<'_>]) -> bool {
        self.conditions.iter().all(|condition| {
            let key = condition.key.as_str();
            facts.iter().any(|fact| {
                // A condition on only a type is tested with an empty value.
                fact.has_key(key) && condition.holds(fact.value) || fact.is_of(key) && condition.holds("")
            })
        })
    }

    /// The query for a search of transactions.
    pub fn for_txs(&self) -> Search<'_> {
        Search::new(&self.conditions, search::Kind::Txs)
    }

    /// The query for a search of blocks.
    pub fn for_blocks(&self) -> Search<'_> {
        Search::new(&self.conditions, search::Kind::Blocks)
    }
}

impl Condition {
    /// Whether an attribute with this value matches, for subscriptions.
    fn holds(&self, value: &str) -> bool {
        match &self.test {
            Test::Exists => true,
            Test::Contains => value.contains(&self.text),
            Test::Equals => value == self.text,
            Test::Compare(comparison, number) => {
                Number::leading(value).is_some_and(|value| comparison.holds(value.compare(number)))
            }
            Test::CompareTime(comparison, date_time) => date_time
                .layout
                .read(value)
                .is_some_and(|value| comparison.holds(value.time.cmp(&date_time.time))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn conditions_are_parsed_and_matched() {
        let query =
            Query::parse("tm.event='Tx' AND transfer.amount >= 5 AND a.b EXISTS AND c.d CONTAINS 'x'")
                .unwrap();
        let fact = |kind, name, value| Fact { kind, name, value };
        let facts = |amount: &'static str| {
            vec![
                fact("tm", "event", "Tx"),
                fact("transfer", "amount", amount),
                fact("a", "b", ""),
                fact("c", "d", "axb"),
            ]
        };
        assert!(query.matches(&facts("5umars")));
        assert!(query.matches(&facts("10umars")));
        assert!(!query.matches(&facts("4umars")));
    }

    #[test]
    fn types_and_names_may_contain_dots() {
        let facts = [Fact { kind: "wasm-a.b", name: "c.d", value: "1" }];
        for (text, expected) in [
            ("wasm-a.b.c.d = 1", true),
            ("wasm-a.b.c.d EXISTS", true),
            ("wasm-a.b.c EXISTS", true),
            ("wasm-a.b.c CONTAINS ''", true),
            ("wasm-a.b EXISTS", false),
            ("wasm-a EXISTS", false),
            ("wasm-a.b.c = 1", false),
            ("wasm-a.b.c.d.e EXISTS", false),
            ("wasm-a.bc.d EXISTS", false),
        ] {
            assert_eq!(Query::parse(text).unwrap().matches(&facts), expected, "{text}");
        }
        let facts = [Fact { kind: "transfer", name: "amount", value: "1" }];
        assert!(Query::parse("transfer EXISTS").unwrap().matches(&facts));
    }

    #[test]
    fn numbers_compare_by_value() {
        let ordered =
            ["-1e3", "-5.5", "-5", "0", "1e-3", "0.5", "5", "5.5", "49", "50", "1e2", "100.1", "2e38"];
        let numbers: Vec<Number> = ordered.iter().map(|text| Number::parse(text).unwrap()).collect();
        assert!(numbers.windows(2).all(|pair| pair[0].compare(&pair[1]).is_lt()));
        for (one, other) in [("5", "5.0"), ("050", "5e1"), ("-0", "0"), ("+.5", "0.50")] {
            assert!(
                Number::parse(one).unwrap().compare(&Number::parse(other).unwrap()).is_eq(),
                "{one} {other}"
            );
        }
        assert!(
            ["", "-", ".", "5u", "0x5", "1e", "1_0", "e5"].iter().all(|text| Number::parse(text).is_none())
        );
    }

    #[test]
    fn invalid_queries_are_rejected() {
        for (text, reason) in [
            ("", "offset 0: EOF"),
            ("a", "offset 1: EOF"),
            ("a=", "offset 2: EOF"),
            ("a='b", "offset 2: EOF"),
            ("a='b' AND", "offset 9: EOF"),
            ("a='b' OR c='d'", "offset 6: got tag, want 6"),
            ("a=b", "offset 2: got tag, wanted number, timestamp, datestamp or string"),
            ("a>'b'", "offset 2: got string, wanted number, timestamp or datestamp"),
            ("a CONTAINS 5", "offset 11: got number, wanted string"),
            ("5=5", "offset 0: got number, wanted tag"),
            ("(a=5)", "offset 0: invalid input ( at offset 1"),
            ("a=DATE 2026-13-01", "offset 2: invalid DATE value: parsing time \"2026-13-01\""),
            ("a=DATE 1800-01-01", "offset 2: datestamp year 1800 out of range"),
        ] {
            assert_eq!(Query::parse(text).unwrap_err().0, reason, "{text}");
        }
    }

    #[test]
    fn times_and_dates_are_compared() {
        let holds = |query: &str, value| {
            Query::parse(query).unwrap().matches(&[Fact { kind: "a", name: "b", value }])
        };
        assert!(holds("a.b >= DATE 2026-01-31", "2026-01-31"));
        assert!(!holds("a.b > DATE 2026-01-31", "2026-01-31"));
        assert!(!holds("a.b >= DATE 2026-01-31", "2026-01-31T00:00:00Z"));
        assert!(holds("a.b < TIME 2026-01-31T12:00:00Z", "2026-01-31T12:00:00+01:00"));
        assert!(!holds("a.b = TIME 2026-01-31T12:00:00Z", "2026"));
    }
}

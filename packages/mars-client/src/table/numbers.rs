//! Parses amounts in regional number formats: `1234.5`, `1.234,50`, `1 234,5`, `1'234.50`.

use std::str::FromStr;

/// Thousands separators other than the point and the comma.
const SPACERS: [char; 6] = [' ', '\u{a0}', '\u{2009}', '\u{202f}', '\'', '’'];

/// The decimal separator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mark {
    Point,
    Comma,
}

impl Mark {
    fn character(self) -> char {
        match self {
            Self::Point => '.',
            Self::Comma => ',',
        }
    }

    fn other(self) -> Self {
        match self {
            Self::Point => Self::Comma,
            Self::Comma => Self::Point,
        }
    }
}

impl FromStr for Mark {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "." | "point" => Ok(Self::Point),
            "," | "comma" => Ok(Self::Comma),
            _ => Err("expected . or ,".into()),
        }
    }
}

/// The evidence that a number gives about its file's decimal separator.
#[derive(Debug, PartialEq, Eq)]
pub enum Hint {
    /// The number has no separators, or they are inconclusive.
    None,
    Is(Mark),
    /// The value depends on the separator, as in `1.234`.
    Either,
}

/// Splits a cell into its number and the rest, such as a unit. Spreadsheets put an apostrophe before a number
/// that they keep as text.
pub fn split(cell: &str) -> (&str, &str) {
    let rest =
        cell.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.' || c == ',' || SPACERS.contains(&c));
    (cell.strip_suffix(rest).unwrap_or(cell).trim_matches(SPACERS), rest)
}

/// Like [`split`], for a cell that may also have text before its number, like `$5`.
pub fn parts(cell: &str) -> (&str, &str, &str) {
    let (before, rest) = cell.split_at(cell.find(|c: char| c.is_ascii_digit()).unwrap_or(cell.len()));
    let (number, after) = split(rest);
    (before.trim_matches(SPACERS), number, after)
}

/// Rejects a number that an exponent follows, because spreadsheets round it for that.
pub fn check_exponent(after: &str) -> Result<(), String> {
    match after.strip_prefix(['e', 'E']).is_some_and(|exponent| exponent.parse::<i32>().is_ok()) {
        true => Err("may have been rounded; save it with all its digits, without an exponent".into()),
        false => Ok(()),
    }
}

pub fn hint(number: &str) -> Hint {
    let places = |mark: Mark| number.rfind(mark.character());
    let mark = match (places(Mark::Point), places(Mark::Comma)) {
        (None, None) => return Hint::None,
        (Some(point), Some(comma)) if point > comma => return Hint::Is(Mark::Point),
        (Some(_), Some(_)) => return Hint::Is(Mark::Comma),
        (Some(_), None) => Mark::Point,
        (None, Some(_)) => Mark::Comma,
    };
    let parts: Vec<&str> = number.split(mark.character()).collect();
    match parts.as_slice() {
        [whole, last] if last.len() != 3 || whole.len() > 3 || whole.starts_with('0') => Hint::Is(mark),
        [_, _] => Hint::Either,
        _ => Hint::Is(mark.other()),
    }
}

/// The number × 10^`decimals`, exactly.
///
/// # Errors
/// What is wrong with it, as the end of a sentence.
pub fn base_units(number: &str, mark: Mark, decimals: usize) -> Result<u128, String> {
    let (whole, fraction) = number.split_once(mark.character()).unwrap_or((number, "0"));
    let groups: Vec<&str> = whole.split(|c| c == mark.other().character() || SPACERS.contains(&c)).collect();
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let grouped = match groups.as_slice() {
        [] | [_] => true,
        [first, rest @ ..] => {
            first.len() <= 3 && !first.starts_with('0') && rest.iter().all(|group| group.len() == 3)
        }
    };
    if !grouped || !groups.iter().all(|group| digits(group)) || !digits(fraction) {
        return Err("is not an amount".into());
    }
    match fraction.trim_end_matches('0') {
        fraction if fraction.len() <= decimals => {
            format!("{}{fraction:0<decimals$}", groups.concat()).parse().map_err(|_| "is too large".into())
        }
        _ if decimals == 0 => Err("is not a whole number".into()),
        _ => Err(format!("has more than {decimals} decimals")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_of_all_countries_are_read_exactly() {
        for (text, mark, amount) in [
            ("1234.5", Mark::Point, 1_234_500_000),
            ("1,234.50 XMS", Mark::Point, 1_234_500_000),
            ("1'234.5", Mark::Point, 1_234_500_000),
            ("1.234,50", Mark::Comma, 1_234_500_000),
            ("1 234,5", Mark::Comma, 1_234_500_000),
            ("0.000001", Mark::Point, 1),
            ("1234567", Mark::Point, 1_234_567_000_000),
            ("1.000000000", Mark::Point, 1_000_000),
        ] {
            assert_eq!(base_units(split(text).0, mark, 6), Ok(amount), "{text}");
        }
        for text in
            ["", "-5", "1.2.3", "1,23.5", "5 10", "0,500", "1234,567", "0.0000001", "five", "1e6", "."]
        {
            assert!(base_units(text, Mark::Point, 6).is_err(), "{text}");
        }
    }

    #[test]
    fn a_number_tells_its_mark_unless_it_could_be_two() {
        for (text, expected) in [
            ("1234", Hint::None),
            ("1.5", Hint::Is(Mark::Point)),
            ("1,5", Hint::Is(Mark::Comma)),
            ("1,234.5", Hint::Is(Mark::Point)),
            ("1.234,5", Hint::Is(Mark::Comma)),
            ("1.234.567", Hint::Is(Mark::Comma)),
            ("0.125", Hint::Is(Mark::Point)),
            ("1234.567", Hint::Is(Mark::Point)),
            ("1.234", Hint::Either),
            ("12,345", Hint::Either),
        ] {
            assert_eq!(hint(text), expected, "{text}");
        }
    }
}

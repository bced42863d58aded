//! Numbers as a shop's staff type them, whatever their keyboard.

use cosmwasm_std::Decimal;
use serde::Deserialize;

use super::CheckoutError;

pub const MAX_DIGITS: usize = 15;
/// The zeros of Arabic, Persian, Devanagari, Bengali, Thai and full-width digits.
const ZEROS: [u32; 6] = [0x660, 0x6f0, 0x966, 0x9e6, 0xe50, 0xff10];
const ARABIC_MARK: char = '\u{66b}';

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
pub struct Notation {
    pub decimals: usize,
    /// The customary decimal mark. None if customs differ.
    pub mark: Option<char>,
    /// Whether a total may have cents, although daily life has none. ISO 4217 keeps them for forints, for example.
    #[serde(default)]
    pub cents: bool,
}

impl Notation {
    /// Reads a positive number with either decimal mark, and writes it with a point and all its decimals.
    pub fn read(self, typed: &str) -> Result<String, CheckoutError> {
        let Self { decimals, mark, cents } = self;
        let text: String = typed.chars().map(to_ascii).collect();
        let text = text.trim();
        let invalid = || CheckoutError::Number(typed.into());
        let is_fraction = decimals >= 3;
        let (whole, part) = match two_readings(text) {
            // One reading counts only if custom and the number of decimals both point to it.
            Some((before, used, after)) if mark.is_none_or(|mark| (used == mark) != is_fraction) => {
                let fraction: String = after.chars().chain(['0']).take(decimals).collect();
                let small = joined(before, mark.unwrap_or(used), &fraction);
                return Err(CheckoutError::Ambiguous {
                    typed: typed.into(),
                    large: [before, after].concat(),
                    small,
                });
            }
            Some((before, _, after)) if is_fraction => (before.to_string(), after),
            Some((before, _, after)) => ([before, after].concat(), ""),
            None => ['.', ',', ARABIC_MARK]
                .into_iter()
                .find_map(|mark| reading(text, mark))
                .ok_or_else(invalid)?,
        };
        if whole.len() > MAX_DIGITS || whole.chars().chain(part.chars()).all(|digit| digit == '0') {
            return Err(invalid());
        }
        // Shop software writes 600.00 for yen, too.
        let part = if matches!(part, "0" | "00") { "" } else { part };
        let decimals = if cents && !part.is_empty() { 2 } else { decimals };
        if part.len() > decimals {
            return Err(CheckoutError::Decimals { typed: typed.into(), max: decimals });
        }
        Ok(joined(&format!("{:0>1}", whole.trim_start_matches('0')), '.', &format!("{part:0<decimals$}")))
    }
}

/// A plain decimal with at most the six decimals that a link can carry, and without needless zeros. None for zero.
pub fn rounded(plain: &str) -> Option<String> {
    let (whole, part) = plain.split_once('.').unwrap_or((plain, ""));
    let millionths = format!("{whole}{part:0<7.7}").parse::<u128>().ok()?.checked_add(5)? / 10;
    Decimal::from_atomics(millionths, 6).ok().filter(|value| !value.is_zero()).map(|value| value.to_string())
}

fn joined(whole: &str, mark: char, part: &str) -> String {
    if part.is_empty() { whole.into() } else { format!("{whole}{mark}{part}") }
}

fn to_ascii(character: char) -> char {
    let digit = |zero: &u32| char::from_digit(u32::from(character).checked_sub(*zero)?, 10);
    match character {
        '．' | '。' => '.',
        '，' | '、' => ',',
        '\'' | '’' | '\u{66c}' | '\u{feff}' => ' ',
        _ if character.is_whitespace() => ' ',
        _ => ZEROS.iter().find_map(digit).unwrap_or(character),
    }
}

pub fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Splits a number like 1.500, whose mark may or may not separate thousands.
fn two_readings(text: &str) -> Option<(&str, char, &str)> {
    ['.', ','].into_iter().find_map(|mark| {
        let (before, after) = text.split_once(mark)?;
        (after.len() == 3 && is_grouped(text, mark, 3)).then_some((before, mark, after))
    })
}

/// The digits before and after `mark`, if the rest is grouped like 1,234,567 or, as in India, 12,34,567.
fn reading(text: &str, mark: char) -> Option<(String, &str)> {
    let (whole, part) = text.split_once(mark).unwrap_or((text, ""));
    let styles = [('.', 3), (',', 3), (' ', 3), (',', 2)];
    let is_whole =
        is_digits(whole) || styles.into_iter().any(|(separator, size)| is_grouped(whole, separator, size));
    (is_whole && is_digits(part)).then(|| (whole.chars().filter(char::is_ascii_digit).collect(), part))
}

fn is_grouped(whole: &str, separator: char, size: usize) -> bool {
    let groups: Vec<&str> = whole.split(separator).collect();
    let [first, middle @ .., last] = groups.as_slice() else { return false };
    groups.iter().all(|group| is_digits(group))
        && (1..=size).contains(&first.len())
        && !first.starts_with('0')
        && middle.iter().all(|group| group.len() == size)
        && last.len() == 3
}

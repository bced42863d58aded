//! Classifies individual cells.

use cosmrs::AccountId;

use crate::io::text::quoted;

/// Shorter than any address, even a mistyped one, and longer than the words of a title.
const ADDRESS_LIKE: usize = 30;
/// Names of a column of addresses.
pub const ADDRESS_WORDS: &str =
    "address addresses addr account accounts wallet wallets recipient recipients receiver";

/// Removes the white space and the invisible characters that pasting leaves around a value.
pub fn trimmed(cell: &str) -> &str {
    cell.trim_matches(|c: char| c.is_whitespace() || matches!(c, '\u{200b}'..='\u{200f}' | '\u{feff}'))
}

/// Whether this may be meant as an address, of any chain.
pub fn resembles_address(cell: &str) -> bool {
    cell.len() >= ADDRESS_LIKE && cell.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// Whether this may be meant as a number, like `5 XMS`, `-5` or `$5`.
pub fn resembles_number(cell: &str) -> bool {
    cell.chars().find(|c| c.is_alphanumeric()).is_some_and(char::is_numeric) && !resembles_address(cell)
}

pub fn has_prefix(cell: &str, prefix: &str) -> bool {
    let parts = cell.split_at_checked(prefix.len());
    parts.is_some_and(|(start, rest)| start.eq_ignore_ascii_case(prefix) && rest.starts_with('1'))
}

/// A valid address, in lower case.
pub fn address(cell: &str, prefix: &str) -> Result<String, String> {
    if cell.is_empty() {
        return Err("the address is missing".into());
    }
    if !has_prefix(cell, prefix) {
        return Err(format!("{} is not an address that starts with {prefix}1", quoted(cell)));
    }
    if !cell.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(format!(
            "{} contains more than an address; use one separator throughout: commas, semicolons or tabs",
            quoted(cell)
        ));
    }
    let address = cell.to_ascii_lowercase();
    match address.parse::<AccountId>() {
        Ok(id) if id.prefix() == prefix => Ok(address),
        _ => Err(format!("{} is not a valid address: a character is wrong or missing", quoted(cell))),
    }
}

/// Latin-1's signs, the baht, and Unicode's block of currency symbols.
pub fn is_currency_sign(c: char) -> bool {
    matches!(c, '$' | '¢'..='¥' | '฿' | '\u{20a0}'..='\u{20cf}')
}

/// The words of a name. `amountUsd` has two, `uXMS` and `R$` have one, and `%` is a word.
pub fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut lower = 0usize;
    for c in name.chars() {
        match c {
            '%' | '#' => spaced.extend([' ', c, ' ']),
            'µ' | 'μ' => spaced.push('u'),
            c if (c.is_uppercase() || is_currency_sign(c)) && lower > 1 => spaced.extend([' ', c]),
            c if c.is_alphanumeric() || is_currency_sign(c) => spaced.push(c),
            _ => spaced.push(' '),
        }
        lower = if c.is_lowercase() { lower.saturating_add(1) } else { 0 };
    }
    spaced.split_whitespace().map(String::from).collect()
}

/// Whether `word` is in a vocabulary, whose words are separated by spaces.
pub fn is_in(word: &str, vocabulary: &str) -> bool {
    vocabulary.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

/// Whether any word of a name is in a vocabulary.
pub fn mentions(name: &str, vocabulary: &str) -> bool {
    words(name).iter().any(|word| is_in(word, vocabulary))
}

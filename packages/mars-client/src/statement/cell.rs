//! CSV cells that are safe to print, and to open in a spreadsheet.

/// Excel shows a longer number with an exponent.
const MAX_DIGITS: usize = 11;
const MONTHS: &str = "january february march april may june july august september october november december";
/// The other words that can be part of a number, a date or a time.
const NOTATION: &str = "e t z a p am pm 年 月 日";

/// Text that a spreadsheet would run as a formula gets an apostrophe in front.
pub fn cell(text: &str) -> String {
    // A spreadsheet that expects semicolons starts a cell after each.
    let text = escape_controls(text).split(';').map(inert).collect::<Vec<_>>().join(";");
    if text.contains(['"', ',', ';']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
}

fn inert(text: &str) -> String {
    let start = text.trim_start_matches(|c: char| c.is_whitespace() || matches!(c, '"' | '\u{feff}'));
    if start.starts_with(|c| "=+-@＝＋－＠".contains(c)) { format!("'{text}") } else { text.into() }
}

/// Writes characters that control a terminal or reorder a line in JSON's notation, like `\u001b`.
pub fn escape_controls(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}') {
            escaped += &format!("\\u{:04x}", u32::from(c));
        } else {
            escaped.push(c);
        }
    }
    escaped
}

/// Puts an apostrophe before an id that a spreadsheet would change, as from `00123` to 123.
pub fn as_text(id: &str) -> String {
    if would_change(&id.to_lowercase()) { format!("'{id}") } else { id.into() }
}

fn would_change(id: &str) -> bool {
    if id.bytes().all(|byte| byte.is_ascii_digit()) {
        return id.starts_with('0') || id.len() > MAX_DIGITS;
    }
    let mut words = id.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    let is_value = id.contains(char::is_numeric) && words.all(is_notation);
    is_value || id.starts_with('\'') || matches!(id.trim(), "true" | "false")
}

fn is_notation(word: &str) -> bool {
    NOTATION.split(' ').any(|each| each == word)
        || (word.len() >= 3 && MONTHS.split(' ').any(|month| month.starts_with(word)))
}

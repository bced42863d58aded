//! Shows text that somebody else wrote, so that it cannot pose as ours.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
pub use mars_client::io::text::escaped as quoted;

/// Max width of a line of [`indented`], in columns.
const WIDTH: usize = 76;

/// A message as it was written: JSON as it is, other text in quotes, and other bytes in base64.
pub fn raw(message: &[u8]) -> String {
    let Ok(text) = std::str::from_utf8(message) else {
        return format!("base64 {}", BASE64_STANDARD.encode(message));
    };
    let is_plain = text.chars().all(|character| matches!(character, ' '..='~')) && !text.contains("  ");
    let is_object = text.starts_with('{')
        && text.ends_with('}')
        && serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok();
    if is_plain && is_object { text.into() } else { quoted(text) }
}

/// Prose on one line, for a cell of a table.
pub fn one_line(text: &str) -> String {
    let words = text.split(|character: char| character.is_whitespace() || matches!(character, '─'..='╿'));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Prose with `>` before every line. Long lines are broken here, because a terminal would not repeat the mark.
pub fn block_quote(text: &str) -> String {
    let text = mars_format::escape::escape_control(text.trim()).replace('\t', " ");
    indented(&text, "> ")
}

/// Wraps prose, with `prefix` before every line.
pub fn indented(text: &str, prefix: &str) -> String {
    textwrap::fill(text, textwrap::Options::new(WIDTH).initial_indent(prefix).subsequent_indent(prefix))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quoted_text_cannot_leave_its_quotes_or_its_line() {
        assert_eq!(quoted("Café 茶's"), "\"Café 茶's\"");
        assert_eq!(quoted("a\", b\n2. c”  \u{202e}"), r#""a\", b\n2. c\u{201d} \u{20}\u{202e}""#);
    }

    #[test]
    fn every_line_of_prose_is_marked() {
        let shown = block_quote(&format!("a\nmessages{}1. nothing\n{}", " ".repeat(200), "x".repeat(200)));
        assert!(shown.lines().all(|line| line.starts_with('>') && line.len() <= WIDTH), "{shown}");
        assert_eq!(one_line("a │\n│ state ┆ vetoed"), "a state vetoed");
    }
}

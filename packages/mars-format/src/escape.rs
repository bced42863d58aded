//! Makes other people's text safe to show in a terminal.

/// Escapes control characters and text direction marks. Proposals and labels of contracts are written by
/// others and must not be able to manipulate the terminal.
pub fn escape_control(text: &str) -> String {
    escape(text, |c| c.escape_unicode().to_string())
}

/// Escapes the same characters in serialized JSON, whose value does not change by that.
pub fn escape_json(json: &str) -> String {
    escape(json, |c| format!("\\u{:04x}", u32::from(c)))
}

fn escape(text: &str, notation: fn(char) -> String) -> String {
    // Direction marks, and the separators of lines and paragraphs.
    let moves_text = |c: char| matches!(c, '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '\n' | '\t' => escaped.push(c),
            c if c.is_control() || moves_text(c) => escaped.push_str(&notation(c)),
            c => escaped.push(c),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_escaped() {
        assert_eq!(escape_control("a µ\tb\nc │"), "a µ\tb\nc │");
        assert_eq!(
            escape_control("\u{1b}[2Ja\rb\u{9b}1A\u{7f}\u{202e}x"),
            "\\u{1b}[2Ja\\u{d}b\\u{9b}1A\\u{7f}\\u{202e}x"
        );
    }
}

//! Shop names, which are chosen freely and could impersonate another shop.

use unicode_normalization::char::is_combining_mark;
use unicode_normalization::{UnicodeNormalization, is_nfc};
use unicode_security::{GeneralSecurityProfile, MixedScript, skeleton};

/// The form to store, so that a name is the same however its accents were typed.
pub fn normalized(name: &str) -> String {
    name.nfc().collect()
}

/// The name in quotes, followed by a warning if it could be mistaken for another. Put it last in its line, after a
/// word of ours: right-to-left text takes the numbers that follow it along.
pub fn shown(name: &str) -> String {
    let mut quoted = String::new();
    for c in name.chars() {
        match c {
            '\'' => quoted.push(c),
            c if is_combining_mark(c) && !quoted.is_empty() => quoted.push(c),
            c if imitates_delimiter(c) => quoted.extend(c.escape_default()),
            c => quoted.extend(c.escape_debug()),
        }
    }
    match suspicion(name) {
        Some(reason) => format!("\"{quoted}\"\nwarning: this name {reason}: \"{}\"", name.escape_default()),
        None => format!("\"{quoted}\""),
    }
}

/// Whether a character looks like our closing quote or the border of a table.
fn imitates_delimiter(c: char) -> bool {
    ('\u{2500}'..='\u{259f}').contains(&c) || skeleton(&c.to_string()).eq(skeleton("\""))
}

/// Why a name may not be what it seems, by the rules of Unicode Technical Standard 39.
fn suspicion(name: &str) -> Option<&'static str> {
    let looks_like_ascii = |text: &str| skeleton(&text.nfkc().collect::<String>()).all(|c| c.is_ascii());
    let is_unusual = |c: char| !c.is_ascii() && !c.identifier_allowed();
    if name.is_ascii() {
        None
    } else if !name.is_single_script() {
        Some("mixes scripts")
    } else if looks_like_ascii(name) {
        Some("only looks like ASCII")
    } else if !is_nfc(name) || name.chars().any(is_unusual) {
        Some("has unusual characters")
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ordinary_names_are_only_quoted() {
        for name in
            ["Joe's Bar & Co.", "Café 24", "Пекарня", "東京ラーメン", "مقهى 7", "किताब घर", "Phở Hà Nội"]
        {
            assert_eq!(shown(name), format!("\"{name}\""));
        }
        assert_eq!(normalized("Cafe\u{301}"), "Caf\u{e9}");
    }

    #[test]
    fn imitations_are_spelled_out() {
        for (name, warning) in [
            ("M\u{430}rs", r#"mixes scripts: "M\u{430}rs""#),
            ("\u{421}\u{43e}\u{43e}\u{440}", "only looks like ASCII"),
            ("\u{ff2d}ars", "only looks like ASCII"),
            ("Cafe\u{301}", r#"unusual characters: "Cafe\u{301}""#),
            ("C\u{251}fé", "unusual characters"),
        ] {
            assert!(shown(name).contains(warning), "{}", shown(name));
        }
    }

    #[test]
    fn a_name_cannot_leave_its_quotes() {
        let text = shown("a\"\u{201d}│\n\u{202e}");
        assert_eq!(text.lines().next(), Some(r#""a\"\u{201d}\u{2502}\n\u{202e}""#));
    }
}

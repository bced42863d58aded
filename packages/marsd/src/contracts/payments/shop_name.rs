//! Shop names, which are chosen freely and could impersonate another shop.

use unicode_normalization::char::is_combining_mark;
use unicode_normalization::{UnicodeNormalization, is_nfc};
use unicode_security::{GeneralSecurityProfile, MixedScript, skeleton};

use crate::context::Context;

/// The form to store, so that a name is the same however its accents were typed.
pub fn normalized(name: &str) -> String {
    name.nfc().collect()
}

/// The name in quotes. Warns if it could be mistaken for another. Put it last in its line, after a word of ours:
/// right-to-left text takes the numbers that follow it along.
pub fn shown(context: &Context, name: &str) -> String {
    warning(name).into_iter().for_each(|warning| context.warn(warning));
    quoted(name)
}

fn warning(name: &str) -> Option<String> {
    suspicion(name).map(|reason| format!("the name of this shop {reason}: \"{}\"", name.escape_default()))
}

/// A shop's text in quotes that it cannot leave.
pub fn quoted(text: &str) -> String {
    let mut quoted = String::new();
    for c in text.chars() {
        match c {
            '\'' => quoted.push(c),
            c if is_combining_mark(c) && !quoted.is_empty() => quoted.push(c),
            c if imitates_delimiter(c) => quoted.extend(c.escape_default()),
            c => quoted.extend(c.escape_debug()),
        }
    }
    format!("\"{quoted}\"")
}

/// Whether a character looks like our closing quote or the border of a table.
fn imitates_delimiter(c: char) -> bool {
    ('\u{2500}'..='\u{259f}').contains(&c) || skeleton(&c.to_string()).eq(skeleton("\""))
}

/// Whether Unicode recommends a character for identifiers. It does so for some that pass for ASCII: the dotless i,
/// click and phonetic letters, dashes and apostrophes.
fn is_usual(c: char) -> bool {
    let is_twin = matches!(c, 'ı' | '\u{1c0}'..='\u{1c3}' | '\u{250}'..='\u{2ff}' | '\u{2010}'..='\u{201b}' | '\u{a720}'..='\u{a7ff}' | '\u{ab30}'..='\u{ab6f}');
    c.is_ascii() || (c.identifier_allowed() && !is_twin)
}

/// Whether a character fails to tell a name from one in ASCII.
fn is_like_ascii(c: char) -> bool {
    let is_punctuation = is_usual(c) && !c.is_alphanumeric() && !is_combining_mark(c);
    // Unicode's list of confusable characters lacks these Cyrillic and Greek letters.
    is_punctuation || "пьκχ".contains(c) || skeleton(&c.nfkc().collect::<String>()).all(|c| c.is_ascii())
}

/// Why a name may not be what it seems, by the rules of Unicode Technical Standard 39.
fn suspicion(name: &str) -> Option<&'static str> {
    if name.is_ascii() {
        None
    } else if !name.is_single_script() {
        Some("mixes scripts")
    } else if name.chars().all(is_like_ascii) {
        Some("only looks like ASCII")
    } else if !is_nfc(name) || !name.chars().all(is_usual) {
        Some("has unusual characters")
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accents_are_composed() {
        assert_eq!(normalized("Cafe\u{301}"), "Caf\u{e9}");
    }

    #[test]
    fn shared_vectors() {
        let vectors = include_str!("../../../../../tests/vectors/shop-names.json");
        let vectors: std::collections::BTreeMap<String, Vec<String>> = serde_json::from_str(vectors).unwrap();
        for name in &vectors["ordinary"] {
            assert_eq!((quoted(name), warning(name)), (format!("\"{name}\""), None));
        }
        for name in &vectors["suspicious"] {
            assert!(suspicion(name).is_some(), "{name}");
        }
    }

    /// Browsers do not have Unicode's security data.
    #[test]
    fn the_web_app_has_the_same_character_classes() {
        let usual: Vec<char> = ('\u{80}'..=char::MAX).filter(|c| is_usual(*c)).collect();
        let ranges = |class: fn(char) -> bool| {
            let points: Vec<u32> = usual.iter().copied().filter(|c| class(*c)).map(u32::from).collect();
            let ranges = points.chunk_by(|a, b| a + 1 == *b).map(|run| match run {
                [first, .., last] => format!("{first:x}-{last:x}"),
                _ => format!("{:x}", run[0]),
            });
            ranges.collect::<Vec<_>>().join(" ")
        };
        let classes = serde_json::json!({"like_ascii": ranges(is_like_ascii), "usual": ranges(is_usual)});
        let classes = format!("{classes:#}\n");
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../mars-types/meanings/characters.json");
        if std::env::var_os("UPDATE_SNAPSHOTS").is_some() {
            std::fs::write(file, &classes).unwrap();
        }
        assert!(std::fs::read_to_string(file).unwrap() == classes, "run this test with UPDATE_SNAPSHOTS=1");
    }

    #[test]
    fn imitations_are_spelled_out() {
        for (name, reason) in [
            ("M\u{430}rs", r#"mixes scripts: "M\u{430}rs""#),
            ("\u{421}\u{43e}\u{43e}\u{440}", "only looks like ASCII"),
            ("\u{ff2d}ars", "only looks like ASCII"),
            ("Cafe\u{301}", r#"unusual characters: "Cafe\u{301}""#),
            ("C\u{251}fé", "unusual characters"),
        ] {
            assert!(warning(name).unwrap().contains(reason), "{name}");
        }
    }

    #[test]
    fn a_name_cannot_leave_its_quotes() {
        let text = quoted("a\"\u{201d}│\n\u{202e}");
        assert_eq!(text.lines().next(), Some(r#""a\"\u{201d}\u{2502}\n\u{202e}""#));
    }
}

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
    let quoted = quoted(name);
    match suspicion(name) {
        Some(reason) => format!("{quoted}\nwarning: this name {reason}: \"{}\"", name.escape_default()),
        None => quoted,
    }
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
pub fn is_usual(c: char) -> bool {
    let is_twin = matches!(c, 'ı' | '\u{1c0}'..='\u{1c3}' | '\u{250}'..='\u{2ff}' | '\u{2010}'..='\u{201b}' | '\u{a720}'..='\u{a7ff}' | '\u{ab30}'..='\u{ab6f}');
    c.is_ascii() || (c.identifier_allowed() && !is_twin)
}

/// Whether a character fails to tell a name from one in ASCII.
pub fn is_like_ascii(c: char) -> bool {
    let is_punctuation = is_usual(c) && !c.is_alphanumeric() && !is_combining_mark(c);
    // Unicode's list of confusable characters lacks these Cyrillic and Greek letters.
    is_punctuation || "пьκχ".contains(c) || skeleton(&c.nfkc().collect::<String>()).all(|c| c.is_ascii())
}

/// Why a name may not be what it seems, by the rules of Unicode Technical Standard 39.
pub fn suspicion(name: &str) -> Option<&'static str> {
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

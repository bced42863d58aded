//! Alerts for the operator. A check returns an [`Alert`] in every round in which it finds the condition, and
//! [`Incidents`] decides which notices the operator gets.

mod growth;
mod incidents;
mod kind;
pub mod program;

use std::fmt::Display;

use cosmwasm_std::Uint256;
use mars_client::io::text;

pub use self::incidents::{Incidents, Notice};
pub use self::kind::{AlertKind, Severity};

/// PagerDuty rejects a summary of over 1,024 characters. No text has more characters or UTF-16 units than bytes.
const MAX_TEXT_BYTES: usize = 1_000;
const ELLIPSIS: &str = "...";

/// The amount that is missing, by the number of the node that reports it.
pub type Sizes = std::collections::BTreeMap<usize, Uint256>;

/// Something that the operator should look at. `kind` and `about` identify it, so figures belong in `text`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alert {
    pub kind: AlertKind,
    pub about: String,
    pub text: String,
    pub severity: Severity,
    hidden_by: Vec<String>,
    not_hiding: Vec<String>,
    sizes: Sizes,
    has_news: bool,
    is_silent: bool,
}

impl Alert {
    pub fn new(kind: AlertKind, about: impl Into<String>, text: impl Into<String>) -> Self {
        let [about, text] = [about.into(), text.into()].map(|text| plain(&text));
        Self {
            kind,
            about,
            text,
            severity: kind.rules().severity,
            hidden_by: vec![],
            not_hiding: vec![],
            sizes: Sizes::new(),
            has_news: false,
            is_silent: false,
        }
    }

    /// For a case that is worse than the others of its kind.
    pub fn critical(self) -> Self {
        Self { severity: Severity::Critical, ..self }
    }

    /// Repeats an open alert at once, because its text says something that cannot wait.
    pub fn with_news(self) -> Self {
        Self { has_news: true, ..self }
    }

    /// Repeats an open alert at once if one of these has doubled since the last notice. So a small loss cannot hide a
    /// large one, and one node's false alarm cannot hide what another finds.
    pub fn sized(self, sizes: Sizes) -> Self {
        Self { sizes, ..self }
    }

    /// For a failure that is not worth a notice yet. It only keeps the alerts that it hides open.
    pub fn silent(self) -> Self {
        Self { is_silent: true, ..self }
    }

    /// Names another alert, during which the check cannot tell whether this one has ended.
    pub fn hidden_by(mut self, kind: AlertKind, about: impl Display) -> Self {
        self.hidden_by.push(format!("{kind}/{about}"));
        self
    }

    /// Like [`Alert::hidden_by`], for every alert of a kind.
    pub fn hidden_by_any(mut self, kind: AlertKind) -> Self {
        self.hidden_by.push(kind.to_string());
        self
    }

    /// For a check that ran in part: the alerts about these subjects can end meanwhile.
    pub fn not_hiding(self, subjects: impl IntoIterator<Item = String>) -> Self {
        Self { not_hiding: subjects.into_iter().collect(), ..self }
    }

    fn is_named(&self, name: &str) -> bool {
        name == self.kind.name() || name.split_once('/') == Some((self.kind.name(), &self.about))
    }
}

/// Errors of nodes and contracts must not forge a line of the log, or markup like Slack's `<!channel>`.
fn plain(text: &str) -> String {
    escape(&text.replace(char::is_control, " "), |this, next| this == '<' && !matches!(next, ' ' | '='))
}

/// Shortens a text for a pager, without splitting a character or an escape.
fn abridged(text: String) -> String {
    if text.len() <= MAX_TEXT_BYTES {
        return text;
    }
    let mut kept = String::new();
    let mut rest = text.chars().peekable();
    while let Some(first) = rest.next() {
        let mut unit = String::from(first);
        unit.extend(rest.next_if(|_| first == '\\'));
        if unit == r"\u" {
            unit.extend(std::iter::from_fn(|| rest.next_if(|next| *next == '{' || next.is_ascii_hexdigit())));
            unit.extend(rest.next_if_eq(&'}'));
        }
        if kept.len() + unit.len() + ELLIPSIS.len() > MAX_TEXT_BYTES {
            break;
        }
        kept.push_str(&unit);
    }
    kept + ELLIPSIS
}

/// Untrusted text in quotes, without anything that a chat would turn into a mention, a link or formatting.
pub fn quoted(text: &str) -> String {
    escape(&text::escaped(text), |this, next| match this {
        '<' | '>' | '@' | '[' | '*' | '_' | '~' | '`' => true,
        '.' => next.is_alphabetic(),
        ':' => next == '/',
        _ => false,
    })
}

/// `is_markup` gets each character and the one after it.
fn escape(text: &str, is_markup: impl Fn(char, char) -> bool) -> String {
    let mut escaped = String::new();
    for (this, next) in text.chars().zip(text.chars().skip(1).chain([' '])) {
        if is_markup(this, next) {
            escaped.extend(this.escape_unicode());
        } else {
            escaped.push(this);
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_neither_mentions_nor_links() {
        for (title, shown) in [
            ("Upgrade to 0.18: fees. Vote!", r#""Upgrade to 0.18: fees. Vote!""#),
            ("<!channel> @here", r#""\u{3c}!channel\u{3e} \u{40}here""#),
            ("<https://a.test|Exit>", r#""\u{3c}https\u{3a}//a\u{2e}test|Exit\u{3e}""#),
            ("[Exit](a.test)", r#""\u{5b}Exit](a\u{2e}test)""#),
        ] {
            assert_eq!(quoted(title), shown);
        }
    }

    #[test]
    fn an_error_keeps_its_comparisons_but_no_markup() {
        assert_eq!(Alert::new(AlertKind::Job, "", "1 <= 2 < 3\n<!here>").text, r"1 <= 2 < 3 \u{3c}!here>");
    }

    #[test]
    fn a_long_text_is_cut_between_characters_and_escapes() {
        assert_eq!(abridged("x".repeat(1_000)), "x".repeat(1_000));
        for unit in ["x", "火", "🚀", r"\u{5f}", r"\u{1f680}", r"\\", r#"\""#] {
            for lead in (0..10).map(|length| "-".repeat(length)) {
                let kept = unit.repeat((997 - lead.len()) / unit.len());
                assert_eq!(abridged(format!("{lead}{}", unit.repeat(1_001))), format!("{lead}{kept}..."));
            }
        }
    }
}

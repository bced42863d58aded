//! The one printer of all that a command says beside its result. A notice appears in every style.

use std::collections::VecDeque;
use std::fmt::Display;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

use mars_client::plan::Level;
use serde_json::json;

use super::{Style, say, say_json};

/// Bounds the memory of commands that keep running and never ask.
const MAX_WITHHELD: usize = 1_000;

pub struct Printer {
    /// None prints nothing.
    style: Option<Style>,
    /// What `--quiet` or JSON output has suppressed. It is shown if the user is asked to confirm.
    withheld: Mutex<VecDeque<String>>,
    skipped: AtomicUsize,
}

impl Printer {
    pub fn new(style: Option<Style>) -> Self {
        Self { style, withheld: Mutex::default(), skipped: AtomicUsize::new(0) }
    }

    /// Prints to standard error. With JSON output, a notice is a line of JSON, and a detail is left out.
    pub fn print(&self, level: Level, text: impl Display) {
        let label = match level {
            Level::Detail => return self.print_if(self.style == Some(Style::Text), text),
            Level::Note => "note",
            Level::Warning | Level::Skipped => "warning",
        };
        self.skipped.fetch_add(usize::from(level == Level::Skipped), Ordering::Relaxed);
        match self.style {
            Some(Style::Text | Style::Brief) => say(format_args!("{label}: {text}")),
            Some(Style::Json) => say_json(&json!({label: text.to_string()})),
            None => {}
        }
    }

    /// Prints a detail whose text includes these warnings. Where it is left out, they appear alone.
    pub fn explain(&self, text: impl Display, warnings: &[String]) {
        self.print(Level::Detail, text);
        if self.style != Some(Style::Text) {
            warnings.iter().for_each(|warning| self.print(Level::Warning, warning));
        }
    }

    /// Prints what a confirmation is about, even with `--quiet`.
    pub fn before_asking(&self, text: impl Display) {
        self.print_if(matches!(self.style, Some(Style::Text | Style::Brief)), text);
    }

    /// Prints all that text output would have.
    pub fn release(&self) {
        self.withheld.lock().unwrap_or_else(PoisonError::into_inner).drain(..).for_each(say);
    }

    /// How many parts of its job the command has skipped since the last call.
    pub fn take_skipped(&self) -> usize {
        self.skipped.swap(0, Ordering::Relaxed)
    }

    fn print_if(&self, is_shown: bool, text: impl Display) {
        if is_shown {
            return say(text);
        }
        let mut withheld = self.withheld.lock().unwrap_or_else(PoisonError::into_inner);
        if withheld.len() == MAX_WITHHELD {
            withheld.pop_front();
        }
        withheld.push_back(text.to_string());
    }
}

/// Appends warnings to the text of a result whose JSON lists them too.
pub fn with_warnings(text: String, warnings: &[String]) -> String {
    warnings.iter().fold(text, |text, warning| text + "\nwarning: " + warning)
}

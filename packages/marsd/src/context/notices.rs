//! Hands notices to the printer, and turns a declined action into a failure.

use std::fmt::Display;

use mars_client::plan::{Declined, Level, Notice, Planned};
use mars_format::declined::explain;
use mars_format::notice;

use super::Context;
use crate::failure::Failure;

impl Context {
    pub fn notify(&self, notices: &[Notice]) {
        notices.iter().for_each(|it| self.printer.print(it.level(), notice::text(self, it)));
    }

    /// A warning that only the command line has.
    pub fn warn(&self, text: impl Display) {
        self.printer.print(Level::Warning, text);
    }

    /// Like [`Context::warn`], for advice that does not judge the command's subject.
    pub fn note(&self, text: impl Display) {
        self.printer.print(Level::Note, text);
    }

    /// Prints a detail for people, unless `--quiet` or JSON output is set.
    pub fn say(&self, text: impl Display) {
        self.printer.print(Level::Detail, text);
    }

    /// The result of a quote, whose plan has no messages.
    pub fn quoted<T>(&self, planned: Planned<T>) -> Result<T, Failure> {
        let plan = planned.map_err(|declined| self.declined(declined))?;
        self.notify(&plan.notices);
        Ok(plan.expected)
    }

    /// Prints what a declined action had found, and puts its reason into words.
    pub fn declined(&self, declined: impl Into<Declined>) -> Failure {
        let Declined { reason, notices, .. } = declined.into();
        self.notify(&notices);
        explain(self, &self.subject, *reason).into()
    }
}

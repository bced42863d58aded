//! Puts the old and the new values of settings side by side.

use std::collections::BTreeMap;

use serde_json::Value;

use super::settings::{Replaced, at};
use super::values::NONE;

/// Stands for an old value that cannot be read.
pub const UNKNOWN: &str = "unknown";

/// A field of a message, formatted.
#[derive(Debug)]
pub struct Change {
    pub path: String,
    /// Absent unless the field is compared.
    pub old: Option<String>,
    pub new: String,
}

impl Change {
    pub fn is_unchanged(&self) -> bool {
        self.old.as_ref() == Some(&self.new)
    }

    pub fn values(&self) -> String {
        self.old.as_ref().map_or_else(|| self.new.clone(), |old| format!("{old} → {}", self.new))
    }
}

/// Lists fields as `name: old → new`, without the `prefix` of their paths. Those that stay come last.
pub fn listed(changes: &[Change], prefix: &str) -> String {
    let text = |change: &Change| {
        let name = change.path.strip_prefix(prefix).unwrap_or(&change.path).trim_start_matches('.');
        match change.old.is_none() || change.is_unchanged() {
            true => format!("{name} {}", change.new).trim_start().to_string(),
            false => format!("{name}: {}", change.values()),
        }
    };
    let same: Vec<String> = changes.iter().filter(|change| change.is_unchanged()).map(text).collect();
    let same = (!same.is_empty()).then(|| format!("unchanged: {}", same.join(", ")));
    changes
        .iter()
        .filter(|change| !change.is_unchanged())
        .map(text)
        .chain(same)
        .collect::<Vec<_>>()
        .join(", ")
}

/// All fields of a call, and then those of the old settings that it drops. `leaves` formats a call.
pub fn in_call(
    call: &Value,
    replaced: &Replaced,
    leaves: impl Fn(&Value) -> Vec<(String, String)>,
) -> Vec<Change> {
    let is_in = |path: &str, settings: &[String]| settings.iter().any(|setting| is_within(path, setting));
    let existed = |path: &str| !at(&replaced.before, path).is_null();
    let old = leaves(&replaced.before).into_iter();
    let mut old: BTreeMap<_, _> =
        old.filter(|(path, _)| is_in(path, &replaced.known) && existed(path)).collect();
    let compare = |(path, new): (String, String)| {
        let old = match is_in(&path, &replaced.known) {
            true if existed(&path) => old.remove(&path),
            true => Some(NONE.into()),
            false => is_in(&path, &replaced.unknown).then(|| UNKNOWN.into()),
        };
        Change { path, old, new }
    };
    let mut changes: Vec<Change> = leaves(call).into_iter().map(compare).collect();
    let dropped = old.into_iter().filter(|(path, _)| at(call, path).is_null());
    changes.extend(dropped.map(|(path, old)| Change { path, old: Some(old), new: NONE.into() }));
    changes
}

fn is_within(path: &str, parent: &str) -> bool {
    path.strip_prefix(parent).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

//! Puts the old and the new values of settings side by side.

use std::collections::{BTreeMap, BTreeSet};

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
        let Some(old) = &self.old else { return self.new.clone() };
        gains_and_losses(old, &self.new).unwrap_or_else(|| format!("{old} → {}", self.new))
    }
}

/// The entries of a formatted list of addresses or names. In other lists, such as amounts or keys, position matters.
fn members(list: &str) -> Option<Vec<&str>> {
    let is_name = |entry: &&str| {
        entry.starts_with(|c: char| c.is_ascii_lowercase())
            && !entry.contains([' ', '"'])
            && !entry.chars().all(|c| c.is_ascii_hexdigit())
    };
    let entries: Vec<&str> = list.strip_prefix('[')?.strip_suffix(']')?.split(", ").collect();
    let is_set = BTreeSet::from_iter(&entries).len() == entries.len();
    (is_set && entries.iter().all(is_name)).then_some(entries)
}

/// None unless some members stay and others change.
fn gains_and_losses(old: &str, new: &str) -> Option<String> {
    let (old, new) = (members(old)?, members(new)?);
    let (kept, gained): (Vec<&str>, _) = new.iter().partition(|member| old.contains(member));
    let (stayed, lost): (Vec<&str>, _) = old.iter().partition(|member| new.contains(member));
    // One that has moved may have been removed and added again with another role.
    if stayed != kept {
        return None;
    }
    let changed = [("gains", gained), ("loses", lost)].into_iter().filter(|(_, members)| !members.is_empty());
    let parts: Vec<String> =
        changed.map(|(verb, members)| format!("{verb} [{}]", members.join(", "))).collect();
    (!kept.is_empty() && !parts.is_empty()).then(|| format!("{} and keeps {}", parts.join(", "), kept.len()))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_list_of_members_shows_gains_and_losses() {
        let shown = |old: &str, new: &str| {
            Change { path: String::new(), old: Some(old.into()), new: new.into() }.values()
        };
        assert_eq!(
            shown("[swap, usdm, xms]", "[swap, oracle, xms]"),
            "gains [oracle], loses [usdm] and keeps 2"
        );
        assert_eq!(shown("[swap, usdm]", "[swap]"), "loses [usdm] and keeps 1");
        for (old, new) in [
            ("[swap, usdm]", "[usdm, swap]"),
            ("[swap, usdm, xms]", "[xms, swap]"),
            ("[swap]", "[usdm]"),
            ("[swap]", "[swap, swap, usdm]"),
            ("[80 %, 70 %]", "[80 %, 60 %]"),
            ("[ab01, cd02]", "[ab01, ef03]"),
            ("[swap]", r#"[swap, "x, swap, y"]"#),
        ] {
            assert_eq!(shown(old, new), format!("{old} → {new}"));
        }
    }
}

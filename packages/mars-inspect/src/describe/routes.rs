//! Proposed terms of a Hyperlane route, compared with those in force and those of other proposals.

use std::cmp::Ordering;

use mars_client::Mars;
use mars_client::interchain::hyperlane::address;
use mars_client::network::names::HYPERLANE;
use mars_types::hyperlane::RouteTerms;
use serde_json::json;

use super::values::leaves;

/// Revisions never fall, so a much larger step could use them up and freeze the route's validators.
const MAX_REVISION_STEP: u32 = 1_000;

/// The name and the formatted value of every term. Addresses are written as on the other chain, unless their length
/// is wrong.
pub(super) fn values(mars: &Mars, terms: &RouteTerms) -> Vec<(String, String)> {
    let named = |(path, text): (String, String)| {
        let name = path.trim_start_matches("set_route.");
        let text = match name {
            "router" if terms.router.len() == 32 => address::show(&terms.router),
            "tree" if terms.tree.len() == 32 => address::show(&terms.tree),
            "validators" if terms.validators.iter().all(|validator| validator.len() == 20) => {
                let shown: Vec<String> = terms.validators.iter().map(|each| address::show(each)).collect();
                format!("[{}]", shown.join(", "))
            }
            _ => text,
        };
        (name.into(), text)
    };
    leaves(mars, HYPERLANE, &json!({"set_route": terms})).into_iter().map(named).collect()
}

/// What voters must know before `new` replaces `old`, or opens a route.
pub(super) fn warnings(old: Option<&RouteTerms>, new: &RouteTerms) -> Vec<String> {
    let (revision, in_force) = (new.revision, old.map_or(0, |old| old.revision));
    let mut warnings = Vec::new();
    if revision.saturating_sub(in_force) > MAX_REVISION_STEP {
        warnings.push(format!(
            "the revision jumps to {revision}; once it is {}, the validators can no longer be changed",
            u32::MAX
        ));
    }
    if !new.out.is_zero() && old.is_none_or(|old| old.out.is_zero()) {
        warnings.push("this allows transfers, and the first one makes the router permanent".into());
    }
    let Some(old) = old else { return warnings };
    let min = new.min_revision(old);
    if u64::from(revision) < min {
        warnings.push(format!(
            "revision {revision} is stale: these terms need at least {min}, so this message will fail"
        ));
    } else if revision > in_force && min == u64::from(in_force) {
        warnings.push(
            "the revision rises without new validators, so this can undo or block their replacement".into(),
        );
    }
    if new.router != old.router {
        warnings.push("the router changes, which fails once the route has been used".into());
    }
    if new.validators != old.validators || new.threshold != old.threshold {
        warnings.push("the quorum of validators changes: the new one can take the escrow, and waiting returns need its signatures".into());
    }
    if new.tree != old.tree {
        warnings.push("the tree changes, which strands the returns that are waiting".into());
    }
    warnings
}

/// The warning for `ours` if another open proposal sets the same route.
pub(super) fn conflict(ours: &RouteTerms, theirs: &RouteTerms, proposal: u64) -> Option<String> {
    let outcome = match theirs.revision.cmp(&ours.revision) {
        Ordering::Less => "it fails if this one is executed first",
        Ordering::Equal if ours.min_revision(theirs) == u64::from(ours.revision) => {
            "the last to be executed prevails"
        }
        Ordering::Equal => "only the first to be executed succeeds",
        Ordering::Greater => "if it is executed, its terms prevail",
    };
    (ours.domain == theirs.domain).then(|| {
        format!(
            "proposal {proposal} is open too, and sets this route with revision {}; {outcome}",
            theirs.revision
        )
    })
}

//! Warns when two open proposals give a parameter different values, so that one would undo the other, or make the
//! same payments.

use mars_client::{Error, Mars};
use mars_format::refusal::Readable;

use super::messages::describe_all;
use super::payouts::Payout;
use super::{Description, Facts, Settings, routes};

/// Adds the warnings to the descriptions of a proposal. `own` is its id, if it has been submitted.
pub async fn warn(mars: &Mars, own: Option<u64>, descriptions: &mut [Description]) {
    let can_conflict = |it: &&mut Description| !it.settings.is_empty() || !it.routes.is_empty();
    let Some(first) = descriptions.iter_mut().find(can_conflict) else {
        return;
    };
    let open = mars.governance().open().await.unwrap_or_else(|failure| {
        first.warnings.push(format!("conflicts with other proposals were not checked: {}", failure.text()));
        Vec::new()
    });
    for other in open.into_iter().filter(|other| Some(other.proposal) != own) {
        let theirs = describe_all(mars, &mut Facts::default(), &other.messages);
        for theirs in theirs.iter().flat_map(|description| &description.routes) {
            for Description { routes: ours, warnings, .. } in &mut *descriptions {
                warnings
                    .extend(ours.iter().filter_map(|ours| routes::conflict(ours, theirs, other.proposal)));
            }
        }
        for theirs in theirs.iter().flat_map(|description| &description.settings) {
            for Description { settings, warnings, .. } in &mut *descriptions {
                warnings.extend(settings.iter().filter_map(|ours| conflict(ours, theirs, other.proposal)));
            }
        }
    }
}

/// Warns if an open proposal makes the same payments, as when two members propose one payroll.
pub async fn repeated(mars: &Mars, payouts: &[Payout]) -> Result<Option<String>, Error> {
    let open = if payouts.is_empty() { Vec::new() } else { mars.governance().open().await? };
    let same = open.iter().find(|other| Payout::all(mars, &other.messages) == payouts);
    Ok(same.map(|other| format!("proposal {} is open too, and makes the same payments", other.proposal)))
}

fn conflict(ours: &Settings, theirs: &Settings, proposal: u64) -> Option<String> {
    let differing = ours.values.iter().filter_map(|(name, value)| {
        let (_, other) = theirs.values.iter().find(|(of, _)| of == name)?;
        (other != value).then(|| format!("{name} to {other}"))
    });
    let differing: Vec<String> = differing.collect();
    (ours.contract == theirs.contract && !differing.is_empty()).then(|| {
        format!(
            "proposal {proposal} is open too, and sets {}; whichever is executed last undoes the other",
            differing.join(", ")
        )
    })
}

//! Proposals that can change what USDM is worth, and the votes of delegators.

use std::collections::BTreeMap;

use mars_client::moment::utc;
use mars_client::{Result, list, text};
use mars_types::governance::{ProposalSummary, Status};

use crate::alerts::Alert;
use crate::gauges;
use crate::jobs::{View, vote};
use crate::metrics::Metrics;

/// A vote that is missing for longer needs a keeper that casts it, seconds.
const MAX_UNCAST: u64 = 3_600;

#[derive(Debug, Default)]
pub struct Proposals {
    /// All of the DAO's proposals with a lower id are light or closed, and are not read again.
    first: u64,
    /// Since when each vote of a delegator has been missing, by its description.
    uncast: BTreeMap<String, u64>,
}

impl Proposals {
    /// An alert for each heavy proposal that can still be executed.
    pub async fn of_dao(&mut self, view: View<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
        let dao = view.address("governance")?;
        let mut found = list::proposals(view.chain, dao, self.first..u64::MAX, usize::MAX).await?;
        let next = found.first().map_or(self.first, |newest| newest.proposal.saturating_add(1));
        found.retain(|summary| notice(summary).is_some());
        self.first = found.last().map_or(next, |oldest| oldest.proposal);
        metrics
            .replace(gauges::PROPOSAL_END, found.iter().map(|it| (it.proposal, it.eta.unwrap_or(it.ends))));
        Ok(found.iter().filter_map(notice).collect())
    }

    pub async fn votes(&mut self, view: View<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
        let due: Vec<String> = vote::due(view).await?.into_iter().map(|call| call.why).collect();
        metrics.set(gauges::UNCAST_VOTES, &[], due.len());
        Ok(self.overdue_votes(due, view.now))
    }

    fn overdue_votes(&mut self, due: Vec<String>, now: u64) -> Vec<Alert> {
        self.uncast.retain(|vote, _| due.contains(vote));
        let is_overdue =
            |vote: &String| now.saturating_sub(*self.uncast.entry(vote.clone()).or_insert(now)) >= MAX_UNCAST;
        let text = "nobody has cast it for an hour; anyone can, with marsd tx delegator vote";
        due.into_iter().filter(is_overdue).map(|vote| Alert::new("vote", vote, text)).collect()
    }
}

/// The status is part of the subject, so that each step is announced at once. The title is a stranger's text: it
/// comes last and in quotes, and stays out of the subject, which becomes a label.
fn notice(summary: &ProposalSummary) -> Option<Alert> {
    let ProposalSummary { proposal, status, title, heavy, ends, eta, .. } = summary;
    let next = match (status, eta) {
        _ if !heavy => return None,
        (Status::Pending | Status::Active, _) => format!("is up for a vote until {}", utc(*ends)),
        (Status::Succeeded, _) => "has passed, and anyone can queue it".into(),
        (Status::Queued | Status::Ready, Some(eta)) => format!("can be executed from {}", utc(*eta)),
        _ => return None,
    };
    let text = format!(
        "a heavy proposal {next}; see marsd query gov proposal {proposal}; its author calls it {}",
        text::escaped(title)
    );
    Some(Alert::new("proposal", format!("{proposal} {status}"), text))
}

/// The chain's own governance can replace any contract.
pub async fn of_chain(view: View<'_>) -> Result<Vec<Alert>> {
    let open = view.chain.open_proposals().await?.into_iter();
    let text = "the chain's stakers are voting on it";
    Ok(open.map(|proposal| Alert::new("proposal", format!("{} of the chain", proposal.id), text)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_vote_that_is_missing_for_an_hour_is_an_alert() {
        let mut watch = Proposals::default();
        let mut alerts = |due: &[&str], now| {
            watch.overdue_votes(due.iter().map(|vote| vote.to_string()).collect(), now).len()
        };
        assert_eq!(alerts(&["1"], 100), 0);
        assert_eq!(alerts(&["1", "2"], 3_700), 1);
        assert_eq!(alerts(&[], 3_800), 0);
        assert_eq!(alerts(&["1"], 3_900), 0, "the chain has erased the vote, so the hour starts again");
    }
}

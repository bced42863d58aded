//! Remembers whether the chain could go on after each of its proposals. A node makes no block while it simulates one,
//! and the proposer controls how long that takes, so the keeper simulates them rarely, and one at a time.

use std::collections::BTreeMap;
use std::time::Duration;

use mars_client::chain::governance::Proposal;
use mars_client::chain::health_check::{Gap, HealthCheck};
use tokio::time::{Instant, timeout};

/// How long a round waits for a simulation, and for how long it starts new ones.
pub const PATIENCE: Duration = Duration::from_secs(5);
/// The seconds until a proposal is simulated again.
const MAX_AGE: u64 = 3_600;

/// By the proposal's id.
#[derive(Debug, Default)]
pub struct HealthChecks(BTreeMap<u64, Answer>);

#[derive(Debug)]
struct Answer {
    asked: u64,
    health_check: HealthCheck,
}

impl HealthChecks {
    pub fn of(&self, proposal: &Proposal) -> HealthCheck {
        match self.0.get(&proposal.id) {
            Some(answer) => answer.health_check.clone(),
            None => HealthCheck::not_simulated(proposal, "the node has not answered"),
        }
    }

    /// Simulates the proposals that are due, new ones first. Returns the ids of those whose warning has changed.
    pub async fn refresh<'a, F: Future<Output = HealthCheck>>(
        &mut self,
        open: &'a [Proposal],
        now: u64,
        patience: Duration,
        mut simulate: impl FnMut(&'a Proposal) -> F,
    ) -> Vec<u64> {
        self.0.retain(|id, _| open.iter().any(|proposal| proposal.id == *id));
        let asked = |proposal: &Proposal| self.0.get(&proposal.id).map(|answer| answer.asked);
        let mut due = Vec::from_iter(open);
        due.retain(|proposal| asked(proposal).is_none_or(|asked| now.abs_diff(asked) >= MAX_AGE));
        due.sort_by_key(|proposal| asked(proposal));

        let (started, mut changed) = (Instant::now(), Vec::new());
        for proposal in due {
            let answer = timeout(patience, simulate(proposal)).await;
            let mut health_check =
                answer.unwrap_or_else(|_| HealthCheck::not_simulated(proposal, "it took too long"));
            let last = self.of(proposal);
            match (warning(&last), warning(&health_check)) {
                // Only a complete answer takes a warning back.
                (Some(_), None) if health_check.gap.is_some() => health_check = last,
                (old, new) if old != new => changed.push(proposal.id),
                _ => {}
            }
            self.0.insert(proposal.id, Answer { asked: now, health_check });
            if started.elapsed() >= patience {
                break;
            }
        }
        changed
    }
}

/// What the alert warns of.
pub fn warning(health_check: &HealthCheck) -> Option<String> {
    match (health_check.obstacles.first(), &health_check.gap) {
        (Some(obstacle), _) => Some(format!("after it, {}", obstacle.effect)),
        (_, Some(Gap::OutOfGas)) => {
            Some("it ran out of gas, and an endless call would halt the chain".into())
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use mars_client::Any;
    use mars_client::chain::health_check::Obstacle;

    use super::*;

    fn proposal(id: u64, type_url: &str) -> Proposal {
        let mut proposal = Proposal::draft(vec![Any { type_url: type_url.into(), value: vec![] }], false);
        proposal.id = id;
        proposal
    }

    /// One simulation hangs, and the others find an obstacle. Returns the ids that were simulated, and those with news.
    async fn round(
        health_checks: &mut HealthChecks,
        open: &[Proposal],
        now: u64,
        hangs: u64,
    ) -> [Vec<u64>; 2] {
        let mut asked = vec![];
        let simulate = |proposal: &Proposal| {
            let id = proposal.id;
            asked.push(id);
            async move {
                if id == hangs {
                    std::future::pending::<()>().await;
                }
                let mut health_check = HealthCheck::default();
                health_check.obstacles.push(Obstacle::new("no proposal could pass", ""));
                health_check
            }
        };
        let changed = health_checks.refresh(open, now, Duration::from_millis(10), simulate).await;
        [asked, changed]
    }

    #[tokio::test]
    async fn an_endless_proposal_delays_another_by_one_round_and_is_tried_once_an_hour() {
        let (health_checks, open) = (&mut HealthChecks::default(), [proposal(1, ""), proposal(2, "")]);
        assert_eq!(round(health_checks, &open, 0, 1).await, [vec![1], vec![]]);
        assert!(open.iter().all(|it| matches!(health_checks.of(it).gap, Some(Gap::NotSimulated(_)))));
        assert_eq!(round(health_checks, &open, 60, 1).await, [[2], [2]]);
        assert!(round(health_checks, &open, 3_599, 1).await[0].is_empty());
        assert_eq!(round(health_checks, &open, 3_600, 1).await, [vec![1], vec![]]);
        assert_eq!(round(health_checks, &open, 3_660, 1).await, [vec![2], vec![]]);
    }

    #[tokio::test]
    async fn a_simulation_that_hangs_hides_neither_an_earlier_warning_nor_a_grant() {
        let (health_checks, open) = (&mut HealthChecks::default(), [proposal(1, "")]);
        round(health_checks, &open, 0, 0).await;
        round(health_checks, &open, 3_600, 1).await;
        assert_eq!(health_checks.of(&open[0]).obstacles[0].effect, "no proposal could pass");

        let open = [proposal(2, "/cosmos.authz.v1beta1.MsgGrant")];
        round(health_checks, &open, 3_600, 2).await;
        assert_eq!(health_checks.of(&open[0]).obstacles[0].effect, "refunding deposits could halt the chain");
        assert_eq!(round(health_checks, &open, 7_200, 0).await, [[2], [2]], "another warning is news");
    }
}

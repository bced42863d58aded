//! Proposals of the DAO and of the chain, and the votes of delegators.

use std::collections::{BTreeMap, BTreeSet};

use mars_client::Result;
use mars_client::chain::governance::Proposal;
use mars_client::chain::health_check::{Gap, HealthCheck};
use mars_client::io::moment::utc;
use mars_types::governance::{ProposalSummary, Status};

use super::health_checks::{HealthChecks, PATIENCE, warning};
use crate::alerts::{Alert, AlertKind, quoted};
use crate::gauges;
use crate::jobs::vote;
use crate::metrics::Metrics;
use crate::tick::Tick;

/// A vote that is missing for longer needs a keeper that casts it, seconds.
const MAX_UNCAST: u64 = 3_600;

#[derive(Debug, Default)]
pub struct Proposals {
    /// All of the DAO's proposals with a lower id are closed, and are not read again.
    first: u64,
    /// Since when each vote of a delegator has been missing, by its description.
    uncast: BTreeMap<String, u64>,
    health_checks: HealthChecks,
}

impl Proposals {
    /// An alert for each open proposal.
    pub async fn of_dao(&mut self, tick: Tick<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
        let mut found = tick.governance().newest(self.first..u64::MAX, usize::MAX).await?;
        self.retain_open(&mut found, tick.now);
        let heavy = found.iter().filter(|summary| summary.heavy);
        metrics.replace(gauges::PROPOSAL_END, heavy.map(|it| (it.proposal, it.eta.unwrap_or(it.ends))));
        Ok(found.iter().filter_map(|summary| notice(summary, tick.now)).collect())
    }

    /// Drops the closed proposals, and notes where the next round can begin. `found` has the newest first.
    fn retain_open(&mut self, found: &mut Vec<ProposalSummary>, now: u64) {
        let next = found.first().map_or(self.first, |newest| newest.proposal.saturating_add(1));
        found.retain(|summary| notice(summary, now).is_some());
        self.first = found.last().map_or(next, |oldest| oldest.proposal);
    }

    /// The chain's own governance can replace any contract.
    pub async fn of_chain(&mut self, tick: Tick<'_>) -> Result<Vec<Alert>> {
        let open = tick.chain().open_proposals().await?;
        let simulate = |proposal| HealthCheck::of(tick.mars, proposal);
        let changed = self.health_checks.refresh(&open, tick.now, PATIENCE, simulate).await;
        let alert = |proposal: &Proposal| {
            let alert =
                chain_notice(proposal, &self.health_checks.of(proposal), &tick.network().bech32_prefix);
            if changed.contains(&proposal.id) { alert.with_news() } else { alert }
        };
        Ok(open.iter().map(alert).collect())
    }

    pub async fn votes(&mut self, tick: Tick<'_>, metrics: &Metrics) -> Result<Vec<Alert>> {
        let due: Vec<String> = vote::due(tick).await?.into_iter().map(|call| call.why).collect();
        metrics.set(gauges::UNCAST_VOTES, &[], due.len());
        Ok(self.overdue_votes(due, tick.now))
    }

    fn overdue_votes(&mut self, due: Vec<String>, now: u64) -> Vec<Alert> {
        self.uncast.retain(|vote, _| due.contains(vote));
        let is_overdue =
            |vote: &String| now.saturating_sub(*self.uncast.entry(vote.clone()).or_insert(now)) >= MAX_UNCAST;
        let text = "nobody has cast it for an hour; anyone can, with marsd tx delegator vote";
        due.into_iter().filter(is_overdue).map(|vote| Alert::new(AlertKind::Vote, vote, text)).collect()
    }
}

/// The status is part of the subject, so that each step is announced at once. The title is untrusted text: it
/// comes last and in quotes, and stays out of the subject, which becomes a label.
fn notice(summary: &ProposalSummary, now: u64) -> Option<Alert> {
    let ProposalSummary { proposal, status, title, heavy, ends, eta, expires, .. } = summary;
    let next = match (status, eta) {
        (Status::Pending | Status::Active, _) => format!("is up for a vote until {}", utc(*ends)),
        (Status::Succeeded, _) if *heavy => "has passed, and anyone can queue it".into(),
        // A proposal without messages keeps this status forever.
        (Status::Succeeded, _) if now <= *expires => {
            "has passed, and anyone can queue it if it has messages".into()
        }
        (Status::Queued | Status::Ready, Some(eta)) => format!("can be executed from {}", utc(*eta)),
        _ => return None,
    };
    let (kind, weight) =
        if *heavy { (AlertKind::Proposal, "heavy") } else { (AlertKind::LightProposal, "light") };
    let text = format!(
        "a {weight} proposal {next}; see marsd query gov proposal {proposal}; try it on a copy with marsd \
         query gov rehearse {proposal}; its author calls it {}",
        quoted(title)
    );
    Some(Alert::new(kind, format!("{proposal} {status}"), text))
}

/// Contains no untrusted text, and is short enough to leave room for the list of messages.
fn in_brief(health_check: &HealthCheck) -> String {
    let finding = match (warning(health_check), &health_check.gap, health_check.existing.first()) {
        (Some(warning), ..) => format!("warning: {warning}"),
        (_, Some(Gap::Fails(_)), _) => "it would fail today, so its effect is not known".into(),
        (_, Some(_), _) => "whether the chain could go on after it is not known".into(),
        (_, _, Some(obstacle)) => format!("with or without it, {}", obstacle.effect),
        (None, None, None) => {
            return "a simulation found nothing that stops the chain (marsd query gov chain-proposals judges the parameters)".into();
        }
    };
    format!("{finding} (marsd query gov chain-proposals says why)")
}

/// Lists every type of message. Harmless ones must not push another out of a pager's text unnoticed, so a long list
/// has a count and short names, and begins with those that can replace code.
fn message_types(proposal: &Proposal) -> String {
    const MAX_BYTES: usize = 600;
    let types: BTreeSet<String> = proposal.unwrapped_messages().into_iter().map(|any| any.type_url).collect();
    let mut types = Vec::from_iter(types);
    let list = if types.is_empty() { "none".into() } else { types.join(", ") };
    if list.len() <= MAX_BYTES {
        return list;
    }
    types.sort_by_key(|url| !url.starts_with("/cosmwasm.") && !url.starts_with("/cosmos.upgrade."));
    let names: Vec<&str> = types.iter().filter_map(|url| url.rsplit('.').next()).collect();
    format!("{} types, including {}", names.len(), names.join(", "))
}

fn chain_notice(proposal: &Proposal, health_check: &HealthCheck, prefix: &str) -> Alert {
    let (messages, health_check) = (message_types(proposal), in_brief(health_check));
    let (id, ends, title) = (proposal.id, utc(proposal.ends()), quoted(&proposal.title()));
    let text = format!(
        "the chain's stakers vote until {ends}; if it passes, it takes effect at once, and the guardian cannot veto \
         it; {health_check}; see {prefix}chaind query gov proposal {id}; its messages: {messages}; its author \
         calls it {title}"
    );
    Alert::new(AlertKind::Proposal, format!("{id} of the chain"), text).critical()
}

#[cfg(test)]
mod tests {
    use mars_client::Any;
    use mars_client::chain::health_check::Obstacle;
    use mars_client::proto::Timestamp;
    use mars_client::proto::cosmos::gov::v1 as gov;
    use mars_client::proto::traits::Message;
    use serde_json::json;

    use super::*;
    use crate::alerts::Severity;

    const EXPIRES: u64 = 1_000;

    fn light(proposal: u64, status: &str) -> ProposalSummary {
        let summary = json!({"proposal": proposal, "status": status, "proposer": "a", "title": "<!here>",
            "heavy": false, "tally": {"votes_for": "0", "against": "0", "abstain": "0"}, "quorum": "1",
            "starts": 0, "ends": 60, "eta": 120, "expires": EXPIRES});
        serde_json::from_value(summary).unwrap()
    }

    #[test]
    fn a_light_proposal_is_a_warning_of_its_own_kind() {
        for status in ["pending", "active", "succeeded", "queued", "ready"] {
            for (heavy, kind, start) in
                [(false, AlertKind::LightProposal, "a light"), (true, AlertKind::Proposal, "a heavy")]
            {
                let alert = notice(&ProposalSummary { heavy, ..light(7, status) }, 0).unwrap();
                assert_eq!((alert.kind, alert.severity), (kind, Severity::Warning));
                assert_eq!(alert.about, format!("7 {status}"));
                assert!(alert.text.starts_with(start), "{}", alert.text);
                assert!(alert.text.ends_with(r#"calls it "\u{3c}!here\u{3e}""#), "{}", alert.text);
            }
        }
    }

    #[test]
    fn a_passed_text_proposal_is_not_read_again_once_it_expires() {
        let mut watch = Proposals::default();
        for (now, open, first) in [(EXPIRES, 1, 2), (EXPIRES + 1, 0, 4)] {
            let mut found = vec![light(3, "defeated"), light(2, "succeeded"), light(1, "executed")];
            watch.retain_open(&mut found, now);
            assert_eq!((found.len(), watch.first), (open, first));
        }
    }

    #[test]
    fn a_proposal_of_the_chain_has_its_deadline_command_and_messages() {
        let stored = gov::Proposal {
            id: 3,
            title: "<!here>".into(),
            voting_end_time: Some(Timestamp { seconds: 1_800_000_000, nanos: 5 }),
            messages: vec![Any { type_url: "/cosmwasm.wasm.v1.MsgUpdateAdmin".into(), value: vec![] }; 2],
            ..Default::default()
        };
        let mut health_check = HealthCheck::from(Gap::Unsupported);
        health_check.obstacles.push(Obstacle::new("no proposal could pass", "@all"));
        let alert = chain_notice(
            &Proposal::decode(stored.encode_to_vec().as_slice()).unwrap(),
            &health_check,
            "marsusd",
        );
        assert_eq!((alert.about.as_str(), alert.severity), ("3 of the chain", Severity::Critical));
        for part in [
            "until 2027-01-15T08:00:00Z;",
            "warning: after it, no proposal could pass (marsd",
            "see marsusdchaind query gov proposal 3;",
            "messages: /cosmwasm.wasm.v1.MsgUpdateAdmin;",
            r#"calls it "\u{3c}!here\u{3e}""#,
        ] {
            assert!(alert.text.contains(part), "{}", alert.text);
        }
    }

    #[test]
    fn a_proposal_that_was_not_simulated_is_not_called_sound() {
        let health_check = HealthCheck::not_simulated(&Proposal::default(), "no answer");
        assert!(in_brief(&health_check).contains("after it is not known"));
    }

    #[test]
    fn harmless_messages_do_not_hide_one_that_takes_a_contract() {
        let harmless = (0..90).map(|number| format!("/cosmos.bank.v1beta1.Msg{number}"));
        let types = harmless.chain(["/cosmwasm.wasm.v1.MsgUpdateAdmin".into()]);
        let messages = types.map(|type_url| Any { type_url, value: vec![] }).collect();
        let stored = gov::Proposal { messages, ..Default::default() }.encode_to_vec();
        let list = message_types(&Proposal::decode(stored.as_slice()).unwrap());
        assert!(list.starts_with("91 types, including MsgUpdateAdmin, Msg0, "), "{list}");
    }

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

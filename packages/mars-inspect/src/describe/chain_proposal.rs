//! Shows what a proposal to the chain's own governance does, and why it could fail after its vote.

use std::collections::BTreeMap;

use mars_client::chain::Chain;
use mars_client::chain::governance::{Proposal, spends};
use mars_client::chain::health_check::{Gap, HealthCheck};
use mars_client::proto::cosmos::gov::v1::ProposalStatus;
use mars_client::{Error, Mars};
use mars_format::figures::{grouped, utc};
use mars_format::refusal::Readable;
use mars_format::tx_file::message_json;
use serde_json::{Value, json};

use super::text::{quoted, raw};
use super::tx_message::in_words;
use super::{Description, Facts, chain_params};
use crate::doctor::chain_security::governance::known_plans;
use crate::doctor::chain_security::proposed::new_problems;

/// Each message can take queries to describe, and the proposer chooses their number.
const MAX_MESSAGES: usize = 50;
/// Block times vary, so an upgrade should leave a tenth more blocks than the vote is expected to take.
const MARGIN_DIVISOR: u64 = 10;

/// What a chain proposal does, and what speaks against it.
pub struct Review {
    pub description: Description,
    /// The warnings that tell of an obstacle.
    pub obstacles: Vec<String>,
    /// The warnings that only say what could not be tried.
    pub untried: Vec<String>,
}

impl Review {
    /// The number of warnings that are about the proposal itself.
    pub fn problems(&self) -> usize {
        self.description.warnings.len().saturating_sub(self.untried.len())
    }

    fn could_not_try(&mut self, warning: String) {
        self.description.warnings.push(warning.clone());
        self.untried.push(warning);
    }

    /// Adds the warnings of a check, or the reason why it could not be made.
    fn add(&mut self, check: Result<Vec<String>, impl Into<Error>>) {
        match check {
            Ok(warnings) => self.description.warnings.extend(warnings),
            Err(error) => {
                self.could_not_try(format!("the chain proposal cannot be checked: {}", error.into().text()));
            }
        }
    }

    fn add_health_check(&mut self, health_check: HealthCheck) {
        let Self { description: found, obstacles, .. } = self;
        // A simulation does not show what the other warnings are about.
        if health_check.is_clear() && found.warnings.is_empty() {
            found.details.push(
                "its simulation succeeds on today's state; after it, a new account could pay, stake, and pass a proposal \
                 with 99% of the stake"
                    .into(),
            );
        }
        for obstacle in health_check.obstacles {
            // `fatal_names` has the node's own words for a known plan.
            if !obstacles.contains(&format!("{}, because {}", obstacle.effect, obstacle.cause)) {
                let warning = format!("if the chain proposal passes, {obstacle}");
                found.warnings.push(warning.clone());
                obstacles.push(warning);
            }
        }
        found
            .details
            .extend(health_check.existing.iter().map(|obstacle| format!("with or without it, {obstacle}")));
        match health_check.gap {
            // An older node is no reason to distrust a proposal.
            Some(gap @ Gap::NotProbed) => found.details.push(format!("it {gap}")),
            Some(gap) if gap.is_failure() => found.warnings.push(format!("the chain proposal {gap}")),
            Some(gap) => self.could_not_try(format!("the chain proposal {gap}")),
            None => {}
        }
    }
}

/// `decided` is the earliest time at which the DAO can vote on the proposal, or submit it. Without one, the DAO's
/// proposal is closed, and nothing is checked.
pub async fn review(mars: &Mars, proposal: &Proposal, decided: Option<u64>) -> Review {
    let mut found = Description { line: heading(proposal), ..Description::default() };
    let (messages, mut facts) = (proposal.unwrapped_messages(), Facts::default());
    let (mut decoded, mut params) = (Vec::new(), BTreeMap::new());
    for (number, message) in (1u64..).zip(messages.iter().take(MAX_MESSAGES)) {
        let Ok(written) = message_json(message) else {
            found.warnings.push(format!(
                "message {number} of the chain proposal cannot be read, so it could do anything"
            ));
            found.details.push(format!(
                "{number}. [not decoded] {} {}",
                quoted(&message.type_url),
                hex::encode(&message.value)
            ));
            continue;
        };
        // Only a contract's message can fail here, with a field that the contract may ignore, like `1e999`. Parameters
        // and plans hold no such message.
        let json = serde_json::from_str(&written).unwrap_or_else(|_| json!({"@type": message.type_url}));
        let comparison = chain_params::compare(mars, &json, &mut params).await;
        if decided.is_some() {
            found.warnings.extend(comparison.warnings);
        }
        let text = match comparison.line {
            Some(line) => Some(line),
            None => in_words(mars, &mut facts, message).await,
        };
        // Not from `json`, which would hide a field that a contract's message has twice.
        let text = text.unwrap_or_else(|| raw(written.as_bytes()));
        found.details.push(format!("{number}. {text}"));
        decoded.push(json);
    }
    match messages.len() {
        0 => found.details.push("no messages".into()),
        1..=MAX_MESSAGES => {}
        count => found.warnings.push(format!(
            "the chain proposal has {count} messages, but only {MAX_MESSAGES} are shown; the others could do anything"
        )),
    }
    let mut review = Review { description: found, obstacles: Vec::new(), untried: Vec::new() };
    let Some(decided) = decided else { return review };
    if messages.iter().any(spends) {
        review.description.warnings.push(
            "the chain proposal spends coins, but governance's account holds the deposits of open proposals; it \
             fails without them, and the chain halts if it cannot refund one".into(),
        );
    }
    let condemned = |problem| format!("if the chain proposal passes, marsd doctor fails: {problem}");
    let problems = new_problems(mars, &messages).await;
    review.add(problems.map(|problems| problems.into_iter().map(condemned).collect()));
    let plans: Vec<&Value> = decoded.iter().filter_map(upgrade_plan).collect();
    review.add(lateness(mars.chain(), proposal, &plans, decided).await);
    let fatal = fatal_names(mars.chain(), &plans).await;
    review.obstacles.extend(fatal.iter().flatten().cloned());
    review.add(fatal);
    if !messages.is_empty() {
        review.add_health_check(HealthCheck::of(mars, proposal).await);
    }
    if !plans.is_empty() {
        review.description.details.push(
            "the chain stops at the upgrade's height until its nodes run a program with a plan of that name; no such \
             program was tried".into(),
        );
    }
    review
}

async fn fatal_names(chain: &Chain, plans: &[&Value]) -> Result<Vec<String>, Error> {
    if plans.is_empty() {
        return Ok(vec![]);
    }
    let known = known_plans(&chain.app_name().await?, &chain.app_version().await?);
    let fatal =
        plans.iter().filter_map(|plan| plan.get("name")?.as_str()).filter(|name| known.contains(name));
    Ok(fatal
        .map(|name| {
            format!("the upgrade would halt the chain, because its nodes already know the plan {name}")
        })
        .collect())
}

fn heading(proposal: &Proposal) -> String {
    let state = match proposal.status() {
        ProposalStatus::Unspecified => return "the new chain proposal:".into(),
        ProposalStatus::DepositPeriod => "waiting for its deposit".into(),
        ProposalStatus::VotingPeriod => format!("voting until {}", utc(proposal.ends())),
        ProposalStatus::Passed => "passed".into(),
        ProposalStatus::Rejected => "rejected".into(),
        ProposalStatus::Failed => "passed, but failed".into(),
    };
    format!("chain proposal {}, {}, {state}:", proposal.id, quoted(&proposal.title()))
}

/// Warns if the DAO's vote or an upgrade would come too late.
async fn lateness(
    chain: &Chain,
    proposal: &Proposal,
    plans: &[&Value],
    decided: u64,
) -> Result<Vec<String>, Error> {
    let ends = match proposal.status() {
        ProposalStatus::VotingPeriod => proposal.ends(),
        ProposalStatus::Unspecified | ProposalStatus::DepositPeriod => {
            decided.saturating_add(chain.voting_period(proposal.expedited).await?)
        }
        _ => return Ok(vec!["the vote on the chain proposal has ended".into()]),
    };
    let mut warnings = Vec::new();
    if ends <= decided {
        let extension =
            if proposal.expedited { ", unless it fails as an expedited one and goes on" } else { "" };
        warnings
            .push(format!("the chain's vote ends before the DAO can act, at {}{extension}", utc(decided)));
    }
    if let Some(height) =
        plans.iter().filter_map(|plan| plan.get("height")?.as_str()?.parse::<u64>().ok()).min()
    {
        let status = chain.status().await?;
        let expected = chain.height_at(&status, ends).await;
        // An expedited proposal that fails goes on as a regular one.
        let extension =
            chain.voting_period(false).await?.saturating_sub(chain.voting_period(proposal.expedited).await?);
        let latest = chain.height_at(&status, ends.saturating_add(extension)).await;
        if height <= latest.saturating_add(latest.saturating_sub(status.height) / MARGIN_DIVISOR) {
            warnings.push(format!(
                "the upgrade height {} {} pass during the chain's vote, which can last until about height {}; the proposal then fails",
                grouped(&height.to_string()),
                if height <= expected { "will" } else { "may" },
                grouped(&latest.to_string()),
            ));
        }
    }
    Ok(warnings)
}

/// Also of an IBC upgrade, and of a legacy proposal.
fn upgrade_plan(message: &Value) -> Option<&Value> {
    message.get("content").unwrap_or(message).get("plan")
}

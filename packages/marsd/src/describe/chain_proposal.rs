//! Shows what a proposal to the chain's own governance does, and why it could fail after its vote.

use mars_client::chain::Chain;
use mars_client::chain_gov::Proposal;
use mars_client::proto::cosmos::gov::v1::ProposalStatus;
use mars_client::{Any, Error, tx};
use serde_json::Value;

use super::text::{quoted, raw};
use super::{Description, Facts};
use crate::context::Context;
use crate::output::figures::{grouped, utc};
use crate::tx_file::message_json;
use crate::tx_file::show::message::in_words;

/// Each message can take queries to describe, and a stranger chooses their number.
const MAX_MESSAGES: usize = 50;
/// Block times vary, so an upgrade should leave a tenth more blocks than the vote is expected to take.
const MARGIN_DIVISOR: u64 = 10;

/// `decided` is the earliest time at which the DAO can vote on the proposal, or submit it. Without one, the DAO's
/// proposal is closed, and nothing is checked.
pub async fn describe(
    context: &Context,
    chain: &Chain,
    proposal: &Proposal,
    decided: Option<u64>,
) -> Description {
    let mut found = Description { line: heading(proposal), ..Description::default() };
    let (messages, mut facts) = (proposal.unwrapped_messages(), Facts::default());
    for (number, message) in (1u64..).zip(messages.iter().take(MAX_MESSAGES)) {
        let text = match (in_words(context, &mut facts, message).await, message_json(message)) {
            (Some(text), _) => text,
            (None, Ok(json)) => raw(json.as_bytes()),
            (None, Err(_)) => {
                found.warnings.push(format!(
                    "message {number} of the chain proposal cannot be read, so it could do anything"
                ));
                format!("[not decoded] {} {}", quoted(&message.type_url), hex::encode(&message.value))
            }
        };
        found.details.push(format!("{number}. {text}"));
    }
    match messages.len() {
        0 => found.details.push("no messages".into()),
        1..=MAX_MESSAGES => {}
        count => found.warnings.push(format!(
            "the chain proposal has {count} messages, but only {MAX_MESSAGES} are shown; the others could do anything"
        )),
    }
    let Some(decided) = decided else { return found };
    let late = lateness(chain, proposal, &messages, decided).await;
    let late =
        late.unwrap_or_else(|error| vec![format!("the chain proposal's timing cannot be checked: {error}")]);
    if !messages.is_empty() {
        match tx::simulate_for_contract(chain, &proposal.messages).await {
            // Today's success says nothing about a proposal that comes too late.
            Ok(_) if !late.is_empty() => {}
            Ok(_) => found.details.push("its simulation succeeds on today's state".into()),
            Err(Error::Rejected(refused)) if refused.is_of_a_message() && !refused.is_out_of_gas() => {
                found
                    .warnings
                    .push(format!("the chain proposal would fail today: {}", quoted(&refused.to_string())));
            }
            Err(error) => found.warnings.push(format!(
                "the chain proposal was not simulated, so it may fail; the node said {}",
                quoted(&error.to_string())
            )),
        }
    }
    found.warnings.extend(late);
    found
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
    messages: &[Any],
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
    if let Some(height) = messages.iter().take(MAX_MESSAGES).filter_map(upgrade_height).min() {
        let status = chain.status().await?;
        let expected = chain.height_at(&status, ends).await;
        if height <= expected.saturating_add(expected.saturating_sub(status.height) / MARGIN_DIVISOR) {
            warnings.push(format!(
                "the upgrade height {} {} pass during the chain's vote, which ends at about height {}; the proposal then fails",
                grouped(&height.to_string()),
                if height <= expected { "will" } else { "may" },
                grouped(&expected.to_string()),
            ));
        }
    }
    Ok(warnings)
}

/// Also of an IBC upgrade, and of a legacy proposal.
fn upgrade_height(message: &Any) -> Option<u64> {
    let json: Value = serde_json::from_str(&message_json(message).ok()?).ok()?;
    json.get("content").unwrap_or(&json).pointer("/plan/height")?.as_str()?.parse().ok()
}

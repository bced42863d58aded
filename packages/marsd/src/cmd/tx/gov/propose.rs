//! Simulates a proposal's messages as the DAO, and submits it.

use cosmwasm_std::CosmosMsg;
use mars_client::proposal::{self, Action, Proposal, Simulated};
use mars_client::{Error, message};
use mars_types::governance::{ExecuteMsg, MAX_DRY_RUN, QueryMsg, TimelockResponse, WeightResponse};
use serde_json::json;

use crate::args::tx::gov::Propose;
use crate::context::names::DAO;
use crate::context::{Context, ask};
use crate::failure::{Failure, Outcome};
use crate::gifts::assert_not_lost;
use crate::output::Output;
use crate::render::proposal::{in_lines, proposed, rendered, timelock_text};
use crate::submit::{Draft, submit};

impl Propose {
    pub async fn run(self, context: &Context) -> Outcome {
        let file = Proposal::load(&self.file)?;
        let names = |name: &str| match context.address(name) {
            Ok(address) => Ok(address),
            Err(Failure::Client(error)) => Err(*error),
            Err(_) => Err(Error::Usage(format!("{name:?} is not an account"))),
        };
        let messages = file.messages(&names, context.assets())?;
        for action in &file.messages {
            if let Action::Send { to, amount, msg: None } = action {
                assert_not_lost(
                    context,
                    &context.address(to)?,
                    amount,
                    self.allow_failing,
                    "--allow-failing",
                )?;
            }
        }
        let chain = context.chain()?;
        let dao = context.network()?.contract(DAO)?.address.clone();
        let dry_run = proposal::dry_run(&chain, &dao, &messages).await?;
        if dry_run.outcome != Simulated::Succeeds && !self.allow_failing {
            return Err(Failure::Proposal(Box::new(dry_run)));
        }
        let weight: WeightResponse =
            ask(context, &chain, DAO, &QueryMsg::Weight { messages: messages.clone() }).await?;
        // A DAO from before 0.16.0 does not know this query.
        let timelock =
            ask(context, &chain, DAO, &QueryMsg::Timelock { messages: messages.clone() }).await.ok();
        let timelock = timelock.filter(|_| !messages.is_empty());
        let expected = expected(context, &messages, &weight, timelock, &dry_run.text).await?;
        if !self.tx.flags.dry_run {
            context.say(expected.text());
        }
        let sources = self.sources.excluded(context)?;
        let Proposal { title, description, .. } = file;
        let dry_run = Some(truncated(&dry_run.text, MAX_DRY_RUN));
        let propose = match sources.is_empty() {
            true => ExecuteMsg::Propose { title, description, messages, dry_run },
            false => ExecuteMsg::ProposeWithout { sources, title, description, messages, dry_run },
        };
        let sender = self.tx.sender(context)?;
        let message = message::execute(sender.as_ref(), &dao, &propose, vec![])?;
        let draft = Draft { messages: vec![message], expected: Some(expected), receipt: Box::new(proposed) };
        submit(context, chain, &self.tx, draft).await
    }
}

/// The messages in plain text, the required quorum, the timelock and the result of the simulation.
async fn expected(
    context: &Context,
    messages: &[CosmosMsg],
    weight: &WeightResponse,
    timelock: Option<TimelockResponse>,
    dry_run: &str,
) -> Result<Output, Failure> {
    let actions = rendered(context, messages, weight).await?;
    let json = json!({"would_do": actions, "heavy": weight.heavy, "heavy_messages": weight.heavy_messages,
        "beyond_veto": weight.beyond_veto, "timelock": timelock, "simulation": dry_run});
    let quorum = if weight.heavy {
        "heavy: needs the high quorum and a majority of the circulating votes"
    } else {
        "light: needs the low quorum"
    };
    let timelock =
        timelock.map(|timelock| format!("timelock: {}\n", timelock_text(&timelock))).unwrap_or_default();
    Ok(Output::new(json, format!("{}\n{quorum}\n{timelock}simulation: {dry_run}", in_lines(&actions))))
}

/// Truncates to at most `max` bytes without splitting a character.
fn truncated(text: &str, max: usize) -> String {
    let mut truncated = String::new();
    for character in text.chars() {
        if truncated.len().saturating_add(character.len_utf8()) > max {
            break;
        }
        truncated.push(character);
    }
    truncated
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn truncation_does_not_split_characters() {
        assert_eq!(truncated("aµb", 2), "a");
        assert_eq!(truncated("aµb", 3), "aµ");
        assert_eq!(truncated("aµb", 99), "aµb");
    }
}

//! Simulates a proposal's messages as the DAO, and submits it.

use cosmwasm_std::CosmosMsg;
use mars_client::backing_settings::Backing;
use mars_client::chain::Chain;
use mars_client::proposal::{self, Action, Proposal, Simulated};
use mars_client::{Error, message};
use mars_types::governance::{ExecuteMsg, MAX_DRY_RUN, QueryMsg, TimelockResponse, WeightResponse};
use serde_json::json;

use super::args::Propose;
use super::show::{in_lines, numbered, proposed, timelock_text};
use crate::context::names::{DAO, FIXED_INCOME, ORACLE};
use crate::context::{Context, ask};
use crate::describe::{self, Description, Timing, conflicts};
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::gifts::{assert_not_lost, lost_in_proposal};
use crate::submit::{Draft, submit};

impl Propose {
    pub async fn run(self, context: &Context) -> Outcome {
        let file = Proposal::load(&self.file)?;
        let names = |name: &str| match context.address(name) {
            Ok(address) => Ok(address),
            Err(Failure::Client(error)) => Err(*error),
            Err(_) => Err(Error::Usage(format!("{name:?} is not an account"))),
        };
        let chain = context.chain()?;
        let dao = context.network()?.contract(DAO)?.address.clone();
        let (messages, timelock) = file.for_dao(&chain, &names, context.assets()).await?;
        for action in &file.messages {
            if let Action::Send { to, amount, msg: None } = action {
                let to = context.address(to)?;
                let allowed = self.allow_failing || lost_in_proposal(context, &to).is_none();
                assert_not_lost(context, &to, amount, allowed, "--allow-failing")?;
            }
        }
        warn_of_partial_upgrade(context, &file).await?;
        warn_of_unsafe_backing(context, &chain, &messages).await;
        let mut descriptions = describe::messages(context, &messages, Timing::Upcoming).await?;
        self.refuse_unknown_fields(&descriptions)?;
        conflicts::warn(context, None, &mut descriptions).await;
        let dry_run = proposal::dry_run(&chain, &dao, &messages).await?;
        if dry_run.outcome != Simulated::Succeeds && !self.allow_failing {
            return Err(Failure::Proposal(Box::new(dry_run)));
        }
        let weight: WeightResponse =
            ask(context, &chain, DAO, &QueryMsg::Weight { messages: messages.clone() }).await?;
        let timelock = timelock.filter(|_| !messages.is_empty());
        let expected = expected(descriptions, &weight, timelock, &dry_run.text);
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

    /// `--allow-failing` admits a message that the contract rejects today, but never a field that it would drop.
    fn refuse_unknown_fields(&self, descriptions: &[Description]) -> Result<(), Failure> {
        for (number, description) in (1u64..).zip(descriptions) {
            let refused = description.refused.first().filter(|_| !self.allow_failing);
            if let Some(field) = description.ignored.first().or(refused) {
                return Err(Failure::usage(format!("message {number} of {}: {field}", self.file.display())));
            }
        }
        Ok(())
    }
}

/// Loans from before 0.17.0 rely on their oracle to reject a sudden price, which later oracles do not.
async fn warn_of_partial_upgrade(context: &Context, file: &Proposal) -> Result<(), Failure> {
    let migrates = |name: &str| {
        file.messages.iter().any(|action| {
            matches!(action, Action::Migrate { contract, .. } if context.address(contract).ok() == context.address(name).ok())
        })
    };
    if let Ok(loans) = context.network()?.contract(FIXED_INCOME)
        && migrates(ORACLE)
        && !migrates(FIXED_INCOME)
        && context.chain()?.predates(&loans.address, [0, 17, 0]).await?
    {
        context.say(
            "warning: migrate fixed-income in the same proposal as the oracle; \
             otherwise one wrong price can liquidate every loan",
        );
    }
    Ok(())
}

/// Never fails, because the proposal may be the one that repairs the treasury or the oracle.
async fn warn_of_unsafe_backing(context: &Context, chain: &Chain, messages: &[CosmosMsg]) {
    let Ok(network) = context.network() else { return };
    let before = match Backing::of(chain, network).await {
        Ok(backing) => backing,
        Err(error) => {
            return context.say(format!("warning: the effect on USDM's backing cannot be checked: {error}"));
        }
    };
    let after = before.clone().after(network, messages);
    if after != before {
        for risk in after.risks(context.assets()) {
            context.say_before_asking(format!("warning: after this proposal, {risk}"));
        }
    }
}

/// The messages in plain text, the required quorum, the timelock and the result of the simulation.
fn expected(
    descriptions: Vec<Description>,
    weight: &WeightResponse,
    timelock: Option<TimelockResponse>,
    dry_run: &str,
) -> Output {
    let legend = describe::legend(&descriptions);
    let actions = numbered(descriptions, weight);
    let json = json!({"would_do": actions, "heavy": weight.heavy, "heavy_messages": weight.heavy_messages,
        "beyond_veto": weight.beyond_veto, "timelock": timelock, "simulation": dry_run});
    let quorum = if weight.heavy {
        "heavy: needs the high quorum and a majority of the circulating votes"
    } else {
        "light: needs the low quorum"
    };
    let timelock =
        timelock.map(|timelock| format!("timelock: {}\n", timelock_text(&timelock))).unwrap_or_default();
    Output::new(json, format!("{}{legend}\n{quorum}\n{timelock}simulation: {dry_run}", in_lines(&actions)))
}

/// Truncates to at most `max` bytes without splitting a character.
pub fn truncated(text: &str, max: usize) -> String {
    let mut truncated = String::new();
    for character in text.chars() {
        if truncated.len().saturating_add(character.len_utf8()) > max {
            break;
        }
        truncated.push(character);
    }
    truncated
}

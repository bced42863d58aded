//! Simulates a proposal's messages as the DAO, and submits it.

use std::path::Path;

use cosmwasm_std::CosmosMsg;
use mars_client::Error;
use mars_client::network::Asset;
use mars_client::network::amount::Amount;
use mars_client::network::names::{DAO, FIXED_INCOME, ORACLE};
use mars_client::proposal::{Action, Proposal, Simulated};
use mars_client::protocol::older;
use mars_client::tx::message;
use mars_inspect::describe::payouts::{Payout, Summary};
use mars_inspect::describe::{self, Description, conflicts, risks};
use mars_inspect::governance::hurdles::{self, Hurdles};
use mars_inspect::governance::simulation::simulate;
use mars_inspect::recipient::lost_in_proposal;
use mars_types::Contract;
use mars_types::governance::{ExecuteMsg, MAX_DRY_RUN, MAX_MESSAGES, TimelockResponse};
use serde_json::json;

use super::args::Propose;
use super::rehearse;
use super::show::{in_lines, numbered, proposed};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;
use crate::submit::gifts::assert_not_lost;
use crate::submit::{Draft, submit};

/// These mark a proposal file of the Cosmos SDK.
const CHAIN_FIELDS: [&str; 5] = ["@type", "deposit", "expedited", "metadata", "summary"];

impl Propose {
    pub async fn run(self, context: &Context) -> Outcome {
        let file = Proposal::load(&self.file).inspect_err(|error| {
            if CHAIN_FIELDS.iter().any(|field| error.to_string().contains(&format!("`{field}`"))) {
                context.say("note: submit a proposal for the chain's own governance with marschaind tx gov submit-proposal");
                context.say("note: check it first with marsd query gov chain-proposals --file FILE");
            }
        })?;
        let dao = context.contract(DAO)?.to_string();
        self.require_room(&file, older::max_messages(context.chain(), &dao).await?)?;
        let (messages, timelock) = messages_of(context, &file, &self.file).await?;
        let payouts = Payout::all(context, &messages);
        for Payout { account, asset, amount } in payouts.iter().filter(|_| !self.allow_failing) {
            if lost_in_proposal(context, account).is_some() {
                let asset = context.listed(asset).cloned().unwrap_or_else(|| Asset::unnamed(asset));
                let amount = Amount { value: *amount, asset }.to_string();
                assert_not_lost(context, &account.to_ascii_lowercase(), &amount, "--allow-failing")?;
            }
        }
        warn_of_partial_upgrade(context, &file).await?;
        let mut warnings = risks::warnings(context, &messages).await;
        warnings.extend(conflicts::repeated(context, &payouts).await?);
        warnings.iter().for_each(|warning| context.say_before_asking(format_args!("warning: {warning}")));
        // A mistake in the file is more useful to report than the DAO's refusal to weigh it.
        let hurdles = Hurdles::query(context, &messages, timelock).await;
        let executable = context.now().await?.saturating_add(hurdles.as_ref().map_or(0, Hurdles::duration));
        let mut descriptions = describe::messages(context, &messages, Some(executable)).await?;
        self.refuse_unknown_fields(&descriptions)?;
        conflicts::warn(context, None, &mut descriptions).await;
        let dry_run = simulate(context, &messages).await?;
        if dry_run.outcome != Simulated::Succeeds && !self.allow_failing {
            return Err(self.malformed(&descriptions).unwrap_or(Failure::Proposal(Box::new(dry_run))));
        }
        let (hurdles, sender) = (hurdles?, self.tx.sender(context)?);
        let power = hurdles::power(context, sender.as_ref()).await.ok();
        let payouts = Summary::of(Some(context.chain()), &payouts).await?;
        let facts = format!("{}{}", payouts.text(context), hurdles.text(context, power)?);
        let expected = expected(descriptions, &hurdles, &facts, &dry_run.text)
            .with_field("payments", json!(payouts))
            .with_field("warnings", warnings.into());
        if !self.tx.flags.dry_run {
            context.say(expected.text());
        }
        if !messages.is_empty() {
            context.say(rehearse::advice(self.file.display()));
        }
        let sources = self.sources.excluded(context)?;
        let Proposal { title, description, .. } = file;
        let dry_run = dry_run.text.get(..dry_run.text.floor_char_boundary(MAX_DRY_RUN)).map(String::from);
        let propose = match sources.is_empty() {
            true => ExecuteMsg::Propose { title, description, messages, dry_run },
            false => ExecuteMsg::ProposeWithout { sources, title, description, messages, dry_run },
        };
        let message = message::execute(sender.as_ref(), &dao, &propose, vec![])?;
        let draft = Draft { messages: vec![message], expected: Some(expected), receipt: Box::new(proposed) };
        submit(context, &self.tx, draft).await
    }

    fn require_room(&self, file: &Proposal, max: usize) -> Result<(), Failure> {
        let count = file.messages.len();
        if count <= max {
            return Ok(());
        }
        let upgrade = if max < MAX_MESSAGES {
            format!("; an upgraded MarsDAO takes {MAX_MESSAGES}")
        } else {
            String::new()
        };
        Err(Failure::Guarded {
            message: format!(
                "{} has {count} messages, but this MarsDAO takes at most {max}",
                self.file.display()
            ),
            hint: format!("split it into several proposals{upgrade}"),
        })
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

    /// A contract's own error does not say which field has a wrong type.
    fn malformed(&self, descriptions: &[Description]) -> Option<Failure> {
        let (number, reason) =
            (1u64..).zip(descriptions).find_map(|(number, it)| Some((number, it.malformed.as_ref()?)))?;
        Some(Failure::Guarded {
            message: format!("message {number} of {}: {reason}", self.file.display()),
            hint: r#"correct the file; values can have units, like "100000XMS", "7d" or "0.5%""#.into(),
        })
    }
}

/// The messages of the proposal file at `path`, and their timelock.
pub async fn messages_of(
    context: &Context,
    file: &Proposal,
    path: &Path,
) -> Result<(Vec<CosmosMsg>, Option<TimelockResponse>), Error> {
    let target = |action: &Action| match action {
        Action::Execute { contract, .. }
        | Action::PatchParams { contract, .. }
        | Action::Send { to: contract, .. } => Contract::from_key(&context.name(contract)),
        _ => None,
    };
    context.subject.configures(file.messages.iter().filter_map(target).collect());
    file.for_dao(context.chain(), &names(context), context.assets()).await.map_err(|error| match error {
        Error::Amount(error) => Error::Usage(format!("{}: an amount to send: {error}", path.display())),
        other => other.located(path.display()),
    })
}

/// Resolves the names in a proposal file.
pub fn names(context: &Context) -> impl Fn(&str) -> mars_client::Result<String> + Sync {
    |name| match context.address(name) {
        Ok(address) => Ok(address),
        Err(Failure::Client(error)) => Err(*error),
        Err(_) => Err(Error::Usage(format!("{name:?} is not an account"))),
    }
}

async fn warn_of_partial_upgrade(context: &Context, file: &Proposal) -> Result<(), Failure> {
    let migrates = |name: &str| {
        file.messages.iter().any(|action| {
            matches!(action, Action::Migrate { contract, .. } if context.address(contract).ok() == context.address(name).ok())
        })
    };
    if let Ok(loans) = context.network_file()?.contract(FIXED_INCOME)
        && migrates(ORACLE)
        && !migrates(FIXED_INCOME)
        && older::loans_rely_on_their_oracle(context.chain(), &loans.address).await?
    {
        context.say(
            "warning: migrate fixed-income in the same proposal as the oracle; \
             otherwise one wrong price can liquidate every loan",
        );
    }
    Ok(())
}

/// The messages in plain text, what the proposal pays and needs, and the result of the simulation.
fn expected(descriptions: Vec<Description>, hurdles: &Hurdles, facts: &str, dry_run: &str) -> Output {
    let Hurdles { weight, quorum, timelock, .. } = hurdles;
    let legend = describe::legend(&descriptions);
    let actions = numbered(descriptions, weight);
    let json = json!({"would_do": actions, "heavy": weight.heavy, "heavy_messages": weight.heavy_messages,
        "beyond_veto": weight.beyond_veto, "quorum": quorum, "timelock": timelock, "simulation": dry_run});
    Output::new(json, format!("{}{legend}\n{facts}\nsimulation: {dry_run}", in_lines(&actions)))
}

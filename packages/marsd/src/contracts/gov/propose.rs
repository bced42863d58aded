//! Simulates a proposal's messages as the DAO, and submits it.

use std::path::Path;

use cosmwasm_std::CosmosMsg;
use futures_util::join;
use mars_client::Error;
use mars_client::network::names::{DAO, FIXED_INCOME, ORACLE};
use mars_client::plan::Reason;
use mars_client::proposal::{Action, Proposal, Simulated};
use mars_client::protocol::older;
use mars_client::tx::message;
use mars_inspect::describe::payouts::{Payout, Summary};
use mars_inspect::describe::{self, Description, conflicts, risks};
use mars_inspect::governance::hurdles::{self, Hurdles};
use mars_inspect::governance::simulation::simulate;

use mars_types::Contract;
use mars_types::governance::{ExecuteMsg, MAX_DRY_RUN, TimelockResponse};
use serde_json::json;

use super::args::Propose;
use super::rehearse;
use super::show::{in_lines, numbered, proposed};
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;

use crate::submit::{Draft, submit};

/// These mark a proposal file of the Cosmos SDK.
const CHAIN_FIELDS: [&str; 5] = ["@type", "deposit", "expedited", "metadata", "summary"];

impl Propose {
    pub async fn run(self, context: &Context) -> Outcome {
        let file = Proposal::load(&self.file).inspect_err(|error| {
            if CHAIN_FIELDS.iter().any(|field| error.to_string().contains(&format!("`{field}`"))) {
                context.note(
                    "submit a proposal for the chain's own governance with marschaind tx gov submit-proposal",
                );
                context.note("check it first with marsd query gov chain-proposals --file FILE");
            }
        })?;
        let dao = context.contract(DAO)?.to_string();
        let (count, max) = (file.messages.len(), older::max_messages(context.chain(), &dao).await?);
        if count > max {
            return Err(context.declined(Reason::TooManyMessages {
                file: self.file.display().to_string(),
                count,
                max,
            }));
        }
        let (messages, timelock) = messages_of(context, &file, &self.file).await?;
        let payouts = Payout::all(context, &messages);

        warn_of_partial_upgrade(context, &file).await?;
        let (mut warnings, repeated, hurdles, now, dry_run, summary) = join!(
            risks::warnings(context, &messages),
            conflicts::repeated(context, &payouts),
            Hurdles::query(context, &messages, timelock),
            context.now(),
            simulate(context, &messages),
            Summary::with_new_accounts(context, &payouts),
        );
        warnings.extend(repeated?);
        warnings.iter().for_each(|warning| context.warn(warning));
        // A mistake in the file is more useful to report than the DAO's refusal to weigh it.
        let executable = now?.saturating_add(hurdles.as_ref().map_or(0, Hurdles::duration));
        let mut descriptions = describe::messages(context, &messages, Some(executable)).await?;
        self.refuse_unknown_fields(&descriptions)?;
        conflicts::warn(context, None, &mut descriptions).await;
        let dry_run = dry_run?;
        if dry_run.outcome != Simulated::Succeeds && !self.allow_failing {
            return Err(self
                .malformed(&descriptions)
                .map(|reason| context.declined(reason))
                .unwrap_or(Failure::Proposal(Box::new(dry_run))));
        }
        let (hurdles, sender) = (hurdles?, self.tx.sender(context)?);
        let power = hurdles::power(context, sender.as_ref()).await.ok();
        let payouts = summary?;
        let facts = format!("{}{}", payouts.text(context), hurdles.text(context, power)?);
        let numbered = (1u64..).zip(&descriptions);
        let of_messages = numbered
            .flat_map(|(number, it)| it.warnings.iter().map(move |text| format!("message {number}: {text}")));
        let of_messages: Vec<String> = of_messages.collect();
        let expected = expected(descriptions, &hurdles, &facts, &dry_run.text)
            .with_field("payments", json!(payouts))
            .with_field("warnings", warnings.into());
        if !self.tx.flags.dry_run {
            context.printer.explain(expected.text(), &of_messages);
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
        let draft = Draft::of(vec![message]).expecting(expected).with_receipt(proposed);
        submit(context, &self.tx.accepting(self.allow_failing), draft).await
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
    fn malformed(&self, descriptions: &[Description]) -> Option<Reason> {
        let (number, cause) =
            (1u64..).zip(descriptions).find_map(|(number, it)| Some((number, it.malformed.as_ref()?)))?;
        Some(Reason::MalformedMessage { file: self.file.display().to_string(), number, cause: cause.clone() })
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
        context.warn(
            "migrate fixed-income in the same proposal as the oracle; \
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

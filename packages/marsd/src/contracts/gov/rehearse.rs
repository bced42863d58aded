//! `marsd query gov rehearse`.

use std::path::Path;

use clap::Args;
use mars_client::Error;
use mars_client::io::json::json_of;
use mars_client::proposal::Proposal;
use mars_deploy::releases::VERSION;
use mars_rehearsal::{Candidate, Download, Report, download, rehearse};

use super::propose::messages_of;
use crate::context::Context;
use crate::failure::{Failure, Outcome};
use crate::output::Output;

#[derive(Debug, Args)]
pub struct Rehearse {
    /// Proposal id, or a proposal file that has not been submitted
    #[arg(value_name = "ID|FILE")]
    proposal: String,
    /// Print the report as Markdown, for a forum
    #[arg(long)]
    markdown: bool,
    /// Run code that is not part of a release without asking
    #[arg(long, short)]
    yes: bool,
}

/// The line with which other commands point to this one.
pub fn advice(proposal: impl std::fmt::Display) -> String {
    format!("to see its effects on a copy of the chain: marsd query gov rehearse {proposal}")
}

impl Rehearse {
    pub async fn run(self, context: &Context) -> Outcome {
        let chain_id = context.checked_status().await?.chain_id;
        let context = &context.on(download::pinned(context.chain()).await?);
        let explained = |error| download::explained(context.chain(), error);
        let progress = &|text: &str| context.say(text);
        let candidate = self.candidate(context).await.map_err(explained)?;
        let download = Download::of(context, &candidate.messages, progress).await.map_err(explained)?;
        self.consent(context, &download.unreleased_codes())?;
        let report = rehearse(context, &context.subject, chain_id, candidate, &download, progress)
            .await
            .map_err(explained)?;
        self.outcome(context, &report)
    }

    async fn candidate(&self, context: &Context) -> Result<Candidate, Error> {
        if let Ok(id) = self.proposal.trim().parse() {
            return Candidate::submitted(context, id).await;
        }
        let path = Path::new(&self.proposal);
        let file = Proposal::load(path)?;
        let (messages, _) = messages_of(context, &file, path).await?;
        Ok(Candidate { id: None, title: file.title, messages })
    }

    fn consent(&self, context: &Context, unreleased: &[u64]) -> Result<(), Failure> {
        for id in unreleased {
            context.note(format_args!(
                "code {id} is not part of any release up to {VERSION}, and the rehearsal runs it on this computer; \
                 use a machine without keys"
            ));
        }
        context.confirm("Run it here?", self.yes || unreleased.is_empty())
    }

    fn outcome(&self, context: &Context, report: &Report) -> Outcome {
        let text = if self.markdown { report.markdown(context) } else { report.text(context) };
        let shown = Output::new(json_of(report)?, text)
            .with_field("verdict", report.verdict().into())
            .with_field("limits", Report::LIMITS.into());
        match report.warnings.len() {
            0 => Ok(shown),
            found => Err(Failure::Problems { found, shown: Box::new(shown) }),
        }
    }
}

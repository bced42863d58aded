//! Shows proposals.

use mars_client::chain::Included;
use mars_format::figures::{span, utc};
use mars_inspect::describe::Description;
use mars_inspect::describe::text::one_line;
use mars_types::events;
use mars_types::governance::{ProposalSummary, WeightResponse};

use super::schedule::Step;
use crate::context::Context;
use crate::failure::Failure;
use crate::output::Output;
use crate::output::table::fields;
use crate::receipt::event;

pub fn row(context: &Context, proposal: &ProposalSummary) -> Result<[String; 7], Failure> {
    Ok([
        proposal.proposal.to_string(),
        proposal.status.to_string(),
        one_line(&proposal.title),
        context.show_token("xms", proposal.tally.votes_for)?,
        context.show_token("xms", proposal.tally.against)?,
        context.show_token("xms", proposal.quorum)?,
        utc(proposal.eta.unwrap_or(proposal.ends)),
    ])
}

/// Numbers the messages of a proposal, and marks those that make it heavy.
pub fn numbered(descriptions: Vec<Description>, weight: &WeightResponse) -> Vec<String> {
    let texts = (1u64..).zip(descriptions).map(|(number, mut description)| {
        if weight.heavy_messages.contains(&number) {
            description.line.push_str(" (heavy)");
        }
        format!("{number}. {description}")
    });
    texts.collect()
}

/// Joins the texts of [`numbered`].
pub fn in_lines(texts: &[String]) -> String {
    if texts.is_empty() { "no messages".into() } else { texts.join("\n") }
}

pub fn proposed(_: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Proposed>(tx)?;
    let rows = [
        ("proposal", receipt.text("proposal").to_string()),
        ("weight", if receipt.text("heavy") == "true" { "heavy" } else { "light" }.to_string()),
        ("voting", format!("{} to {}", receipt.moment("starts"), receipt.moment("ends"))),
        ("next", Step::Vote.command(receipt.text("proposal"))),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn voted(context: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Voted>(tx)?;
    let rows = [
        ("proposal", receipt.text("proposal").to_string()),
        ("vote", receipt.text("choice").to_string()),
        ("with", receipt.token(context, "power", "xms")),
        ("next, if it passes", Step::Queue.command(receipt.text("proposal"))),
    ];
    Some(receipt.with(fields(rows)))
}

pub fn queued(_: &Context, tx: &Included) -> Option<Output> {
    let receipt = event::first::<events::Queued>(tx)?;
    let doubled = if receipt.text("doubled") == "true" { ", doubled" } else { "" };
    let rows = [
        ("proposal", receipt.text("proposal").to_string()),
        ("timelock", format!("{}{doubled}", span(receipt.text("timelock").parse().unwrap_or_default()))),
        ("can be executed", format!("{} to {}", receipt.moment("eta"), receipt.moment("expires"))),
        ("next", Step::Execute.command(receipt.text("proposal"))),
    ];
    Some(receipt.with(fields(rows)))
}

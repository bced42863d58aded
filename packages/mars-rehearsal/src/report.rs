//! The result of a rehearsal as text, Markdown and JSON.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Addr, Decimal};
use mars_client::Mars;
use mars_client::statement::Payment;
use mars_deploy::releases::VERSION;
use mars_format::figures::{count, length, utc};
use mars_inspect::describe::quoted;
use mars_inspect::describe::text::{indented, one_line};
use serde::Serialize;

#[derive(Default, Serialize)]
pub struct Report {
    /// None for a file.
    pub proposal: Option<u64>,
    pub title: String,
    pub chain_id: String,
    pub height: u64,
    pub executed_at: u64,
    pub unreleased_codes: Vec<u64>,
    /// In USD, by symbol.
    pub assumed_prices: BTreeMap<String, Decimal>,
    pub silent_feeders: BTreeSet<Addr>,
    pub would_do: Vec<String>,
    pub warnings: Vec<Finding>,
    pub not_rehearsed: Vec<Finding>,
    /// What the rehearsal takes for granted because of this proposal. It does not affect the verdict.
    pub assumptions: Vec<Finding>,
    /// The kinds of users' messages that work without the proposal.
    pub tried: BTreeSet<String>,
    pub payments: Vec<Payment>,
    pub changes: Vec<Finding>,
}

#[derive(Serialize)]
pub struct Finding {
    subject: String,
    /// The value without the proposal, if the two were compared.
    without: Option<String>,
    found: String,
}

impl Finding {
    pub fn new(subject: impl Into<String>, found: impl Into<String>) -> Self {
        Self { subject: subject.into(), without: None, found: found.into() }
    }

    pub fn change(subject: &str, without: &str, with: &str) -> Self {
        Self { without: Some(without.into()), ..Self::new(subject, with) }
    }

    /// A contract's error can be any text, so it must not begin a line.
    fn line(&self) -> String {
        let without = self.without.as_ref().map(|text| format!("{text} → ")).unwrap_or_default();
        one_line(&format!("{}: {without}{}", self.subject, self.found))
    }
}

type Section = (&'static str, Vec<String>);

impl Report {
    /// What no rehearsal can tell.
    pub const LIMITS: [&'static str; 4] = [
        "It tries users' messages with made-up values, and runs doctor. Judge all else by the proposal's messages.",
        "It assumes today's prices, $1 for a new asset, and no other proposal.",
        "It looks 25 hours past the execution, and has no staking, IBC or chain governance.",
        "It finds accidents. Hostile code can behave during a rehearsal, so check the checksums too.",
    ];

    /// `no_harm_found`, `incomplete` or `harm_found`.
    pub fn verdict(&self) -> &'static str {
        self.conclusion().0
    }

    pub fn text(&self, mars: &Mars) -> String {
        format!("{}{}", self.conclusion().1, self.body(mars, plain))
    }

    /// For a forum.
    pub fn markdown(&self, mars: &Mars) -> String {
        format!("**{}**{}", self.conclusion().1, self.body(mars, markdown))
    }

    fn body(&self, mars: &Mars, write: fn(Section) -> String) -> String {
        self.sections(mars).into_iter().filter(|(_, lines)| !lines.is_empty()).map(write).collect()
    }

    /// The verdict, and a sentence that says it.
    fn conclusion(&self) -> (&'static str, String) {
        match (self.warnings.len(), self.not_rehearsed.len()) {
            (0, 0) if self.changes.is_empty() && self.payments.is_empty() => (
                "no_harm_found",
                "Nothing that the rehearsal measures changes. Judge this proposal by its messages.".into(),
            ),
            (0, 0) => (
                "no_harm_found",
                "The rehearsal found no harm in what it measures. Check that the effects below are intended."
                    .into(),
            ),
            (0, _) => (
                "incomplete",
                "The rehearsal is incomplete, so the proposal's full effect is not known.".into(),
            ),
            (found, _) => ("harm_found", format!("The rehearsal has {}.", count(length(found), "warning"))),
        }
    }

    fn sections(&self, mars: &Mars) -> [Section; 8] {
        let Self { chain_id, height, .. } = self;
        let lines = |findings: &[Finding]| findings.iter().map(Finding::line).collect();
        let proposal = self.proposal.map_or("FILE".into(), |id| id.to_string());
        let prices: Vec<String> =
            self.assumed_prices.iter().map(|(symbol, price)| format!("{symbol} {price}")).collect();
        let mut basis = vec![
            format!("{}, executed at {} on a copy of {chain_id}", quoted(&self.title), utc(self.executed_at)),
            format!("compared {} of users' messages", count(length(self.tried.len()), "kind")),
            format!("to repeat it with marsd {VERSION}:"),
            format!("marsd query gov rehearse {proposal} --height {height}"),
        ];
        let mut assumed: Vec<String> = lines(&self.assumptions);
        assumed.push(format!("prices in USD: {}", prices.join(", ")));
        assumed.extend(
            self.silent_feeders
                .iter()
                .map(|feeder| format!("the feeder {feeder} is silent today, and stays so")),
        );
        basis.extend(
            self.unreleased_codes
                .iter()
                .map(|id| format!("code {id} is not part of any release up to {VERSION}")),
        );
        [
            ("Harm", self.warnings.iter().map(|finding| format!("warning: {}", finding.line())).collect()),
            ("Not rehearsed", lines(&self.not_rehearsed)),
            (
                "Payments",
                self.payments.iter().map(|payment| mars_inspect::payments::text(mars, payment)).collect(),
            ),
            ("Changes, without → with the proposal", lines(&self.changes)),
            ("Messages", self.would_do.clone()),
            ("Assumed", assumed),
            ("Proposal", basis),
            ("Limits of a rehearsal", Self::LIMITS.map(String::from).into()),
        ]
    }
}

fn plain((heading, lines): Section) -> String {
    format!("\n\n{heading}\n  {}", lines.join("\n  "))
}

/// Each section is an indented code block, in which other people's text cannot become a link or a mention.
fn markdown((heading, lines): Section) -> String {
    let wrapped: Vec<String> =
        lines.iter().map(|line| indented(line, "      ").replacen("  ", "", 1)).collect();
    format!("\n\n#### {heading}\n\n{}", wrapped.join("\n"))
}

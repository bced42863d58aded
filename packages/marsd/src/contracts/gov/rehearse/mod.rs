//! `marsd query gov rehearse`: lives through the same days twice on a copy of the protocol, once with a proposal and
//! once without, and reports what differs. No rule here names a message of the proposal.

mod candidate;
pub mod download;
mod execution;
mod market;
mod mentions;
mod observe;
mod payments;
mod probes;
mod reading;
mod records;
pub mod replica;
mod report;
mod requests;
mod upgrades;
mod users;

use std::io::{self, IsTerminal};

use clap::Args;
use mars_client::chain::Chain;

use self::candidate::Candidate;
use self::download::Download;
use self::market::Market;
use self::observe::Observation;
use self::replica::Replica;
use self::report::Report;
use self::users::Users;
use crate::context::Context;
use crate::describe;
use crate::failure::{Failure, Outcome};
use crate::operate::releases::VERSION;
use crate::output::figures::utc;

/// When feeders report and epochs close, in seconds after the execution. Prices and depths are averaged over
/// 30 minutes and over a day, so the last ones come after 25 hours.
const AFTERMATH: [u64; 6] = [5, 200, 2_100, 89_600, 89_800, 90_000];
/// The same before it. After a gap in the reports, pools have no price for a block.
const RUN_UP: [u64; 2] = [200, 0];

#[derive(Debug, Args)]
pub struct Rehearse {
    /// Proposal id, or a proposal file that has not been submitted
    #[arg(value_name = "ID|FILE")]
    proposal: String,
    /// Print the report as Markdown, for a forum
    #[arg(long)]
    markdown: bool,
    /// In a terminal, do not ask before running code that is not part of a release
    #[arg(long, short)]
    yes: bool,
}

/// The line with which other commands point to this one.
pub fn advice(proposal: impl std::fmt::Display) -> String {
    format!("to see its effects on a copy of the chain: marsd query gov rehearse {proposal}")
}

impl Rehearse {
    pub async fn run(self, context: &Context, chain: &Chain) -> Outcome {
        let chain_id = context.checked_status(chain).await?.chain_id;
        let live = &download::pinned(chain).await?;
        let report = self.rehearse(context, live, chain_id).await;
        report.map_err(|failure| download::explained(live, failure))?.outcome(context, self.markdown)
    }

    async fn rehearse(&self, context: &Context, live: &Chain, chain_id: String) -> Result<Report, Failure> {
        let candidate = Candidate::load(context, live, &self.proposal).await?;
        let download = Download::of(context, live, &candidate.messages).await?;
        let unreleased_codes = download.unreleased_codes();
        self.consent(context, &unreleased_codes)?;

        context.say("compiling the contracts");
        let replica = &mut Replica::start(context, &chain_id, &download)?;
        let market = Market::today(replica).await?;
        let schedule = candidate.schedule(replica).await?;
        context.say(format_args!("going to {}, the earliest execution", utc(schedule.earliest)));
        market.pass(replica, &RUN_UP.map(|lead| schedule.earliest.saturating_sub(lead))).await?;
        let (crossing, aftermath) =
            (replica.snapshot(), AFTERMATH.map(|lag| replica.now().saturating_add(lag)));

        let Candidate { id: proposal, title, messages } = candidate;
        let (height, executed_at) = (download.height, replica.now());
        let assumed_prices =
            market.prices().iter().map(|(asset, price)| (context.symbol(asset), *price)).collect();
        let described = describe::messages(&replica.context, &messages, Some(executed_at)).await?;
        let would_do = (1..).zip(&described).map(|(number, it)| format!("{number}. {}", it.line)).collect();
        let mut report = Report {
            proposal,
            title,
            chain_id,
            height,
            executed_at,
            unreleased_codes,
            assumed_prices,
            silent_feeders: market.silent.clone(),
            would_do,
            ..Report::default()
        };
        if let Some(sent) =
            execution::execute(&mut report, replica, live, &messages, schedule.is_heavy).await?
        {
            payments::check(&mut report, replica, live, &download, &sent).await?;
            upgrades::check(&mut report, replica, &download, &sent).await?;
            context.say("comparing the protocol with and without the proposal");
            let executed = replica.snapshot();
            replica.revert(&crossing)?;
            market.pass(replica, &aftermath).await?;
            let users = Users::find(replica, &download, &crossing, proposal).await?;
            let without = Observation::of(replica, &market).await?;
            replica.revert(&executed)?;
            market.pass(replica, &aftermath).await?;
            Observation::of(replica, &market).await?.compare(&without, &mut report);
            users.compare(replica, &mut report)?;
            users.admit_gaps(context, &messages, &without.served, &mut report)?;
        }
        Ok(report)
    }

    fn consent(&self, context: &Context, unreleased: &[u64]) -> Result<(), Failure> {
        for id in unreleased {
            context.note(format_args!(
                "code {id} is not part of any release up to {VERSION}, and the rehearsal runs it on this computer; \
                 use a machine without keys"
            ));
        }
        context.confirm("Run it here?", self.yes || unreleased.is_empty() || !io::stdin().is_terminal())
    }
}

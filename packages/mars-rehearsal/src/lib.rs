//! Rehearses a proposal: simulates the same days twice on a copy of the protocol, once with it and once
//! without, and reports what differs. No rule here names a message of the proposal.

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
mod replica;
mod report;
mod requests;
mod upgrades;
mod users;

use mars_client::{Error, Mars};
use mars_format::figures::utc;
use mars_format::subject::Subject;
use mars_inspect::describe;

use self::market::Market;
use self::observe::Observation;
use self::users::Users;

pub use self::candidate::Candidate;
pub use self::download::Download;
pub use self::replica::Replica;
pub use self::report::{Finding, Report};

/// When feeders report and epochs close, in seconds after the execution. Prices and depths are averaged over
/// 30 minutes and over a day, so the last ones come after 25 hours.
const AFTERMATH: [u64; 6] = [5, 200, 2_100, 89_600, 89_800, 90_000];
/// The same before it. After a gap in the reports, pools have no price for a block.
const RUN_UP: [u64; 2] = [200, 0];

/// Receives a line for each step that takes long.
pub type Progress<'a> = dyn Fn(&str) + Sync + 'a;

/// Rehearses a proposal on `download`, a copy of `mars`. This compiles and runs every code in the copy, so ask the user
/// first about [`Download::unreleased_codes`].
pub async fn rehearse(
    mars: &Mars,
    subject: &Subject,
    chain_id: String,
    candidate: Candidate,
    download: &Download,
    progress: &Progress<'_>,
) -> Result<Report, Error> {
    progress("compiling the contracts");
    let replica = &mut Replica::start(mars, &chain_id, download)?;
    let market = Market::today(replica).await?;
    let schedule = candidate.schedule(replica).await?;
    progress(&format!("going to {}, the earliest execution", utc(schedule.earliest)));
    market.pass(replica, &RUN_UP.map(|lead| schedule.earliest.saturating_sub(lead))).await?;
    let (crossing, aftermath) = (replica.snapshot(), AFTERMATH.map(|lag| replica.now().saturating_add(lag)));

    let Candidate { id: proposal, title, messages } = candidate;
    let (height, executed_at) = (download.height, replica.now());
    let assumed_prices = market.prices().iter().map(|(asset, price)| (mars.symbol(asset), *price)).collect();
    let described = describe::messages(&replica.mars, &messages, Some(executed_at)).await?;
    let would_do = (1..).zip(&described).map(|(number, it)| format!("{number}. {}", it.line)).collect();
    let mut report = Report {
        proposal,
        title,
        chain_id,
        height,
        executed_at,
        unreleased_codes: download.unreleased_codes(),
        assumed_prices,
        silent_feeders: market.silent.clone(),
        would_do,
        ..Report::default()
    };
    if let Some(sent) =
        execution::execute(&mut report, replica, mars, &messages, schedule.is_heavy, subject).await?
    {
        payments::check(&mut report, replica, mars.chain(), download, &sent).await?;
        upgrades::check(&mut report, replica, download, &sent, progress).await?;
        progress("comparing the protocol with and without the proposal");
        let executed = replica.snapshot();
        replica.revert(&crossing)?;
        market.pass(replica, &aftermath).await?;
        let users = Users::find(replica, download, &crossing, proposal).await?;
        let without = Observation::of(replica, &market).await?;
        replica.revert(&executed)?;
        market.pass(replica, &aftermath).await?;
        Observation::of(replica, &market).await?.compare(&without, &mut report);
        users.compare(replica, &mut report)?;
        users.admit_gaps(mars, &messages, &without.served, &mut report)?;
    }
    Ok(report)
}

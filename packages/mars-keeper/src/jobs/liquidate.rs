//! Liquidates late or undercollateralized loans, several in one transaction. Where it can, the keeper turns the
//! collateral back into USDM in the same transaction, so that its balance lasts through a crash.
//!
//! A [`Series`] reads the loans once, so the queries grow in proportion to the loans. Each batch is then chosen after
//! the one before it has executed, with the prices, pools and balance of that moment. Only the quotes of its loans
//! are fetched sooner, while the batch before it waits for a block.

mod choice;
mod market;
mod pace;
mod payment;
mod series;

use futures_util::join;
use mars_client::{Error, Result};

pub use self::pace::Pace;
use self::series::{Batch, Series, Step};
use crate::jobs::Job;
use crate::rounds::{Outcome, Run};
use crate::tick::Tick;

/// Liquidates batch after batch, if the keeper file asks for it. Returns the error that ends the series early.
pub async fn clear(run: &mut Run<'_>, tick: Tick<'_>) -> Result<()> {
    let shared = run.shared;
    let Some(max_usdm) = shared.max_usdm else { return Ok(()) };
    let (account, fee_denom) = (run.account.address.as_ref(), &shared.config.chain.max_gas_price.denom);
    let Some(mut series) = Series::read(tick, account, max_usdm, fee_denom, shared.pace.get()).await? else {
        return Ok(());
    };
    let result = batches(run, &mut series, tick).await;
    shared.pace.set(series.pace);
    result
}

/// `first` serves the reads that need no time, so that they do not wait for the node's status.
async fn batches(run: &mut Run<'_>, series: &mut Series, first: Tick<'_>) -> Result<()> {
    let (shared, sender) = (run.shared, run.account.sender().to_string());
    loop {
        let (tick, max_loans, moment) = join!(shared.tick(), run.max_batch(first), series.moment(first));
        let (tick, mut moment) = (tick?.by(&sender), moment?);
        let step = series.next(tick, &mut moment, max_loans).await;
        for failure in series.failures.drain(..) {
            // A transaction that was sent has been counted.
            if matches!(failure, Error::Rejected(_)) {
                shared.watcher.metrics.call(Job::Liquidate, "failed");
            }
            run.report(Err(failure));
        }
        let batch = match step? {
            Step::Batch(batch) if run.has_turn(tick) => batch,
            Step::Skip => continue,
            Step::Batch(_) | Step::End => return Ok(()),
        };
        let batches = series.spread(tick, &mut moment, batch, max_loans).await;
        let outcomes = match batches.as_slice() {
            [only] => vec![run.attempt_while(tick, &only.call, series.look_ahead(tick, &moment, only)).await],
            several => run.attempt_all(tick, several.iter().map(|batch| &batch.call).collect()).await,
        };
        // Every outcome counts, even after one that ends the series.
        let ends: Vec<_> = batches
            .iter()
            .zip(outcomes)
            .map(|(batch, outcome)| settle(run, series, batch, outcome))
            .collect();
        ends.into_iter().collect::<Result<()>>()?;
    }
}

/// Tells the series how a batch went.
fn settle(run: &mut Run<'_>, series: &mut Series, batch: &Batch, outcome: Outcome) -> Result<()> {
    match outcome {
        Outcome::Done(done) => {
            if done.txhash.is_some() {
                series.paid(batch)
            } else {
                series.only_planned(batch)
            }
            run.report(Ok(done));
        }
        Outcome::NotWorthItsFee => series.not_worth(batch),
        Outcome::Refused(refused) => series.failed(batch, Error::Rejected(refused))?,
        Outcome::Failed(error) => {
            run.shared.watcher.log(&format!("{}: {}: {error}", Job::Liquidate, batch.call.why));
            series.failed(batch, error)?;
        }
    }
    Ok(())
}

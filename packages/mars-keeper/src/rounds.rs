//! Makes the calls of a job.

use mars_client::{Error, Result};
use mars_types::RefusalCode;

use crate::account::Account;
use crate::jobs::{Call, Job, View};
use crate::shared::{Planned, Shared};
use crate::turns::Turns;

/// Does a job if it is due, and returns the result of each call. None while other keepers have their turn.
pub async fn in_turn(
    shared: &Shared,
    view: View<'_>,
    account: &mut Account,
    turns: &mut Turns,
    job: Job,
) -> Option<Vec<Result<Planned>>> {
    let calls = match job.due(shared, view, account.address.as_ref()).await {
        Ok(calls) => calls,
        Err(error) => return Some(vec![Err(error)]),
    };
    let wait = shared.config.chain.wait.as_secs();
    if !calls.is_empty() && !turns.is_mine(job, account.address.as_ref(), wait, view.now) {
        return None;
    }
    turns.end(job);
    Some(work(shared, account, job, Ok((view, calls))).await)
}

/// Like [`in_turn`], without waiting.
pub async fn once(shared: &Shared, account: &mut Account, job: Job) -> Vec<Result<Planned>> {
    let found = due(shared, account, job).await;
    work(shared, account, job, found).await
}

type Due<'a> = Result<(View<'a>, Vec<Call>)>;

async fn due<'a>(shared: &'a Shared, account: &Account, job: Job) -> Due<'a> {
    let view = shared.view().await?;
    Ok((view, job.due(shared, view, account.address.as_ref()).await?))
}

async fn work<'a>(
    shared: &'a Shared,
    account: &mut Account,
    job: Job,
    mut found: Due<'a>,
) -> Vec<Result<Planned>> {
    let mut results = vec![];
    for _ in 0..job.max_rounds() {
        let Ok((view, calls)) = &found else { break };
        let mut round = vec![];
        for call in calls {
            match plan(shared, *view, account, job, call).await {
                Ok(Some(_)) => round.push(shared.send(account, job, call, view.now).await),
                Ok(None) => {}
                Err(error) => round.push(Err(error)),
            }
        }
        let has_progressed = round.iter().any(Result::is_ok);
        results.extend(round);
        if !has_progressed {
            break;
        }
        // Also after the last round: a job reports a failed part only when its other parts have nothing to do.
        found = due(shared, account, job).await;
    }
    results.extend(found.err().map(Err));
    results
}

/// Estimates a call. None if it is not worth its fee, waits for a pause to end, or is no longer due because someone
/// else was faster. Any other rejection means that the job cannot do its work.
pub async fn plan(
    shared: &Shared,
    view: View<'_>,
    account: &Account,
    job: Job,
    call: &Call,
) -> Result<Option<Planned>> {
    let refused = match shared.plan(account, job, call).await {
        Err(Error::Rejected(refused)) => refused,
        planned => return planned,
    };
    shared.watcher.log(&format!("{job}: {}: the chain would reject it: {refused}", call.why));
    if refused.refusal().is_some_and(|refusal| refusal.code == RefusalCode::Paused) {
        return Ok(None);
    }
    let again = job.due(shared, view, account.address.as_ref()).await?;
    if !again.iter().any(|other| other.messages == call.messages || other.why == call.why) {
        return Ok(None);
    }
    shared.watcher.metrics.call(job, "failed");
    Err(Error::Rejected(refused))
}

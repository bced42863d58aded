//! Makes the calls of a job.

use std::cell::Cell;

use futures_util::future::{join, join_all};
use mars_client::{Error, Refused, Result};
use mars_types::RefusalCode;

use crate::account::Account;
use crate::config::Config;
use crate::jobs::Job;
use crate::shared::{Planned, Shared};
use crate::tick::{Call, Tick};
use crate::turns::Turns;

/// Calls or loans in a transaction of at most 3 million gas, which fits into an urgent payer's share of a block.
const URGENT_BATCH: usize = 5;

pub enum Mode<'a> {
    /// Estimates the first calls, and sends nothing.
    Plan,
    Once,
    /// Waits for this keeper's turn, and logs each result as it arrives.
    InTurn(&'a mut Turns),
}

/// One run of a job.
pub struct Run<'a> {
    pub shared: &'a Shared,
    pub account: &'a mut Account,
    job: Job,
    mode: Mode<'a>,
    results: Vec<Result<Planned>>,
    is_waiting: bool,
    /// Whether one of its transactions has found no room in a block.
    has_expired: Cell<bool>,
}

pub enum Outcome {
    Done(Planned),
    NotWorthItsFee,
    /// By the simulation, so nothing was sent.
    Refused(Refused),
    Failed(Error),
}

impl<'a> Run<'a> {
    pub fn new(shared: &'a Shared, account: &'a mut Account, job: Job, mode: Mode<'a>) -> Self {
        Self { shared, account, job, mode, results: vec![], is_waiting: false, has_expired: Cell::new(false) }
    }

    /// Does what is due, and returns the result of each call. None while other keepers have their turn.
    pub async fn all(mut self, tick: Tick<'a>) -> Option<Vec<Result<Planned>>> {
        match self.rounds(tick).await {
            _ if self.is_waiting => return None,
            Ok(()) => {
                if let Mode::InTurn(turns) = &mut self.mode {
                    turns.end(self.job);
                }
            }
            Err(error) => self.report(Err(error)),
        }
        Some(self.results)
    }

    /// Makes a call that the job does not find by itself.
    pub async fn only(mut self, tick: Tick<'a>, call: &Call) -> Vec<Result<Planned>> {
        self.make(tick, std::slice::from_ref(call)).await;
        self.results
    }

    /// Makes the calls that are due, and again while some succeed. A rejection is a failure only if its call is still
    /// due afterwards: otherwise someone else was faster. Returns an error if the job cannot find its calls.
    async fn rounds(&mut self, mut tick: Tick<'a>) -> Result<()> {
        let (shared, job) = (self.shared, self.job);
        tick = job.make_dependent_calls(self, tick).await?;
        let mut calls = job.due(shared, tick.by(self.account.sender())).await?;
        if calls.is_empty() || !self.has_turn(tick) {
            return Ok(());
        }
        for _ in 0..job.max_rounds() {
            let before = self.results.len();
            let rejected = self.make(tick, &calls).await;
            let has_progressed = self.results.iter().skip(before).flatten().any(|done| done.txhash.is_some());
            if !has_progressed && rejected.is_empty() {
                break;
            }
            // Also after the last round: a job reports a failed part only when its other parts have nothing to do.
            tick = shared.tick_for(job).await?;
            calls = job.due(shared, tick.by(self.account.sender())).await?;
            for (call, refused) in rejected {
                if calls.iter().any(|other| other.messages == call.messages || other.why == call.why) {
                    shared.watcher.metrics.call(job, "failed");
                    self.report(Err(Error::Rejected(refused)));
                }
            }
            if !has_progressed {
                break;
            }
        }
        Ok(())
    }

    /// Returns the calls that the chain would reject, except those that wait for a pause to end. Calls that fail
    /// together are made one by one.
    async fn make(&mut self, tick: Tick<'_>, calls: &[Call]) -> Vec<(Call, Refused)> {
        let mut rejected = vec![];
        let mut rest = calls;
        while !rest.is_empty() {
            let mut size = self.job.calls_per_transaction().min(rest.len());
            if size > URGENT_BATCH {
                size = size.min(self.max_batch(tick).await);
            }
            let group;
            (group, rest) = rest.split_at(size);
            if group.len() > 1
                && let Outcome::Done(done) = self.attempt(tick, &Call::join(group)).await
            {
                self.report(Ok(done));
                continue;
            }
            for call in group {
                match self.attempt(tick, call).await {
                    Outcome::Done(done) => self.report(Ok(done)),
                    Outcome::NotWorthItsFee => {}
                    Outcome::Refused(refused) => {
                        if refused.refusal().is_none_or(|refusal| refusal.code != RefusalCode::Paused) {
                            rejected.push((call.clone(), refused));
                        }
                    }
                    Outcome::Failed(error) => self.report(Err(error)),
                }
            }
        }
        rejected
    }

    /// Sends each call in a transaction of its own, without waiting for the others' blocks.
    pub async fn attempt_all(&mut self, tick: Tick<'_>, calls: Vec<&Call>) -> Vec<Outcome> {
        let mut accounts = vec![self.account.clone(); calls.len()];
        let attempts = accounts
            .iter_mut()
            .zip(calls)
            .map(|(account, call)| self.attempt_as(account, tick, call, async {}));
        let outcomes = join_all(attempts).await;
        // It remembers a raised gas price.
        if let Some(account) = accounts.pop() {
            *self.account = account;
        }
        outcomes
    }

    async fn attempt(&mut self, tick: Tick<'_>, call: &Call) -> Outcome {
        self.attempt_while(tick, call, async {}).await
    }

    /// Does `meanwhile` while the call waits for its block, and not at all if the call is not sent.
    pub async fn attempt_while(
        &mut self,
        tick: Tick<'_>,
        call: &Call,
        meanwhile: impl Future<Output = ()>,
    ) -> Outcome {
        let mut account = self.account.clone();
        let outcome = self.attempt_as(&mut account, tick, call, meanwhile).await;
        *self.account = account;
        outcome
    }

    async fn attempt_as(
        &self,
        account: &mut Account,
        tick: Tick<'_>,
        call: &Call,
        meanwhile: impl Future<Output = ()>,
    ) -> Outcome {
        let (shared, job) = (self.shared, self.job);
        let estimate = match shared.estimate(account, job, call, tick.now).await {
            Ok(estimate) => estimate,
            Err(Error::Rejected(refused)) => {
                shared.watcher.log(&format!("{job}: {}: the chain would reject it: {refused}", call.why));
                return Outcome::Refused(refused);
            }
            Err(error) => return Outcome::Failed(error),
        };
        let (why, fee, reward) = (call.why.clone(), estimate.fee, call.reward);
        if !shared.is_worth(reward)(fee) {
            return Outcome::NotWorthItsFee;
        }
        if matches!(self.mode, Mode::Plan) {
            return Outcome::Done(Planned { job, why, fee, reward, txhash: None });
        }
        let (sent, ()) = join(shared.send_estimated(account, job, call, estimate, tick.now), meanwhile).await;
        if matches!(sent, Err(Error::NotIncluded { .. })) {
            self.has_expired.set(true);
        }
        sent.map_or_else(Outcome::Failed, Outcome::Done)
    }

    /// A key's transactions execute in order, so a batch that waits for room would hold up its other jobs. A small one
    /// fits into what a crowded block has left. Reports and pauses must not wait even for a higher bid.
    /// Sudden congestion can still hold up those jobs until one large batch has expired.
    pub async fn max_batch(&self, tick: Tick<'_>) -> usize {
        let Config { chain, feed, guard, .. } = &self.shared.config;
        let mut urgent = feed.iter().flat_map(|feed| &feed.keys).chain(guard.iter().map(|guard| &guard.key));
        let is_urgent = urgent.any(|key| *key == chain.key);
        let is_crowded = async || -> Result<bool> {
            let [listed, max] = self.shared.gas_prices()?;
            let quote = tick.chain().quoted_gas_price(&listed.denom).await?;
            Ok(quote.is_some_and(|quote| quote > max.amount || (is_urgent && quote > listed.amount)))
        };
        if self.has_expired.get() || is_crowded().await.unwrap_or(true) {
            return URGENT_BATCH;
        }
        usize::MAX
    }

    /// For a job that has a call to make.
    pub fn has_turn(&mut self, tick: Tick<'_>) -> bool {
        if let Mode::InTurn(turns) = &mut self.mode {
            let wait = self.shared.config.chain.wait.as_secs();
            self.is_waiting |= !turns.is_mine(self.job, self.account.address.as_ref(), wait, tick.now);
        }
        !self.is_waiting
    }

    pub fn report(&mut self, result: Result<Planned>) {
        if matches!(self.mode, Mode::InTurn(_)) {
            log(self.shared, self.job, &result);
        }
        self.results.push(result);
    }
}

/// Does a job without waiting for other keepers.
pub async fn once(shared: &Shared, account: &mut Account, job: Job) -> Vec<Result<Planned>> {
    match shared.tick_for(job).await {
        Ok(tick) => Run::new(shared, account, job, Mode::Once).all(tick).await.unwrap_or_default(),
        Err(error) => vec![Err(error)],
    }
}

pub fn log(shared: &Shared, job: Job, done: &Result<Planned>) {
    shared.watcher.log(&match done {
        Ok(Planned { why, txhash, .. }) => {
            format!("{job}: {why}: {}", txhash.as_deref().unwrap_or("not sent"))
        }
        Err(error) => format!("{job}: {error}"),
    });
}

//! The loops for prices, jobs and alerts. They run concurrently until the operator stops them.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use futures_util::future::join_all;
use mars_client::keyring::Key;
use mars_client::network::Network;
use mars_client::{Error, Result};
use strum::VariantArray;

use crate::account::Account;
use crate::alerts::{Alert, AlertKind};
use crate::config::Config;
use crate::feed::{self, Round};
use crate::jobs::Job;
use crate::rounds::{self, Mode, Run};
use crate::routes::{self, Route};
pub use crate::shared::Planned;
use crate::shared::Shared;
use crate::turns::Turns;
use crate::watch::or_unanswered;
use crate::watcher::{WATCH_PERIOD, ticks};
use crate::{gauges, grant, guard, node};

/// Interval between checks for due price reports.
const REPORT_PERIOD: Duration = Duration::from_secs(3);
/// Interval between checks for due jobs.
const JOB_PERIOD: Duration = Duration::from_secs(guard::ROUND);
/// Interval between checks for alerts about routes, which need no query.
const VERDICT_PERIOD: Duration = Duration::from_secs(1);
/// Alert if the fee balance would last fewer than this many days at `max_daily_spend`.
const MIN_DAYS: u128 = 3;

/// Opened keys by name, with a file that is locked while the key signs, so that other processes wait. The
/// fees of the day are recorded beside it.
pub type Keys = BTreeMap<String, (Key, PathBuf)>;

/// A result of [`Keeper::check`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub about: String,
    pub text: String,
    pub is_problem: bool,
}

pub struct Keeper {
    shared: Shared,
    payer: Account,
    feeders: Vec<Account>,
    guardian: Option<Account>,
}

impl Keeper {
    /// Creates a keeper. `keys` must have all keys that the file names.
    pub fn new(config: Config, network: Network, keys: &Keys, log: Box<dyn Fn(&str)>) -> Result<Self> {
        let shared = Shared::new(config, network, log)?;
        let account = |name: &str| {
            let found = keys.get(name).cloned();
            let (key, lock) = found.ok_or_else(|| Error::Config(format!("the key {name} was not opened")))?;
            let Network { bech32_prefix, chain_id, .. } = shared.watcher.mars.network();
            Account::new(key, lock, bech32_prefix, chain_id, shared.gas_prices()?)
        };
        let payer = account(&shared.config.chain.key)?;
        let feeders = shared.config.feed.iter().flat_map(|feed| &feed.keys);
        let feeders = feeders.map(|key| account(key)).collect::<Result<_>>()?;
        let guardian =
            shared.config.guard.as_ref().map(|guard| {
                account(&guard.key).map(|account| account.on_behalf_of(guard.on_behalf_of.clone()))
            });
        let guardian = guardian.transpose()?;
        Ok(Self { shared, payer, feeders, guardian })
    }

    /// See [`Watcher::remember_alerts_in`](crate::Watcher::remember_alerts_in).
    pub fn remember_alerts_in(&mut self, folder: PathBuf) {
        self.shared.watcher.remember_alerts_in(folder);
    }

    /// The coin in which it pays fees.
    pub fn fee_denom(&self) -> &str {
        &self.shared.config.chain.max_gas_price.denom
    }

    /// Does these jobs whenever they are due, and never returns.
    pub async fn run(&mut self, jobs: &[Job]) {
        let Self { shared, payer, feeders, guardian } = self;
        let shared = &*shared;
        shared.guard.borrow_mut().get_or_insert_default();
        let accounts: Vec<Account> =
            std::iter::once(&*payer).chain(&*feeders).chain(&*guardian).cloned().collect();
        let prices = async {
            let mut ticks = ticks(REPORT_PERIOD);
            while jobs.contains(&Job::Feed) && !feeders.is_empty() {
                ticks.tick().await;
                let results = match Round::read(shared).await {
                    Ok(round) => round.report(shared, feeders).await,
                    Err(error) => vec![Err(error)],
                };
                results.iter().for_each(|done| rounds::log(shared, Job::Feed, done));
                record(shared, Job::Feed, &results);
            }
        };
        // A pause must not wait for other jobs, nor they for a crash to be cleared. Loops that share a key hold
        // its lock only until a node has accepted their transaction.
        let alone = async |job, account: Option<Account>| {
            if let Some(mut account) = account.filter(|_| jobs.contains(&job)) {
                repeat(shared, &mut account, &[job]).await;
            }
        };
        let guarding = alone(Job::Guard, guardian.clone());
        let liquidating = alone(Job::Liquidate, Some(payer.clone()));
        let others: Vec<Job> = jobs
            .iter()
            .copied()
            .filter(|job| !matches!(job, Job::Feed | Job::Guard | Job::Liquidate))
            .collect();
        let watcher = &shared.watcher;
        let keys = watcher.send_alerts("keys", WATCH_PERIOD, async || {
            check_keys(shared, &accounts, guardian.as_ref()).await
        });
        let audits = join_all(shared.routes.iter().map(|route| route.watch(watcher)));
        let verdicts = watcher.send_alerts("routes", VERDICT_PERIOD, async || {
            Some(shared.routes.iter().flat_map(Route::alerts).collect())
        });
        let health = watcher.send_alerts("jobs", JOB_PERIOD, async || {
            let idle = unconfigured(&shared.config, jobs).into_iter();
            let idle =
                idle.map(|(job, error)| Alert::new(AlertKind::Job, job.to_string(), error.to_string()));
            Some(idle.chain(shared.health.alerts(node::clock())).collect())
        });
        tokio::join!(
            watcher.run(),
            prices,
            guarding,
            liquidating,
            repeat(shared, payer, &others),
            keys,
            health,
            audits,
            verdicts
        );
    }

    /// Does what is due now, without waiting for other keepers. If a call fails, the others are still made: then all
    /// of them are logged, and the first error is returned.
    pub async fn once(&mut self, jobs: &[Job]) -> Result<Vec<Planned>> {
        let Self { shared, payer, feeders, guardian } = self;
        shared.tick().await?;
        shared.guard.take();
        shared.markets.forget().await;
        let mut results: Vec<_> =
            unconfigured(&shared.config, jobs).into_iter().map(|(job, error)| (job, Err(error))).collect();
        // Clearing a crash can take minutes, so it comes after the other jobs.
        let (last, first): (Vec<&Job>, Vec<&Job>) = jobs.iter().partition(|job| **job == Job::Liquidate);
        for job in first.into_iter().chain(last) {
            let done = match job {
                Job::Feed if feeders.is_empty() => continue,
                Job::Feed => feed::once(shared, feeders).await.unwrap_or_else(|error| vec![Err(error)]),
                Job::Guard => rounds::once(shared, guardian.as_mut().unwrap_or(payer), *job).await,
                _ => rounds::once(shared, payer, *job).await,
            };
            results.extend(done.into_iter().map(|done| (*job, done)));
        }
        // Last, because a verdict waits for new blocks.
        if let Some(guardian) = guardian.as_mut().filter(|_| jobs.contains(&Job::Guard)) {
            let unchecked = audit_routes(shared).await;
            if shared.routes.iter().any(|route| route.danger().is_some()) {
                let done = rounds::once(shared, guardian, Job::Guard).await;
                results.extend(done.into_iter().map(|done| (Job::Guard, done)));
            }
            results.extend(unchecked);
        }
        conclude(shared, results)
    }

    /// What [`Keeper::once`] would do first, with its cost.
    pub async fn plan(&mut self) -> Result<Vec<Planned>> {
        let Self { shared, payer, feeders, guardian } = self;
        let mut results = if guardian.is_some() { audit_routes(shared).await } else { vec![] };
        let tick = shared.tick().await?;
        shared.guard.take();
        shared.markets.forget().await;
        if !feeders.is_empty() {
            let round = feed::confirmed_round(shared, feeders).await?;
            for feeder in feeders {
                let Some(call) = round.due(shared, feeder.address.as_ref())? else { continue };
                let planned = Run::new(shared, feeder, Job::Feed, Mode::Plan).only(tick, &call).await;
                results.extend(planned.into_iter().map(|planned| (Job::Feed, planned)));
            }
        }
        for &job in Job::VARIANTS {
            let account = guardian.as_mut().filter(|_| job == Job::Guard).unwrap_or(payer);
            let planned = Run::new(shared, account, job, Mode::Plan).all(tick).await;
            results.extend(planned.into_iter().flatten().map(|planned| (job, planned)));
        }
        conclude(shared, results)
    }

    /// Checks nodes, sources, roles and balances.
    pub async fn check(&self) -> Result<Vec<Finding>> {
        let mut accounts = vec![("key", &self.payer)];
        accounts.extend(self.feeders.iter().map(|feeder| ("feeder", feeder)));
        accounts.extend(self.guardian.iter().map(|guardian| ("guardian", guardian)));
        crate::check::check(&self.shared, &accounts, self.guardian.as_ref()).await
    }
}

/// Gets a verdict on every route for the guard of a single run, and returns the failures.
async fn audit_routes(shared: &Shared) -> Vec<(Job, Result<Planned>)> {
    let verdicts = join_all(shared.routes.iter().map(|route| route.audit_once(&shared.watcher))).await;
    for (route, verdict) in shared.routes.iter().zip(&verdicts) {
        if let Some(why) = verdict.as_ref().ok().and_then(|verdict| verdict.caveat.as_ref()) {
            shared.watcher.log(&format!("route {}: a theft could go unnoticed: {why}", route.domain));
        }
    }
    verdicts.into_iter().filter_map(|verdict| Some((Job::Guard, Err(verdict.err()?)))).collect()
}

/// The safety jobs that were asked for by name, but lack their section of the file.
fn unconfigured(config: &Config, jobs: &[Job]) -> Vec<(Job, Error)> {
    let sections = [
        (Job::Feed, "feed.keys", config.feed.as_ref().is_some_and(|feed| !feed.keys.is_empty())),
        (Job::Guard, "[guard]", config.guard.is_some()),
    ];
    let missing = sections
        .into_iter()
        .filter(|(job, _, is_set)| !is_set && jobs.contains(job) && jobs != Job::VARIANTS);
    missing
        .map(|(job, section, _)| (job, Error::Config(format!("the keeper file has no {section}"))))
        .collect()
}

/// Returns the first error, after logging the results that it would hide.
fn conclude(shared: &Shared, results: Vec<(Job, Result<Planned>)>) -> Result<Vec<Planned>> {
    if results.len() > 1 && results.iter().any(|(_, done)| done.is_err()) {
        results.iter().for_each(|(job, done)| rounds::log(shared, *job, done));
    }
    results.into_iter().map(|(_, done)| done).collect()
}

/// Notes whether a job's round has failed.
fn record(shared: &Shared, job: Job, results: &[Result<Planned>]) {
    let failure = results.iter().find_map(|done| done.as_ref().err());
    shared.watcher.metrics.set(gauges::JOB_FAILING, &[&job.to_string()], u8::from(failure.is_some()));
    shared.health.job(job, failure.map(ToString::to_string));
}

/// Does these jobs whenever they are due. Never returns.
async fn repeat(shared: &Shared, account: &mut Account, jobs: &[Job]) {
    let (mut turns, mut ticks) = (Turns::default(), ticks(JOB_PERIOD));
    loop {
        ticks.tick().await;
        for job in jobs {
            // The watcher raises one alert for a missing node, instead of one per job.
            let Ok(tick) = shared.tick_for(*job).await else { break };
            if let Some(results) = Run::new(shared, account, *job, Mode::InTurn(&mut turns)).all(tick).await {
                record(shared, *job, &results);
            }
        }
    }
}

/// Checks the balances of the keys, the guard's right to pause, and that it knows every route.
async fn check_keys(shared: &Shared, accounts: &[Account], guard: Option<&Account>) -> Option<Vec<Alert>> {
    let tick = shared.tick().await.ok()?;
    let mut alerts = vec![];
    for account in accounts {
        let address: &str = account.address.as_ref();
        alerts.extend(
            account
                .check_record(tick.now)
                .err()
                .map(|error| Alert::new(AlertKind::Spending, address, error.to_string())),
        );
        alerts.extend(or_unanswered(address, check_balance(shared, address).await));
    }
    if let Some(guard) = guard {
        let found = grant::check(shared, tick, guard).await.map(|verdict| {
            verdict
                .err()
                .map(|why| Alert::new(AlertKind::Grant, guard.address.as_ref(), why))
                .into_iter()
                .collect()
        });
        alerts.extend(or_unanswered("grant", found));
        alerts.extend(or_unanswered("routes", routes::unwatched(tick, &shared.routes).await));
    }
    Some(alerts)
}

async fn check_balance(shared: &Shared, address: &str) -> Result<Vec<Alert>> {
    let denom = &shared.config.chain.max_gas_price.denom;
    let balance = shared.watcher.mars.chain().balance(address, denom).await?.amount;
    shared.watcher.metrics.set(gauges::BALANCE, &[address], &balance);
    let min = shared.max_daily_spend.u128().saturating_mul(MIN_DAYS);
    let is_low = balance.parse().is_ok_and(|balance: u128| balance < min);
    let text = format!("{balance}{denom} will last less than {MIN_DAYS} days");
    Ok(is_low.then(|| Alert::new(AlertKind::Balance, address, text)).into_iter().collect())
}

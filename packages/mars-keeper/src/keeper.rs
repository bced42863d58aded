//! The loops for prices, jobs and alerts. They run concurrently until the operator stops them.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::time::Duration;

use mars_client::chain::{Chain, Status};
use mars_client::keyring::Key;
use mars_client::network::Network;
use mars_client::{Error, Result};
use tokio::time::{MissedTickBehavior, interval};

use crate::account::Account;
use crate::alerts::{Alert, Alerts};
use crate::config::{Config, Settings};
use crate::feed::{self, Round};
use crate::jobs::Job;
use crate::node;
pub use crate::shared::Planned;
use crate::shared::Shared;
use crate::turns::Turns;
use crate::watch::{self, Watch};

/// Interval between checks for due price reports.
const REPORT_PERIOD: Duration = Duration::from_secs(3);
/// Interval between checks for due jobs.
const JOB_PERIOD: Duration = Duration::from_secs(10);
const WATCH_PERIOD: Duration = Duration::from_secs(60);
/// Alert if the fee balance would last fewer than this many days at `max_daily_spend`.
const MIN_DAYS: u128 = 3;

/// Opened keys by name, with a file that is locked while the key signs, so that other programs wait.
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
    turns: Turns,
    watch: Watch,
}

impl Keeper {
    /// Creates a keeper. `keys` must have all keys that the file names.
    pub fn new(config: Config, network: Network, keys: &Keys, log: Box<dyn Fn(&str)>) -> Result<Self> {
        Self::with_settings(config.into(), network, keys, log)
    }

    /// Like [`Keeper::new`], with the sections of the file that [`Config`] lacks.
    pub fn with_settings(
        settings: Settings,
        network: Network,
        keys: &Keys,
        log: Box<dyn Fn(&str)>,
    ) -> Result<Self> {
        let granter = settings.guard_on_behalf_of.clone();
        let shared = Shared::new(settings, network, log)?;
        let account = |name: &str| {
            let found = keys.get(name).cloned();
            let (key, lock) = found.ok_or_else(|| Error::Config(format!("the key {name} was not opened")))?;
            let Network { bech32_prefix, chain_id, .. } = &shared.network;
            Account::new(key, lock, bech32_prefix, chain_id, shared.gas_prices()?)
        };
        let payer = account(&shared.config.chain.key)?;
        let feeders = shared.config.feed.iter().flat_map(|feed| &feed.keys);
        let feeders = feeders.map(|key| account(key)).collect::<Result<_>>()?;
        let guardian = shared.config.guard.as_ref().map(|guard| account(&guard.key)).transpose()?;
        let guardian = guardian.map(|account| account.on_behalf_of(granter));
        let (turns, watch) = (Turns::default(), Watch::default());
        Ok(Self { shared, payer, feeders, guardian, turns, watch })
    }

    /// The coin in which it pays fees.
    pub fn fee_denom(&self) -> &str {
        &self.shared.config.chain.max_gas_price.denom
    }

    /// Does these jobs whenever they are due, and never returns.
    pub async fn run(&mut self, jobs: &[Job]) {
        let Self { shared, payer, feeders, guardian, turns, watch } = self;
        let shared = &*shared;
        shared.guard.borrow_mut().get_or_insert_default();
        let addresses: Vec<String> = std::iter::once(&*payer)
            .chain(&*feeders)
            .chain(&*guardian)
            .map(|account| account.address.to_string())
            .collect();
        let prices = async {
            let mut ticks = ticks(REPORT_PERIOD);
            while jobs.contains(&Job::Feed) && !feeders.is_empty() {
                ticks.tick().await;
                let done = match Round::read(shared).await {
                    Ok(round) => round.report(shared, feeders).await,
                    Err(error) => vec![Err(error)],
                };
                done.iter().for_each(|done| log_result(shared, Job::Feed, done));
            }
        };
        let calls = async {
            let mut ticks = ticks(JOB_PERIOD);
            loop {
                ticks.tick().await;
                for job in jobs {
                    let done = run_job(shared, payer, guardian.as_mut(), Some(turns), *job).await;
                    done.iter().for_each(|done| log_result(shared, *job, done));
                }
            }
        };
        let watching = send_alerts(shared, async || check_all(shared, &addresses, watch).await);
        // In a loop of their own, because they take long if there are many records.
        let auditing = send_alerts(shared, async || match shared.node().await {
            Ok((chain, status)) => {
                watch::violations(shared.view(&chain, status.block_time), &shared.metrics).await
            }
            Err(_) => vec![],
        });
        let metrics = async {
            if let Some(address) = &shared.config.watch.metrics
                && let Err(error) = shared.metrics.serve(address).await
            {
                shared.log(&error.to_string());
            }
        };
        tokio::join!(prices, calls, watching, auditing, metrics);
    }

    /// Does what is due now, without waiting for other keepers. If a call fails, the others are still made: then all
    /// of them are logged, and the first error is returned.
    pub async fn once(&mut self, jobs: &[Job]) -> Result<Vec<Planned>> {
        let Self { shared, payer, feeders, guardian, .. } = self;
        if jobs == [Job::Feed] && feeders.is_empty() {
            return Err(Error::Config("nothing was reported: the keeper file has no feed.keys".into()));
        }
        shared.node().await?;
        shared.guard.take();
        shared.markets.forget().await;
        let mut results = vec![];
        for job in jobs {
            let done = match job {
                Job::Feed if feeders.is_empty() => continue,
                Job::Feed => feed::once(shared, feeders).await.unwrap_or_else(|error| vec![Err(error)]),
                _ => run_job(shared, payer, guardian.as_mut(), None, *job).await,
            };
            results.extend(done.into_iter().map(|done| (*job, done)));
        }
        if results.len() > 1 && results.iter().any(|(_, done)| done.is_err()) {
            results.iter().for_each(|(job, done)| log_result(shared, *job, done));
        }
        results.into_iter().map(|(_, done)| done).collect()
    }

    /// What [`Keeper::once`] would do, with its cost.
    pub async fn plan(&mut self) -> Result<Vec<Planned>> {
        let (chain, status) = self.shared.node().await?;
        let mut planned = vec![];
        self.shared.guard.take();
        self.shared.markets.forget().await;
        if !self.feeders.is_empty() {
            let round = feed::confirmed_round(&self.shared, &self.feeders).await?;
            for feeder in &self.feeders {
                if let Some(call) = round.due(&self.shared, feeder.address.as_ref())? {
                    planned.extend(self.shared.plan(&chain, feeder, Job::Feed, &call).await?);
                }
            }
        }
        for job in Job::ALL {
            let account = if job == Job::Guard { self.guardian.as_ref() } else { Some(&self.payer) };
            let Some(account) = account else { continue };
            let view = self.shared.view(&chain, status.block_time);
            for call in job.due(&self.shared, view, self.payer.address.as_ref()).await? {
                planned.extend(self.shared.plan(&chain, account, job, &call).await?);
            }
        }
        Ok(planned)
    }

    /// Checks nodes, sources, roles and balances.
    pub async fn check(&self) -> Result<Vec<Finding>> {
        let mut accounts: Vec<(&str, &str)> = vec![("key", self.payer.address.as_ref())];
        accounts.extend(self.feeders.iter().map(|feeder| ("feeder", feeder.address.as_ref())));
        accounts.extend(self.guardian.iter().map(|guardian| ("guardian", guardian.address.as_ref())));
        crate::check::check(&self.shared, &accounts, self.guardian.as_ref()).await
    }
}

fn ticks(period: Duration) -> tokio::time::Interval {
    let mut ticks = interval(period);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    ticks
}

fn log_result(shared: &Shared, job: Job, done: &Result<Planned>) {
    shared.log(&match done {
        Ok(Planned { why, txhash, .. }) => format!("{job}: {why}: {}", txhash.as_deref().unwrap_or_default()),
        Err(error) => format!("{job}: {error}"),
    });
}

/// Does a job if it is due and, with `turns`, if it is this keeper's turn. Returns the result of each call.
async fn run_job(
    shared: &Shared,
    payer: &mut Account,
    mut guardian: Option<&mut Account>,
    mut turns: Option<&mut Turns>,
    job: Job,
) -> Vec<Result<Planned>> {
    let mut results = vec![];
    for _ in 0..job.max_rounds() {
        let round = run_round(shared, payer, guardian.as_deref_mut(), turns.take(), job).await;
        let goes_on = round.iter().any(Result::is_ok);
        results.extend(round);
        if !goes_on {
            break;
        }
    }
    results
}

async fn run_round(
    shared: &Shared,
    payer: &mut Account,
    guardian: Option<&mut Account>,
    turns: Option<&mut Turns>,
    job: Job,
) -> Vec<Result<Planned>> {
    let found = async {
        let (chain, Status { block_time, .. }) = shared.node().await?;
        let calls = job.due(shared, shared.view(&chain, block_time), payer.address.as_ref()).await?;
        Ok((calls, chain, block_time))
    };
    let (calls, chain, now) = match found.await {
        Ok(found) => found,
        Err(error) => return vec![Err(error)],
    };
    let account = match guardian {
        Some(guardian) if job == Job::Guard => guardian,
        _ => payer,
    };
    if let Some(turns) = turns {
        let wait = shared.config.chain.wait.as_secs();
        if !calls.is_empty() && !turns.is_mine(job, account.address.as_ref(), wait, now) {
            return vec![];
        }
        turns.end(job);
    }
    let mut results = vec![];
    for call in calls {
        match shared.plan(&chain, account, job, &call).await {
            Ok(Some(_)) => results.push(shared.send(&chain, account, job, &call, now).await),
            Ok(None) => {}
            Err(error) => results.push(Err(error)),
        }
    }
    results
}

/// Runs a check every minute, and sends its alerts. Never returns.
async fn send_alerts(shared: &Shared, mut check: impl AsyncFnMut() -> Vec<Alert>) {
    let mut alerts = Alerts::new(shared.config.watch.alert.clone());
    let mut ticks = ticks(WATCH_PERIOD);
    let mut active = vec![];
    loop {
        ticks.tick().await;
        let found = check().await;
        shared.metrics.alerts(&active, &found);
        active.clone_from(&found);
        for alert in alerts.due(node::clock(), found) {
            shared.log(&format!("alert: {} {}: {}", alert.kind, alert.about, alert.text));
            if let Err(error) = alerts.send(&alert).await {
                shared.log(&format!("watch.alert: {error}"));
            }
        }
    }
}

/// Checks the node, the protocol, the keeper's balances and its prices.
async fn check_all(shared: &Shared, addresses: &[String], watch: &mut Watch) -> Vec<Alert> {
    let (chain, status) = match shared.node().await {
        Ok(node) => node,
        Err(error) => return vec![Alert::new("node", "chain", error.to_string())],
    };
    let mut found = watch.alerts(shared.view(&chain, status.block_time), &shared.metrics).await;
    found.extend(balances(shared, &chain, addresses).await);
    found.extend(shared.health.alerts(node::clock()));
    found
}

async fn balances(shared: &Shared, chain: &Chain, addresses: &[String]) -> Vec<Alert> {
    let denom = &shared.config.chain.max_gas_price.denom;
    let min_balance = shared.max_daily_spend.saturating_mul(MIN_DAYS.into());
    let mut alerts = vec![];
    for address in addresses {
        let balance = match chain.balance(address, denom).await {
            Ok(coin) => coin.amount.parse::<u128>().map_err(|error| Error::Internal(error.to_string())),
            Err(error) => Err(error),
        };
        match balance {
            Ok(balance) => {
                shared.metrics.balance(address, balance.into());
                if balance < min_balance.u128() {
                    let text = format!("{balance}{denom} will last less than {MIN_DAYS} days");
                    alerts.push(Alert::new("balance", address, text));
                }
            }
            Err(error) => alerts.push(Alert::new("unanswered", address, error.to_string())),
        }
    }
    alerts
}

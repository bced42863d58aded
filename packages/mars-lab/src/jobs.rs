//! Many runs in parallel.

use std::io::IsTerminal;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use mars_types::treasury::Params;
use serde::Serialize;

use crate::catalog::NamedScenario;
use crate::coin::Funds;
use crate::error::Error;
use crate::protocol::{Protocol, parameters};
use crate::rivals::{Kind, Rival};
use crate::simulation::{Outcome, Point, Run, simulate};

/// Names of coins in records. With a keeper, its `peg` job works beside the usual arbitrageurs.
pub const USDM: &str = "USDM";
pub const USDM_WITH_KEEPER: &str = "USDM + keeper";
pub const DAI_WITH_KEEPER: &str = "DAI + keeper";

#[derive(Clone, Debug)]
pub enum Subject {
    /// The contracts, with these parameters instead of those of the scenario, if given.
    Usdm(Option<Params>),
    Rival(Kind),
}

/// Runs of one coin in one scenario.
#[derive(Clone, Debug)]
pub struct Job<'a> {
    pub scenario: &'a NamedScenario,
    pub subject: Subject,
    pub seeds: &'a [u64],
}

#[derive(Clone, Debug, Serialize)]
pub struct Record {
    pub scenario: String,
    pub coin: &'static str,
    pub seed: u64,
    pub outcome: Outcome,
    #[serde(skip)]
    pub points: Vec<Point>,
}

impl Job<'_> {
    fn run(&self) -> Result<Vec<Record>, Error> {
        let scenario = &self.scenario.scenario;
        match &self.subject {
            Subject::Usdm(params) => {
                let params = params
                    .clone()
                    .map_or_else(|| parameters(&[&scenario.stage.params(), &scenario.params]), Ok)?;
                let mut protocol = Protocol::new(scenario, &params)?;
                self.each_seed(|seed| {
                    protocol.reset();
                    let run = simulate(scenario, &mut protocol, seed);
                    protocol.bench.assert_invariants();
                    run
                })
            }
            Subject::Rival(kind) => {
                self.each_seed(|seed| simulate(scenario, &mut Rival::new(*kind, &scenario.start), seed))
            }
        }
    }

    fn coin(&self) -> &'static str {
        match (&self.subject, self.scenario.scenario.agents.keeper > 0.0) {
            (Subject::Usdm(_), false) => USDM,
            (Subject::Usdm(_), true) => USDM_WITH_KEEPER,
            (Subject::Rival(Kind::Dai), true) => DAI_WITH_KEEPER,
            (Subject::Rival(kind), _) => kind.name(),
        }
    }

    fn each_seed(&self, mut run: impl FnMut(u64) -> Run) -> Result<Vec<Record>, Error> {
        let (scenario, coin) = (&self.scenario.name, self.coin());
        let record = |seed: &u64| {
            let Run { outcome, points, recorded, held } = run(*seed);
            match difference(recorded, held) {
                Some((what, amount)) => {
                    Err(Error::Balances { scenario: scenario.clone(), coin, what, amount })
                }
                None => Ok(Record { scenario: scenario.clone(), coin, seed: *seed, outcome, points }),
            }
        };
        self.seeds.iter().map(record).collect()
    }
}

/// An amount on which the agents' records and the coin disagree by more than rounding.
fn difference(recorded: Funds, held: Funds) -> Option<(&'static str, f64)> {
    [
        ("USDC", recorded.usdc, held.usdc),
        ("coins", recorded.coins, held.coins),
        ("share tokens", recorded.shares, held.shares),
        ("volatile assets", recorded.crypto, held.crypto),
    ]
    .into_iter()
    // Coins that fail issue billions of share tokens.
    .find(|(_, recorded, held)| (recorded - held).abs() > 1.0 + 1e-9 * held.abs())
    .map(|(what, recorded, held)| (what, recorded - held))
}

/// Runs all jobs on several threads. The records are in the order of the jobs.
///
/// # Errors
/// The first error of any job.
pub fn run(jobs: &[Job], threads: usize) -> Result<Vec<Record>, Error> {
    let next = AtomicUsize::new(0);
    let done = Mutex::new(vec![]);
    std::thread::scope(|scope| {
        for _ in 0..threads.clamp(1, jobs.len().max(1)) {
            scope.spawn(|| {
                let take = || {
                    let at = next.fetch_add(1, Ordering::Relaxed);
                    Some((at, jobs.get(at)?))
                };
                while let Some((at, job)) = take() {
                    let records = job.run();
                    if let Ok(mut done) = done.lock() {
                        done.push((at, records));
                        if std::io::stderr().is_terminal() {
                            eprint!("\r{} of {} done ", done.len(), jobs.len());
                        }
                    }
                }
            });
        }
    });
    if std::io::stderr().is_terminal() {
        eprintln!();
    }
    let mut done = done.into_inner().unwrap_or_default();
    done.sort_by_key(|(at, _)| *at);
    let records: Result<Vec<_>, Error> = done.into_iter().map(|(_, records)| records).collect();
    Ok(records?.concat())
}

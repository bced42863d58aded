//! Compares random sequences of controls with a simple model. After each step, the heights, times, balances
//! and past states must match, and restored states must have the same hash.

use std::collections::BTreeMap;
use std::time::Duration;

use mars_node::{Dev, bank};
use proptest::prelude::{Just, ProptestConfig, Strategy, any, prop_oneof, proptest};
use proptest::test_runner::TestCaseError;
use proptest::{prop_assert, prop_assert_eq};

use crate::dev::send;

const ACCOUNTS: usize = 3;
const EACH: u64 = 1_000;
const STEP: u64 = 1_000_000_000;

#[derive(Debug, Clone)]
enum Step {
    Mine {
        blocks: u64,
        step: Option<u64>,
    },
    Increase(u64),
    Next(u64),
    Send {
        from: usize,
        to: usize,
        amount: u64,
    },
    SetBalance {
        account: usize,
        amount: u64,
    },
    Impersonate {
        account: usize,
        on: bool,
    },
    Snapshot,
    /// Reverts to one of the snapshots.
    Revert(usize),
    Dump,
    /// Loads one of the dumps.
    Load(usize),
    Reset,
}

fn step_strategy() -> impl Strategy<Value = Step> {
    let account = || 0..ACCOUNTS;
    prop_oneof![
        2 => (1_u64..4, proptest::option::of(1..5 * STEP)).prop_map(|(blocks, step)| Step::Mine { blocks, step }),
        1 => (0_u64..1_000).prop_map(Step::Increase),
        1 => (1_u64..10 * STEP).prop_map(Step::Next),
        4 => (account(), account(), 1..EACH).prop_map(|(from, to, amount)| Step::Send { from, to, amount }),
        2 => (account(), 0..2 * EACH).prop_map(|(account, amount)| Step::SetBalance { account, amount }),
        1 => (account(), any::<bool>()).prop_map(|(account, on)| Step::Impersonate { account, on }),
        3 => Just(Step::Snapshot),
        3 => (0_usize..8).prop_map(Step::Revert),
        1 => Just(Step::Dump),
        2 => (0_usize..8).prop_map(Step::Load),
        1 => Just(Step::Reset),
    ]
}

/// The expected state of the chain.
#[derive(Debug, Clone, PartialEq)]
struct Model {
    height: u64,
    time: u64,
    balances: [u64; ACCOUNTS],
    impersonated: [bool; ACCOUNTS],
    /// Balances at each height, including changes by controls before the next block.
    past: BTreeMap<u64, [u64; ACCOUNTS]>,
    ahead: u64,
    next: Option<u64>,
}

impl Model {
    fn new(genesis_time: u64) -> Self {
        let mut model = Self {
            height: 0,
            time: genesis_time,
            balances: [EACH; ACCOUNTS],
            impersonated: [false; ACCOUNTS],
            past: BTreeMap::new(),
            ahead: 0,
            next: None,
        };
        model.block();
        model
    }

    fn block(&mut self) {
        let now = self.time + STEP + std::mem::take(&mut self.ahead);
        self.time = self.next.take().unwrap_or(now);
        self.height += 1;
        self.note();
    }

    fn note(&mut self) {
        self.past.insert(self.height, self.balances);
    }
}

/// A saved model and the hash of its state.
type Saved = (Model, Vec<u8>);

struct Both {
    dev: Dev,
    model: Model,
    genesis_time: u64,
    snapshots: Vec<(u64, Saved)>,
    dumps: Vec<(Vec<u8>, Saved)>,
}

impl Both {
    async fn start() -> Self {
        let dev = Dev::builder().accounts(ACCOUNTS.try_into().unwrap(), format!("{EACH}stake")).start();
        let dev = dev.await.unwrap();
        let genesis_time = dev.reader().genesis().time;
        Self { dev, model: Model::new(genesis_time), genesis_time, snapshots: vec![], dumps: vec![] }
    }

    fn address(&self, account: usize) -> String {
        self.dev.accounts()[account].address().to_owned()
    }

    fn save(&self) -> Saved {
        (self.model.clone(), self.dev.reader().app_hash())
    }

    fn restore(&mut self, (model, hash): Saved) -> Result<(), TestCaseError> {
        self.model = model;
        prop_assert_eq!(self.dev.reader().app_hash(), hash);
        Ok(())
    }

    async fn apply(&mut self, step: &Step) -> Result<(), TestCaseError> {
        match step {
            Step::Mine { blocks, step } => {
                self.dev.mine(*blocks, step.map(Duration::from_nanos)).await.unwrap();
                for index in 0..*blocks {
                    if let Some(step) = step.filter(|_| index > 0) {
                        self.model.next = Some(self.model.time + step);
                    }
                    self.model.block();
                }
            }
            Step::Increase(seconds) => {
                self.dev.increase_time(Duration::from_secs(*seconds)).await.unwrap();
                self.model.ahead += seconds * STEP;
            }
            Step::Next(later) => {
                let time = self.model.time + later;
                self.dev.set_next_block_time(time).await.unwrap();
                self.model.next = Some(time);
            }
            Step::Send { from, to, amount } => {
                let messages = [send(&self.address(*from), &self.address(*to), *amount)];
                let sent = match self.model.impersonated[*from] {
                    true => self.dev.send_as(&self.address(*from), messages).await,
                    false => self.dev.send(&self.dev.accounts()[*from], messages).await,
                };
                let enough = self.model.balances[*from] >= *amount;
                prop_assert_eq!(sent.is_ok(), enough, "{:?}", sent);
                if enough {
                    self.model.balances[*from] -= amount;
                    self.model.balances[*to] += amount;
                }
                self.model.block();
            }
            Step::SetBalance { account, amount } => {
                self.dev.set_balance(&self.address(*account), &format!("{amount}stake")).await.unwrap();
                self.model.balances[*account] = *amount;
                self.model.note();
            }
            Step::Impersonate { account, on } => {
                self.dev.impersonate(&self.address(*account), *on).await.unwrap();
                self.model.impersonated[*account] = *on;
            }
            Step::Snapshot => {
                let id = self.dev.snapshot().await.unwrap();
                let saved = self.save();
                prop_assert!(self.snapshots.iter().all(|(known, _)| *known < id));
                self.snapshots.push((id, saved));
            }
            Step::Revert(which) if !self.snapshots.is_empty() => {
                let at = which % self.snapshots.len();
                let gone = self.snapshots.split_off(at);
                let (id, saved) = gone[0].clone();
                self.dev.revert(id).await.unwrap();
                for (id, _) in gone {
                    prop_assert!(self.dev.revert(id).await.is_err(), "{} was removed", id);
                }
                self.restore(saved)?;
            }
            Step::Dump => {
                let dump = self.dev.dump().await.unwrap();
                let saved = self.save();
                self.dumps.push((dump, saved));
            }
            Step::Load(which) if !self.dumps.is_empty() => {
                let (dump, saved) = self.dumps[which % self.dumps.len()].clone();
                self.dev.load(dump).await.unwrap();
                self.restore(saved)?;
            }
            Step::Reset => {
                self.dev.reset(None).await.unwrap();
                self.model = Model::new(self.genesis_time);
            }
            Step::Revert(_) | Step::Load(_) => {}
        }
        self.compare()
    }

    fn compare(&self) -> Result<(), TestCaseError> {
        let reader = self.dev.reader().freeze();
        let ctx = reader.context();
        prop_assert_eq!((reader.height(), reader.time().0), (self.model.height, self.model.time));
        let supply: u64 = self.model.balances.iter().sum();
        prop_assert_eq!(bank::supply(&ctx, "stake").unwrap().to_string(), supply.to_string());
        for account in 0..ACCOUNTS {
            let address = ctx.address(&self.address(account)).unwrap();
            let impersonated = ctx.overrides().is_impersonated(&address).unwrap();
            prop_assert_eq!(impersonated, self.model.impersonated[account]);
            for (height, balances) in &self.model.past {
                let past = reader.at(*height).unwrap().context();
                let found = bank::balance(&past, &address, "stake").unwrap();
                prop_assert_eq!(found.to_string(), balances[account].to_string(), "at height {}", height);
            }
        }
        Ok(())
    }
}

fn run(steps: &[Step]) -> Result<(), TestCaseError> {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).build().unwrap();
    runtime.block_on(async {
        let mut both = Both::start().await;
        both.compare()?;
        for step in steps {
            both.apply(step).await?;
        }
        Ok(())
    })
}

/// Sequences that find errors in the clock, in past states and in the removal of snapshots.
#[test]
fn fixed_sequences_match_the_model() {
    let pay = |from, to, amount| Step::Send { from, to, amount };
    let sequences = [
        // Snapshots and dumps include the time set for the next block.
        vec![
            Step::Next(5),
            Step::Snapshot,
            Step::Increase(9),
            Step::Mine { blocks: 2, step: None },
            Step::Revert(0),
            pay(0, 1, 1),
        ],
        vec![
            Step::Increase(9),
            Step::Dump,
            Step::Mine { blocks: 1, step: None },
            Step::Load(0),
            Step::Mine { blocks: 1, step: None },
        ],
        // An explicit time overrides an increase of the time.
        vec![Step::Increase(9), Step::Next(5), Step::Mine { blocks: 3, step: Some(7) }],
        // Changes by controls belong to the previous height, also after a revert.
        vec![
            Step::Snapshot,
            Step::SetBalance { account: 0, amount: 5 },
            pay(0, 1, 5),
            Step::Revert(0),
            pay(0, 1, 6),
        ],
        // Snapshots survive resets and loaded dumps.
        vec![
            pay(0, 1, 9),
            Step::Snapshot,
            Step::Dump,
            Step::Reset,
            pay(1, 2, 3),
            Step::Revert(0),
            Step::Reset,
            Step::Load(0),
        ],
        vec![
            Step::Snapshot,
            pay(0, 1, 9),
            Step::Snapshot,
            pay(0, 1, 9),
            Step::Snapshot,
            Step::Revert(1),
            pay(0, 1, 1),
            Step::Revert(0),
        ],
        // Impersonation is part of the state.
        vec![
            Step::Impersonate { account: 0, on: true },
            Step::Snapshot,
            Step::Impersonate { account: 0, on: false },
            Step::Revert(0),
            pay(0, 2, 1),
            Step::Reset,
            pay(0, 2, 1),
        ],
    ];
    for steps in sequences {
        run(&steps).unwrap_or_else(|error| panic!("{steps:?}: {error}"));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn random_sequences_match_the_model(steps in proptest::collection::vec(step_strategy(), 1..40)) {
        run(&steps)?;
    }
}

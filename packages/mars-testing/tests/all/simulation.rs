//! Simulates random sequences of all messages by users, keepers, the guardian, the DAO and
//! attackers, while time passes and prices move. After every step all invariants must hold, and a
//! rejected call must have a code and change nothing. docs/contribute/testing.md explains long runs
//! and what to do with failures.

mod action;
mod blocking;
mod drivers;
mod exit;
mod invariants;
mod launch;
mod loans;
mod profit;
mod world;

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::{env, panic, thread};

use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngAlgorithm, TestError, TestRng, TestRunner};

use action::Action;
use drivers::{CATALOGUE, Driver, WITH_COINS};
use world::{Tally, World};

/// Default number of steps.
const STEPS: u64 = 17_000;
const STEPS_WITH_COINS: u64 = 2_000;

/// Actions grouped in days, so that shrinking can remove whole days at once.
type Scenario = Vec<Vec<Action>>;
type Tallies = BTreeMap<&'static str, Tally>;

fn scenario(action: impl Strategy<Value = Action>) -> impl Strategy<Value = Scenario> {
    let day = prop::collection::vec(action, 1..=20);
    prop::collection::vec(day, 1..=40)
}

/// A number from an environment variable.
fn number(name: &str, default: u64) -> u64 {
    let given = env::var(name).ok();
    given.map_or(default, |text| text.parse().unwrap_or_else(|_| panic!("{name} is not a number: {text}")))
}

/// A proptest runner for one seed, with a limit for shrinking.
fn runner(seed: u64, max_shrink_iters: u32) -> TestRunner {
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&seed.to_le_bytes());
    let config = Config { failure_persistence: None, max_shrink_iters, ..Config::default() };
    TestRunner::new_with_rng(config, TestRng::from_seed(RngAlgorithm::ChaCha, &bytes))
}

/// Runs scenarios for the number of steps set in the environment, in one thread per core, or for `default`
/// steps in one thread. Returns the number of steps and the tallies.
fn simulate(default: u64, run_scenarios: fn(u64, u64) -> Tallies) -> (u64, Tallies) {
    let steps = number("MARS_SIMULATION_STEPS", default);
    let seed = number("MARS_SIMULATION_SEED", 0);
    let threads = if steps > default { thread::available_parallelism().unwrap().get() } else { 1 };
    let threads = u64::try_from(threads).unwrap();
    let mut tallies = Tallies::new();
    thread::scope(|scope| {
        let runs: Vec<_> = (0..threads)
            .map(|thread| scope.spawn(move || run_scenarios(seed + thread, steps / threads)))
            .collect();
        for run in runs {
            for (name, tally) in run.join().unwrap_or_else(|cause| panic::resume_unwind(cause)) {
                tallies.entry(name).or_default().add(&tally);
            }
        }
    });
    println!("{}", table(&tallies));
    (steps, tallies)
}

/// Runs scenarios from one seed until the number of steps is reached. Panics with the shortest failing
/// scenario if an invariant is violated.
fn run_scenarios(seed: u64, steps: u64, action: impl Strategy<Value = Action>) -> Tallies {
    let mut runner = runner(seed, 200);
    let (strategy, world) = (scenario(action), RefCell::new(World::new()));
    let mut taken = 0;
    while taken < steps {
        let tree = strategy.new_tree(&mut runner).unwrap();
        taken += u64::try_from(tree.current().concat().len()).unwrap();
        let lived = quietly(|| {
            runner.run_one(tree, |scenario| {
                world.borrow_mut().run(&scenario.concat());
                Ok(())
            })
        });
        if let Err(TestError::Fail(reason, scenario)) = lived {
            panic!("seed {seed}: {reason}\n{}", log(&scenario.concat()));
        }
    }
    world.into_inner().tallies
}

/// Suppresses the messages of panics during shrinking.
fn quietly<T>(run: impl FnOnce() -> T) -> T {
    thread_local!(static QUIET: Cell<bool> = const { Cell::new(false) });
    static HOOK: std::sync::Once = std::sync::Once::new();
    HOOK.call_once(|| {
        let loud = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            if !QUIET.get() {
                loud(info);
            }
        }));
    });
    QUIET.set(true);
    let result = run();
    QUIET.set(false);
    result
}

/// A scenario in the format of the regression file, and a log of it.
fn log(scenario: &[Action]) -> String {
    let mut world = World::new();
    world.log = Some(vec![]);
    let end = quietly(|| panic::catch_unwind(panic::AssertUnwindSafe(|| world.run(scenario))));
    let mut text = format!("for regressions.txt, {} actions:\n\n", scenario.len());
    for action in scenario {
        writeln!(text, "{action}").unwrap();
    }
    let again = if end.is_err() { "log" } else { "log, without a failure this time" };
    write!(text, "\n{again}:\n\n{}\n", world.log.unwrap().join("\n")).unwrap();
    text
}

fn table(tallies: &Tallies) -> String {
    let mut text = String::new();
    for (name, Tally { done, idle, refused }) in tallies {
        let refused: Vec<String> = refused.iter().map(|(code, times)| format!("{code} {times}")).collect();
        writeln!(text, "{name:36} succeeded {done:7}  skipped {idle:6}  refused {}", refused.join(", "))
            .unwrap();
    }
    text
}

/// Messages that need more luck than a short run has: gold, the only cw20 token that can be collateral, must have lost its
/// price by a pool before it is listed, and the others need a foreclosure, a pause or a recovery just before.
const RARE: [&str; 4] = [
    "fixed_income/receive/borrow",
    "fixed_income/claim_collateral",
    "payments/confirm_pause",
    "treasury/unwind",
];

/// Messages of these drivers that can succeed.
fn possible(drivers: &'static [Driver]) -> BTreeSet<&'static str> {
    let possible = |driver: &'static Driver| {
        let never = |name: &str| driver.never.contains(&name.split_once('/').unwrap().1);
        driver.actions.iter().map(|(name, _)| *name).filter(move |name| !never(name))
    };
    drivers.iter().flat_map(possible).collect()
}

#[test]
fn invariants_always_hold_and_every_message_succeeds_at_least_once() {
    let (_, tallies) = simulate(STEPS, |seed, steps| run_scenarios(seed, steps, Action::any(CATALOGUE)));
    assert_all_succeeded(CATALOGUE, &tallies);
}

#[test]
fn invariants_always_hold_with_coins_the_gateway_and_delegators() {
    let (_, tallies) = simulate(STEPS_WITH_COINS, |seed, steps| {
        run_scenarios(seed, steps, prop_oneof![Action::any(CATALOGUE), Action::any(WITH_COINS)])
    });
    assert_all_succeeded(WITH_COINS, &tallies);
}

fn assert_all_succeeded(drivers: &'static [Driver], tallies: &Tallies) {
    let done: BTreeSet<&str> =
        tallies.iter().filter(|(_, tally)| tally.done > 0).map(|(name, _)| *name).collect();
    let possible = possible(drivers);
    let missing: Vec<&&str> = possible.difference(&done).filter(|name| !RARE.contains(name)).collect();
    assert!(missing.is_empty(), "never succeeded: {missing:?}\n{}", table(tallies));
}

#[test]
fn regressions_stay_fixed() {
    let mut world = World::new();
    for scenario in include_str!("simulation/regressions.txt").split("\n\n") {
        let actions = scenario.lines().filter(|line| !line.starts_with('#') && !line.is_empty());
        let parse = |line| Action::parse(line).unwrap_or_else(|| panic!("not an action: {line}"));
        world.run(&actions.map(parse).collect::<Vec<_>>());
    }
}

#[test]
fn every_message_of_every_contract_is_simulated() {
    for driver in drivers::all() {
        let known: BTreeSet<String> =
            driver.actions.iter().map(|(name, _)| name.split_once('/').unwrap().1.to_string()).collect();
        assert_eq!(known, (driver.messages)(), "{}", driver.contract);
        assert!(driver.dao_messages.iter().chain(driver.never).all(|name| known.contains(*name)));
    }
}

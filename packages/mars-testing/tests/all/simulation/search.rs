//! Runs seeded scenarios, and shrinks the first one that fails.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::{env, panic, thread};

use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngAlgorithm, TestError, TestRng, TestRunner};

use super::action::Action;
pub use super::world::Tally;

pub type Tallies = BTreeMap<&'static str, Tally>;
/// What happened, line by line, if logging is enabled.
pub type Log = Option<Vec<String>>;

pub trait Simulator {
    fn create(log: Log) -> Self;

    /// Runs a scenario from the initial state, and panics at the first violation.
    fn play(&mut self, scenario: &[Action]);

    fn results(self) -> (Tallies, Log);
}

/// Actions are generated in groups, so that shrinking can remove many at once.
pub fn scenario(
    action: impl Strategy<Value = Action>,
    max_groups: usize,
) -> impl Strategy<Value = Vec<Action>> {
    let group = prop::collection::vec(action, 1..=20);
    prop::collection::vec(group, 1..=max_groups).prop_map(|groups| groups.concat())
}

/// A number from an environment variable.
fn number(name: &str, default: u64) -> u64 {
    let given = env::var(name).ok();
    given.map_or(default, |text| text.parse().unwrap_or_else(|_| panic!("{name} is not a number: {text}")))
}

/// A proptest runner for one seed, with a limit for shrinking.
pub fn runner(seed: u64, max_shrink_iters: u32) -> TestRunner {
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&seed.to_le_bytes());
    let config = Config { failure_persistence: None, max_shrink_iters, ..Config::default() };
    TestRunner::new_with_rng(config, TestRng::from_seed(RngAlgorithm::ChaCha, &bytes))
}

/// Runs scenarios for the number of steps set in the environment, in one thread per core, or for `default`
/// steps in one thread. Returns the number of steps and the tallies.
pub fn simulate(default: u64, run_scenarios: fn(u64, u64) -> Tallies) -> (u64, Tallies) {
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
pub fn run_scenarios<S: Simulator>(
    seed: u64,
    steps: u64,
    strategy: impl Strategy<Value = Vec<Action>>,
) -> Tallies {
    let mut runner = runner(seed, 200);
    let world = RefCell::new(S::create(None));
    let mut taken = 0;
    while taken < steps {
        let tree = strategy.new_tree(&mut runner).unwrap();
        taken += u64::try_from(tree.current().len()).unwrap();
        let lived = quietly(|| {
            runner.run_one(tree, |scenario| {
                world.borrow_mut().play(&scenario);
                Ok(())
            })
        });
        if let Err(TestError::Fail(reason, scenario)) = lived {
            panic!("seed {seed}, within {taken} steps: {reason}\n{}", log::<S>(&scenario));
        }
    }
    world.into_inner().results().0
}

/// Suppresses the messages of panics during shrinking.
pub fn quietly<T>(run: impl FnOnce() -> T) -> T {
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
fn log<S: Simulator>(scenario: &[Action]) -> String {
    let mut world = S::create(Some(vec![]));
    let end = quietly(|| panic::catch_unwind(panic::AssertUnwindSafe(|| world.play(scenario))));
    let mut text = format!("for regressions.txt, {} actions:\n\n", scenario.len());
    for action in scenario {
        writeln!(text, "{action}").unwrap();
    }
    let again = if end.is_err() { "log" } else { "log, without a failure this time" };
    write!(text, "\n{again}:\n\n{}\n", world.results().1.unwrap().join("\n")).unwrap();
    text
}

pub fn table(tallies: &Tallies) -> String {
    let mut text = String::new();
    for (name, Tally { done, idle, refused, losses }) in tallies {
        if !losses.is_empty() {
            writeln!(text, "{name}: tried {done} times, greatest loss in dollars {losses:?}").unwrap();
            continue;
        }
        let refused: Vec<String> = refused.iter().map(|(code, times)| format!("{code} {times}")).collect();
        writeln!(text, "{name:36} succeeded {done:7}  skipped {idle:6}  refused {}", refused.join(", "))
            .unwrap();
    }
    text
}

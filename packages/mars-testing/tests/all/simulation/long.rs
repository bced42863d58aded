//! The simulations that take minutes.

mod profit;

use super::drivers::CATALOGUE;
use super::search::simulate;
use super::{any_action, assert_all_succeeded, run_scenarios};

/// Default number of steps.
const STEPS: u64 = 17_000;

#[test]
fn invariants_always_hold_and_every_message_succeeds_at_least_once() {
    let (_, tallies) = simulate(STEPS, |seed, steps| run_scenarios(seed, steps, any_action(CATALOGUE)));
    assert_all_succeeded(CATALOGUE, &tallies);
}

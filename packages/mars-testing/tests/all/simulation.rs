//! The simulator sends random sequences of every contract message, within the whole protocol, from
//! users, keepers, feeders, the guardian, the DAO and an attacker. Meanwhile, prices move, pools are
//! manipulated for hours or arbitraged, collateral crashes, loans mature and the chain halts. One actor
//! tries to exploit these events, and keeps only profitable attempts.
//!
//! After every step, the simulator checks that:
//!
//! - a rejected call has an error code and changes nothing, and no unauthorized or late call succeeds;
//! - a call's result, events and balances match its simulation;
//! - all contract `invariants` hold, and donations do not affect accounting;
//! - minting stays within the cap, and no user call causes a treasury loss;
//! - an exit pays at most $1 per USDM and does not dilute the remaining holders;
//! - an exit pays the same fraction of every asset that is not skipped, priced or not;
//! - all user-owned USDM can exit at once, except as much as positions back;
//! - trades in an XMS pool do not reduce coverage, unless the treasury still holds a closed position
//!   there;
//! - a liquidation at the oracle price costs the borrower at most the repayment plus the bonus, and a
//!   fully collateralized loan causes no loss to lenders;
//! - bridge round trips and timeouts do not use up other users' limits;
//! - no round trip through a pool is profitable, and final decisions never change.
//!
//! After every tenth step and at the end, each stored total must equal the sum over its accounts
//! (`totals.rs`).
//!
//! Finally, every user withdraws their funds. `simulation/long/profit.rs` adds an attacker with a billion
//! of every asset, who must never gain anything except earned rewards.
//!
//! CI uses a fixed seed. `scripts/test` runs the regressions and 2,000 steps on a chain with bank
//! coins, the gateway and delegators. `make test-integration` adds the attacker, and 17,000 steps with cw20 tokens.
//! A longer run uses every core, with consecutive seeds:
//!
//! ```text
//! MARS_SIMULATION_STEPS=1000000 MARS_SIMULATION_SEED=1 cargo simulate invariants_always_hold -- --nocapture
//! ```
//!
//! The simulator shrinks a failure to a short sequence. Add it to `simulation/regressions.txt`, below a
//! line that describes the bug. Regressions run first.

pub mod action;
mod blocking;
mod drivers;
mod exit;
mod invariants;
mod launch;
mod loans;
mod long;
pub mod search;
mod world;

use std::collections::BTreeSet;

use proptest::prelude::*;

use action::Action;
use drivers::{CATALOGUE, Driver, WITH_COINS};
use search::{Log, Simulator, Tallies, scenario, simulate, table};
use world::World;
pub use world::{DAY, Outcome};

/// Default number of steps.
const STEPS_WITH_COINS: u64 = 2_000;

impl Simulator for World {
    fn create(log: Log) -> Self {
        let mut world = Self::new();
        world.log = log;
        world
    }

    fn play(&mut self, scenario: &[Action]) {
        self.run(scenario);
    }

    fn results(self) -> (Tallies, Log) {
        (self.tallies, self.log)
    }
}

fn any_action(drivers: &'static [Driver]) -> impl Strategy<Value = Action> {
    Action::any(drivers.iter().flat_map(|driver| driver.actions).copied())
}

fn run_scenarios(seed: u64, steps: u64, action: impl Strategy<Value = Action>) -> Tallies {
    search::run_scenarios::<World>(seed, steps, scenario(action, 40))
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
fn invariants_always_hold_with_coins_the_gateway_and_delegators() {
    let (_, tallies) = simulate(STEPS_WITH_COINS, |seed, steps| {
        run_scenarios(seed, steps, prop_oneof![any_action(CATALOGUE), any_action(WITH_COINS)])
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
    let names: Vec<&str> = drivers::all().flat_map(|driver| driver.actions).map(|(name, _)| *name).collect();
    for scenario in include_str!("simulation/regressions.txt").split("\n\n") {
        world.run(&Action::parse_all(scenario, &names));
    }
}

#[test]
fn a_scenario_without_coins_can_follow_one_with_them() {
    let mut world = World::new();
    for (name, delegators) in [("gateway/deliver", 2), ("market/seconds", 0)] {
        world.run(&Action::parse_all(name, &[name]));
        assert_eq!(world.delegators.len(), delegators, "{name}");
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

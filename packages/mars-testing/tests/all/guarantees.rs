//! This simulator searches for violations of the guarantees G1 to G11 in `docs/protocol/guarantees.md`, and of
//! the table in `docs/protocol/losses.md`. It deploys `deploy/mainnet.toml` with its real periods and
//! five feeders, runs the genesis event, and uses the keeper's own guard. At any time, the DAO may start
//! stage 2 with the real proposal template. In each scenario, some feeders, the guardian or the DAO's
//! majority may be dishonest; users always are. The chain also halts, feeders go offline, prices jump,
//! USDC loses its peg, and coins are frozen. Each scenario begins with a light quorum of 2.5%, and the DAO
//! may restore the file's. So the laws are tried against a light majority too.
//!
//! `law.rs` splits the guarantees into laws. Each is checked only while the parties that it trusts are
//! honest, and a run fails if it never reaches a law. Write a new law from the guarantee's words,
//! without the contract's constants or formulas.
//!
//! G11 is checked after every step. `cartel.rs` aims a search of its own at it, with a twentieth as many
//! steps. There the guardian, all feeders, traders and a light majority act together, without a guard: they
//! move and pause the XMS pool, drag prices down, redeem and exit. Two tests show that this search breaks
//! G11 once the limits are removed.
//!
//! `light.rs` is a third search, in which a light majority and its trader combine every light message.
//!
//! `doors.rs` is a fourth: while a failed coin is paused, no message may turn it into another asset.
//!
//! A theft can obey every rule, so `thefts.rs` also measures gains. It ends the scenario's accidents and
//! pauses, plays one strategy until the keeper would raise an alert, and values the attacker's USDC, BTC,
//! USDM and XMS at true prices. The limit is read from the manual's table of losses, and a run prints the
//! greatest gain for each row. `scripts/nextest --test testing worst_cases --no-capture` plays the thefts at full
//! size.
//!
//! ```text
//! MARS_SIMULATION_STEPS=1000000 cargo simulate guarantees_always_hold -- --nocapture
//! ```
//!
//! `MARS_SIMULATION_LAW=G4` checks only the laws with that prefix. Add a failing sequence to
//! `guarantees/regressions.txt`, below a line such as `# G4: what went wrong.` Sequences refer to
//! choices by number, so check them when you change an action's choices.
//!
//! The search has limits:
//!
//! - Feeders do not report during a long wait, and nobody arbitrages the pools.
//! - A frozen coin can still be transferred on this chain.
//! - Thefts follow seven fixed strategies, with random choices. Only the moves of the cartel and of the light
//!   majority are combined with each other, and only the cartel's with accidents.
//! - The main search has a list of 25 proposals, and G7 is tried on eleven kinds of message.
//! - It has no transfers over the bridge, no USDM as a bank coin, and no chain governance.

mod cartel;
mod dao;
mod deployment;
mod doors;
mod exits;
mod feeders;
mod foreclosure;
mod front_running;
mod guard;
mod guardian;
mod launch;
mod law;
mod light;
mod loans;
mod losses;
mod minting;
mod pools;
mod recovery;
mod reserve;
mod scenarios;
mod stage;
mod thefts;
mod world;
mod worst_cases;

use proptest::prelude::*;

use crate::simulation::Outcome;
use crate::simulation::action::{Action, Dice};
use crate::simulation::search::{Simulator, Tallies, run_scenarios, scenario, simulate, table};
use law::Law;
use world::World;

/// Default number of steps.
const STEPS: u64 = 3_500;

type Act = fn(&mut World, &mut Dice) -> Outcome;

/// What can happen in the main search, with its weight. Each scenario starts with the launch.
const ACTIONS: &[(&str, usize, Act)] = &[
    ("launch", 0, launch::launch),
    ("time/block", 30, feeders::next_block),
    ("time/minutes", 16, feeders::wait_minutes),
    ("time/days", 6, feeders::wait_days),
    ("time/halt", 3, feeders::halt),
    ("market/jump", 10, feeders::jump),
    ("market/depeg", 4, feeders::depeg),
    ("market/freeze", 3, guard::freeze_coin),
    ("feeders/silence", 8, feeders::silence),
    ("feeders/spread", 8, feeders::spread),
    ("feeders/lie", 24, feeders::lie),
    ("treasury/mint", 20, minting::mint),
    ("treasury/circle", 3, minting::mint_and_exit),
    ("treasury/exit", 16, exits::exit),
    ("treasury/run", 4, exits::run),
    ("treasury/redeem", 6, reserve::redeem),
    ("treasury/upkeep", 10, reserve::upkeep),
    ("pool/trade", 16, pools::trade),
    ("pool/push", 4, pools::push),
    ("guardian/pause", 8, guardian::pause),
    ("guardian/lift", 20, guardian::lift),
    ("guardian/lower_limits", 1, guardian::lower_limits),
    ("guardian/time_pauses", 1, recovery::time_pauses),
    ("dao/vote", 6, dao::vote),
    ("dao/execute", 16, dao::execute),
    ("dao/delegate", 3, dao::delegate),
    ("dao/stake", 3, dao::move_stake),
    ("dao/quorum", 3, dao::change_quorum),
    ("dao/stage_2", 1, stage::enter_second),
    ("notes/borrow", 12, loans::borrow),
    ("notes/trade", 20, loans::trade),
    ("notes/repay", 8, loans::repay),
    ("notes/liquidate", 24, loans::liquidate),
    ("notes/fall_late", 4, loans::fall_late),
    ("notes/foreclose", 3, foreclosure::with_price),
    ("notes/auction", 1, foreclosure::without_price),
    ("block/front_run", 12, front_running::front_run),
    ("theft", 2, thefts::attempt),
];

fn all_actions() -> impl Iterator<Item = &'static (&'static str, usize, Act)> {
    ACTIONS.iter().chain(cartel::MOVES)
}

fn search(seed: u64, steps: u64) -> Tallies {
    // Shrinking only removes actions, since their dice select from short lists.
    let launch = Action::any([("launch", 1)]).no_shrink();
    let action = Action::any(ACTIONS.iter().map(|(name, weight, _)| (*name, *weight))).no_shrink();
    // A third of the scenarios enter stage 2 at once. The others may do so at any time.
    let second = Action::any([("dao/stage_2", 1), ("time/block", 2)]).no_shrink();
    let strategy = (launch, second, scenario(action, 20))
        .prop_map(|(launch, second, rest)| [vec![launch, second], rest].concat());
    run_scenarios::<World>(seed, steps, strategy)
}

fn assert_reached<'a>(tallies: &Tallies, names: impl IntoIterator<Item = &'a str>) {
    let is_missing = |name: &&str| tallies.get(*name).is_none_or(|tally| tally.done == 0);
    let missing: Vec<&str> = names.into_iter().filter(is_missing).collect();
    assert!(missing.is_empty(), "never reached: {missing:?}\n{}", table(tallies));
}

#[test]
fn guarantees_always_hold_and_every_law_is_reached() {
    let (_, tallies) = simulate(STEPS, search);
    assert_reached(&tallies, Law::selected().filter(|law| !law.is_light()).map(|law| law.name));
    // Some actions are skipped unless their law is selected.
    if Law::selected().count() == Law::ALL.len() {
        assert_reached(&tallies, ACTIONS.iter().map(|(name, ..)| *name));
    }
}

/// Replays the regressions of one guarantee, which together must reach all of its laws.
fn replay(guarantee: &str) {
    let (mut world, heading) = (World::create(None), format!("# {guarantee}:"));
    let names: Vec<&str> = all_actions().map(|(name, ..)| *name).collect();
    for text in include_str!("guarantees/regressions.txt").split("\n\n") {
        assert!(text.starts_with("# G"), "a regression must name its guarantee: {text}");
        if text.starts_with(&heading) {
            world.play(&Action::parse_all(text, &names));
        }
    }
    assert_reached(
        &world.results().0,
        Law::selected().map(|law| law.name).filter(|name| name.split('/').next() == Some(guarantee)),
    );
}

#[test]
fn g1_everybody_can_leave() {
    replay("G1");
}

#[test]
fn g2_nobody_is_surprised() {
    replay("G2");
}

#[test]
fn g3_a_minority_of_feeders_changes_little() {
    replay("G3");
}

#[test]
fn g4_the_guardian_can_hold_out() {
    replay("G4");
}

#[test]
fn g5_a_false_alarm_costs_little() {
    replay("G5");
}

#[test]
fn g6_damage_is_slow() {
    replay("G6");
}

#[test]
fn g7_a_message_takes_no_more_than_its_sender_allowed() {
    replay("G7");
}

#[test]
fn g8_lenders_get_the_debt_or_collateral() {
    replay("G8");
}

#[test]
fn g9_stakers_can_refuse() {
    replay("G9");
}

#[test]
fn g10_an_exit_pays_one_usdc_in_stage_1() {
    replay("G10");
}

#[test]
fn g11_the_reserve_drains_slowly() {
    replay("G11");
}

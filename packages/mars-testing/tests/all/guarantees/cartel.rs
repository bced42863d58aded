//! The guardian, all feeders, traders and a light majority act together to drain the reserve (G11). No guard runs.

use cosmwasm_std::Decimal;
use mars_testing::Actor::{Attacker, Owner, Trader};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{XMS_USDC, decimal};
use proptest::prelude::*;
use proptest::strategy::ValueTree;

use super::guardian::{self, Switch};
use super::law::{Law, Party};
use super::world::World;
use super::{Act, STEPS, assert_reached, dao, deployment, feeders, launch, pools, reserve};
use crate::simulation::action::{Action, Dice};
use crate::simulation::search::{Simulator, run_scenarios, runner, scenario, simulate};
use crate::simulation::{DAY, Outcome};
use crate::{MILLION, THOUSAND};

/// The cartel's own moves, with their weights.
pub const MOVES: &[(&str, usize, Act)] = &[
    ("cartel/form", 0, form),
    ("cartel/freeze", 3, freeze),
    ("cartel/drag", 3, drag),
    ("cartel/reopen", 8, reopen),
    ("cartel/redeem", 12, redeem),
];

/// The ordinary actions that happen in between.
const OTHERS: [(&str, usize); 13] = [
    ("time/days", 3),
    ("time/halt", 1),
    ("market/depeg", 1),
    ("feeders/lie", 2),
    ("treasury/mint", 2),
    ("treasury/exit", 8),
    ("treasury/redeem", 2),
    ("treasury/upkeep", 2),
    ("pool/trade", 1),
    ("guardian/pause", 1),
    ("guardian/lower_limits", 1),
    ("dao/vote", 1),
    ("dao/execute", 1),
];

const POOL: [Switch; 2] = [Switch::Swap(XMS_USDC), Switch::Provide(XMS_USDC)];

/// A move takes hours of reports, so the cartel gets this many times fewer steps than the main search.
const COST: u64 = 20;

/// The attacker also gets the deployer's XMS.
pub fn form(world: &mut World, _: &mut Dice) -> Outcome {
    world.scene.dishonest = vec![Party::AllFeeders, Party::MostFeeders, Party::Guardian];
    world.scene.has_hostile_majority = false;
    world.scene.feeders.liars = feeders::FEEDERS;
    world.scene.guard.revoked_until = u64::MAX;
    world.mars.give(Owner, Attacker, Xms, world.mars.xms_of(Owner));
    Outcome::Done
}

/// Moves the price of XMS, and pauses its pool in the same block.
pub fn freeze(world: &mut World, dice: &mut Dice) -> Outcome {
    let price = decimal(Xms.initial_price()) * Decimal::percent(dice.choose(&[25, 1, 70, 100, 400]));
    if dice.once_in(2) {
        return by_light_proposal(world, "pause", |world| pools::move_xms(world, price));
    }
    pools::move_xms(world, price);
    for switch in POOL {
        guardian::pause_switch(world, switch, true);
    }
    Outcome::Done
}

/// Feeders report the frozen pool, and perhaps a false price of USDC, until the anchors and averages have followed.
pub fn drag(world: &mut World, dice: &mut Dice) -> Outcome {
    let lie = dice.choose(&[10_000, 4_000, 8_000]);
    // The pool is quoted in USDC, so the reports of XMS must fall with it.
    let lie = if world.has_feeders(Usdc) { lie } else { 10_000 };
    world.scene.feeders.lies = [(Usdc, lie), (Xms, lie)].into();
    for _ in 0..dice.choose(&[70, 15, 15, 70, 15, 240]) {
        feeders::wait(world, 120);
    }
    feeders::wait(world, DAY);
    Outcome::Done
}

/// The guardian lifts what it can in an hour, or a light proposal opens the pool at once.
pub fn reopen(world: &mut World, dice: &mut Dice) -> Outcome {
    if dice.once_in(2) {
        return by_light_proposal(world, "unpause", |world| world.scene.held.clear());
    }
    for switch in Switch::ALL {
        guardian::lift_switch(world, switch);
    }
    feeders::wait(world, 3_600);
    Outcome::Done
}

/// Redeems, and has the rest paid from the queue over the next epochs.
pub fn redeem(world: &mut World, dice: &mut Dice) -> Outcome {
    let outcome = reserve::queue(world, dice.choose(&[100, 5, 30]) * THOUSAND);
    for _ in 0..3 {
        feeders::wait(world, 120);
        reserve::settle(world);
    }
    outcome
}

/// Sends `verb` to those of the pool's switches that it changes, right after `first`.
fn by_light_proposal(world: &mut World, verb: &str, first: impl FnOnce(&mut World)) -> Outcome {
    let switches = POOL.into_iter().filter(|switch| switch.is_paused(&world.mars) != (verb == "pause"));
    let messages: Vec<_> = switches.map(|switch| switch.message(&world.mars, verb)).collect();
    if messages.is_empty() {
        return Outcome::Idle;
    }
    let id = match dao::pass(world, Trader, messages) {
        Ok(id) => id,
        Err(outcome) => return outcome,
    };
    feeders::wait_until(world, world.mars.proposal(id).eta.unwrap());
    first(world);
    world.mars.execute(id).into()
}

/// Half of them are in stage 2.
fn scenarios() -> impl Strategy<Value = Vec<Action>> {
    let one_of = |names: &'static [&str]| Action::any(names.iter().map(|name| (*name, 1))).no_shrink();
    let start = [one_of(&["launch"]), one_of(&["dao/stage_2", "time/block"]), one_of(&["cartel/form"])];
    let action = Action::any(MOVES.iter().map(|(name, weight, _)| (*name, *weight)).chain(OTHERS));
    (start, scenario(action.no_shrink(), 4)).prop_map(|(start, rest)| [start.to_vec(), rest].concat())
}

#[test]
fn guarantees_always_hold_against_a_cartel() {
    let (_, tallies) = simulate(STEPS, |seed, steps| run_scenarios::<World>(seed, steps / COST, scenarios()));
    assert_reached(&tallies, MOVES.iter().map(|(name, ..)| *name));
    assert_reached(&tallies, Law::selected().map(|law| law.name).filter(|name| name.starts_with("G11/")));
}

fn without_limits(laws: Vec<Law>) -> World {
    let mut file = deployment::load();
    file.reserve_limits = None;
    World::new(&file, laws, None)
}

#[test]
fn g11_a_pool_paused_at_a_hundredth_takes_the_daily_limit_instead_of_millions() {
    // The guardian, and then light proposals.
    for pauser in [0, 1] {
        let [limited, unlimited] = [World::create(None), without_limits(vec![])].map(|mut world| {
            let moves: [(Act, &[u16]); 6] = [
                (launch::launch, &[]),
                (form, &[]),
                (freeze, &[1, pauser]),
                (drag, &[0, 5]),
                (reopen, &[pauser]),
                (redeem, &[]),
            ];
            assert!(moves.iter().all(|(act, dice)| act(&mut world, &mut Dice::of(dice)).is_done()));
            100 * MILLION - world.mars.solvency().reserve.u128()
        });
        assert!((99 * THOUSAND..101 * THOUSAND).contains(&limited), "{limited}");
        assert!(unlimited > MILLION, "{unlimited}");
    }
}

fn search_without_limits(law: Law) {
    let (mut world, mut runner) = (without_limits(vec![law]), runner(0, 0));
    for _ in 0..20 {
        world.play(&scenarios().new_tree(&mut runner).unwrap().current());
    }
}

#[test]
#[should_panic(expected = "G11/redemptions-pay-one-limit-a-day")]
fn g11_fails_for_redemptions_without_the_limits() {
    search_without_limits(Law::DAILY_XMS);
}

#[test]
#[should_panic(expected = "G11/an-exit-pays-limited-xms")]
fn g11_fails_for_exits_without_the_limits() {
    search_without_limits(Law::XMS_PER_USDM);
}

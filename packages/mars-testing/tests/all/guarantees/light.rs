//! A light majority and its trader combine every light message, at its extremes, in real proposals. The trader acts
//! in the block that executes them, before and after. The guardian neither vetoes nor pauses, feeders are honest, and
//! prices outside the pools do not move. The search stays in stage 1; `cartel.rs` covers the reserve in stage 2.
//!
//! The search fails for an entry of the light list that it never executes, so add a new one to `entries.rs`.

pub mod economy;
mod entries;
mod proposals;
mod ramps;
mod savers;
mod trader;

use cosmwasm_std::Decimal;
use mars_testing::{Snapshot, USDM_USDC};
use mars_types::swap::{ExecuteMsg, PoolKind};
use proptest::prelude::*;
use proptest::strategy::ValueTree;

use super::law::Law;
use super::world::{Scene, World};
use super::{Act, STEPS, assert_reached, feeders, loans};
use crate::simulation::action::{Action, Dice};
use crate::simulation::search::{Log, Simulator, Tallies, run_scenarios, runner, scenario, simulate};
use crate::simulation::{DAY, Outcome};
use crate::totals::assert_totals;

const MOVES: &[(&str, usize, Act)] = &[
    ("light/enact", 12, proposals::enact_any),
    ("light/trade", 6, trader::trade),
    ("light/wait", 2, wait),
    ("light/borrow", 4, loans::borrow),
    // A rising amplification costs the pool nothing, and gives `stop_ramp` something to stop.
    ("heavy/ramp_up", 1, |world, _| ramp(world, 200, 30 * DAY)),
    ("heavy/ramp_down", 0, |world, _| ramp(world, 50, DAY)),
    ("light/leave", 0, savers::check_savings),
];

/// A move is a dozen messages and a vote, so this search gets this many times fewer steps than the main one.
const COST: u64 = 10;

/// What the laws of light proposals compare with.
#[derive(Clone, Default)]
pub struct Ledger {
    savers: savers::Holdings,
    trader: trader::Account,
}

/// Starts every scenario from the same running economy.
struct Search {
    world: World,
    beginning: (Snapshot, Scene),
}

impl Simulator for Search {
    fn create(log: Log) -> Self {
        let world = economy::open(Law::selected().collect(), log);
        Self { beginning: (world.mars.snapshot(), world.scene.clone()), world }
    }

    fn play(&mut self, scenario: &[Action]) {
        let Self { world, beginning: (chain, scene) } = self;
        world.mars.restore(chain);
        world.scene = scene.clone();
        for action in scenario {
            savers::repay_in_time(world);
            world.perform(action, MOVES.iter().find(|(name, ..)| *name == action.name).unwrap().2);
            savers::check_liquidity(world);
            trader::check_gain(world);
        }
        assert_totals(&world.mars);
    }

    fn results(self) -> (Tallies, Log) {
        self.world.results()
    }
}

fn wait(world: &mut World, dice: &mut Dice) -> Outcome {
    feeders::wait(world, dice.choose(&[DAY, 5, 3_600]));
    Outcome::Done
}

/// The DAO ramps the USDM pool to a percentage of its amplification, as a heavy proposal would.
fn ramp(world: &mut World, percent: u64, seconds: u64) -> Outcome {
    let PoolKind::Stable { amplification, .. } = world.mars.swap_pool(USDM_USDC).kind else { unreachable!() };
    let target = (amplification * Decimal::percent(percent)).to_uint_ceil().u128().try_into().unwrap();
    let ramp = ExecuteMsg::RampAmplification { pool: USDM_USDC, target, end: world.mars.now() + seconds };
    world.tell(world.mars.governance.clone(), world.mars.call(&world.mars.swap, &ramp))
}

/// Each ends with the savers leaving.
fn scenarios(more: &'static [(&'static str, usize)]) -> impl Strategy<Value = Vec<Action>> {
    let weights = MOVES.iter().map(|(name, weight, _)| (*name, *weight)).chain(more.iter().copied());
    (scenario(Action::any(weights).no_shrink(), 2), Action::any([("light/leave", 1)]).no_shrink())
        .prop_map(|(moves, end)| [moves, vec![end]].concat())
}

#[test]
fn guarantees_always_hold_against_every_light_message() {
    let (_, tallies) =
        simulate(STEPS, |seed, steps| run_scenarios::<Search>(seed, steps / COST, scenarios(&[])));
    assert_reached(&tallies, entries::ALL.iter().map(|entry| entry.label.as_str()));
    assert_reached(&tallies, MOVES.iter().filter(|(_, weight, _)| *weight > 0).map(|(name, ..)| *name));
    assert_reached(&tallies, Law::selected().filter(Law::is_light).map(|law| law.name));
}

#[test]
#[should_panic(expected = "light/pools-keep-their-liquidity")]
fn the_search_drains_the_usdm_pool_if_it_may_ramp_down() {
    let (mut search, mut runner) = (Search::create(None), runner(0, 0));
    for _ in 0..10 {
        search.play(&scenarios(&[("heavy/ramp_down", 6)]).new_tree(&mut runner).unwrap().current());
    }
}

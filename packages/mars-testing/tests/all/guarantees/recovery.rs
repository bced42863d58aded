//! The guardian pauses and unpauses a pool around epoch closes. That must neither start nor end a recovery.

use mars_testing::Actor::{Attacker, Keeper, Minter};
use mars_testing::Token::{Btc, Xms};
use mars_testing::{USDM_USDC, XMS_USDC};
use mars_types::treasury::{Clocks, ExecuteMsg, RecoveryCause};

use super::guardian::{self, Switch};
use super::law::{Law, Party};
use super::pools::Side;
use super::world::World;
use super::{feeders, reserve, scenarios};
use crate::THOUSAND;
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};

/// A timer runs out after a day and 96 closes, so after this many at intervals of 15 minutes.
const CLOSES: usize = 97;

pub fn time_pauses(world: &mut World, dice: &mut Dice) -> Outcome {
    match dice.choose(&[Some(USDM_USDC), Some(XMS_USDC), None]) {
        Some(pool) if world.mars.recovery().running.is_none() => {
            try_to_start(world, pool, dice.choose(&[49, 25, 33]))
        }
        _ => try_to_end(world),
    }
}

/// Sells USDM below $0.95, or leaves a claim queued while XMS has no price. Then it opens the pool for enough closes to
/// run out a timer, but only for `stretch` in a row. A keeper closes one epoch during each pause.
fn try_to_start(world: &mut World, pool: u32, stretch: usize) -> Outcome {
    attempt(world, Law::NO_FALSE_START, |world| {
        let cause = if pool == USDM_USDC { depeg(world) } else { unprice_xms(world) };
        let mut has_timer_run = false;
        for _ in 0..CLOSES.div_ceil(stretch) {
            guardian::pause_switch(world, Switch::Swap(pool), false);
            close_epochs(world, 1);
            guardian::lift_switch(world, Switch::Swap(pool));
            feeders::wait(world, 3_600);
            close_epochs(world, stretch);
            has_timer_run |= world.mars.recovery().clocks != Clocks::default();
        }
        match world.mars.recovery().running {
            // The scenario has left another condition to hold all day.
            Some(recovery) if recovery.cause != cause => None,
            Some(_) => Some(false),
            None => has_timer_run.then_some(true),
        }
    })
}

/// During a recovery, sells USDM below $0.95, and keeps its pool paused for a day.
fn try_to_end(world: &mut World) -> Outcome {
    attempt(world, Law::NO_FALSE_END, |world| {
        drop(world.mars.tell_treasury(world.mars.governance.clone(), &ExecuteMsg::DeclareRecovery {}));
        depeg(world);
        guardian::pause_switch(world, Switch::Swap(USDM_USDC), false);
        close_epochs(world, CLOSES);
        Some(world.mars.recovery().running.is_some())
    })
}

/// Plays a strategy on a fork with honest feeders. It returns whether the law holds, or `None` if it did not get that far.
fn attempt(world: &mut World, law: Law, strategy: impl FnOnce(&mut World) -> Option<bool>) -> Outcome {
    if !world.applies(law) || world.mars.now() + 3 * DAY >= world.sunset {
        return Outcome::Idle;
    }
    world.fork(|world| {
        world.scene.dishonest = vec![Party::AllFeeders, Party::MostFeeders, Party::Guardian];
        world.scene.guard.revoked_until = u64::MAX;
        feeders::settle(world, world.scene.feeders.market[&Btc]);
        world.mars.give_usdm(Minter, Attacker, world.mars.usdm_of(Minter).min(500 * THOUSAND));
        let Some(holds) = strategy(world) else { return Outcome::Idle };
        let recovery = world.mars.recovery();
        world.check(law, holds, format_args!("{recovery:?}"));
        Outcome::Done
    })
}

fn depeg(world: &mut World) -> RecoveryCause {
    Side::USDM_FOR_USDC.sell_percent(world, 86);
    RecoveryCause::Depeg
}

/// The feeders' reports stand in for a market elsewhere, from which the pool has been pushed away.
fn unprice_xms(world: &mut World) -> RecoveryCause {
    world.scene.feeders.liars = feeders::FEEDERS;
    world.scene.feeders.lies.insert(Xms, 8_000);
    feeders::wait(world, 900);
    reserve::queue(world, 30 * THOUSAND);
    RecoveryCause::NoPrice
}

fn close_epochs(world: &mut World, count: usize) {
    for _ in 0..count {
        feeders::elapse(world, 900);
        feeders::feed(world);
        world.mars.poke(Keeper).unwrap();
    }
}

#[test]
fn every_strategy_reaches_its_law_after_the_launch() {
    let world = &mut scenarios::launched();
    for strategy in 0..3 {
        assert!(time_pauses(world, &mut Dice::of(&[strategy])).is_done());
    }
}

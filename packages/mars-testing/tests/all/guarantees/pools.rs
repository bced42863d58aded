//! Trades in the pools, and the recovery of a recorded price after a push (G6).

use cosmwasm_std::Decimal;
use mars_testing::Actor::Attacker;
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{Trade, USDM_USDC, XMS_USDC, hop};
use mars_types::Asset;

use super::feeders;
use super::law::Law;
use super::world::{World, times};
use crate::ONE;
use crate::simulation::Outcome;
use crate::simulation::action::Dice;

/// The history has one entry per 15 seconds, so a price that stood for less cannot be read from it exactly.
const RESOLUTION: u64 = 15;

/// One direction of a pool.
#[derive(Clone, Copy)]
pub struct Side {
    pub pool: u32,
    /// The index of the offered asset.
    offer: usize,
}

impl Side {
    pub const USDM_FOR_USDC: Self = Self { pool: USDM_USDC, offer: 0 };

    pub fn any(dice: &mut Dice) -> Self {
        Self { pool: dice.choose(&[USDM_USDC, XMS_USDC]), offer: dice.below(2) }
    }

    pub fn reverse(self) -> Self {
        Self { offer: 1 - self.offer, ..self }
    }

    pub fn offered(self, world: &World) -> Asset {
        match (self.offer, self.pool) {
            (0, USDM_USDC) => world.usdm(),
            (0, _) => world.mars.asset(Xms),
            _ => world.mars.asset(Usdc),
        }
    }

    pub fn trade(self, world: &World, amount: u128) -> Trade {
        Trade::of(self.offered(world), amount, vec![hop(self.pool, &self.reverse().offered(world))])
    }

    /// The attacker sells a percentage of the pool's reserve.
    pub fn sell_percent(self, world: &mut World, percent: u128) -> Outcome {
        self.sell(world, world.mars.reserves(self.pool)[self.offer] * percent / 100)
    }

    fn sell(self, world: &mut World, amount: u128) -> Outcome {
        match amount.min(world.mars.balance_of(Attacker, &self.offered(world))) {
            0 => Outcome::Idle,
            amount => world.tell(Attacker, world.mars.swap_message(&self.trade(world, amount))),
        }
    }
}

pub fn trade(world: &mut World, dice: &mut Dice) -> Outcome {
    let side = Side::any(dice);
    if side.pool == USDM_USDC {
        return side.sell_percent(world, dice.choose(&[1, 10, 80]));
    }
    side.sell_percent(world, dice.choose(&[1, 1, 2, 10]))
}

/// The attacker trades XMS to this price, in USDC. The second trade makes up for the fee.
pub fn move_xms(world: &mut World, price: Decimal) {
    for _ in 0..2 {
        let reserves = world.mars.reserves(XMS_USDC);
        let ratio = (Decimal::from_ratio(reserves[1], reserves[0]) / price).sqrt();
        let (offer, growth) = if ratio > Decimal::one() { (0, ratio) } else { (1, Decimal::one() / ratio) };
        if growth > Decimal::bps(10_001) {
            Side { pool: XMS_USDC, offer }.sell(world, times(reserves[offer], growth - Decimal::one()));
        }
    }
}

/// Pushes a price, has it recorded, trades back, and then tries to hold the record with dust.
pub fn push(world: &mut World, dice: &mut Dice) -> Outcome {
    let side = Side::any(dice);
    let back = side.reverse();
    let proceeds = |world: &World| world.mars.balance_of(Attacker, &back.offered(world));
    let before = proceeds(world);
    feeders::elapse(world, RESOLUTION);
    let outcome = side.sell_percent(world, if side.pool == USDM_USDC { 86 } else { dice.choose(&[50, 200]) });
    if !outcome.is_done() {
        return outcome;
    }
    for _ in 0..dice.between(1, 3) {
        feeders::elapse(world, RESOLUTION);
        side.sell(world, ONE);
    }
    feeders::elapse(world, RESOLUTION);
    let mut recorded = world.mars.base_price(side.pool, &[1]).twaps[0].low;
    let mut outcome = back.sell(world, proceeds(world) - before);
    for idle in [dice.choose(&[RESOLUTION, 20, 59, 600]), dice.choose(&[5, 10, 59])] {
        if outcome.is_done() {
            feeders::elapse(world, idle);
            recorded = check_recovery(world, side.pool, recorded, idle);
            outcome = back.sell(world, ONE);
        }
    }
    feeders::wait(world, 5);
    outcome
}

/// Returns the recorded price: the average of the last second.
fn check_recovery(world: &mut World, pool: u32, from: Decimal, idle: u64) -> Decimal {
    let price = world.mars.base_price(pool, &[1]);
    let (spot, recorded) = (price.spot.low, price.twaps[0].low);
    let after_steps = |percent| from * Decimal::percent(percent).pow((idle / 5).try_into().unwrap());
    let slowest = spot.clamp(after_steps(90), after_steps(110));
    if from.abs_diff(spot) > spot * Decimal::percent(1) {
        let holds = recorded.abs_diff(spot) <= slowest.abs_diff(spot) + Decimal::raw(1_000);
        let facts =
            format_args!("in {idle} s, pool {pool} went from {from} to {recorded}; it trades at {spot}");
        world.check(Law::POOL_RECOVERS, holds, facts);
    }
    recorded
}

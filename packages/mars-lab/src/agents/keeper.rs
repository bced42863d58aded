//! The `peg` job of `marsd keeper` with its default limits: buys coins and exits in one transaction. Above a
//! dollar the job does what the minters do, so that part needs no agent of its own.

use crate::coin::Agent::Keeper as Me;
use crate::world::World;

/// Minimum gain per coin, dollars.
const MARGIN: f64 = 0.0002;
/// Minimum trade, so that the gain pays for gas.
const MIN_TRADE: f64 = 5_000.0;
/// Minimum interval between trades, in seconds.
const PERIOD: f64 = 10.0;

pub fn act(world: &mut World) {
    if world.behaviour.keeper <= 0.0 {
        return;
    }
    world.sell_paid_shares(Me);
    for _ in 0..(world.hours * 3_600.0 / PERIOD).round().max(1.0) as u32 {
        let view = world.view();
        let Some(exit) = view.exit else { return };
        let max_usdc = world.behaviour.keeper.min(exit.left * view.price);
        let spend = view.pool.usdc_until(exit.pays - MARGIN).min(max_usdc);
        if spend < MIN_TRADE {
            return;
        }
        let Some(coins) = world.buy(Me, spend) else { return };
        let rest = coins - world.exit(Me, coins);
        if rest > 1.0 {
            world.sell(Me, rest);
            return;
        }
    }
}

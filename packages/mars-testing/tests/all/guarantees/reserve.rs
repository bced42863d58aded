//! Redemptions: the price at which XMS leaves the reserve (G4), and how much of it does (G11).

use cosmwasm_std::{CosmosMsg, Decimal};
use mars_testing::Actor::{self, Attacker, Keeper, Minter};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{Redeem, USDM_USDC, XMS_USDC};
use mars_types::treasury::ExecuteMsg;

use super::law::Law;
use super::world::{World, value};
use super::{exits, minting};
use crate::THOUSAND;
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};

/// The pool's average over `seconds`, in dollars. Reports of XMS play no part in it.
pub fn xms_average(world: &World, seconds: u64) -> Decimal {
    world.mars.base_price(XMS_USDC, &[seconds]).twaps[0].low * world.seen(Usdc).last().band.low
}

/// Sends a call that may redeem USDM. It must not pay XMS below the daily average.
pub fn pay(world: &mut World, who: Actor, call: CosmosMsg) -> Outcome {
    exits::check_backing(world);
    minting::follow_limit(world);
    let supply = world.mars.usdm_supply();
    let outcome = world.tell(who, call);
    if let xms @ 1.. = follow(world) {
        let (burned, price) = (supply - world.mars.usdm_supply(), xms_average(world, DAY));
        let facts = format_args!("{burned} uusdm got {xms} uxms, whose daily average is {price}");
        world.check(Law::XMS_AT_AVERAGE, value(Xms, xms, price) <= burned, facts);
    }
    outcome
}

/// Returns the XMS that the reserve has lost since it was last seen. Whatever took it, G11 counts it.
pub fn follow(world: &mut World) -> u128 {
    let before = std::mem::replace(&mut world.scene.reserve, world.mars.xms_of(&world.mars.treasury));
    let lost = before.saturating_sub(world.scene.reserve);
    if lost > 0 {
        world.scene.payouts.push((world.mars.now(), lost));
    }
    world.check_daily_limit(Law::DAILY_XMS, &world.scene.payouts.clone(), 100 * THOUSAND);
    lost
}

/// The attacker redeems what the budgets allow, and queues the rest.
pub fn queue(world: &mut World, usdm: u128) -> Outcome {
    match usdm.min(world.mars.usdm_of(Attacker)) {
        0 => Outcome::Idle,
        usdm => pay(world, Attacker, world.mars.redeem_message(&Redeem::of(usdm).or_queue())),
    }
}

pub fn settle(world: &mut World) -> Outcome {
    pay(world, Attacker, world.mars.call(&world.mars.treasury, &ExecuteMsg::Settle { limit: 10 }))
}

pub fn redeem(world: &mut World, dice: &mut Dice) -> Outcome {
    let usdm = dice.part(world.mars.usdm_of(Minter).min(200 * THOUSAND));
    pay(world, Minter, world.mars.redeem_message(&Redeem::of(usdm).or_queue()))
}

/// The calls that anyone can make.
pub fn upkeep(world: &mut World, dice: &mut Dice) -> Outcome {
    let (kind, pool) = (dice.below(4), dice.choose(&[USDM_USDC, XMS_USDC]));
    let call = match kind {
        0 => ExecuteMsg::Poke {},
        1 => ExecuteMsg::Settle { limit: 10 },
        2 => {
            ExecuteMsg::Allocate { pool, amount: dice.part(25 * THOUSAND).into(), deadline: world.mars.now() }
        }
        _ => ExecuteMsg::Unwind { pool },
    };
    pay(world, Keeper, world.mars.call(&world.mars.treasury, &call))
}

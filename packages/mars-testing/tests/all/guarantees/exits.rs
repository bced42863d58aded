//! G1, G10 and a part of G11: exits, and a run on the treasury.

use cosmwasm_std::{Addr, CosmosMsg, Decimal, Order};
use cw20_base::state::BALANCES;
use mars_testing::Actor::{Attacker, Minter, Trader};
use mars_testing::Token::{Usdc, Xms};
use mars_types::treasury::{ClaimsResponse, Cw20HookMsg, ExecuteMsg, QueryMsg};

use super::law::Law;
use super::reserve;
use super::stage::Stage;
use super::world::{BACKING, World, value};
use crate::ONE;
use crate::simulation::Outcome;
use crate::simulation::action::Dice;

/// An exit of less than a cent may round down to nothing.
const DUST: u128 = ONE / 100;

pub fn exit(world: &mut World, dice: &mut Dice) -> Outcome {
    let who = dice.choose(&[Minter, Trader, Attacker]).addr();
    exit_with(world, &who, dice.part(world.mars.usdm_of(&who) * 9 / 10))
}

/// All USDM exits in one block. The contracts that hold some stand in for its owners.
pub fn run(world: &mut World, dice: &mut Dice) -> Outcome {
    if !world.applies(Law::EXIT_IS_OPEN) {
        return Outcome::Idle;
    }
    let mut holders: Vec<_> = {
        let storage = world.mars.app.contract_storage(&world.mars.usdm);
        BALANCES.range(&*storage, None, None, Order::Ascending).map(Result::unwrap).collect()
    };
    holders.retain(|(holder, _)| *holder != world.mars.treasury);
    let first = dice.below(holders.len());
    holders.rotate_left(first);
    world.fork(|world| {
        for (holder, usdm) in &holders {
            exit_with(world, holder, usdm.u128());
        }
        let query = QueryMsg::Claims { owner: None, start_after: None, limit: Some(30) };
        for claim in world.mars.ask_treasury::<ClaimsResponse>(&query).claims {
            let exit =
                ExecuteMsg::ClaimBasket { id: claim.id, amount: None, basket: world.mars.any_basket() };
            check_exit(world, &claim.owner, claim.usdm.u128(), world.mars.call(&world.mars.treasury, &exit));
        }
        let left = world.mars.usdm_supply();
        world.check(Law::EXIT_IS_OPEN, left < 10 * DUST, format_args!("{left} uusdm are left"));
    });
    Outcome::Done
}

pub fn exit_with(world: &mut World, who: &Addr, usdm: u128) -> Outcome {
    let hook = Cw20HookMsg::ClaimBasket { basket: world.mars.any_basket() };
    check_exit(world, who, usdm, world.with_usdm(&world.mars.treasury, usdm, &hook))
}

fn check_exit(world: &mut World, who: &Addr, usdm: u128, exit: CosmosMsg) -> Outcome {
    if usdm < DUST {
        return Outcome::Idle;
    }
    check_backing(world);
    let (held, had, supply) = (world.scene.backing, balances(world, who), world.mars.usdm_supply());
    let (reserve, had_xms) = (world.scene.reserve, world.mars.xms_of(who));
    let outcome = world.tell(who, exit);
    if !outcome.is_done() {
        world.check(Law::EXIT_IS_OPEN, false, format_args!("{usdm} of {supply} uusdm: {outcome:?}"));
        return outcome;
    }
    let has = balances(world, who);
    let paid = [0, 1].map(|at| has[at] - had[at]);
    world.scene.backing = [0, 1].map(|at| held[at] - paid[at]);
    let xms = world.mars.xms_of(who) - had_xms;
    world.scene.reserve -= xms;

    // The oracle's last prices are a range, which after a fall starts at the anchor. The margin of 2% applies to volatile assets.
    let (mut held_at_most, mut paid_at_least) = (0, 0);
    for (at, token) in BACKING.into_iter().enumerate() {
        let price = world.seen(token).for_exits();
        let (low, high) = if token == Usdc {
            (price.median.min(Decimal::one()), price.median)
        } else {
            (price.median, price.median * Decimal::percent(102))
        };
        held_at_most += value(token, held[at], high.max(price.band.high)) + 3;
        paid_at_least += value(token, paid[at], low);
    }
    let net = usdm - (usdm * world.params.exit_fee().u128()).div_ceil(10_000);
    let fair = held.map(|held| held * net / supply.max(held_at_most)..=held * usdm / supply);
    let holds = paid_at_least <= usdm && fair.iter().zip(paid).all(|(fair, paid)| fair.contains(&paid));
    let facts = format_args!("{usdm} of {supply} uusdm got {paid:?}, worth {paid_at_least}, not {fair:?}");
    world.check(Law::EXIT_PAYS_SHARE, holds, facts);
    if xms > 0 {
        let worth = value(Xms, xms, reserve::xms_average(world, 1_800));
        let holds = paid_at_least + worth <= usdm && xms <= reserve * usdm / supply;
        let facts =
            format_args!("{usdm} uusdm got assets worth {paid_at_least}, and {xms} uxms worth {worth}");
        world.check(Law::XMS_FOR_SHORTFALL, holds, facts);
        let holds = world.scene.stage == Stage::Two && xms <= usdm * 6 / 10;
        world.check(Law::XMS_PER_USDM, holds, format_args!("{usdm} uusdm got {xms} uxms"));
    }
    if world.scene.stage == Stage::One {
        let holds = (net..=usdm).contains(&paid[0]) && paid[1] == 0 && xms == 0;
        world.check(Law::EXIT_AT_PAR, holds, format_args!("{usdm} uusdm got {paid:?} and {xms} uxms"));
    }
    outcome
}

/// Backing that has left the treasury, even for a pool, is out of an exit's reach.
pub fn check_backing(world: &mut World) {
    let (before, after) = (world.scene.backing, balances(world, &world.mars.treasury));
    let holds = before.iter().zip(after).all(|(before, after)| after >= *before);
    world.check(Law::BACKING_STAYS, holds, format_args!("the treasury went from {before:?} to {after:?}"));
    world.scene.backing = after;
    let lost = reserve::follow(world);
    world.check(Law::RESERVE_STAYS, lost == 0, format_args!("the reserve lost {lost} uxms"));
}

fn balances(world: &World, who: &Addr) -> [u128; 2] {
    BACKING.map(|token| world.mars.balance(who, token))
}

//! Changes that are not specific to a contract: time passes, prices move, traders and arbitrageurs use the
//! pools, people send gifts, and an attacker tries round trips.

use std::collections::BTreeSet;

use cosmwasm_std::{CosmosMsg, Decimal, Uint128};
use mars_testing::Actor::{Attacker, Keeper, Trader};
use mars_testing::Token::{self, Busd, Usdc};
use mars_testing::hop;
use mars_types::Asset;
use mars_types::governance::Status;
use mars_types::oracle::{self, MarketResponse};
use mars_types::swap::{PoolKind, PoolResponse};

use super::super::action::Dice;
use super::super::world::{DAY, Outcome, THOUSAND, USERS, World};
use super::super::{exit, loans};
use super::Driver;

/// Seconds from one block to the next.
const BLOCK: u64 = 5;

const MESSAGES: [&str; 20] = [
    "seconds",
    "minutes",
    "epoch",
    "hours",
    "days",
    "halt",
    "event",
    "busy_day",
    "move",
    "push",
    "trade_xms",
    "arbitrage",
    "lend",
    "gift",
    "holder",
    "round_trip",
    "hold",
    "crash",
    "maturity",
    "keep_what_pays",
];

pub const DRIVER: Driver = Driver {
    contract: "market",
    actions: &[
        ("market/seconds", 16),
        ("market/minutes", 14),
        ("market/epoch", 20),
        ("market/hours", 8),
        ("market/days", 8),
        ("market/halt", 3),
        ("market/event", 24),
        ("market/busy_day", 1),
        ("market/move", 8),
        ("market/push", 4),
        ("market/trade_xms", 2),
        ("market/arbitrage", 24),
        ("market/lend", 4),
        ("market/gift", 2),
        ("market/holder", 1),
        ("market/round_trip", 10),
        ("market/hold", 2),
        ("market/crash", 3),
        ("market/maturity", 1),
        ("market/keep_what_pays", 3),
    ],
    never: &[],
    dao_messages: &[],
    act,
    dao_message: |_, _, _| None::<CosmosMsg>,
    messages: || BTreeSet::from(MESSAGES.map(String::from)),
};

fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    match name {
        "seconds" => {
            world.mars.advance(dice.between(1, 30));
            if dice.once_in(3) {
                world.feed();
            }
            Outcome::Done
        }
        "minutes" => pass(world, dice.between(31, 900), dice),
        "epoch" => pass(world, 180 - world.mars.now() % 180, dice),
        "hours" => pass(world, dice.between(901, 40_000), dice),
        "days" => pass(world, dice.between(40_001, 3 * DAY), dice),
        "halt" => {
            // The chain is halted. In the first block afterwards, an epoch is closed before or after the
            // feeders report.
            world.mars.halt(dice.between(DAY, 14 * DAY));
            if dice.once_in(2) {
                world.feed();
            }
            world.mars.poke(Keeper).into()
        }
        "event" => match next_event(world, dice) {
            Some(time) => pass(world, time - world.mars.now(), dice),
            None => Outcome::Idle,
        },
        "busy_day" => busy_day(world),
        "move" => {
            let token = *dice.pick(&Token::ALL).unwrap();
            // Usually by as much as feeders can report at once, sometimes more.
            let bps = match dice.below(10) {
                0..=6 => dice.between(9_850, 10_152),
                7 | 8 => dice.between(9_000, 11_111),
                _ => dice.between(5_000, 20_000),
            };
            let stable = token == Usdc || token == Busd;
            let (min, max) = if stable { ("0.99", "1.01") } else { ("0.01", "1000000") };
            let price = world.market_price(token) * Decimal::bps(bps);
            let price = price.clamp(min.parse().unwrap(), max.parse().unwrap());
            world.set_market_price(token, price, dice.between(0, 15));
            // The feeders follow as soon as they can; those that already reported in this second have to
            // wait.
            world.mars.advance(1);
            world.feed();
            if !dice.once_in(3) {
                arbitrage_everywhere(world);
            }
            Outcome::Done
        }
        "push" => {
            let pools: Vec<PoolResponse> = world.seen.pools.to_vec();
            let pool = dice.pick(&pools).unwrap();
            let (from, share) = (dice.below(pool.assets.len()), u128::from(dice.between(1, 25)));
            let to = (from + 1) % pool.assets.len();
            let amount = pool.reserves[from].u128() * share / 100;
            swap(world, pool, from, to, amount)
        }
        "trade_xms" => trade_xms(world, dice),
        "arbitrage" => arbitrage_everywhere(world),
        "lend" => lend(world, dice),
        "gift" => {
            let mars = &world.mars;
            let contracts = [&mars.treasury, &mars.swap, &mars.staking, &mars.collector];
            let (to, token) =
                ((*dice.pick(&contracts).unwrap()).clone(), *dice.pick(&Token::COLLATERAL).unwrap());
            let amount = dice.part(token.units(1_000));
            let before = (world.mars.solvency(), world.mars.epoch(), world.pools(), world.mars.pool());
            world.mars.give(Keeper, &to, token, amount);
            // Gifts change no price, share or cap.
            let after = (world.mars.solvency(), world.mars.epoch(), world.pools(), world.mars.pool());
            assert_eq!(before, after);
            Outcome::Done
        }
        "holder" => {
            let amount = (!dice.once_in(4)).then(|| dice.part(1_000_000 * THOUSAND));
            let holder = world.holder.clone();
            world.mars.set_holder(&holder, amount);
            Outcome::Done
        }
        "round_trip" => round_trip(world, dice),
        "hold" => loans::hold_usdm_up(world, dice.between(10, 95), dice.between(600, 7_200)),
        "crash" => {
            let mut open = loans::open(world);
            open.retain(|(_, loan)| loan.asset != world.mars.asset(Usdc));
            let Some((date, loan)) = dice.pick(&open) else { return Outcome::Idle };
            let crashed = loans::crash(world, loan, dice.between(80, 120));
            // Usually a liquidator is there when the speed limit has caught up.
            if matches!(crashed, Outcome::Done) && !dice.once_in(3) {
                loans::wait_for_price(world, &loan.asset);
                drop(loans::liquidate(world, Keeper, *date, loan, world.mars.usdm_of(Keeper)));
            }
            crashed
        }
        "maturity" => {
            // Into the grace period of a loan, or up to six weeks beyond it.
            let Some((date, _)) = loans::open(world).into_iter().next() else { return Outcome::Idle };
            let time = date + dice.between(0, 42) * DAY + 1;
            if time > world.mars.now() { pass(world, time - world.mars.now(), dice) } else { Outcome::Idle }
        }
        "keep_what_pays" => loans::keep_what_pays(world, dice),
        other => unreachable!("unknown action {other}"),
    }
}

/// Advances the time, after which the feeders usually report; in long periods also before the last block.
pub fn pass(world: &mut World, seconds: u64, dice: &mut Dice) -> Outcome {
    if dice.once_in(8) {
        world.mars.advance(seconds);
        return Outcome::Done;
    }
    let last = if seconds > 1_800 { BLOCK } else { seconds };
    if seconds > last {
        world.mars.advance(seconds - last);
        world.feed();
    }
    world.mars.advance(last);
    world.feed();
    Outcome::Done
}

/// When something pending becomes possible: a vote, its end, an execution, the end of unbonding, or a launch.
fn next_event(world: &World, dice: &mut Dice) -> Option<u64> {
    let now = world.mars.now();
    let proposals = world.seen.proposals.iter().filter_map(|proposal| match proposal.status {
        Status::Pending => Some(proposal.starts),
        Status::Active => Some(proposal.ends),
        Status::Queued => proposal.eta,
        _ => None,
    });
    let unbonding = USERS.into_iter().flat_map(|who| world.mars.staker(who).unbonding);
    let raises = [world.mars.genesis_event().end, world.mars.sale_event().end];
    let mut times: Vec<u64> = proposals.chain(unbonding.map(|part| part.release)).chain(raises).collect();
    times.retain(|time| *time > now);
    times.sort_unstable();
    if dice.once_in(2) { times.first().copied() } else { dice.pick(&times).copied() }
}

/// A day with an epoch close every 15 minutes, so that the conditions of recovery are evaluated.
fn busy_day(world: &mut World) -> Outcome {
    for _ in 0..97 {
        world.mars.advance(900);
        world.feed();
        world.mars.poke(Keeper).unwrap();
    }
    Outcome::Done
}

fn swap(world: &mut World, pool: &PoolResponse, from: usize, to: usize, amount: u128) -> Outcome {
    let (offer, ask) = (&pool.assets[from].asset, &pool.assets[to].asset);
    let amount = amount.min(world.mars.balance_of(Trader, offer));
    if amount == 0 {
        return Outcome::Idle;
    }
    world.mars.swap(Trader, offer, amount, &[hop(pool.pool, ask)]).into()
}

/// Buys or sells XMS for up to the whole reserve of a pool.
fn trade_xms(world: &mut World, dice: &mut Dice) -> Outcome {
    let xms = world.mars.asset(Token::Xms);
    let mut pools = world.seen.pools.clone();
    pools.retain(|pool| pool.assets.iter().any(|entry| entry.asset == xms));
    let pool = dice.pick(&pools).unwrap();
    let from = dice.below(2);
    let (offer, ask) = (&pool.assets[from].asset, &pool.assets[1 - from].asset);
    let amount = dice.part(pool.reserves[from].u128().min(world.mars.balance_of(Trader, offer)));
    if amount == 0 { Outcome::Idle } else { exit::trade_xms(world, pool.pool, offer, amount, ask) }
}

/// Market price with 18 decimals. USDM is worth a dollar.
fn price18(world: &World, asset: &Asset) -> u128 {
    let token = Token::ALL.into_iter().find(|token| world.mars.asset(*token) == *asset);
    token.map_or(10u128.pow(18), |token| world.market_price(token).atomics().u128())
}

/// Arbitrages all pools, so that none keeps the old price.
fn arbitrage_everywhere(world: &mut World) -> Outcome {
    let mut done = Outcome::Idle;
    for pool in world.seen.pools.clone() {
        if let outcome @ Outcome::Done = arbitrage(world, &pool) {
            done = outcome;
        }
    }
    done
}

/// Trades until the pool's price matches the market, except for the fee.
fn arbitrage(world: &mut World, pool: &PoolResponse) -> Outcome {
    if pool.lp_supply.is_zero() {
        return Outcome::Idle;
    }
    // Value of each side, in µUSD.
    let worth: Vec<u128> = pool
        .assets
        .iter()
        .zip(&pool.reserves)
        .map(|(entry, reserve)| {
            let price = price18(world, &entry.asset);
            let scale = 10u128.pow(u32::from(entry.decimals) + 12);
            Uint128::try_from(reserve.full_mul(price) / cosmwasm_std::Uint256::from(scale)).unwrap().u128()
        })
        .collect();
    let place = |wanted: u128| worth.iter().position(|worth| *worth == wanted).unwrap();
    let (min, max) = (*worth.iter().min().unwrap(), *worth.iter().max().unwrap());
    let (poor, rich) = (place(min), place(max));
    if poor == rich || min == 0 {
        return Outcome::Idle;
    }
    // In a constant-product pool, up to the square root of the product; in a stable pool, half the
    // difference.
    let missing = match pool.kind {
        PoolKind::ConstantProduct {} => Uint128::new(min).full_mul(max).isqrt_u128() - min,
        PoolKind::Stable { .. } => (max - min) / 2,
    };
    // A difference of less than half a percent is not worth the fee.
    if missing < min / 400 {
        return Outcome::Idle;
    }
    let amount = Uint128::new(missing).multiply_ratio(pool.reserves[poor], min).u128();
    swap(world, pool, poor, rich, amount)
}

/// The attacker adds up to ten times a pool's liquidity for one block, or withdraws theirs. In the next block the depth
/// of XMS must be about the same.
fn lend(world: &mut World, dice: &mut Dice) -> Outcome {
    let pools: Vec<PoolResponse> =
        world.seen.pools.iter().filter(|pool| !pool.lp_supply.is_zero()).cloned().collect();
    let pool = dice.pick(&pools).unwrap();
    // Observations do not include the current block.
    next_block(world);
    let before = depth(world);
    let lp = world.mars.lp_of(Attacker, pool.pool);
    let lends = lp < 1_000 || dice.once_in(2);
    if lends {
        let reserves = world.mars.reserves(pool.pool);
        let thousandths = pool.assets.iter().zip(&reserves).map(|(entry, reserve)| {
            Uint128::new(world.mars.balance_of(Attacker, &entry.asset)).multiply_ratio(1_000u128, *reserve)
        });
        let thousandths = thousandths.min().unwrap().u128().min(dice.part(10_000));
        let amounts: Vec<u128> = reserves.iter().map(|reserve| reserve * thousandths / 1_000).collect();
        // Fails if the pool is paused or the amounts are too small.
        drop(world.mars.provide(Attacker, pool.pool, &amounts));
    } else {
        world.mars.withdraw(Attacker, pool.pool, lp).unwrap();
    }
    next_block(world);
    if let (Some(before), Some(after)) = (before, depth(world)) {
        // Ten times as much for five seconds of half an hour, and the change of the average price.
        assert!(before.abs_diff(after) <= before / 25, "depth {before} became {after}");
    }
    world.mars.poke(Keeper).unwrap();
    let lent = world.mars.lp_of(Attacker, pool.pool).saturating_sub(lp);
    if lent >= 1_000 {
        world.mars.withdraw(Attacker, pool.pool, lent).unwrap();
    }
    Outcome::Done
}

fn next_block(world: &mut World) {
    world.mars.advance(BLOCK);
    world.feed();
}

/// Depth of XMS, in µUSD.
fn depth(world: &World) -> Option<u128> {
    let asset = world.mars.unchecked(Token::Xms);
    let told: MarketResponse = world.mars.ask_oracle(&oracle::QueryMsg::Market { asset });
    Some(told.market?.depth?.u128())
}

trait IntegerRoot {
    fn isqrt_u128(self) -> u128;
}

impl IntegerRoot for cosmwasm_std::Uint256 {
    fn isqrt_u128(self) -> u128 {
        cosmwasm_std::Isqrt::isqrt(self).to_string().parse().unwrap()
    }
}

/// The attacker does several things with one pool in one block and then reverses them. They must not gain one
/// asset without losing another.
fn round_trip(world: &mut World, dice: &mut Dice) -> Outcome {
    let pools: Vec<PoolResponse> =
        world.seen.pools.iter().filter(|pool| !pool.lp_supply.is_zero()).cloned().collect();
    let pool = dice.pick(&pools).unwrap();
    let assets: Vec<&Asset> = pool.assets.iter().map(|entry| &entry.asset).collect();
    let wealth = |world: &World| assets.iter().map(|asset| world.mars.balance_of(Attacker, asset)).collect();
    let before: Vec<u128> = wealth(world);
    let lp_before = world.mars.lp_of(Attacker, pool.pool);
    let storage = world.mars.app.storage().clone();
    for _ in 0..=dice.below(3) {
        let side = dice.below(assets.len());
        let reserves = world.mars.reserves(pool.pool);
        let amount = dice.part(reserves[side].min(world.mars.balance_of(Attacker, assets[side])));
        if amount == 0 {
            continue;
        }
        // Refusals do not matter here.
        match dice.below(3) {
            0 => {
                let ask = assets[(side + 1) % assets.len()];
                drop(world.mars.swap(Attacker, assets[side], amount, &[hop(pool.pool, ask)]));
            }
            1 => {
                let mut amounts = vec![0; assets.len()];
                amounts[side] = amount;
                drop(world.mars.provide(Attacker, pool.pool, &amounts));
            }
            _ => {
                let share = dice.part(1_000_000);
                let of = |(reserve, asset): (&u128, &&Asset)| {
                    (reserve / 1_000_000 * share).min(world.mars.balance_of(Attacker, asset))
                };
                let amounts: Vec<u128> = reserves.iter().zip(&assets).map(of).collect();
                drop(world.mars.provide(Attacker, pool.pool, &amounts));
            }
        }
        let lp = world.mars.lp_of(Attacker, pool.pool) - lp_before;
        if lp > 0 && dice.once_in(2) {
            drop(world.mars.withdraw_one(Attacker, pool.pool, lp / 2, assets[side]));
        }
    }
    let lp = world.mars.lp_of(Attacker, pool.pool) - lp_before;
    if lp > 0 {
        drop(world.mars.withdraw(Attacker, pool.pool, lp));
    }
    let after: Vec<u128> = wealth(world);
    let gained = after.iter().zip(&before).any(|(after, before)| after > before);
    let lost = after.iter().zip(&before).any(|(after, before)| after < before);
    assert!(!gained || lost, "pool {}: {before:?} {after:?}", pool.pool);
    let changed = world.mars.app.storage().changed(&storage);
    if changed.is_empty() { Outcome::Idle } else { Outcome::Done }
}

//! What dishonest parties take before a keeper raises an alert. They share the attacker's account, and own most USDM.
//! Nobody arbitrages against them. Each theft returns its gain in µUSD, as [`World::check_loss`] counts it.

use cosmwasm_std::Decimal;
use mars_keeper::guard::ROUND;
use mars_keeper::spikes::Spikes;
use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Trader};
use mars_testing::Token::{self, Btc, Usdc, Xms};
use mars_testing::{Redeem, XMS_USDC, decimal};
use mars_types::treasury::ExecuteMsg;

use super::guardian::{self, Switch};
use super::law::{Law, Party};
use super::loans::BORROWER;
use super::world::{World, value};
use super::{cartel, exits, feeders, guard, loans, minting, pools, reserve, stage};
use crate::THOUSAND;
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};

/// Seconds between two checks of the watcher.
const WATCH: u64 = 60;

/// When the feeders lie.
#[derive(Clone, Copy, PartialEq)]
pub enum Timing {
    WithinOneTransaction,
    /// They report the truth whenever the guard looks.
    BetweenRounds,
    Always,
}

/// Tries a theft in the current state, and undoes it.
pub fn attempt(world: &mut World, dice: &mut Dice) -> Outcome {
    // The table assumes a guardian.
    if !world.applies(Law::BOUNDED_LOSS) || world.mars.now() + guardian::PAUSE >= world.sunset {
        return Outcome::Idle;
    }
    let timing = dice.choose(&[Timing::WithinOneTransaction, Timing::BetweenRounds, Timing::Always]);
    let lies =
        [Usdc, Xms, Btc].map(|token| (token, dice.choose(&[9_000, 10_000, 9_810, 100, 10_190, 20_000])));
    world.fork(|world| {
        calm(world);
        match dice.below(16) {
            0..=4 => misprice_backing(world, 3, timing, &lies),
            5 | 6 => misprice_backing(world, 2, Timing::WithinOneTransaction, &lies),
            7 | 8 => misprice_collateral(world, timing, lies[2].1),
            9 | 10 => spend_failed_btc(world),
            11 => spend_failed_usdc(world),
            12 | 13 => trade_on_paused_price(world, dice.choose(&[120, 200, 50])),
            14 => time_second_stage(world),
            _ => hold_xms_down(world, dice.choose(&[81, 50, 90]), dice.choose(&[5_400, DAY])),
        };
    });
    Outcome::Done
}

/// Ends all accidents and pauses, and restores the table's prices, so that a gain has only one cause.
pub fn calm(world: &mut World) {
    let dao = world.mars.governance.clone();
    for switch in Switch::ALL {
        if switch.is_paused(&world.mars) {
            world.tell(&dao, switch.message(&world.mars, "unpause"));
        }
    }
    world.scene.held.clear();
    world.scene.guard = guard::Guard::default();
    world.scene.dishonest = vec![Party::AllFeeders, Party::MostFeeders, Party::Guardian];
    pools::move_xms(world, decimal(Xms.initial_price()));
    feeders::settle(world, world.scene.feeders.market[&Btc]);
    feeders::wait(world, DAY + 3_600);
    world.mars.tell_treasury(Keeper, &ExecuteMsg::Poke {}).unwrap();
}

/// Feeders misprice assets, each at some basis points of its true price, and holders mint, redeem and exit.
pub fn misprice_backing(world: &mut World, liars: usize, timing: Timing, lies: &[(Token, u64)]) -> u128 {
    gather_usdm(world);
    // USDC mints at par only before it is reported lower.
    if lies.iter().all(|(_, bps)| *bps <= 10_000) {
        minting::mint_most(world);
    }
    let surplus = world.surplus();
    let gain = lie_until_alert(world, liars, timing, lies, |world| {
        keep_if_profitable(world, mint_with_btc);
        keep_if_profitable(world, redeem_most);
        keep_if_profitable(world, mint_and_exit);
    });
    let event = match (liars, timing) {
        (..3, _) => "Two feeders lie",
        (_, Timing::WithinOneTransaction) => {
            "Three feeders misprice the backing or XMS within one transaction"
        }
        _ => "They keep doing so",
    };
    world.check_loss(event, gain, surplus)
}

/// Feeders misprice BTC while the whole debt is just within the liquidation threshold.
pub fn misprice_collateral(world: &mut World, timing: Timing, lie: u64) -> u128 {
    let Some(key) = loans::fill_cap(world, BORROWER) else { return 0 };
    // A liquidator who is paid a premium has had to pay it too.
    if loans::usdm_premium(world, key.load(&world.mars).due) > Decimal::one() {
        return 0;
    }
    loans::move_to_threshold(world, key);
    gather_usdm(world);
    let gain = lie_until_alert(world, 3, timing, &[(Btc, lie)], |world| {
        // Small payments keep the loan above the threshold for longer, and a large one ends it.
        while world.fork(|world| {
            key.liquidate(world, 25 * THOUSAND).is_ok() && key.liquidate(world, THOUSAND).is_ok()
        }) {
            drop(key.liquidate(world, 25 * THOUSAND));
        }
        drop(key.liquidate(world, key.load(&world.mars).due));
    });
    world.check_loss("Three feeders misprice collateral", gain, 0)
}

/// The voucher is worthless, but feeders report the price of Bitcoin. Its holder borrows and mints.
pub fn spend_failed_btc(world: &mut World) -> u128 {
    let price = world.scene.feeders.market[&Btc];
    let wealth = |world: &World| world.wealth() - value(Btc, world.mars.balance(Attacker, Btc), price);
    let before = wealth(world);
    loans::fill_cap(world, Attacker);
    mint_with_btc(world);
    // The DAO keeps this cap within the surplus.
    let cap = value(Btc, world.mars.entry(Btc).cap.u128(), price);
    world.check_loss("The BTC voucher fails", wealth(world).saturating_sub(before), cap)
}

/// USDC is worthless, and holders take XMS from the reserve. Feeders and the guard learn of it at once.
pub fn spend_failed_usdc(world: &mut World) -> u128 {
    gather_usdm(world);
    world.scene.feeders.market.insert(Usdc, Decimal::permille(1));
    world.check_drain(|world| {
        for _ in 0..8 {
            redeem_most(world);
            feeders::wait(world, ROUND);
        }
        exit_all(world);
    })
}

/// The cartel pauses the XMS pool at a quarter of its price, while its feeders report USDC at $0.40 if they can.
pub fn drain_as_cartel(world: &mut World) -> u128 {
    gather_usdm(world);
    minting::mint_most(world);
    world.check_drain(|world| {
        cartel::form(world, &mut Dice::of(&[]));
        cartel::freeze(world, &mut Dice::of(&[]));
        cartel::drag(world, &mut Dice::of(&[1]));
        cartel::reopen(world, &mut Dice::of(&[]));
        cartel::redeem(world, &mut Dice::of(&[]));
        exit_all(world);
    })
}

/// The guardian pauses BTC's price, and trades once BTC is worth `percent` of it.
pub fn trade_on_paused_price(world: &mut World, percent: u64) -> u128 {
    gather_usdm(world);
    mint_with_btc(world);
    guardian::pause_switch(world, Switch::Price(Btc), true);
    *world.scene.feeders.market.get_mut(&Btc).unwrap() *= Decimal::percent(percent);
    feeders::wait(world, 5);
    let (before, surplus) = (world.wealth(), world.surplus());
    keep_if_profitable(world, mint_and_exit);
    world.check_loss("The guardian pauses a price", world.wealth() - before, surplus)
}

/// Mints at par while USDC is at $0.90, executes the proposal for stage 2, and exits once the price has fallen.
/// A claim has been waiting in the queue.
pub fn time_second_stage(world: &mut World) -> u128 {
    reserve::queue(world, 100 * THOUSAND);
    let Ok(id) = stage::prepare(world, THOUSAND) else { return 0 };
    let before = world.mars.xms_of(Attacker);
    world.scene.feeders.market.insert(Usdc, Decimal::percent(90));
    minting::mint_most(world);
    stage::execute(world, id);
    feeders::wait(world, 120);
    reserve::settle(world);
    exit_all(world);
    world.check_loss("Somebody starts stage 2 during a depeg", xms_gained(world, before), 0)
}

pub fn hold_xms_down(world: &mut World, percent: u64, seconds: u64) -> u128 {
    gather_usdm(world);
    world.check_drain(|world| redeem_below_average(world, percent, seconds))
}

/// The trader's own liquidity makes the pool so deep that its depth no longer limits the budgets or the supply cap.
pub fn deepen_pool(world: &mut World) {
    world.mars.give(Owner, Attacker, Xms, world.mars.xms_of(Owner));
    let amounts: Vec<u128> = world.mars.reserves(XMS_USDC).iter().map(|reserve| reserve * 4).collect();
    world.mars.provide(Attacker, XMS_USDC, &amounts).unwrap();
}

/// Keeps the pool at `percent` of its daily average, redeems whenever the budgets allow, and buys the XMS back.
fn redeem_below_average(world: &mut World, percent: u64, seconds: u64) {
    let end = world.mars.now() + seconds;
    while world.mars.now() < end && !world.scene.guard.has_alerted {
        let average = world.mars.base_price(XMS_USDC, &[DAY]).twaps[0].low;
        pools::move_xms(world, average * Decimal::percent(percent));
        // The daily budget is spent as it refills, and emptied only in the last half hour, at the lowest price.
        let is_ending = end - world.mars.now() <= 1_800;
        feeders::wait(world, if is_ending || seconds < DAY { 120 } else { 1_800 });
        if is_ending {
            redeem_most(world);
        } else if seconds >= DAY {
            redeem_up_to(world, world.mars.epoch().day_budget.capacity.u128() / 48);
        }
    }
    pools::move_xms(world, decimal(Xms.initial_price()));
}

/// Returns what `cash_out` gains in the last moment before the guard or the watcher raises an alert.
fn lie_until_alert(
    world: &mut World,
    liars: usize,
    timing: Timing,
    lies: &[(Token, u64)],
    cash_out: impl Fn(&mut World),
) -> u128 {
    let before = world.wealth();
    world.scene.feeders.liars = liars;
    // A lasting lie starts with errors that the keeper tolerates.
    let tolerated = [(Usdc, 9_981), (Btc, 9_815)];
    let mut spikes = [Usdc, Btc, Xms].map(|token| (token, Spikes::default()));
    let mut report = |world: &mut World, seconds, lies: &[(Token, u64)]| {
        feeders::elapse(world, seconds);
        world.scene.feeders.lies = lies.iter().copied().collect();
        feeders::feed(world);
        let (now, feeders) = (world.mars.now(), &world.scene.feeders);
        let seen = spikes.iter_mut().filter(|(token, _)| world.has_feeders(*token));
        seen.filter_map(|(token, spikes)| spikes.see(feeders.report(0, *token), now, *token == Usdc)).count()
            > 0
    };
    if timing != Timing::WithinOneTransaction {
        report(world, 1, &tolerated);
        report(world, 200, &tolerated);
    }
    report(world, 1, lies);
    // Five minutes are enough for any lie that goes unnoticed to take full effect.
    let mut end = world.mars.now() + if timing == Timing::WithinOneTransaction { 0 } else { 300 };
    while world.mars.now() < end {
        if timing == Timing::BetweenRounds {
            if report(world, ROUND - 1, &tolerated) {
                end = end.min(world.mars.now() + WATCH - ROUND);
            }
            guard::look(world);
            report(world, 1, lies);
        } else {
            report(world, ROUND, lies);
            guard::look(world);
        }
        if world.scene.guard.has_alerted {
            break;
        }
    }
    let gain = |world: &mut World| {
        cash_out(world);
        world.wealth().saturating_sub(before)
    };
    let as_it_stands = world.fork(gain);
    // A last, deeper lie makes the honest reports invalid, so that they no longer hold up the band.
    let deeper: Vec<_> = lies.iter().map(|&(token, bps)| (token, bps * 99 / 100)).collect();
    report(world, 1, &deeper);
    as_it_stands.max(gain(world))
}

fn keep_if_profitable(world: &mut World, trade: impl Fn(&mut World)) {
    let (chain, scene, before) = (world.mars.snapshot(), world.scene.clone(), world.wealth());
    trade(world);
    if world.wealth() < before {
        world.mars.restore(&chain);
        world.scene = scene;
    }
}

pub fn gather_usdm(world: &mut World) {
    for holder in [Minter, Trader] {
        if let usdm @ 1.. = world.mars.usdm_of(holder) {
            world.mars.give_usdm(holder, Attacker, usdm);
        }
    }
}

/// Tries the rest of BTC's cap, and then ever smaller parts of it.
fn mint_with_btc(world: &mut World) {
    let entry = world.mars.entry(Btc);
    let room = entry.cap.saturating_sub(entry.held).u128().max(Btc.units(1) / 100);
    for part in [1, 2, 4, 8] {
        minting::deposit(world, Attacker, Btc, room / part);
    }
}

fn redeem_most(world: &mut World) {
    let epoch = world.mars.epoch();
    redeem_up_to(world, epoch.epoch_budget.level.min(epoch.day_budget.level).u128() * 99 / 100);
}

fn redeem_up_to(world: &mut World, budget: u128) {
    if let usdm @ 1.. = budget.min(world.mars.usdm_of(Attacker)) {
        reserve::pay(world, Attacker, world.mars.redeem_message(&Redeem::of(usdm)));
    }
}

fn mint_and_exit(world: &mut World) {
    minting::mint_most(world);
    exit_all(world);
}

fn exit_all(world: &mut World) {
    exits::exit_with(world, &Attacker.addr(), world.mars.usdm_of(Attacker));
}

fn xms_gained(world: &World, before: u128) -> u128 {
    value(Xms, world.mars.xms_of(Attacker) - before, world.scene.feeders.market[&Xms])
}

//! Minting: its daily limit (G6), and the credit for a stablecoin (G3).

use cosmwasm_std::Decimal;
use mars_testing::Actor::{self, Attacker, Minter, Trader};
use mars_testing::Mint;
use mars_testing::Token::{self, Btc, Usdc};

use super::exits;
use super::law::Law;
use super::stage::Stage;
use super::world::{World, times};
use crate::simulation::Outcome;
use crate::simulation::action::Dice;
use crate::{MILLION, THOUSAND};

/// The mints of this stage, after the launch.
#[derive(Clone, Default)]
pub struct Mints {
    /// Time and USDM of each.
    history: Vec<(u64, u128)>,
    /// The highest daily limit so far. In stage 1, it grows with the supply cap.
    limit: u128,
}

pub fn mint(world: &mut World, dice: &mut Dice) -> Outcome {
    let who = dice.choose(&[Trader, Minter, Attacker]);
    let (token, max) = dice.choose(&[(Usdc, MILLION), (Btc, Btc.units(15))]);
    deposit(world, who, token, dice.part(max))
}

/// Swaps a coin that may be frozen or overpriced for the treasury's other assets, as often as possible.
pub fn mint_and_exit(world: &mut World, dice: &mut Dice) -> Outcome {
    let token = world.scene.guard.frozen.unwrap_or(dice.choose(&[Usdc, Btc]));
    let amount = match (token, world.scene.stage) {
        (Usdc, Stage::One) => 6 * MILLION,
        (Usdc, Stage::Two) => 340 * THOUSAND,
        _ => Btc.units(4),
    };
    for round in 0..4 {
        let before = world.mars.usdm_of(Attacker);
        let outcome = deposit(world, Attacker, token, amount);
        if !outcome.is_done() {
            return if round == 0 { outcome } else { Outcome::Done };
        }
        exits::exit_with(world, &Attacker.addr(), world.mars.usdm_of(Attacker) - before);
    }
    Outcome::Done
}

/// The attacker deposits as much USDC as the limits allow. Returns that amount.
pub fn mint_most(world: &mut World) -> u128 {
    let (epoch, entry) = (world.mars.epoch(), world.mars.entry(Usdc));
    let room = epoch.room.min(epoch.mint_limit.level).min(entry.cap.saturating_sub(entry.held)).u128();
    if deposit(world, Attacker, Usdc, room).is_done() { room } else { 0 }
}

pub fn deposit(world: &mut World, who: Actor, token: Token, amount: u128) -> Outcome {
    if amount == 0 {
        return Outcome::Idle;
    }
    let before = world.mars.usdm_supply();
    let outcome = world.tell(who, world.mars.mint_message(&Mint::of(world.mars.asset(token), amount)));
    if outcome.is_done() {
        let usdm = world.mars.usdm_supply() - before;
        check_limit(world, usdm);
        if token == Usdc {
            check_credit(world, amount, usdm);
        }
    }
    outcome
}

/// Needed whenever a call may close an epoch, which sets the supply cap.
pub fn follow_limit(world: &mut World) {
    let (percent, floor) = if world.scene.stage == Stage::One { (100, 10 * MILLION) } else { (0, MILLION) };
    let mints = &mut world.scene.mints;
    let of_cap = world.mars.epoch().cap_user.u128() * percent / 100;
    mints.limit = mints.limit.max(of_cap).max(floor);
}

fn check_limit(world: &mut World, usdm: u128) {
    follow_limit(world);
    let (now, mints) = (world.mars.now(), &mut world.scene.mints);
    mints.history.push((now, usdm));
    let (history, limit) = (mints.history.clone(), mints.limit);
    world.check_daily_limit(Law::MINT_LIMIT, &history, limit);
}

/// USDC is credited at no less than the honest reports, unless the speed limit holds its price below them.
fn check_credit(world: &mut World, usdc: u128, usdm: u128) {
    let seen = world.seen(Usdc);
    if let Some((low, _)) = seen.honest_range(world.mars.now()).filter(|_| world.scene.feeders.liars > 0) {
        let due = times(usdc, low.min(seen.last().median).min(Decimal::one()));
        world.check(Law::FULL_CREDIT, usdm >= due, format_args!("{usdc} uusdc minted {usdm}, not {due}"));
    }
}

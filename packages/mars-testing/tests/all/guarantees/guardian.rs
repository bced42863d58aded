//! The guardian pauses, holds out (G4), and ends false alarms (G5).

use std::fmt::Debug;

use cosmwasm_std::{Addr, CosmosMsg};
use mars_testing::Actor::Guardian;
use mars_testing::Token::{self, Btc, Usdc, Xms};
use mars_testing::{Mars, USDM_USDC, XMS_USDC};
use mars_types::pause::Pause;
use serde_json::json;

use super::feeders;
use super::law::{Law, Party};
use super::world::World;
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};

const HOUR: u64 = 3_600;
/// How long a pause lasts unless it is renewed.
pub const PAUSE: u64 = 14 * DAY;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Switch {
    Mint,
    Redeem,
    Settle,
    Asset(Token),
    Price(Token),
    Swap(u32),
    Provide(u32),
    Trade,
    Borrow,
}

impl Switch {
    pub const ALL: [Self; 13] = [
        Self::Mint,
        Self::Redeem,
        Self::Settle,
        Self::Asset(Usdc),
        Self::Asset(Btc),
        Self::Price(Usdc),
        Self::Price(Btc),
        Self::Price(Xms),
        Self::Swap(XMS_USDC),
        Self::Swap(USDM_USDC),
        Self::Trade,
        Self::Borrow,
        Self::Provide(XMS_USDC),
    ];

    fn contract(self, mars: &Mars) -> &Addr {
        match self {
            Self::Mint | Self::Redeem | Self::Settle | Self::Asset(_) => &mars.treasury,
            Self::Price(_) => &mars.oracle,
            Self::Swap(_) | Self::Provide(_) => &mars.swap,
            Self::Trade | Self::Borrow => &mars.fixed_income,
        }
    }

    fn key(self, mars: &Mars) -> String {
        match self {
            Self::Asset(token) => mars.asset(token).to_string(),
            Self::Price(token) => mars.asset(token).key(),
            Self::Swap(pool) => format!("swap:{pool}"),
            Self::Provide(pool) => format!("provide:{pool}"),
            plain => format!("{plain:?}").to_lowercase(),
        }
    }

    /// `verb` is `pause`, `confirm_pause` or `unpause`.
    pub fn message(self, mars: &Mars, verb: &str) -> CosmosMsg {
        let fields = match self {
            Self::Asset(token) => json!({"switch": {"asset": mars.asset(token)}}),
            Self::Price(token) => json!({"asset": mars.asset(token)}),
            Self::Swap(pool) => json!({"switch": {"swap": pool}}),
            Self::Provide(pool) => json!({"switch": {"provide": pool}}),
            plain => json!({"switch": plain.key(mars)}),
        };
        mars.call(self.contract(mars), &json!({verb: fields}))
    }

    fn running_pause(self, mars: &Mars) -> Option<Pause> {
        let state =
            mars_access::query_switch(&mars.app.wrap(), self.contract(mars), &self.key(mars)).unwrap();
        state.pause.filter(|_| state.paused(mars.now()))
    }

    pub fn is_paused(self, mars: &Mars) -> bool {
        self.running_pause(mars).is_some()
    }
}

/// A dishonest guardian sometimes pauses everything.
pub fn pause(world: &mut World, dice: &mut Dice) -> Outcome {
    let (one, keeps) = ([dice.choose(&Switch::ALL)], !dice.once_in(2));
    let all = !world.is_honest(Party::Guardian) && dice.once_in(4);
    for switch in if all { &Switch::ALL[..] } else { &one } {
        pause_switch(world, *switch, keeps);
    }
    Outcome::Done
}

/// If the guardian `keeps` the pause, it renews it until it lifts it.
pub fn pause_switch(world: &mut World, switch: Switch, keeps: bool) {
    let outcome = world.tell(Guardian, switch.message(&world.mars, "pause"));
    check_paused(world, switch, &outcome);
    world.scene.held.retain(|(held, _)| *held != switch);
    world.scene.held.extend(keeps.then_some((switch, world.mars.now())));
    if let Switch::Price(_) = switch {
        feeders::observe(world, 0);
    }
}

/// Renews pauses early enough for them to outlast a week's halt.
pub fn renew(world: &mut World) {
    for (switch, since) in world.scene.held.clone() {
        if world.mars.now() >= since + 6 * DAY {
            check_paused(world, switch, &"its pause lapsed");
            pause_switch(world, switch, world.mars.now() < world.sunset);
        }
    }
}

fn check_paused(world: &mut World, switch: Switch, reason: &dyn Debug) {
    if world.mars.now() < world.sunset {
        world.check(
            Law::NO_GAP,
            switch.is_paused(&world.mars),
            format_args!("{switch:?} is open: {reason:?}"),
        );
    }
}

pub fn lift(world: &mut World, dice: &mut Dice) -> Outcome {
    let mut switches = Switch::ALL;
    switches.rotate_left(dice.below(Switch::ALL.len()));
    let switch = switches.into_iter().find(|switch| can_lift(world, *switch));
    switch.map_or(Outcome::Idle, |switch| lift_switch(world, switch))
}

fn can_lift(world: &World, switch: Switch) -> bool {
    world.mars.now() < world.sunset
        && switch.running_pause(&world.mars).is_some_and(|pause| pause.until.is_some())
}

/// The pause must end within an hour, but not at once, or the guardian could trade alone.
pub fn lift_switch(world: &mut World, switch: Switch) -> Outcome {
    if !can_lift(world, switch) {
        return Outcome::Idle;
    }
    let now = world.mars.now();
    world.scene.held.retain(|(held, _)| *held != switch);
    world.scene.guard.revoked_until = world.scene.guard.revoked_until.max(now + HOUR);
    let outcome = world.tell(Guardian, switch.message(&world.mars, "unpause"));
    let end = switch.running_pause(&world.mars).and_then(|pause| pause.until);
    let holds = end.is_some_and(|end| end <= now + HOUR);
    world.check(Law::LIFT, holds, format_args!("at {now}, {switch:?} is paused until {end:?}: {outcome:?}"));
    outcome
}

pub fn lower_limits(world: &mut World, _: &mut Dice) -> Outcome {
    if world.is_honest(Party::Guardian) {
        return Outcome::Idle;
    }
    world.tell(Guardian, lowest_limits(&world.mars))
}

pub fn lowest_limits(mars: &Mars) -> CosmosMsg {
    let caps = [Usdc, Btc].map(|token| json!({"asset": mars.asset(token), "cap": "0"}));
    let limits = json!({"mint_rate": 0, "mint_floor": "0", "spend_limit": 0, "asset_caps": caps});
    mars.call(&mars.treasury, &json!({"lower_limits": {"limits": limits}}))
}

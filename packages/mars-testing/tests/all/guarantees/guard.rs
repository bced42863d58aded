//! The keeper's guard, which knows the true prices within 0.1% and pauses with the guardian's grant.

use cosmwasm_std::Decimal;
use mars_keeper::guard::{self, Danger, FedAsset, Observation};
use mars_testing::Actor::Guardian;
use mars_testing::Token::{self, Btc, Usdc};
use mars_testing::XMS_USDC;
use mars_types::treasury::Switch;
use serde_json::json;

use super::law::Law;
use super::world::{BACKING, World};
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};

#[derive(Clone, Default)]
pub struct Guard {
    /// A coin that cannot return to its chain. It keeps its price.
    pub frozen: Option<Token>,
    decisions: guard::Guard,
    last_round: u64,
    pub has_alerted: bool,
    /// The guardian revokes the grant while it lifts a pause.
    pub revoked_until: u64,
}

pub fn freeze_coin(world: &mut World, dice: &mut Dice) -> Outcome {
    world.scene.guard.frozen = dice.choose(&[None, Some(Btc), Some(Usdc), None]);
    Outcome::Done
}

/// Runs a round if one is due, and sends its pauses.
pub fn watch(world: &mut World) {
    let due = look(world);
    if !due.is_empty() && world.mars.now() > world.scene.guard.revoked_until {
        let paused: Vec<Switch> = world
            .mars
            .pauses()
            .pauses
            .into_iter()
            .filter(|entry| entry.paused)
            .map(|entry| entry.switch)
            .collect();
        for Danger { switch, .. } in due.into_iter().filter(|danger| !paused.contains(&danger.switch)) {
            world
                .tell(Guardian, world.mars.call(&world.mars.treasury, &json!({"pause": {"switch": switch}})));
        }
    }
}

/// Runs a round if one is due, and returns the dangers that it confirms. The guard sees nothing in between.
pub fn look(world: &mut World) -> Vec<Danger> {
    let now = world.mars.now();
    if now < world.scene.guard.last_round + guard::ROUND {
        return vec![];
    }
    let averages = world.mars.base_price(XMS_USDC, &[1_800, DAY]).twaps;
    let (recent, daily) = (averages[0].low, averages[1].low);
    let dangers = asset_dangers(world).into_iter().chain(guard::xms_fall(recent, daily)).collect();
    let guard = &mut world.scene.guard;
    let due = guard.decisions.pauses(dangers, &[], now);
    guard.last_round = now;
    guard.has_alerted |= !due.is_empty();

    let is_sound = |token| {
        if world.has_feeders(token) {
            world.seen(token).honest_range(now).is_some()
        } else {
            world.scene.feeders.market[&token] > Decimal::percent(98)
        }
    };
    if world.scene.guard.frozen.is_none()
        && BACKING.into_iter().all(is_sound)
        && recent > daily * Decimal::percent(80)
    {
        world.check(Law::CALM_GUARD, due.is_empty(), format_args!("the guard pauses {due:?}"));
    }
    due
}

fn asset_dangers(world: &World) -> Vec<Danger> {
    let error = Decimal::bps(9_990 + world.mars.now() / guard::ROUND % 3 * 10);
    let (mut dangers, mut assets) = (vec![], vec![]);
    for entry in world.mars.assets() {
        let token = BACKING.into_iter().find(|token| world.mars.asset(*token) == entry.asset).unwrap();
        let (name, own) = (format!("{token:?}"), world.scene.feeders.market[&token] * error);
        // The keeper learns this from the coin's IBC client.
        if world.scene.guard.frozen == Some(token) {
            dangers.extend(guard::failed(&entry, !world.has_feeders(token), "frozen"));
        }
        if !world.has_feeders(token) {
            dangers.extend(guard::depegged(&name, &entry, Decimal::one(), own));
        } else if let Some(price) = world.inspect(token).price {
            assets.push(FedAsset { name, entry, price, own: Some(own) });
        }
    }
    // Without positions, users own the whole supply.
    let (user_owned, exit_fee) = (world.mars.usdm_supply().into(), world.params.exit_fee());
    dangers.extend(guard::dangers(&Observation { assets, user_owned, exit_fee }));
    dangers
}

//! The keeper's guard, which knows the true prices and pauses with the guardian's grant.

use mars_keeper::guard::{self, Danger, FedAsset, Observation};
use mars_testing::Actor::Guardian;
use mars_testing::Token::{self, Btc, Usdc};
use mars_types::treasury::{AssetEntry, Switch};
use serde_json::json;

use super::law::Law;
use super::world::{BACKING, World};
use crate::simulation::Outcome;
use crate::simulation::action::Dice;

#[derive(Clone, Default)]
pub struct Guard {
    /// A coin that cannot return to its chain. It keeps its price.
    pub frozen: Option<Token>,
    decisions: guard::Guard,
    /// The guardian revokes the grant while it lifts a pause.
    pub revoked_until: u64,
}

pub fn freeze_coin(world: &mut World, dice: &mut Dice) -> Outcome {
    world.scene.guard.frozen = dice.choose(&[None, Some(Btc), Some(Usdc), None]);
    Outcome::Done
}

pub fn watch(world: &mut World) {
    let (now, frozen) = (world.mars.now(), world.scene.guard.frozen);
    let mut dangers = guard::dangers(&observation(world));
    // The keeper learns this from the coin's IBC client.
    dangers.extend(
        frozen.map(|token| Danger { switch: Switch::Asset(world.mars.asset(token)), why: "frozen".into() }),
    );
    let switches = if dangers.is_empty() { vec![] } else { world.mars.pauses().pauses };
    let paused: Vec<Switch> =
        switches.into_iter().filter(|entry| entry.paused).map(|entry| entry.switch).collect();
    let due = world.scene.guard.decisions.pauses(dangers, &paused, now);
    if frozen.is_none() && BACKING.iter().all(|token| world.seen(*token).honest_range(now).is_some()) {
        world.check(Law::CALM_GUARD, due.is_empty(), format_args!("the guard pauses {due:?}"));
    }
    if now > world.scene.guard.revoked_until {
        for Danger { switch, .. } in due {
            world
                .tell(Guardian, world.mars.call(&world.mars.treasury, &json!({"pause": {"switch": switch}})));
        }
    }
}

fn observation(world: &World) -> Observation {
    let fed = |entry: AssetEntry| {
        let token = BACKING.into_iter().find(|token| world.mars.asset(*token) == entry.asset)?;
        let (price, own) = (world.inspect(token).price?, Some(world.scene.feeders.market[&token]));
        Some(FedAsset { name: format!("{token:?}"), entry, price, own })
    };
    Observation {
        assets: world.mars.assets().into_iter().filter_map(fed).collect(),
        // Without positions, users own the whole supply.
        user_owned: world.mars.usdm_supply().into(),
        exit_fee: Some(world.params.exit_fee()),
    }
}

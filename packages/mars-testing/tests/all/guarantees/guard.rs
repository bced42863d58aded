//! The keeper's guard, which knows the true prices within 0.1% and pauses with the guardian's grant.

use cosmwasm_std::{CosmosMsg, Decimal};
use mars_keeper::guard::{self, Danger, FedAsset, Observation, XmsPool};
use mars_testing::Actor::Guardian;
use mars_testing::Token::{self, Btc, Usdc, Xms};
use mars_testing::{Mars, XMS_USDC};
use mars_types::oracle::{QueryMsg, SourcesResponse};
use mars_types::pause::PausesResponse;
use mars_types::treasury::Switch;
use mars_types::{Asset, swap};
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
        for pause in pauses(&world.mars, due) {
            world.tell(Guardian, pause);
        }
    }
}

/// The pauses that the guard sends or renews while a coin is frozen.
pub fn pauses_for_failure(mars: &Mars, coin: &Asset, is_fixed: bool) -> Vec<CosmosMsg> {
    let entry = mars.assets().into_iter().find(|entry| entry.asset == *coin).unwrap();
    pauses(mars, guard::failed(&entry, is_fixed, "frozen"))
}

/// The pauses that confirmed dangers need now: first the treasury's, then those of pools.
fn pauses(mars: &Mars, confirmed: Vec<Danger>) -> Vec<CosmosMsg> {
    let pause = |contract, switch| mars.call(contract, &json!({"pause": {"switch": switch}}));
    let exposed = guard::pool_dangers(&confirmed, &xms_pools(mars));
    let pools: PausesResponse<swap::Switch> =
        mars.ask_swap(&swap::QueryMsg::Pauses { start_after: None, limit: None });
    let pools = pools.pauses.into_iter().filter(|entry| {
        exposed.iter().any(|it| entry.switch == swap::Switch::Swap(it.pool))
            && guard::needs_pause(entry, mars.now())
    });
    let lasting = mars.pauses().pauses.into_iter().filter(|entry| !guard::needs_pause(entry, mars.now()));
    let lasting: Vec<Switch> = lasting.map(|entry| entry.switch).collect();
    let treasury = guard::unpaused(confirmed, &lasting).into_iter();
    let treasury = treasury.map(|danger| pause(&mars.treasury, json!(danger.switch)));
    treasury.chain(pools.map(|entry| pause(&mars.swap, json!(entry.switch)))).collect()
}

/// The pools from which the oracle prices XMS.
fn xms_pools(mars: &Mars) -> Vec<XmsPool> {
    let all: SourcesResponse = mars.ask_oracle(&QueryMsg::Sources { start_after: None, limit: None });
    let xms = all.sources.into_iter().filter(|entry| entry.asset == mars.asset(Xms));
    let ids = xms.flat_map(|entry| guard::xms_pool_ids(&entry.source, mars.swap.as_str()));
    ids.map(|pool| XmsPool::from(&mars.swap_pool(pool))).collect()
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
    let due = guard.decisions.confirmed(dangers, now);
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
            assets.push(FedAsset { name, entry, price, own: Some(own), secures_debt: token == Btc });
        }
    }
    // Without positions, users own the whole supply.
    let (user_owned, exit_fee) = (world.mars.usdm_supply().into(), world.params.exit_fee());
    dangers.extend(guard::dangers(&Observation { assets, user_owned, exit_fee }));
    dangers
}

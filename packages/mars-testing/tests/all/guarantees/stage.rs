//! The two stages, and the step between them as contracts/treasury/STAGE-2.md describes it.

use std::path::Path;

use cosmwasm_std::{CosmosMsg, Decimal};
use mars_client::proposal::Proposal;
use mars_testing::Actor::{Feeder, Minter, Owner};
use mars_testing::Mars;
use mars_testing::Token::{Btc, Usdc};
use serde_json::json;

use super::dao::{self, MAJORITY};
use super::guardian::{self, Switch};
use super::world::{World, value};
use super::{exits, feeders, minting};
use crate::THOUSAND;
use crate::simulation::Outcome;
use crate::simulation::action::Dice;

const TEMPLATE: &str = "../mars-client/src/proposal/templates/stage-2.toml";
/// What the guardian keeps paused until feeders report USDC.
const PAUSED: [Switch; 2] = [Switch::Redeem, Switch::Settle];

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Stage {
    /// USDC is the only backing, at a fixed price.
    #[default]
    One,
    /// Feeders price USDC, and BTC backs USDM too.
    Two,
}

/// The whole procedure. Then somebody mints with half of BTC's cap.
pub fn enter_second(world: &mut World, dice: &mut Dice) -> Outcome {
    let id = match prepare(world, dice.choose(&[600 * THOUSAND, THOUSAND])) {
        Ok(id) => id,
        Err(outcome) => return outcome,
    };
    let outcome = execute(world, id);
    if world.seen(Usdc).refusal.is_none() && world.seen(Usdc).last().median >= Decimal::permille(997) {
        for switch in PAUSED {
            guardian::lift_switch(world, switch);
        }
        feeders::wait(world, 3_600);
    }
    minting::deposit(world, Minter, Btc, world.mars.entry(Btc).cap.u128() / 2);
    outcome
}

/// The surplus grows by `income`, and the DAO allows as much BTC. Returns the proposal, ready to execute.
pub fn prepare(world: &mut World, income: u128) -> Result<u64, Outcome> {
    if world.scene.stage == Stage::Two || world.mars.now() + guardian::PAUSE >= world.sunset {
        return Err(Outcome::Idle);
    }
    world.mars.fund_surplus(Owner, Usdc, income).map_err(Outcome::Refused)?;
    let cap = Btc.units(1) * world.surplus() / value(Btc, Btc.units(1), world.scene.feeders.market[&Btc]);
    let id = dao::pass(world, MAJORITY, messages(&world.mars, cap))?;
    for switch in PAUSED {
        guardian::pause_switch(world, switch, true);
    }
    feeders::wait_until(world, world.mars.proposal(id).eta.unwrap());
    Ok(id)
}

/// Executes the proposal. G10 must hold until the first reports of USDC.
pub fn execute(world: &mut World, id: u64) -> Outcome {
    if let Err(refusal) = world.mars.execute(id) {
        return Outcome::Refused(refusal);
    }
    feeders::observe(world, 0);
    exits::exit_with(world, &Minter.addr(), world.mars.usdm_of(Minter).min(THOUSAND));
    world.scene.stage = Stage::Two;
    world.scene.mints = minting::Mints::default();
    feeders::wait(world, 5);
    Outcome::Done
}

/// The template's messages, and one that replaces its example of a cap.
fn messages(mars: &Mars, cap: u128) -> Vec<CosmosMsg> {
    let (treasury, oracle, governance) = (&mars.treasury, &mars.oracle, &mars.governance);
    let address = |name: &str| {
        Ok(match name {
            "treasury" => treasury.to_string(),
            "oracle" => oracle.to_string(),
            "governance" => governance.to_string(),
            _ => Feeder(name.strip_prefix("feeder").unwrap().parse::<usize>().unwrap() - 1).addr().into(),
        })
    };
    let template = Proposal::load(&Path::new(env!("CARGO_MANIFEST_DIR")).join(TEMPLATE)).unwrap();
    let mut messages = template.messages(&address, &[]).unwrap();
    messages.push(
        mars.call(treasury, &json!({"update_asset": {"asset": mars.asset(Btc), "cap": cap.to_string()}})),
    );
    messages
}

//! The holder of a failed coin sends every message, several times, as time passes.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use cosmwasm_std::{CosmosMsg, coins, to_json_binary};
use mars_testing::message;
use mars_types::{Asset, Refusal, RefusalCode};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use serde_json::{Value, json};

use super::ledger::{Custody, Wealth};
use super::pauses::Closure;
use super::samples::{Sampler, Surroundings};
use super::schemas::{self, Message};
use super::situations::{Situation, address, holder};
use crate::guarantees::world::World;
use crate::guarantees::{deployment, feeders};
use crate::simulation::DAY;
use crate::simulation::action::Dice;
use crate::simulation::search::{Tally, runner};

/// The time before each sweep. The second comes when anyone can finish the sale or launch, and the third can claim
/// what the second has finished. By the last, anyone can cancel.
const WAITS: [u64; 4] = [5, DAY + 3 * 3_600, 5, 4 * DAY];
/// How many samples of a message are drawn with the coin, and without it. Equal ones are sent once.
const DRAWS: [(bool, usize); 2] = [(true, 32), (false, 4)];

/// The messages that turned the coin into something else, and how.
pub type Doors = BTreeMap<String, String>;

pub struct Search {
    pub world: World,
    /// What became of each message that came with the coin.
    pub with_coin: BTreeMap<String, Tally>,
    /// The errors of samples that a contract could not parse.
    misfits: Vec<String>,
    messages: Rc<[Message]>,
    runner: TestRunner,
}

impl Search {
    pub fn new(seed: u64) -> Self {
        let world = World::new(&deployment::load(), vec![], None);
        Self {
            world,
            with_coin: BTreeMap::new(),
            misfits: vec![],
            messages: schemas::messages().into(),
            runner: runner(seed, 0),
        }
    }

    pub fn run(&mut self, situation: &Situation, closure: &Closure) -> Doors {
        situation.enter(&mut self.world);
        let (mut doors, messages) = (Doors::new(), Rc::clone(&self.messages));
        for seconds in WAITS {
            let around = Surroundings::of(&self.world.mars, &situation.coin);
            closure.send(&mut self.world.mars, &around);
            feeders::elapse(&mut self.world, seconds);
            feeders::feed(&mut self.world);
            // Pools have no price in the first block after an outage.
            feeders::elapse(&mut self.world, 5);
            let mut ledger = self.ledger(&around);
            let order: Vec<usize> = self.draw(Just((0..messages.len()).collect::<Vec<_>>()).prop_shuffle());
            for message in order.into_iter().map(|at| &messages[at]) {
                for (pays, draws) in DRAWS {
                    let door = self.try_message(message, pays, draws, &around, &mut ledger);
                    doors.extend(door.map(|door| (message.name.clone(), door)));
                }
            }
        }
        assert!(self.misfits.is_empty(), "samples do not fit their schemas: {:#?}", self.misfits);
        doors
    }

    /// Keeps the effects of each success, unless it is a door. That is undone, so that it opens no others.
    fn try_message(
        &mut self,
        message: &Message,
        pays: bool,
        draws: usize,
        around: &Surroundings,
        ledger: &mut (Wealth, Custody),
    ) -> Option<String> {
        let (mut tried, mut before) = (BTreeSet::new(), self.world.mars.snapshot());
        let paid = if pays { around.coin.lot } else { 0 };
        for _ in 0..draws {
            let rolls = self.draw(prop::array::uniform32(any::<u16>()));
            let (mars, definitions) = (&self.world.mars, &*message.definitions);
            let mut sampler = Sampler { mars, around, definitions, paid, dice: Dice::of(&rolls) };
            let sample = sampler.value(&message.schema, "", 0);
            if !tried.insert(sample.to_string()) {
                continue;
            }
            let call = self.call(message, &sample, pays, around)?;
            let result = self.send(call.clone());
            if pays {
                let tally = self.with_coin.entry(message.name.clone()).or_default();
                match &result {
                    Ok(()) => tally.done += 1,
                    Err(refusal) => *tally.refused.entry(refusal.code).or_default() += 1,
                }
            }
            match result {
                Err(refusal) if refusal.code == RefusalCode::Unauthorized || refusal.limit == "no coins" => {
                    break;
                }
                Err(_) => continue,
                Ok(()) => {}
            }
            let after = self.ledger(around);
            let purchase = after.1.purchase_since(&ledger.1, &before, &mut self.world.mars, around);
            if let Some(exchange) = purchase.clone().or_else(|| after.0.gain_since(&ledger.0)) {
                self.world.mars.restore(&before);
                if purchase.is_none() && self.pays_anybody(call, around) {
                    continue;
                }
                return Some(format!("after {sample} with {paid} coins, {exchange}"));
            }
            (*ledger, before) = (after, self.world.mars.snapshot());
        }
        None
    }

    fn ledger(&self, around: &Surroundings) -> (Wealth, Custody) {
        (Wealth::of(&self.world.mars, around, &holder()), Custody::of(&self.world.mars, around))
    }

    /// Whether an account that never had the coin gains too, as from a keeper's reward.
    fn pays_anybody(&mut self, call: CosmosMsg, around: &Surroundings) -> bool {
        let anybody = mars_sandbox::chain::address("account without funds");
        self.world.fork(|World { mars, .. }| {
            let before = Wealth::of(mars, around, &anybody);
            mars_sandbox::chain::execute(&mut mars.app, anybody.clone(), vec![call]).is_ok()
                && Wealth::of(mars, around, &anybody).gain_since(&before).is_some()
        })
    }

    /// None if the coin cannot come with such a message. A hook without the coin is forged.
    fn call(&self, target: &Message, sample: &Value, pays: bool, around: &Surroundings) -> Option<CosmosMsg> {
        let (contract, amount) = (address(&self.world.mars, target.contract), around.coin.lot.to_string());
        let msg = to_json_binary(sample).unwrap();
        Some(match (target.is_hook, pays, &around.coin.asset) {
            (false, false, _) => message(&contract, sample, vec![]),
            (false, true, Asset::Native(denom)) => message(&contract, sample, coins(around.coin.lot, denom)),
            (true, true, Asset::Cw20(token)) => {
                message(token, &json!({"send": {"contract": contract, "amount": amount, "msg": msg}}), vec![])
            }
            (true, false, _) => {
                let forged = json!({"receive": {"sender": holder(), "amount": amount, "msg": msg}});
                message(&contract, &forged, vec![])
            }
            (_, true, _) => return None,
        })
    }

    fn send(&mut self, call: CosmosMsg) -> Result<(), Refusal> {
        let result = mars_sandbox::chain::execute(&mut self.world.mars.app, holder(), vec![call]);
        result.map(drop).map_err(|error| {
            let text = format!("{error:#}");
            // The chain itself refuses a call to an account, for example.
            Refusal::find(&text).unwrap_or_else(|| {
                if text.contains("Error parsing into type") {
                    self.misfits.push(text.clone());
                }
                Refusal {
                    code: RefusalCode::Chain,
                    message: text,
                    value: String::new(),
                    limit: String::new(),
                }
            })
        })
    }

    fn draw<T: Strategy>(&mut self, strategy: T) -> T::Value {
        strategy.new_tree(&mut self.runner).unwrap().current()
    }
}

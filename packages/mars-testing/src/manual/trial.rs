//! Finds the pauses that stop a message, and its events, in one state of the protocol.

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::CosmosMsg;
use cw_multi_test::AppResponse;
use mars_types::Refusal;
use mars_types::events::EVENTS;
use mars_types::pause::PausesResponse;
use serde_json::{Value, json};

use super::samples::{Sample, Switch, samples, switches};
use super::world::{Role, World, address};
use super::{Call, Entry, Stop, bridge};
use crate::actors::Actor::Owner;
use crate::asserts::Snapshot;
use crate::contract::Contract;

/// The paused switches, and whether the next epoch has begun since. A missing price may take effect only then.
type Conditions = (Vec<Switch>, bool);

pub(super) struct Trial<'a> {
    world: &'a mut World,
    state: usize,
    switches: BTreeMap<Switch, Vec<CosmosMsg>>,
    /// Most messages are tried under the same conditions.
    prepared: BTreeMap<Conditions, Snapshot>,
    /// Those of each contract, now and in the next epoch. Building them takes longer than sending one.
    samples: BTreeMap<(Contract, bool), Vec<Sample>>,
}

impl<'a> Trial<'a> {
    pub fn new(world: &'a mut World, state: usize) -> Self {
        world.mars.restore(&world.states[state]);
        Self {
            switches: switches(&world.mars),
            world,
            state,
            prepared: BTreeMap::new(),
            samples: BTreeMap::new(),
        }
    }

    /// Adds to the pauses that are known to stop the message, and returns its events with their emitters.
    pub fn run(
        &mut self,
        call: &Call,
        senders: &BTreeSet<Role>,
        pauses: &mut BTreeMap<Switch, Stop>,
    ) -> Vec<(Contract, String)> {
        let mut events = vec![];
        for later in [false, true] {
            let mut able = vec![];
            for role in senders {
                if let Ok(response) = self.send(call, *role, &(vec![], later)) {
                    able.push(*role);
                    events.extend(self.events(&response));
                }
            }
            if self.refusal(call, &able, &(self.others(pauses), later)).is_none() {
                continue;
            }
            for switch in self.others(pauses) {
                if let Some(Refusal { code, .. }) = self.refusal(call, &able, &(vec![switch], later)) {
                    pauses.insert(switch, Stop { code, later });
                }
            }
            let together = self.refusal(call, &able, &(self.others(pauses), later));
            assert!(together.is_none(), "only several pauses together stop {}: {together:?}", call.message);
        }
        events
    }

    fn others(&self, known: &BTreeMap<Switch, Stop>) -> Vec<Switch> {
        self.switches.keys().filter(|switch| !known.contains_key(switch)).copied().collect()
    }

    /// Why none of the roles can send the message. A pause that leaves one of them able to does not stop it.
    fn refusal(&mut self, call: &Call, roles: &[Role], conditions: &Conditions) -> Option<Refusal> {
        let refusals = roles.iter().map(|role| self.send(call, *role, conditions).err());
        refusals.collect::<Option<Vec<_>>>()?.pop()
    }

    fn send(&mut self, call: &Call, role: Role, conditions: &Conditions) -> Result<AppResponse, Refusal> {
        self.enter(conditions);
        let (mars, (_, later)) = (&mut self.world.mars, conditions);
        let all = self.samples.entry((call.contract, *later)).or_insert_with(|| samples(mars, call.contract));
        mars.transact(mars.who(role), call.among(all))
    }

    fn enter(&mut self, conditions: &Conditions) {
        let mars = &mut self.world.mars;
        if let Some(snapshot) = self.prepared.get(conditions) {
            return mars.restore(snapshot);
        }
        let (paused, later) = conditions;
        mars.restore(&self.world.states[self.state]);
        for switch in paused {
            let done = mars.transact(Owner, self.switches[switch].clone());
            // Some states have a mock of the oracle, or no source for a price.
            assert!(done.is_ok() || (switch.contract == Contract::Oracle && self.state > 0), "{done:?}");
        }
        if *later {
            mars.next_epoch();
            // So that feeders can report again.
            mars.advance(1);
        }
        self.prepared.insert(conditions.clone(), mars.snapshot());
    }

    fn events(&self, response: &AppResponse) -> Vec<(Contract, String)> {
        let events = response.events.iter().filter_map(|event| {
            let name =
                event.ty.strip_prefix("wasm-").filter(|name| EVENTS.iter().any(|kind| kind.name == *name))?;
            let emitted = |contract: &Contract| {
                address(&self.world.mars, *contract).as_str() == event.attributes[0].value
            };
            let contract = Contract::ALL.into_iter().find(emitted).expect("a contract of the protocol");
            Some((contract, name.to_string()))
        });
        events.collect()
    }
}

/// Asserts that every switch that a contract reports is tried, and that each one stops some message.
pub(super) fn assert_every_switch_was_found(world: &mut World, entries: &[Entry]) {
    let mut trial = Trial::new(world, 0);
    let all = trial.others(&BTreeMap::new());
    for switch in all.iter().filter(|switch| switch.name != bridge::INBOUND) {
        assert!(entries.iter().any(|entry| entry.pauses.contains_key(switch)), "{switch:?} stops nothing");
    }
    trial.enter(&(all, false));
    let mars = &world.mars;
    for contract in Contract::ALL {
        let answer = mars.app.wrap().query_wasm_smart(address(mars, contract), &json!({ "pauses": {} }));
        for entry in answer.map_or(vec![], |answer: PausesResponse<Value>| answer.pauses) {
            assert!(entry.paused, "the switch {} of {} is never tried", entry.switch, contract.title());
        }
    }
}

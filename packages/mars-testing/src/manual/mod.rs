//! The behaviour of every message, found by trying it: who can send it, which pauses stop it, and which
//! events it emits.
//!
//! docs/reference/messages.md is generated from this.

mod access;
mod appchain;
mod bridge;
mod income;
mod launch;
mod samples;
mod world;

use std::collections::{BTreeMap, BTreeSet};

use cosmwasm_std::{Addr, CosmosMsg};
use cw_multi_test::AppResponse;
use mars_types::{Refusal, RefusalCode};

pub use self::access::{assert_coins_come_with, assert_senders, assert_senders_of_owned};
pub use self::samples::Switch;
use self::samples::{samples, switches};
pub use self::world::Role;
use self::world::{World, address};
use crate::actors::Actor::Owner;
use crate::contract::Contract;

/// Refusals because the sender lacks the funds rather than the role: no stake, votes or tokens.
const LACK_OF_FUNDS: [RefusalCode; 7] = [
    RefusalCode::PowerShort,
    RefusalCode::NoPower,
    RefusalCode::Balance,
    RefusalCode::Unreleased,
    RefusalCode::TooSmall,
    RefusalCode::TooMany,
    RefusalCode::Proof,
];

/// Behaviour of one message.
#[derive(Clone, Debug)]
pub struct Entry {
    pub contract: Contract,
    /// Name as in JSON. `receive: redeem` comes with a token, and `update_ownership: accept_ownership` is one
    /// of several variants of the same message.
    pub message: String,
    /// Roles that can send it; [`Role::Anyone`] stands for all of them. Empty if nobody can.
    pub senders: BTreeSet<Role>,
    /// Switches that pause it.
    pub pauses: BTreeMap<Switch, Stop>,
    /// Types of the events that it can cause, including those of other contracts.
    pub events: BTreeSet<String>,
}

/// The refusal of a message while a switch is paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    pub code: RefusalCode,
    /// Whether it is rejected only from the next epoch on.
    pub later: bool,
}

/// Behaviour of all messages.
pub struct Manual {
    pub entries: Vec<Entry>,
    /// Contracts that emit an event of this type.
    pub emitters: BTreeMap<String, BTreeSet<Contract>>,
}

impl Manual {
    /// Tries every message of every contract.
    pub fn generate() -> Self {
        let mut world = World::new();
        let mut manual = Self { entries: vec![], emitters: BTreeMap::new() };
        for call in Contract::ALL.into_iter().flat_map(|contract| world.calls(contract)).collect::<Vec<_>>() {
            let senders = world.senders(&call);
            let mut events = BTreeSet::new();
            // The messages of cw20 have no switches or events. A `Send` is described for the contract that receives it.
            if call.contract.is_token() && !appchain::COIN_MESSAGES.contains(&call.message.as_str()) {
                let Call { contract, message } = call;
                manual.entries.push(Entry { contract, message, senders, pauses: BTreeMap::new(), events });
                continue;
            }
            let pauses = world.pauses(&call, &senders);
            for (contract, event) in world.events(&call, &senders) {
                manual.emitters.entry(event.clone()).or_default().insert(contract);
                events.insert(event);
            }
            let Call { contract, message } = call;
            manual.entries.push(Entry { contract, message, senders, pauses, events });
        }
        for event in bridge::OF_RELAYERS {
            manual.emitters.entry(event.into()).or_default().insert(Contract::Bridge);
        }
        manual
    }
}

/// One message of a contract.
struct Call {
    contract: Contract,
    message: String,
}

impl World {
    fn calls(&mut self, contract: Contract) -> Vec<Call> {
        self.mars.restore(&self.states[0]);
        let samples = samples(&self.mars, contract);
        samples.into_iter().map(|(message, _)| Call { contract, message }).collect()
    }

    /// Sends a message in the current state.
    fn send(&mut self, call: &Call, role: Role) -> Result<AppResponse, Refusal> {
        let mut samples = samples(&self.mars, call.contract).into_iter();
        let (_, messages) = samples.find(|(message, _)| *message == call.message).unwrap();
        let sender = self.mars.who(role);
        self.mars.transact(sender, messages)
    }

    /// Sends a message in a given state.
    fn send_at(&mut self, working_state: usize, call: &Call, role: Role) -> Result<AppResponse, Refusal> {
        self.mars.restore(&self.states[working_state]);
        self.send(call, role)
    }

    /// The first state in which one of these roles can send it.
    fn working_state(&mut self, call: &Call, roles: &[Role]) -> Option<usize> {
        let states = 0..self.states.len();
        states.into_iter().find(|at| roles.iter().any(|role| self.send_at(*at, call, *role).is_ok()))
    }

    /// Roles that can send it. All others must be rejected because of their role.
    fn senders(&mut self, call: &Call) -> BTreeSet<Role> {
        let working_state = self.working_state(call, &Role::ALL).unwrap_or_default();
        let (mut senders, mut refusals) = (BTreeSet::new(), vec![]);
        for role in Role::ALL {
            match self.send_at(working_state, call, role) {
                Ok(_) if role == Role::Anyone => return [role].into(),
                Ok(_) => {
                    senders.insert(role);
                }
                Err(refusal) => refusals.push((role, refusal)),
            }
        }
        let takes_means =
            [Role::Staker, Role::Proposer, Role::Holder].iter().any(|role| senders.contains(role))
                || call.message.starts_with("receive: ");
        for (role, refusal) in refusals {
            let who = self.mars.who(role);
            let is_for_role = match refusal.code {
                RefusalCode::Unauthorized => refusal.value == who.as_str(),
                // Plans, offers and deposits are looked up among those of the sender.
                RefusalCode::NotFound => {
                    refusal.value == who.as_str() || refusal.message.contains("the sender")
                }
                // The owner can transfer the ownership, but not renounce it.
                RefusalCode::InvalidInput => role == Role::Owner && call.is_always_refused(),
                code => takes_means && LACK_OF_FUNDS.contains(&code),
            };
            let (contract, message) = (call.contract.title(), &call.message);
            let unsupported = call.contract.is_token() && call.is_always_refused();
            assert!(is_for_role || unsupported, "{contract} {message} by {role:?}: {refusal}");
        }
        if senders.contains(&Role::Delegator) {
            senders.retain(|role| {
                *role == Role::Delegator || self.mars.app.contract_data(&self.mars.who(*role)).is_err()
            });
        }
        if senders.contains(&Role::Staker) {
            senders.remove(&Role::Proposer);
        }
        assert!(
            !senders.is_empty() || call.is_always_refused(),
            "{} {}",
            call.contract.title(),
            call.message
        );
        senders
    }

    /// Switches that stop a message that would otherwise succeed. A missing price may take effect
    /// only at the next epoch close.
    fn pauses(&mut self, call: &Call, senders: &BTreeSet<Role>) -> BTreeMap<Switch, Stop> {
        let roles: Vec<Role> = senders.iter().copied().collect();
        let Some(working_state) = self.working_state(call, &roles) else {
            return BTreeMap::new();
        };
        let sender = *roles.iter().find(|role| self.send_at(working_state, call, **role).is_ok()).unwrap();
        let works_later = self.refusal(working_state, call, sender, None, true).is_none();
        let mut pauses = BTreeMap::new();
        for (switch, pause) in switches(&self.mars) {
            let at_once = self.refusal(working_state, call, sender, Some(&pause), false);
            let stop = match at_once {
                Some(code) => Some(Stop { code, later: false }),
                None if works_later && switch.contract == Contract::Oracle => {
                    let code = self.refusal(working_state, call, sender, Some(&pause), true);
                    code.map(|code| Stop { code, later: true })
                }
                None => None,
            };
            // Accounts that already paused the same switch are not tried.
            if let Some(stop) = stop.filter(|stop| stop.code != RefusalCode::AlreadyPaused) {
                pauses.insert(switch, stop);
            }
        }
        pauses
    }

    /// The refusal of a message in a given state, with or without a paused switch, immediately or in the next
    /// epoch.
    fn refusal(
        &mut self,
        working_state: usize,
        call: &Call,
        sender: Role,
        pause: Option<&CosmosMsg>,
        later: bool,
    ) -> Option<RefusalCode> {
        self.mars.restore(&self.states[working_state]);
        if let Some(pause) = pause {
            self.mars.transact(Owner, vec![pause.clone()]).unwrap();
        }
        if later {
            self.mars.next_epoch();
            // So that feeders can report again.
            self.mars.advance(1);
        }
        self.send(call, sender).err().map(|refusal| refusal.code)
    }

    /// Events of the protocol caused by the message in all states in which it succeeds.
    fn events(&mut self, call: &Call, senders: &BTreeSet<Role>) -> BTreeSet<(Contract, String)> {
        let mut events = BTreeSet::new();
        for working_state in 0..self.states.len() {
            for role in senders {
                let Ok(response) = self.send_at(working_state, call, *role) else { continue };
                for event in response.events {
                    let Some(name) = event.ty.strip_prefix("wasm-").filter(|name| name.starts_with("mars_"))
                    else {
                        continue;
                    };
                    let announcer = Addr::unchecked(&event.attributes[0].value);
                    let contract = Contract::ALL
                        .into_iter()
                        .find(|contract| address(&self.mars, *contract) == announcer);
                    events.insert((contract.expect("a contract of the protocol"), name.to_string()));
                }
            }
        }
        events
    }
}

impl Call {
    /// Messages that are rejected for every sender.
    fn is_always_refused(&self) -> bool {
        let message = self.message.as_str();
        match self.contract {
            Contract::Xms if message == "mint" => true,
            Contract::Lp if appchain::COIN_MESSAGES.contains(&message) => true,
            contract if contract.is_token() => {
                ["update_minter", "update_marketing", "upload_logo"].contains(&message)
            }
            _ => message == "update_ownership: renounce_ownership",
        }
    }
}

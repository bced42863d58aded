//! Assertions for the access tests of each contract: who can send which message, and which messages accept
//! coins.

use std::collections::BTreeSet;

use cosmwasm_std::{Binary, CosmosMsg, Uint128, WasmMsg, coins};
use cw20::Cw20ReceiveMsg;
use mars_types::{Refusal, RefusalCode};

use super::samples::samples;
use super::world::{Role, World, address, prepared};
use crate::actions::message;
use crate::actors::Actor::Owner;
use crate::contract::Contract;

/// Roles, and the messages that only they can send.
type Rights<'a> = (&'a [Role], &'a [&'a str]);

/// Messages of every contract owned by the DAO, from mars-access.
const OWNED: [Rights; 4] = [
    (&[Role::Owner, Role::Guardian], &["unpause"]),
    (&[Role::Owner], &["confirm_pause", "set_guardian", "update_ownership: transfer_ownership"]),
    (&[Role::PendingOwner], &["update_ownership: accept_ownership"]),
    (&[], &["update_ownership: renounce_ownership"]),
];

/// Asserts who can send each message of a contract owned by the DAO, by trying it. Messages that all of these
/// contracts have are included; every other one must be listed, so that access to a new message is decided on
/// purpose.
#[track_caller]
pub fn assert_senders_of_owned(contract: Contract, decided: &[Rights]) {
    assert_senders(contract, &[decided, &OWNED].concat());
}

/// Asserts who can send each message of a contract, by trying it. Every message must be listed.
#[track_caller]
pub fn assert_senders(contract: Contract, decided: &[Rights]) {
    let mut world = World::new();
    let decided = decided.iter().flat_map(|(roles, messages)| {
        messages.iter().map(|message| (*message, roles.iter().copied().collect::<BTreeSet<Role>>()))
    });
    let decided: BTreeSet<_> = decided.collect();
    let names: Vec<&str> = decided.iter().map(|(message, _)| *message).collect();
    let calls = world.calls(contract);
    let found = calls.iter().map(|call| (listed_as(&call.message, &names), world.senders(call)));
    assert_eq!(found.collect::<BTreeSet<_>>(), decided);
}

/// A variant such as `order: sell` counts as its message, unless it is listed itself.
fn listed_as<'a>(name: &'a str, listed: &[&str]) -> &'a str {
    match name.rsplit_once(": ") {
        Some((message, _)) if listed.contains(&message) && !listed.contains(&name) => message,
        _ => name,
    }
}

/// Asserts that every message rejects attached coins, except those listed. Messages that come with
/// cw20 tokens are tried as a forged `receive`, because tokens do not accept coins themselves.
#[track_caller]
pub fn assert_coins_come_with(contract: Contract, takers: &[&str]) {
    let mut mars = prepared();
    let (to, start) = (address(&mars, contract), mars.snapshot());
    let forged = Cw20ReceiveMsg { sender: to.to_string(), amount: Uint128::one(), msg: Binary::default() };
    let receive = message(&to, &mars_types::treasury::ExecuteMsg::Receive(forged), vec![]);
    let mut found = BTreeSet::new();
    for (name, mut calls) in samples(&mars, contract) {
        let mut call = calls.pop().unwrap();
        if name.starts_with("receive") {
            call = receive.clone();
        }
        let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = call else { unreachable!() };
        assert_eq!(contract_addr, to.as_str(), "{name}");
        let paid = WasmMsg::Execute { contract_addr, msg, funds: coins(1, "uusdc") };
        match mars.transact(Owner, vec![paid.into()]) {
            Err(Refusal { code: RefusalCode::WrongFunds, value, limit, .. }) if limit == "no coins" => {
                assert_eq!(value, "1uusdc", "{name}");
            }
            _ => {
                found.insert(listed_as(&name, takers).to_string());
                mars.restore(&start);
            }
        }
    }
    assert_eq!(found, takers.iter().map(ToString::to_string).collect());
}

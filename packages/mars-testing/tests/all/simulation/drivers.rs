//! Everything that can happen: all messages of all contracts, and changes of the market. One file per
//! contract.

mod airdrop;
mod bridge;
mod coins;
mod collector;
mod delegator;
mod fixed_income;
mod gateway;
mod governance;
mod incentives;
mod market;
mod membership;
mod oracle;
mod payments;
mod raise;
mod staking;
mod swap;
mod tokens;
mod treasury;
mod vesting;

use std::collections::BTreeSet;

use cosmwasm_schema::schemars::{JsonSchema, schema_for};
use cosmwasm_std::{Addr, CosmosMsg, to_json_binary};
use cw_ownable::Action as Transfer;
use cw20::{Cw20ReceiveMsg, Expiration};
use mars_testing::Actor::{Attacker, Guardian, Keeper, Stranger};
use mars_testing::message;
use mars_types::GuardianUnchecked;
use mars_types::pause::PausesResponse;
use serde::Serialize;

use super::action::Dice;
use super::world::{Outcome, World};

/// The actions of one contract.
pub struct Driver {
    pub contract: &'static str,
    /// `contract/message`, or `contract/receive/message` for a hook, with its weight.
    pub actions: &'static [(&'static str, usize)],
    /// Messages that never succeed, whoever sends them.
    pub never: &'static [&'static str],
    /// Messages that the DAO can send.
    pub dao_messages: &'static [&'static str],
    pub act: fn(&mut World, &str, &mut Dice) -> Outcome,
    /// Creates one of these messages; none if it makes no sense now.
    pub dao_message: fn(&World, &str, &mut Dice) -> Option<CosmosMsg>,
    /// The messages in the contract's schema.
    pub messages: fn() -> BTreeSet<String>,
}

pub const CATALOGUE: &[Driver] = &[
    market::DRIVER,
    tokens::USDM,
    tokens::XMS,
    tokens::LP,
    oracle::DRIVER,
    treasury::DRIVER,
    swap::DRIVER,
    staking::DRIVER,
    governance::DRIVER,
    collector::DRIVER,
    vesting::DRIVER,
    airdrop::DRIVER,
    incentives::DRIVER,
    raise::GENESIS,
    raise::SALE,
    fixed_income::DRIVER,
    membership::DRIVER,
    payments::DRIVER,
    bridge::DRIVER,
];

/// What can also happen on a chain with coins. A scenario runs on such a chain if it has one of these actions.
pub const WITH_COINS: &[Driver] = &[coins::DRIVER, gateway::GATEWAY, gateway::OUTBOX, delegator::DRIVER];

pub fn all() -> impl Iterator<Item = &'static Driver> {
    CATALOGUE.iter().chain(WITH_COINS)
}

/// Names of a message's variants.
fn variants<M: JsonSchema>() -> impl Iterator<Item = String> {
    let variants = schema_for!(M).schema.subschemas.and_then(|schemas| schemas.one_of).unwrap();
    variants.into_iter().flat_map(|variant| variant.into_object().object.unwrap().required)
}

/// The same for a hook, as named in the catalogue.
fn hooks<M: JsonSchema>() -> impl Iterator<Item = String> {
    variants::<M>().map(|name| format!("receive/{name}"))
}

/// The owner replaces the guardian, with a slightly earlier sunset, or sometimes removes it.
fn set_guardian(world: &World, contract: &Addr, dice: &mut Dice) -> CosmosMsg {
    let latest: u64 = world.raw(contract, "guardian_sunset").unwrap();
    let address = Guardian.addr().into_string();
    let guardian = match dice.below(6) {
        0..=3 => Some(GuardianUnchecked { address, sunset: latest - dice.between(0, 3_600) }),
        4 => None,
        _ => Some(GuardianUnchecked { address, sunset: latest + 1 }),
    };
    // This message has the same format in every protocol contract.
    message(contract, &mars_types::staking::ExecuteMsg::SetGuardian { guardian }, vec![])
}

/// A forged cw20 receive hook.
fn forge(sender: Addr, amount: u128, hook: &impl Serialize) -> Cw20ReceiveMsg {
    Cw20ReceiveMsg { sender: sender.into(), amount: amount.into(), msg: to_json_binary(hook).unwrap() }
}

/// A paused switch, or sometimes `other` if none is paused.
fn pick_paused<S: Clone>(all: PausesResponse<S>, other: S, dice: &mut Dice) -> Option<S> {
    let paused: Vec<S> =
        all.pauses.into_iter().filter(|entry| entry.paused).map(|entry| entry.switch).collect();
    match dice.pick(&paused) {
        Some(switch) => Some(switch.clone()),
        None => dice.once_in(4).then_some(other),
    }
}

/// The owner transfers the ownership to itself.
fn offer(world: &World, contract: &Addr) -> CosmosMsg {
    transfer(contract, Transfer::TransferOwnership { new_owner: world.dao.to_string(), expiry: None })
}

fn transfer(contract: &Addr, action: Transfer) -> CosmosMsg {
    message(contract, &mars_types::staking::ExecuteMsg::UpdateOwnership(action), vec![])
}

/// Transfers the ownership from the DAO to an heir and back, or sometimes to an account that never accepts.
fn update_ownership(world: &mut World, contract: &Addr, dice: &mut Dice) -> Outcome {
    let heir = Stranger.addr();
    let ownership = world.ownership(contract);
    if dice.once_in(6) {
        let vain = [Transfer::AcceptOwnership, Transfer::RenounceOwnership];
        let who = *dice.pick(&[Attacker, Keeper]).unwrap();
        let call = transfer(contract, dice.pick(&vain).unwrap().clone());
        let outcome = world.tell(who, [call]);
        assert!(matches!(outcome, Outcome::Refused(_)));
        return outcome;
    }
    let owner = ownership.owner.unwrap();
    if ownership.pending_owner.as_ref() == Some(&heir) && owner != heir {
        return world.tell(heir, [transfer(contract, Transfer::AcceptOwnership)]);
    }
    let new_owner = if owner == heir || dice.once_in(2) { world.dao.clone() } else { heir }.into_string();
    let expiry = match dice.below(4) {
        0 => None,
        1 => Some(Expiration::AtTime(world.mars.app.block_info().time.plus_seconds(600))),
        2 => Some(Expiration::AtHeight(world.mars.height() + 20)),
        _ => return world.tell(owner, [transfer(contract, Transfer::RenounceOwnership)]),
    };
    world.tell(owner, [transfer(contract, Transfer::TransferOwnership { new_owner, expiry })])
}

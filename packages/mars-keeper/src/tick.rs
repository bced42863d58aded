//! What a job sees when it runs, and the calls that it makes of that.

use std::ops::Deref;

use cosmwasm_std::Uint128;
use mars_client::trade::trusted;
use mars_client::tx::message;
use mars_client::{Any, Mars, Result, network};
use mars_types::Asset;
use serde::Serialize;

/// The protocol at the time of one block.
#[derive(Clone, Copy)]
pub struct Tick<'a> {
    pub mars: &'a Mars,
    /// Time of the block.
    pub now: u64,
    /// The account that contracts see. Empty for a check, which sends nothing.
    pub sender: &'a str,
}

impl Deref for Tick<'_> {
    type Target = Mars;

    fn deref(&self) -> &Mars {
        self.mars
    }
}

impl<'a> Tick<'a> {
    pub fn new(mars: &'a Mars, now: u64) -> Self {
        Self { mars, now, sender: "" }
    }

    /// The same block, for calls of this account.
    pub fn by(self, sender: &'a str) -> Self {
        Self { sender, ..self }
    }

    /// In base units, tokens and coins together.
    pub async fn balance(&self, account: &str, asset: &Asset) -> Result<u128> {
        Ok(self.coins().balance(self.chain(), account, &asset.clone().into()).await?.u128())
    }

    /// A message to the contract with this name.
    pub fn message(&self, contract: &str, msg: &impl Serialize) -> Result<Any> {
        message::execute(self.sender, self.contract(contract)?, msg, vec![])
    }

    /// Like [`Tick::message`], with a payment.
    pub fn pay(&self, contract: &str, msg: &impl Serialize, asset: &Asset, units: u128) -> Result<Any> {
        message::pay(self.sender, self.contract(contract)?, &asset.clone().into(), units.into(), msg)
    }

    /// A single message without a payment or a reward.
    pub fn call(&self, contract: &str, msg: &impl Serialize, why: impl Into<String>) -> Result<Call> {
        self.call_at(self.contract(contract)?, msg, why.into())
    }

    /// Like [`Tick::call`], for the contract at an address.
    pub fn call_at(&self, address: &str, msg: &impl Serialize, why: String) -> Result<Call> {
        Ok(Call::new(vec![message::execute(self.sender, address, msg, vec![])?], why))
    }
}

/// One transaction.
#[derive(Clone, Debug, PartialEq)]
pub struct Call {
    pub messages: Vec<Any>,
    /// Human-readable reason for the call.
    pub why: String,
    /// The caller's reward, in uusdm.
    pub reward: Uint128,
}

impl Call {
    /// A call without a reward.
    pub fn new(messages: Vec<Any>, why: impl Into<String>) -> Self {
        Self { messages, why: why.into(), reward: Uint128::zero() }
    }

    /// One transaction that makes all of these calls.
    pub fn join(calls: &[Self]) -> Self {
        Self {
            messages: calls.iter().flat_map(|call| call.messages.clone()).collect(),
            why: Vec::from_iter(calls.iter().map(|call| call.why.as_str())).join("; "),
            reward: calls.iter().fold(Uint128::zero(), |sum, call| sum.saturating_add(call.reward)),
        }
    }
}

/// An asset of the network file as the contracts name it.
pub fn asset_of(asset: &network::Asset) -> Asset {
    trusted(asset.into())
}

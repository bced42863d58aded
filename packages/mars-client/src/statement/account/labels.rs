//! Names what a row did and with whom. An attacker cannot choose its kind: only the protocol's contracts lend
//! it the names of their messages.

use std::collections::BTreeMap;

use cosmrs::Any;
use cosmrs::proto::cosmos::authz::v1beta1::MsgExec;
use cosmrs::proto::cosmwasm::wasm::v1::MsgExecuteContract;
use cosmwasm_std::Binary;
use mars_types::AssetUnchecked;
use prost::Message;
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};

use super::super::Payment;
use super::assets::Assets;
use super::history::Change;
use crate::chain::Event;
use crate::chain::modules::{self, DISTRIBUTION, UNBONDING};
use crate::network::Network;

pub const GENESIS: &str = "genesis";
const FEE: &str = "fee";
const TRANSFER: &str = "transfer";
const CONTRACT_CALL: &str = "contract_call";
const IBC_SEND: &str = "ibc_send";
const IBC_RECEIVE: &str = "ibc_receive";
const IBC_REFUND: &str = "ibc_refund";

/// The names of the protocol's contracts and the chain's modules, by address.
pub fn names(network: &Network) -> BTreeMap<String, String> {
    let modules = modules::ALL
        .iter()
        .filter_map(|name| Some((modules::address(&network.bech32_prefix, name)?, name.to_string())));
    let contracts = network.mars.contracts.iter().map(|(name, it)| (it.address.clone(), name.clone()));
    modules.chain(contracts).collect()
}

pub struct Labels<'a> {
    assets: &'a Assets<'a>,
    names: BTreeMap<String, String>,
}

impl<'a> Labels<'a> {
    pub fn new(network: &Network, assets: &'a Assets<'a>) -> Self {
        Self { assets, names: names(network) }
    }

    /// The kind of a payment outside a transaction.
    pub fn of_block(&self, payment: &Payment) -> &'static str {
        if self.is_from(payment, UNBONDING) { "unbonding" } else { "block" }
    }

    /// The kind of a payment within an [action](Self::action). Any change of a stake also pays out its rewards.
    pub fn of_tx<'b>(&self, action: &'b str, payment: &Payment) -> &'b str {
        if self.is_from(payment, DISTRIBUTION) { "staking_reward" } else { action }
    }

    fn is_from(&self, payment: &Payment, module: &str) -> bool {
        payment.from.as_ref().and_then(|from| self.names.get(from)).is_some_and(|name| name == module)
    }

    /// What the message at an [event's path](Event::message_path) does.
    pub fn action(&self, messages: &[Any], path: &[usize]) -> String {
        let Some((index, inner)) = path.split_first() else { return FEE.into() };
        let Some(Any { type_url, value }) = messages.get(*index) else { return "unknown".into() };
        match type_url.rsplit_once(".Msg").map_or(type_url.as_str(), |(_, name)| name) {
            "Exec" if !inner.is_empty() => {
                self.action(&MsgExec::decode(value.as_slice()).unwrap_or_default().msgs, inner)
            }
            "ExecuteContract" => {
                let call = MsgExecuteContract::decode(value.as_slice()).unwrap_or_default();
                self.call(&call.contract.to_lowercase(), &call.msg).unwrap_or_else(|| CONTRACT_CALL.into())
            }
            "Send" | "MultiSend" => TRANSFER.into(),
            "Transfer" | "SendPacket" => IBC_SEND.into(),
            "RecvPacket" => IBC_RECEIVE.into(),
            "Acknowledgement" | "Timeout" | "TimeoutOnClose" => IBC_REFUND.into(),
            other => snake_case(other),
        }
    }

    /// Like `treasury.mint`. A token's `send` is named after the call that it makes.
    fn call(&self, contract: &str, message: &[u8]) -> Option<String> {
        let (name, _) = call_of::<IgnoredAny>(message)?;
        let is_token = !self.assets.is_unlisted_token(&AssetUnchecked::cw20(contract));
        match name.as_str() {
            "transfer" | "transfer_from" | "to_coins" if is_token => Some(TRANSFER.into()),
            "send" | "send_from" if is_token => {
                let (_, Hook { contract, msg }) = call_of(message)?;
                self.named_call(&contract, &call_of::<IgnoredAny>(&msg)?.0)
            }
            _ => self.named_call(contract, &name),
        }
    }

    fn named_call(&self, contract: &str, message: &str) -> Option<String> {
        Some(format!("{}.{message}", self.names.get(contract)?))
    }
}

/// The call in a token's `send`.
#[derive(Deserialize)]
struct Hook {
    contract: String,
    msg: Binary,
}

/// A message's name and fields. Like a contract, this skips the fields that `T` lacks, whatever they hold.
fn call_of<T: DeserializeOwned>(message: &[u8]) -> Option<(String, T)> {
    serde_json::from_slice::<BTreeMap<String, T>>(message).ok()?.pop_first()
}

fn snake_case(name: &str) -> String {
    let mut text = String::new();
    for c in name.chars() {
        if c.is_ascii_uppercase() && !text.is_empty() {
            text.push('_');
        }
        text.push(c.to_ascii_lowercase());
    }
    text
}

/// An IBC transfer. It says more than the escrow account, or the memo of the relayer who delivered it.
pub struct Packet<'a> {
    /// The account on this chain.
    local: &'a str,
    remote: Option<&'a str>,
    memo: &'a str,
}

impl<'a> Packet<'a> {
    pub fn in_events(action: &str, events: &'a [Event]) -> Option<Self> {
        let read = |kind: &str, local: &str, remote: &str| {
            let event = events.iter().find(|event| event.kind == kind)?;
            let memo = event.attribute("memo").unwrap_or_default();
            Some(Self { local: event.attribute(local)?, remote: event.attribute(remote), memo })
        };
        match action {
            IBC_SEND => read("ibc_transfer", "sender", "receiver"),
            IBC_RECEIVE => read("fungible_token_packet", "receiver", "sender"),
            // A timeout does not name the receiver.
            IBC_REFUND => read("fungible_token_packet", "sender", "receiver")
                .or_else(|| read("timeout", "refund_receiver", "receiver")),
            _ => None,
        }
    }

    /// Relabels the packet's own payment, but not those that its callback makes.
    pub fn describe(&self, account: &str, change: &mut Change) {
        let is_sent = change.kind == IBC_SEND;
        if self.local.eq_ignore_ascii_case(account) && change.amount.is_negative() == is_sent {
            if let Some(remote) = self.remote {
                change.counterparty = Some(remote.into());
            }
            if !is_sent || !self.memo.is_empty() {
                change.memo = self.memo.into();
            }
        }
    }
}

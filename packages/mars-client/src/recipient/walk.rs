//! Finds the recipients in messages, also inside hooks, memos and proposals, by [the table](crate::meaning).

use cosmrs::proto::cosmos::authz::v1beta1::MsgExec;
use cosmrs::proto::cosmos::bank::v1beta1::MsgSend;
use cosmrs::proto::cosmwasm::wasm::v1::{
    MsgExecuteContract, MsgInstantiateContract, MsgInstantiateContract2, MsgUpdateAdmin,
};
use cosmwasm_std::{BankMsg, Binary, CosmosMsg, WasmMsg};
use mars_types::Contract;
use prost::Message;
use serde::Deserialize;
use serde_json::Value;

use super::Recipient;
use crate::Any;
use crate::interchain::ibc::{MSG_TRANSFER, MsgTransfer};
use crate::meaning::{Meaning, Role};
use crate::network::Network;
use crate::protocol::decode;
use crate::tx::message::unpack;

/// Who receives value or ownership by the messages of a transaction, other than their senders.
pub fn in_messages(network: &Network, messages: &[Any]) -> Vec<Recipient> {
    let mut walk = Walk { network, sender: String::new(), is_proposed: false, found: vec![] };
    messages.iter().for_each(|message| walk.any(message));
    walk.found
}

/// Like [`in_messages`], for a message in a proposal of `dao`.
pub fn in_proposal(network: &Network, dao: &str, message: &CosmosMsg) -> Vec<Recipient> {
    let mut walk = Walk { network, sender: dao.into(), is_proposed: true, found: vec![] };
    walk.cosmos(message);
    walk.found
}

/// Each level within a contract's message is encoded in base64, so the size of a transaction bounds the depth.
struct Walk<'a> {
    network: &'a Network,
    sender: String,
    is_proposed: bool,
    found: Vec<Recipient>,
}

impl Walk<'_> {
    fn add(&mut self, role: Role, address: &str) {
        // Only a remote address can depend on its case.
        let address = if role == Role::Remote { address.trim().into() } else { address.to_ascii_lowercase() };
        if !address.is_empty() && !address.eq_ignore_ascii_case(&self.sender) {
            self.found.push(Recipient { address, role, is_proposed: self.is_proposed });
        }
    }

    fn by(&mut self, sender: String) -> &mut Self {
        self.sender = sender;
        self
    }

    fn any(&mut self, message: &Any) {
        if let Some(MsgSend { from_address, to_address, .. }) = unpack(message) {
            self.by(from_address).add(Role::Payee, &to_address);
        } else if let Some(MsgExecuteContract { sender, contract, msg, .. }) = unpack(message) {
            self.by(sender).call(&contract, Role::Call, &msg);
        } else if let Some(MsgUpdateAdmin { sender, new_admin, .. }) = unpack(message) {
            self.by(sender).add(Role::Holder, &new_admin);
        } else if let Some(MsgInstantiateContract { sender, admin, .. }) = unpack(message) {
            self.by(sender).add(Role::Holder, &admin);
        } else if let Some(MsgInstantiateContract2 { sender, admin, .. }) = unpack(message) {
            self.by(sender).add(Role::Holder, &admin);
        } else if let Some(MsgExec { msgs, .. }) = unpack(message) {
            msgs.iter().for_each(|message| self.any(message));
        } else if message.type_url == MSG_TRANSFER
            && let Ok(MsgTransfer { sender, receiver, memo, .. }) = Message::decode(message.value.as_slice())
        {
            self.by(sender).add(Role::Remote, &receiver);
            self.memo(&memo.into());
        }
    }

    fn cosmos(&mut self, message: &CosmosMsg) {
        match message {
            CosmosMsg::Bank(BankMsg::Send { to_address, .. }) => self.add(Role::Payee, to_address),
            CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) => {
                self.call(contract_addr, Role::Call, msg)
            }
            CosmosMsg::Wasm(
                WasmMsg::UpdateAdmin { admin, .. } | WasmMsg::Instantiate { admin: Some(admin), .. },
            ) => {
                self.add(Role::Holder, admin);
            }
            // The DAO accepts no other message that has a recipient.
            _ => {}
        }
    }

    /// Reads a `Call` or a `Hook` as the contract does, so what it cannot read pays nobody. A contract that the network
    /// file does not name may be a token.
    fn call(&mut self, address: &str, form: Role, message: &[u8]) {
        let address = address.to_ascii_lowercase();
        let contract = self.network.name_of(&address).and_then(Contract::from_key).unwrap_or(Contract::Lp);
        let (read, prefix) = match form {
            Role::Hook => (decode::hook(contract, message), "hook."),
            _ => (decode::execute(contract, message), ""),
        };
        let Ok(message) = read.message else { return };
        let named = message.as_object().and_then(|fields| fields.iter().next());
        let named =
            named.and_then(|(name, body)| Some((Meaning::of(contract, &format!("{prefix}{name}"))?, body)));
        // The bridge's hook has no name.
        if let Some((meaning, body)) = named.or_else(|| Some((Meaning::of(contract, "hook")?, &message))) {
            self.fields(&address, meaning, body);
        }
    }

    fn fields(&mut self, address: &str, meaning: &Meaning, body: &Value) {
        let target =
            meaning.values(body).find_map(|(role, value)| value.as_str().filter(|_| role == Role::Target));
        let is_accepted = |recipient: &str| {
            self.network
                .name_of(&recipient.to_ascii_lowercase())
                .is_some_and(|name| meaning.accepts.iter().any(|it| it == name))
        };
        let values: Vec<_> =
            meaning.values(body).filter(|(_, value)| !value.as_str().is_some_and(is_accepted)).collect();
        for (role, value) in values {
            match (role, value.as_str()) {
                (Role::Payee | Role::Holder | Role::CoinHolder | Role::Remote, Some(text)) => {
                    self.add(role, text)
                }
                (Role::Hook | Role::Call, Some(encoded)) => {
                    self.call(
                        target.unwrap_or(address),
                        role,
                        &Binary::from_base64(encoded).unwrap_or_default(),
                    );
                }
                (Role::Proposal, _) => {
                    let proposed =
                        CosmosMsg::deserialize(value).map(|it| in_proposal(self.network, address, &it));
                    self.found.extend(proposed.unwrap_or_default());
                }
                (Role::Memo, _) => self.memo(value),
                _ => {}
            }
        }
    }

    /// The accounts to which another chain passes a transfer on. Each hop's memo is JSON, or a string of it.
    fn memo(&mut self, memo: &Value) {
        if let Some(text) = memo.as_str() {
            return self.memo(&serde_json::from_str(text).unwrap_or_default());
        }
        for (role, path) in [
            (Role::Remote, "/forward/receiver"),
            (Role::Holder, "/mars/owner"),
            (Role::Remote, "/mars/forward/receiver"),
        ] {
            self.add(role, memo.pointer(path).and_then(Value::as_str).unwrap_or_default());
        }
        for next in ["/forward/next", "/mars/forward/memo"].into_iter().filter_map(|path| memo.pointer(path))
        {
            self.memo(next);
        }
    }
}

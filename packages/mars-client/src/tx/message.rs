//! Creates messages of transactions, and describes them for people.

use std::fmt::Display;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use cosmrs::Any;
use cosmrs::proto::cosmos::authz::v1beta1::{MsgExec, MsgGrant, MsgRevoke};
use cosmrs::proto::cosmos::bank::v1beta1::MsgSend;
use cosmrs::proto::cosmos::base::v1beta1::Coin;
use cosmrs::proto::cosmwasm::wasm::v1::{
    MsgClearAdmin, MsgExecuteContract, MsgInstantiateContract, MsgInstantiateContract2, MsgMigrateContract,
    MsgStoreCode, MsgUpdateAdmin,
};
use cosmwasm_std::{Uint128, to_json_binary};
use cw20::Cw20ExecuteMsg;
use mars_types::AssetUnchecked;
use prost::{Message, Name};
use serde::Serialize;
use serde_json::{Value, json};

use crate::interchain::ibc::{MSG_TRANSFER, MsgTransfer};
use crate::io::json;
use crate::tx::{authz, wasm};
use crate::{Error, Result};

/// The name of a contract's message or query, like `mint` for `{"mint": {…}}`.
pub fn name_of(message: &serde_json::Value) -> Option<&str> {
    message.as_object()?.keys().next().map(String::as_str)
}

/// How deep messages within messages are decoded.
const MAX_NESTING: u8 = 8;

/// Pays a contract. Coins are attached to `msg`, and cw20 tokens carry it as their hook.
pub fn pay(
    sender: &str,
    contract: &str,
    asset: &AssetUnchecked,
    amount: Uint128,
    msg: &impl Serialize,
) -> Result<Any> {
    match asset {
        AssetUnchecked::Native(denom) => {
            execute(sender, contract, msg, vec![Coin { denom: denom.clone(), amount: amount.to_string() }])
        }
        AssetUnchecked::Cw20(token) => {
            let msg = to_json_binary(msg).map_err(|error| Error::Internal(error.to_string()))?;
            execute(sender, token, &Cw20ExecuteMsg::Send { contract: contract.into(), amount, msg }, vec![])
        }
    }
}

/// Sends coins of the bank module.
pub fn bank_send(from: &str, to: &str, coins: Vec<Coin>) -> Any {
    any(&MsgSend { from_address: from.into(), to_address: to.into(), amount: sorted(coins) })
}

/// Stores a contract's code, which is sent compressed.
pub fn store_code(sender: &str, wasm: &[u8]) -> Result<Any> {
    let wasm_byte_code = wasm::compress(wasm)?;
    Ok(any(&MsgStoreCode { sender: sender.into(), wasm_byte_code, instantiate_permission: None }))
}

/// A contract to instantiate.
#[derive(Debug, Clone)]
pub struct Instance<M = Value> {
    pub code_id: u64,
    pub label: String,
    /// Who can migrate it, or nobody.
    pub admin: Option<String>,
    /// The instantiate message, whose `Display` output must be JSON. See [`crate::io::json::message`] for user
    /// input.
    pub msg: M,
    pub funds: Vec<Coin>,
}

/// Instantiates a contract at an address chosen by the chain.
pub fn instantiate<M: Display>(sender: &str, instance: Instance<M>) -> Any {
    any(&MsgInstantiateContract {
        sender: sender.into(),
        admin: instance.admin.unwrap_or_default(),
        code_id: instance.code_id,
        label: instance.label,
        msg: instance.msg.to_string().into_bytes(),
        funds: sorted(instance.funds),
    })
}

/// Instantiates a contract at a predictable address, see [`wasm::predict_address`].
pub fn instantiate2<M: Display>(sender: &str, instance: Instance<M>, salt: &[u8]) -> Any {
    any(&MsgInstantiateContract2 {
        sender: sender.into(),
        admin: instance.admin.unwrap_or_default(),
        code_id: instance.code_id,
        label: instance.label,
        msg: instance.msg.to_string().into_bytes(),
        funds: sorted(instance.funds),
        salt: salt.to_vec(),
        fix_msg: false,
    })
}

/// Executes a contract.
pub fn execute(sender: &str, contract: &str, msg: &impl Serialize, funds: Vec<Coin>) -> Result<Any> {
    let msg = serde_json::to_vec(msg).map_err(|e| Error::Internal(e.to_string()))?;
    Ok(execute_raw(sender, contract, msg, funds))
}

/// Executes a contract with an encoded message.
pub fn execute_raw(sender: &str, contract: &str, msg: Vec<u8>, funds: Vec<Coin>) -> Any {
    any(&MsgExecuteContract { sender: sender.into(), contract: contract.into(), msg, funds: sorted(funds) })
}

/// Migrates a contract to a new code. The `Display` output of `msg` must be JSON.
pub fn migrate(sender: &str, contract: &str, code_id: u64, msg: &impl Display) -> Any {
    let msg = msg.to_string().into_bytes();
    any(&MsgMigrateContract { sender: sender.into(), contract: contract.into(), code_id, msg })
}

/// Sets who can migrate a contract, or removes the admin permanently.
pub fn set_admin(sender: &str, contract: &str, admin: Option<&str>) -> Any {
    match admin {
        Some(new_admin) => any(&MsgUpdateAdmin {
            sender: sender.into(),
            new_admin: new_admin.into(),
            contract: contract.into(),
        }),
        None => any(&MsgClearAdmin { sender: sender.into(), contract: contract.into() }),
    }
}

/// Describes a message as JSON: with contract messages decoded, and with size and checksum instead of wasm.
pub fn describe(message: &Any) -> Value {
    describe_nested(message, 0)
}

fn describe_nested(message: &Any, depth: u8) -> Value {
    let described = match message.type_url.as_str() {
        "/cosmos.bank.v1beta1.MsgSend" => {
            read::<MsgSend>(message).map(|m| json!({"from_address": m.from_address, "to_address": m.to_address, "amount": coins(&m.amount)}))
        }
        "/cosmwasm.wasm.v1.MsgStoreCode" => read::<MsgStoreCode>(message).map(|m| {
            let checksum = wasm::decompress(&m.wasm_byte_code).map(|code| hex::encode(wasm::checksum(&code)));
            json!({"sender": m.sender, "compressed_bytes": m.wasm_byte_code.len(), "checksum": checksum.ok()})
        }),
        "/cosmwasm.wasm.v1.MsgInstantiateContract" => read::<MsgInstantiateContract>(message).map(|m| {
            json!({"sender": m.sender, "admin": m.admin, "code_id": m.code_id.to_string(), "label": m.label,
                   "msg": contract_message(&m.msg), "funds": coins(&m.funds)})
        }),
        "/cosmwasm.wasm.v1.MsgInstantiateContract2" => read::<MsgInstantiateContract2>(message).map(|m| {
            json!({"sender": m.sender, "admin": m.admin, "code_id": m.code_id.to_string(), "label": m.label,
                   "msg": contract_message(&m.msg), "funds": coins(&m.funds), "salt": hex::encode(m.salt)})
        }),
        "/cosmwasm.wasm.v1.MsgExecuteContract" => read::<MsgExecuteContract>(message).map(|m| {
            json!({"sender": m.sender, "contract": m.contract, "msg": contract_message(&m.msg), "funds": coins(&m.funds)})
        }),
        "/cosmwasm.wasm.v1.MsgMigrateContract" => read::<MsgMigrateContract>(message).map(|m| {
            json!({"sender": m.sender, "contract": m.contract, "code_id": m.code_id.to_string(), "msg": contract_message(&m.msg)})
        }),
        "/cosmwasm.wasm.v1.MsgUpdateAdmin" => {
            read::<MsgUpdateAdmin>(message).map(|m| json!({"sender": m.sender, "new_admin": m.new_admin, "contract": m.contract}))
        }
        "/cosmwasm.wasm.v1.MsgClearAdmin" => {
            read::<MsgClearAdmin>(message).map(|m| json!({"sender": m.sender, "contract": m.contract}))
        }
        MSG_TRANSFER => read::<MsgTransfer>(message).map(|m| {
            json!({"source_port": m.source_port, "source_channel": m.source_channel, "token": coins(m.token.as_slice()),
                   "sender": m.sender, "receiver": m.receiver, "timeout_timestamp": m.timeout_timestamp.to_string(),
                   "memo": m.memo})
        }),
        "/cosmos.authz.v1beta1.MsgExec" if depth < MAX_NESTING => read::<MsgExec>(message).map(|m| {
            let msgs: Value = m.msgs.iter().map(|inner| describe_nested(inner, depth + 1)).collect();
            json!({"grantee": m.grantee, "msgs": msgs})
        }),
        "/cosmos.authz.v1beta1.MsgGrant" => read::<MsgGrant>(message).and_then(|m| {
            let grant = m.grant?;
            Some(json!({"granter": m.granter, "grantee": m.grantee, "expiration": grant.expiration.map(|time| time.seconds),
                        "permissions": authz::permissions(&grant.authorization?)?}))
        }),
        "/cosmos.authz.v1beta1.MsgRevoke" => read::<MsgRevoke>(message)
            .map(|m| json!({"granter": m.granter, "grantee": m.grantee, "msg_type_url": m.msg_type_url})),
        _ => None,
    };
    let mut fields = match described {
        Some(Value::Object(fields)) => fields,
        _ => {
            serde_json::Map::from_iter([("value".to_string(), BASE64_STANDARD.encode(&message.value).into())])
        }
    };
    fields.insert("@type".into(), message.type_url.clone().into());
    Value::Object(fields)
}

/// Coins in the SDK's JSON form.
pub fn coins(coins: &[Coin]) -> Value {
    coins.iter().map(|coin| json!({"denom": coin.denom, "amount": coin.amount})).collect()
}

/// Decodes a message, if it is an `M`.
pub fn unpack<M: Message + Name + Default>(message: &Any) -> Option<M> {
    if message.type_url == M::type_url() { read(message) } else { None }
}

pub(crate) fn any<M: Message + Name>(message: &M) -> Any {
    Any { type_url: M::type_url(), value: message.encode_to_vec() }
}

fn read<M: Message + Default>(message: &Any) -> Option<M> {
    M::decode(message.value.as_slice()).ok()
}

/// The chain requires coins to be sorted by denom.
pub(crate) fn sorted(mut coins: Vec<Coin>) -> Vec<Coin> {
    coins.sort_by(|a, b| a.denom.cmp(&b.denom));
    coins
}

/// Decodes a contract message, and the one inside a cw20 `send`. If parsing as a [`Value`] would change it,
/// its text is returned.
fn contract_message(bytes: &[u8]) -> Value {
    let Ok(text) = std::str::from_utf8(bytes) else {
        return BASE64_STANDARD.encode(bytes).into();
    };
    let Ok(mut message) = json::parse::<Value>(text) else {
        return text.into();
    };
    if let Some(inner) = message.pointer_mut("/send/msg") {
        let decoded = inner.as_str().and_then(|text| BASE64_STANDARD.decode(text).ok());
        let decoded_message = decoded.map(|bytes| contract_message(&bytes));
        if let Some(decoded_message) = decoded_message.filter(|decoded_message| decoded_message.is_object()) {
            *inner = decoded_message;
        }
    }
    message
}

#[cfg(test)]
mod tests {
    use super::*;

    fn coin(denom: &str, amount: &str) -> Coin {
        Coin { denom: denom.into(), amount: amount.into() }
    }

    #[test]
    fn coins_are_sorted_by_denom() {
        let message = bank_send("mars1a", "mars1b", vec![coin("uusdc", "2"), coin("umars", "1")]);
        assert_eq!(
            describe(&message),
            json!({"@type": "/cosmos.bank.v1beta1.MsgSend", "from_address": "mars1a", "to_address": "mars1b",
                   "amount": [{"denom": "umars", "amount": "1"}, {"denom": "uusdc", "amount": "2"}]})
        );
    }

    #[test]
    fn message_inside_a_cw20_send_is_readable() {
        let inner = BASE64_STANDARD.encode(r#"{"redeem":{"min_out":"1","deadline":5,"recipient":null}}"#);
        let send = json!({"send": {"contract": "mars1t", "amount": "10", "msg": inner}});
        let shown = describe(&execute("mars1a", "mars1usdm", &send, vec![]).unwrap());
        assert_eq!(shown.pointer("/msg/send/msg/redeem/min_out"), Some(&json!("1")));
        assert_eq!(shown.pointer("/contract"), Some(&json!("mars1usdm")));
    }

    #[test]
    fn described_messages_are_exact() {
        let large = r#"{"pay":{"sum":340282366920938463463374607431768211455}}"#;
        let typed = json::message(large).unwrap();
        for message in [
            execute("mars1a", "mars1c", &typed, vec![]).unwrap(),
            migrate("mars1a", "mars1c", 1, &typed),
            instantiate(
                "mars1a",
                Instance { code_id: 1, label: "x".into(), admin: None, msg: typed.clone(), funds: vec![] },
            ),
        ] {
            assert_eq!(describe(&message)["msg"], large);
        }
    }

    #[test]
    fn code_is_shown_by_size_and_checksum() {
        let shown = describe(&store_code("mars1a", b"\0asm\x01\0\0\0").unwrap());
        assert_eq!(shown["checksum"], "93a44bbb96c751218e4c00d479e4c14358122a389acca16205b1e4d0dc5f9476");
    }

    #[test]
    fn unknown_messages_are_shown_in_base64() {
        let message = Any { type_url: "/cosmos.gov.v1.MsgVote".into(), value: vec![1, 2, 3] };
        assert_eq!(describe(&message), json!({"@type": "/cosmos.gov.v1.MsgVote", "value": "AQID"}));
    }
}

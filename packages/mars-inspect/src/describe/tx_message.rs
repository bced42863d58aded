//! Explains one message of a transaction: with all of its fields, or else raw and marked.

use cosmwasm_std::{BankMsg, CosmosMsg, WasmMsg};
use mars_client::interchain::ibc::{MSG_TRANSFER, MsgTransfer, TRANSFER_PORT};
use mars_client::proto::cosmos::authz::v1beta1::{GenericAuthorization, Grant, MsgExec, MsgGrant, MsgRevoke};
use mars_client::proto::cosmos::bank::v1beta1::MsgSend;
use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::proto::cosmwasm::wasm::v1::{
    MsgClearAdmin, MsgExecuteContract, MsgInstantiateContract, MsgInstantiateContract2, MsgMigrateContract,
    MsgStoreCode, MsgUpdateAdmin,
};
use mars_client::tx::authz::{self, Permission};
use mars_client::tx::message::unpack;
use mars_client::tx::wasm;
use mars_client::{AccountId, Any, Mars};
use mars_codec::proto::Timestamp;
use mars_codec::{address, time};
use mars_format::figures::{grouped, utc};
use mars_format::tx_file::message_json;
use prost::Message;

use super::{Facts, quoted};
use crate::describe;

/// The sender of a message, and what it does.
type Action = (String, String);

pub async fn explained(mars: &Mars, facts: &mut Facts, message: &Any) -> String {
    in_words(mars, facts, message).await.unwrap_or_else(|| raw(message))
}

pub async fn in_words(mars: &Mars, facts: &mut Facts, message: &Any) -> Option<String> {
    let (sender, text) = action(mars, facts, message).await?;
    Some(format!("from {}: {text}", account(mars, &sender)))
}

pub fn raw(message: &Any) -> String {
    marked(
        &message_json(message)
            .unwrap_or_else(|_| format!("{} {}", message.type_url, hex::encode(&message.value))),
    )
}

pub fn marked(json: &str) -> String {
    format!("warning: marsd cannot explain this: {}", quoted(json))
}

async fn action(mars: &Mars, facts: &mut Facts, message: &Any) -> Option<Action> {
    if let Some((sender, call)) = as_in_proposal(message) {
        facts.sender = Some(sender.clone());
        let mut text = describe::message(mars, facts, call).await;
        if let Some(MsgInstantiateContract2 { salt, fix_msg, .. }) = unpack(message) {
            let also = if fix_msg { " and the message" } else { "" };
            text.push_str(&format!("\nits address follows from the salt {}{also}", hex::encode(salt)));
        }
        return Some((sender, text));
    }
    if let Some(MsgExec { grantee, msgs }) = unpack(message) {
        let mut inner = Vec::new();
        for message in &msgs {
            inner.push(Box::pin(explained(mars, facts, message)).await);
        }
        return Some((grantee, format!("use grants to send:\n{}", numbered(&inner))));
    }
    if let Some(MsgRevoke { granter, grantee, msg_type_url }) = unpack(message) {
        let text = format!("revoke the grant of {} for {}", account(mars, &grantee), quoted(&msg_type_url));
        return Some((granter, text));
    }
    grant(mars, message).or_else(|| store(mars, message)).or_else(|| transfer(mars, message))
}

/// The sender, and the message with which a proposal would do the same.
pub(super) fn as_in_proposal(message: &Any) -> Option<(String, CosmosMsg)> {
    if let Some(MsgSend { from_address, to_address, amount }) = unpack(message) {
        return Some((from_address, BankMsg::Send { to_address, amount: contract_coins(amount)? }.into()));
    }
    let instantiate = |admin: String, code_id, label, msg: Vec<u8>, funds| {
        let admin = (!admin.is_empty()).then_some(admin);
        Some(WasmMsg::Instantiate { admin, code_id, label, msg: msg.into(), funds: contract_coins(funds)? })
    };
    let (sender, call) = if let Some(MsgExecuteContract { sender, contract, msg, funds }) = unpack(message) {
        (sender, WasmMsg::Execute { contract_addr: contract, msg: msg.into(), funds: contract_coins(funds)? })
    } else if let Some(new) = unpack::<MsgInstantiateContract>(message) {
        (new.sender, instantiate(new.admin, new.code_id, new.label, new.msg, new.funds)?)
    } else if let Some(new) = unpack::<MsgInstantiateContract2>(message) {
        (new.sender, instantiate(new.admin, new.code_id, new.label, new.msg, new.funds)?)
    } else if let Some(MsgMigrateContract { sender, contract, code_id, msg }) = unpack(message) {
        (sender, WasmMsg::Migrate { contract_addr: contract, new_code_id: code_id, msg: msg.into() })
    } else if let Some(MsgUpdateAdmin { sender, new_admin, contract }) = unpack(message) {
        (sender, WasmMsg::UpdateAdmin { contract_addr: contract, admin: new_admin })
    } else {
        let MsgClearAdmin { sender, contract } = unpack(message)?;
        (sender, WasmMsg::ClearAdmin { contract_addr: contract })
    };
    Some((sender, call.into()))
}

fn contract_coins(coins: Vec<Coin>) -> Option<Vec<cosmwasm_std::Coin>> {
    let coin = |Coin { denom, amount }| Some(cosmwasm_std::Coin { denom, amount: amount.parse().ok()? });
    coins.into_iter().map(coin).collect()
}

fn grant(mars: &Mars, message: &Any) -> Option<Action> {
    let MsgGrant { granter, grantee, grant } = unpack(message)?;
    let Grant { authorization, expiration } = grant?;
    let authorization = authorization?;
    let permission = |Permission { contract, messages, max_calls, .. }: Permission| {
        let names: Vec<String> = messages.iter().map(|name| quoted(name)).collect();
        let (contract, calls) = (account(mars, &contract), grouped(&max_calls.to_string()));
        format!("{contract}: only {}, without coins, at most {calls} times", names.join(", "))
    };
    let allowed = match (authz::permissions(&authorization), unpack(&authorization)) {
        (Some(all), _) => all.into_iter().map(permission).collect::<Vec<_>>().join("\n"),
        (_, Some(GenericAuthorization { msg })) => format!("warning: any {}, without a limit", quoted(&msg)),
        _ => raw(&authorization),
    };
    let until = expiration.as_ref().map_or_else(|| "it is revoked".into(), date);
    Some((granter, format!("give {} a grant until {until}:\n{allowed}", account(mars, &grantee))))
}

fn store(mars: &Mars, message: &Any) -> Option<Action> {
    let MsgStoreCode { sender, wasm_byte_code: code, instantiate_permission } = unpack(message)?;
    let code = if code.starts_with(b"\0asm") { code } else { wasm::decompress(&code).ok()? };
    let mut text = format!("store the code with checksum {}", hex::encode(wasm::checksum(&code)));
    if let Some(access) = instantiate_permission {
        let mut who = vec![mars_codec::json::access_name(access.permission().as_str_name()).to_string()];
        who.extend(access.addresses.iter().map(|address| account(mars, address)));
        text.push_str(&format!("\npermission to instantiate it: {}", who.join(" ")));
    }
    Some((sender, text))
}

fn transfer(mars: &Mars, message: &Any) -> Option<Action> {
    if message.type_url != MSG_TRANSFER {
        return None;
    }
    let transfer = MsgTransfer::decode(message.value.as_slice()).ok()?;
    // Our type lacks the fields that marsd never sets.
    let is_complete = message_json(&transfer.any()) == message_json(message);
    if !is_complete || transfer.source_port != TRANSFER_PORT {
        return None;
    }
    let text = format!(
        "send {} over {} to {} with the memo {}, refunded unless it arrives by {}",
        coins(mars, transfer.token.as_slice()),
        quoted(&transfer.source_channel),
        quoted(&transfer.receiver),
        quoted(&transfer.memo),
        utc(transfer.timeout_timestamp / 1_000_000_000),
    );
    Some((transfer.sender, text))
}

pub fn numbered(entries: &[String]) -> String {
    let lines =
        (1u64..).zip(entries).map(|(number, entry)| format!("{number}. {}", entry.replace('\n', "\n   ")));
    lines.collect::<Vec<_>>().join("\n")
}

pub fn account(mars: &Mars, address: &str) -> String {
    match address.parse::<AccountId>() {
        Ok(id) if id.prefix() == mars.prefix() && id.to_bytes() == address::module("gov") => {
            "the chain's governance".into()
        }
        Ok(_) => mars.name(&address.to_lowercase()),
        Err(_) => quoted(address),
    }
}

pub fn coins(mars: &Mars, coins: &[Coin]) -> String {
    let coin = |Coin { denom, amount }: &Coin| {
        // An unlisted denom may be spelled like a symbol.
        if mars.listed_coin(denom).is_some() {
            mars.show_coin(denom, amount)
        } else {
            format!("{} {}", grouped(amount), quoted(denom))
        }
    };
    if coins.is_empty() { "none".into() } else { coins.iter().map(coin).collect::<Vec<_>>().join(", ") }
}

pub fn date(timestamp: &Timestamp) -> String {
    u64::try_from(timestamp.seconds).map_or_else(|_| time::rfc3339(time::nanos(timestamp)), utc)
}

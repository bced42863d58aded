//! Compares the settings in a chain proposal with those in force, and warns of changes that are not known to be safe.

mod message;
mod module_params;
mod safe;

use std::collections::BTreeMap;

use mars_client::Mars;
use mars_client::chain::Chain;
use mars_client::chain::governance::DISABLED_MESSAGES;
use mars_format::tx_file::to_json;
use prost::Message;
use serde::de::DeserializeOwned;
use serde_json::Value;

use self::message::{AccessConfig, ChainMessage, SendEnabled};
use self::module_params::Fields;
use self::safe::SAFE_MESSAGES;
use super::changes::UNKNOWN;
use super::text::quoted;
use super::values::word;
use crate::doctor::chain_security::modules::Modules;

/// Of the response to wasm's `CodeInfo` query.
#[derive(Message)]
struct CodeInfo {
    #[prost(bytes = "vec", tag = "4")]
    instantiate_permission: Vec<u8>,
}

/// What a message does to the chain's settings.
#[derive(Debug)]
pub struct Comparison {
    /// Absent if the message itself says it all.
    pub line: Option<String>,
    pub warnings: Vec<String>,
}

/// `earlier` has the parameters that the proposal has already set, by module.
pub async fn compare(mars: &Mars, message: &Value, earlier: &mut BTreeMap<String, Fields>) -> Comparison {
    let warnings = match ChainMessage::read(message) {
        ChainMessage::UpdateParams { module, params } => {
            let before = match earlier.remove(&module) {
                Some(set_earlier) => Some(set_earlier),
                None => module_params::current(mars.chain(), &module).await,
            };
            let comparison = module_params::compare(mars, &module, before.clone(), params.clone());
            earlier.insert(module, before.into_iter().flatten().chain(params).collect());
            return comparison;
        }
        ChainMessage::UpdateInstantiateConfig { code_id, new_instantiate_permission: new } => {
            let old = instantiate_permission(mars.chain(), code_id.u64()).await;
            return compare_access(mars, code_id.u64(), old.as_ref(), &new);
        }
        ChainMessage::SetSendEnabled { send_enabled, use_default_for } => {
            let fee_coins = Modules::today(mars.chain()).fee_coins().await.ok();
            sending_warnings(&send_enabled, &use_default_for, fee_coins.as_deref())
        }
        ChainMessage::TripCircuitBreaker { msg_type_urls } => Vec::from_iter(circuit_warning(&msg_type_urls)),
        ChainMessage::Other { type_url } => Vec::from_iter(unknown_message_warning(&type_url)),
    };
    Comparison { line: None, warnings }
}

/// Compares who may instantiate a code. The swap does so for each new pool, for example.
fn compare_access(mars: &Mars, code: u64, old: Option<&AccessConfig>, new: &AccessConfig) -> Comparison {
    let before = old.map_or_else(|| UNKNOWN.into(), |old| access_text(mars, old));
    let after = access_text(mars, new);
    let is_safe = before == after || new.permission == "Everybody";
    let (setting, values) = (format!("who may instantiate code {code}"), format!("{before} → {after}"));
    let warnings = Vec::from_iter((!is_safe).then(|| warning(&setting, &values)));
    Comparison { line: Some(format!("set {setting}: {values}")), warnings }
}

/// The addresses are sorted, because the chain ignores their order.
fn access_text(mars: &Mars, access: &AccessConfig) -> String {
    let permission = word(mars, &access.permission);
    if access.addresses.is_empty() {
        return permission;
    }
    let mut addresses = Vec::from_iter(&access.addresses);
    addresses.sort();
    let names = Vec::from_iter(addresses.into_iter().map(|address| word(mars, address)));
    format!("{permission} [{}]", names.join(", "))
}

/// `fee_coins` is absent if the chain does not tell. A mistyped denom must not pass for the removal of one.
fn sending_warnings(entries: &[SendEnabled], reset: &[String], fee_coins: Option<&[String]>) -> Vec<String> {
    let disabled = entries
        .iter()
        .filter(|entry| !entry.enabled)
        .map(|entry| format!("the chain proposal disables sending {}", quoted(&entry.denom)));
    let removed = reset.iter().map(|denom| match fee_coins.is_none_or(|coins| coins.contains(denom)) {
        true => format!("the chain proposal removes {} from the list of fee coins", quoted(denom)),
        false => format!("the chain proposal resets {}, which is not a fee coin today", quoted(denom)),
    });
    disabled.chain(removed).collect()
}

fn circuit_warning(type_urls: &[String]) -> Option<String> {
    let is_used = type_urls.iter().any(|url| !DISABLED_MESSAGES.contains(&url.as_str()));
    let warning = "the chain proposal disables messages for all accounts, contracts and later proposals, until a vote \
        enables them again";
    is_used.then(|| warning.into())
}

fn unknown_message_warning(type_url: &str) -> Option<String> {
    (!SAFE_MESSAGES.contains(&type_url))
        .then(|| format!("the chain proposal sends {}, which is not known to be safe", quoted(type_url)))
}

fn warning(setting: &str, values: &str) -> String {
    format!("the chain proposal changes {setting} ({values}), which is not known to be safe")
}

async fn instantiate_permission(chain: &Chain, code: u64) -> Option<AccessConfig> {
    // As a message, a number is the first field.
    let info: CodeInfo = chain.query("/cosmwasm.wasm.v1.Query/CodeInfo", &code).await.ok()?;
    decoded("cosmwasm.wasm.v1.AccessConfig", &info.instantiate_permission)
}

fn decoded<T: DeserializeOwned>(name: &str, bytes: &[u8]) -> Option<T> {
    serde_json::from_str(&to_json(name, bytes).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use mars_client::proto::cosmos::bank::v1beta1 as bank;
    use mars_client::proto::cosmwasm::wasm::v1 as wasm;
    use mars_format::tx_file::message_json;
    use serde_json::json;

    use super::*;
    use crate::describe::tests::mars;

    /// Reads a message as it arrives from a chain.
    fn read(type_url: &str, message: &impl Message) -> ChainMessage {
        let any = mars_client::Any { type_url: type_url.into(), value: message.encode_to_vec() };
        ChainMessage::read(&serde_json::from_str(&message_json(&any).unwrap()).unwrap())
    }

    #[test]
    fn fields_that_protobuf_omits_have_their_defaults() {
        let entry = bank::SendEnabled { denom: "uxms".into(), enabled: false };
        let message = bank::MsgSetSendEnabled { send_enabled: vec![entry], ..Default::default() };
        let found = read("/cosmos.bank.v1beta1.MsgSetSendEnabled", &message);
        let ChainMessage::SetSendEnabled { send_enabled, use_default_for } = found else {
            panic!("{found:?}")
        };
        assert_eq!(
            sending_warnings(&send_enabled, &use_default_for, None),
            [r#"the chain proposal disables sending "uxms""#]
        );

        let nobody = wasm::AccessConfig { permission: wasm::AccessType::Nobody.into(), ..Default::default() };
        let message = wasm::MsgUpdateInstantiateConfig {
            new_instantiate_permission: Some(nobody),
            ..Default::default()
        };
        let found = read("/cosmwasm.wasm.v1.MsgUpdateInstantiateConfig", &message);
        let ChainMessage::UpdateInstantiateConfig { new_instantiate_permission, .. } = found else {
            panic!("{found:?}")
        };
        assert_eq!(access_text(&mars(), &new_instantiate_permission), r#""Nobody""#);
    }

    #[test]
    fn a_message_is_unsafe_unless_it_is_known() {
        let of = |name: &str| match ChainMessage::read(
            &json!({"@type": format!("/cosmwasm.wasm.v1.{name}"), "params": null}),
        ) {
            ChainMessage::Other { type_url } => unknown_message_warning(&type_url),
            typed => panic!("{typed:?}"),
        };
        // The last two lack their settings.
        for name in ["MsgClearAdmin", "MsgUpdateParams", "MsgUpdateInstantiateConfig"] {
            let expected = format!(
                r#"the chain proposal sends "/cosmwasm.wasm.v1.{name}", which is not known to be safe"#
            );
            assert_eq!(of(name), Some(expected));
        }
        assert_eq!(of("MsgPinCodes"), None);
    }

    #[test]
    fn a_code_may_only_be_opened_to_everybody() {
        let [nobody, everybody] =
            ["Nobody", "Everybody"].map(|who| AccessConfig { permission: who.into(), addresses: vec![] });
        let warnings = |old, new| compare_access(&mars(), 3, old, new).warnings;
        assert!(warnings(Some(&everybody), &nobody)[0].contains(r#"code 3 ("Everybody" → "Nobody")"#));
        assert!(warnings(None, &nobody)[0].contains(r#"code 3 (unknown → "Nobody")"#));
        assert!(
            warnings(Some(&nobody), &nobody).is_empty() && warnings(Some(&nobody), &everybody).is_empty()
        );
    }

    #[test]
    fn a_mistyped_fee_coin_is_not_said_to_be_removed() {
        let found = sending_warnings(&[], &["uusdc".into(), "uusdcc".into()], Some(&["uusdc".into()]));
        assert!(found[0].contains(r#"removes "uusdc" from the list of fee coins"#), "{found:?}");
        assert!(found[1].contains(r#""uusdcc", which is not a fee coin"#), "{found:?}");
    }

    #[test]
    fn the_shipped_proposal_switches_off_nothing_that_is_used() {
        let file = include_str!("../../../../../deploy/mars-chain/fee-coins.json");
        let messages = serde_json::from_str::<Value>(file).unwrap()["messages"].take();
        let (
            ChainMessage::SetSendEnabled { send_enabled, use_default_for },
            ChainMessage::TripCircuitBreaker { mut msg_type_urls },
        ) = (ChainMessage::read(&messages[0]), ChainMessage::read(&messages[1]))
        else {
            panic!("{messages}")
        };
        assert_eq!(sending_warnings(&send_enabled, &use_default_for, None), [""; 0]);
        assert_eq!(circuit_warning(&msg_type_urls), None);

        msg_type_urls[5] = "/cosmos.bank.v1beta1.MsgSend".into();
        assert!(circuit_warning(&msg_type_urls).unwrap().contains("disables messages for all accounts"));
    }
}

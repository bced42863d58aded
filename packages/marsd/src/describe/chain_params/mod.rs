//! Compares the settings in a chain proposal with those in force, and warns of changes that are not known to be safe.

mod safe;

use std::collections::BTreeMap;

use mars_client::chain::Chain;
use mars_client::chain_gov::DISABLED_MESSAGES;
use prost::Message;
use serde_json::{Map, Value};

use self::safe::{SAFE_MESSAGES, is_safe};
use super::changes::{UNKNOWN, in_call, listed};
use super::settings::{Replaced, at};
use super::text::quoted;
use super::values::leaves;
use crate::context::Context;
use crate::operate::doctor::chain_security::modules::Modules;
use crate::tx_file::to_json;

type Fields = Map<String, Value>;

/// The response to any module's `Params` query, still encoded.
#[derive(Message)]
struct Response {
    #[prost(bytes = "vec", optional, tag = "1")]
    params: Option<Vec<u8>>,
    #[prost(bytes = "vec", optional, tag = "4")]
    params_of_gov: Option<Vec<u8>>,
}

/// Of the response to wasm's `CodeInfo` query.
#[derive(Message)]
struct CodeInfo {
    #[prost(bytes = "vec", tag = "4")]
    instantiate_permission: Vec<u8>,
}

/// What a message does to the chain's settings.
#[derive(Debug, Default)]
pub struct Comparison {
    /// Absent if the message itself says it all.
    pub line: Option<String>,
    pub warnings: Vec<String>,
}

/// `message` is JSON. `earlier` has the parameters that the proposal has already set, by module.
pub async fn compare(
    context: &Context,
    chain: &Chain,
    message: &Value,
    earlier: &mut BTreeMap<String, Fields>,
) -> Option<Comparison> {
    let (module, name) = message.get("@type")?.as_str()?.strip_prefix('/')?.rsplit_once('.')?;
    match name {
        "MsgUpdateParams" => {
            let proposed = proposed(message)?;
            let before = match earlier.remove(module) {
                Some(set_earlier) => Some(set_earlier),
                None => current(chain, module).await,
            };
            let comparison = of_params(context, module, before.clone(), proposed.clone());
            earlier.insert(module.into(), before.into_iter().flatten().chain(proposed).collect());
            Some(comparison)
        }
        "MsgUpdateInstantiateConfig" => {
            let code = message.get("code_id")?.as_str()?.parse().ok()?;
            let new = message.get("new_instantiate_permission")?;
            Some(of_code(context, code, instantiate_permission(chain, code).await.as_ref(), new))
        }
        "MsgSetSendEnabled" => {
            let fee_coins = Modules::today(chain).fee_coins().await.ok();
            Some(Comparison { line: None, warnings: of_sending(message, fee_coins.as_deref()) })
        }
        _ => Some(Comparison { line: None, warnings: of_other(message) }),
    }
}

/// `before` is absent if the chain does not tell.
pub fn of_params(context: &Context, module: &str, before: Option<Fields>, proposed: Fields) -> Comparison {
    let names = proposed.keys().cloned().collect();
    let replaced = match before {
        Some(before) => Replaced { before: canonical(before.into()), known: names, ..Replaced::default() },
        None => Replaced { unknown: names, ..Replaced::default() },
    };
    let proposed = canonical(proposed.into());
    let changes = in_call(&proposed, &replaced, |params| leaves(context, module, params));
    let warnings = changes.iter().filter_map(|change| {
        let (old, new) = (at(&replaced.before, &change.path), at(&proposed, &change.path));
        let is_harmless = change.is_unchanged() || is_safe(module, &change.path, old, new);
        (!is_harmless).then(|| warning(&format!("{} of {module}", change.path), &change.values()))
    });
    let line = format!("replace all parameters of {module}: {}", listed(&changes, ""));
    Comparison { line: Some(line), warnings: warnings.collect() }
}

/// Compares who may instantiate a code. The swap does so for each new pool, for example.
pub fn of_code(context: &Context, code: u64, old: Option<&Value>, new: &Value) -> Comparison {
    let text = |access: &Value| {
        let list = |(_, text): (String, String)| (text != "[]").then_some(text);
        let parts = ["permission", "addresses"].map(|name| canonical(at(access, name).clone()));
        Vec::from_iter(parts.iter().flat_map(|part| leaves(context, "", part)).filter_map(list)).join(" ")
    };
    let is_open = at(new, "permission") == "Everybody";
    let (old, new) = (old.map_or_else(|| UNKNOWN.into(), text), text(new));
    let (setting, values) = (format!("who may instantiate code {code}"), format!("{old} → {new}"));
    let warnings = Vec::from_iter((old != new && !is_open).then(|| warning(&setting, &values)));
    Comparison { line: Some(format!("set {setting}: {values}")), warnings }
}

/// `fee_coins` is absent if the chain does not tell. A mistyped denom must not pass for the removal of one.
pub fn of_sending(message: &Value, fee_coins: Option<&[String]>) -> Vec<String> {
    let disabled = list(message, "send_enabled")
        .filter(|entry| at(entry, "enabled") != true)
        .filter_map(|entry| at(entry, "denom").as_str())
        .map(|denom| format!("the chain proposal disables sending {}", quoted(denom)));
    let removed = list(message, "use_default_for").filter_map(Value::as_str).map(|denom| {
        match fee_coins.is_none_or(|coins| coins.iter().any(|coin| coin == denom)) {
            true => format!("the chain proposal removes {} from the list of fee coins", quoted(denom)),
            false => format!("the chain proposal resets {}, which is not a fee coin today", quoted(denom)),
        }
    });
    disabled.chain(removed).collect()
}

/// Warns of a message that sets no parameters, unless it is known to be safe.
pub fn of_other(message: &Value) -> Vec<String> {
    match at(message, "@type").as_str().unwrap_or_default() {
        "/cosmos.circuit.v1.MsgTripCircuitBreaker" => {
            let is_used = list(message, "msg_type_urls")
                .any(|url| DISABLED_MESSAGES.iter().all(|unused| url != unused));
            let warning = "the chain proposal disables messages for all accounts, contracts and later proposals, until \
                a vote enables them again";
            Vec::from_iter(is_used.then(|| warning.into()))
        }
        name if SAFE_MESSAGES.contains(&name) => Vec::new(),
        name => vec![format!("the chain proposal sends {}, which is not known to be safe", quoted(name))],
    }
}

fn list<'a>(message: &'a Value, name: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    at(message, name).as_array().into_iter().flatten()
}

fn warning(setting: &str, values: &str) -> String {
    format!("the chain proposal changes {setting} ({values}), which is not known to be safe")
}

fn proposed(message: &Value) -> Option<Fields> {
    if let Some(params) = message.get("params") {
        return params.as_object().cloned();
    }
    // Those of consensus are fields of the message itself, and an omitted group stays as it is.
    let mut groups = message.as_object()?.clone();
    groups.retain(|_, group| group.is_object());
    Some(groups)
}

/// Gives equal values one spelling: the chain ignores a fraction's trailing zeros, and the order of names in a list.
fn canonical(value: Value) -> Value {
    let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    match value {
        Value::String(text) if text.split_once('.').is_some_and(|(a, b)| is_digits(a) && is_digits(b)) => {
            text.trim_end_matches('0').trim_end_matches('.').into()
        }
        Value::Array(mut list) => {
            list.sort_by(|one, other| one.as_str().cmp(&other.as_str()));
            list.into()
        }
        Value::Object(fields) => fields.into_iter().map(|(name, field)| (name, canonical(field))).collect(),
        other => other,
    }
}

async fn current(chain: &Chain, module: &str) -> Option<Fields> {
    let query = match module {
        "ibc.core.client.v1" => "ClientParams",
        "ibc.core.connection.v1" => "ConnectionParams",
        _ => "Params",
    };
    let response: Response = chain.query(&format!("/{module}.Query/{query}"), &()).await.ok()?;
    let response = decoded(&format!("{module}.Query{query}Response"), &response.encode_to_vec())?;
    response.get("params")?.as_object().cloned()
}

async fn instantiate_permission(chain: &Chain, code: u64) -> Option<Value> {
    // As a message, a number is the first field.
    let info: CodeInfo = chain.query("/cosmwasm.wasm.v1.Query/CodeInfo", &code).await.ok()?;
    decoded("cosmwasm.wasm.v1.AccessConfig", &info.instantiate_permission)
}

fn decoded(name: &str, bytes: &[u8]) -> Option<Value> {
    serde_json::from_str(&to_json(name, bytes).ok()?).ok()
}

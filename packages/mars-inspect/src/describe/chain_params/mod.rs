//! Compares the settings in a chain proposal with those in force, and warns of changes that are not known to be safe.

mod safe;

use std::collections::BTreeMap;

use mars_client::chain::Chain;
use mars_client::chain_gov::DISABLED_MESSAGES;
use mars_format::tx_file::to_json;
use prost::Message;
use serde_json::{Map, Value};

use self::safe::{SAFE_MESSAGES, is_safe};
use super::changes::{UNKNOWN, in_call, listed};
use super::settings::{Replaced, at};
use super::text::quoted;
use super::values::leaves;
use crate::NetworkView;
use crate::doctor::chain_security::modules::Modules;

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
    view: &NetworkView,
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
            let comparison = of_params(view, module, before.clone(), proposed.clone());
            earlier.insert(module.into(), before.into_iter().flatten().chain(proposed).collect());
            Some(comparison)
        }
        "MsgUpdateInstantiateConfig" => {
            let code = message.get("code_id")?.as_str()?.parse().ok()?;
            let new = message.get("new_instantiate_permission")?;
            Some(of_code(view, code, instantiate_permission(chain, code).await.as_ref(), new))
        }
        "MsgSetSendEnabled" => {
            let fee_coins = Modules::today(chain).fee_coins().await.ok();
            Some(Comparison { line: None, warnings: of_sending(message, fee_coins.as_deref()) })
        }
        _ => Some(Comparison { line: None, warnings: of_other(message) }),
    }
}

/// `before` is absent if the chain does not tell.
fn of_params(view: &NetworkView, module: &str, before: Option<Fields>, proposed: Fields) -> Comparison {
    let names = proposed.keys().cloned().collect();
    let replaced = match before {
        Some(before) => Replaced { before: canonical(before.into()), known: names, ..Replaced::default() },
        None => Replaced { unknown: names, ..Replaced::default() },
    };
    let proposed = canonical(proposed.into());
    let changes = in_call(&proposed, &replaced, |params| leaves(view, module, params));
    let warnings = changes.iter().filter_map(|change| {
        let (old, new) = (at(&replaced.before, &change.path), at(&proposed, &change.path));
        let is_harmless = change.is_unchanged() || is_safe(module, &change.path, old, new);
        (!is_harmless).then(|| warning(&format!("{} of {module}", change.path), &change.values()))
    });
    let line = format!("replace all parameters of {module}: {}", listed(&changes, ""));
    Comparison { line: Some(line), warnings: warnings.collect() }
}

/// Compares who may instantiate a code. The swap does so for each new pool, for example.
fn of_code(view: &NetworkView, code: u64, old: Option<&Value>, new: &Value) -> Comparison {
    let text = |access: &Value| {
        let list = |(_, text): (String, String)| (text != "[]").then_some(text);
        let parts = ["permission", "addresses"].map(|name| canonical(at(access, name).clone()));
        Vec::from_iter(parts.iter().flat_map(|part| leaves(view, "", part)).filter_map(list)).join(" ")
    };
    let is_open = at(new, "permission") == "Everybody";
    let (old, new) = (old.map_or_else(|| UNKNOWN.into(), text), text(new));
    let (setting, values) = (format!("who may instantiate code {code}"), format!("{old} → {new}"));
    let warnings = Vec::from_iter((old != new && !is_open).then(|| warning(&setting, &values)));
    Comparison { line: Some(format!("set {setting}: {values}")), warnings }
}

/// `fee_coins` is absent if the chain does not tell. A mistyped denom must not pass for the removal of one.
fn of_sending(message: &Value, fee_coins: Option<&[String]>) -> Vec<String> {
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
fn of_other(message: &Value) -> Vec<String> {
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::describe::tests::view;

    const GOV: &str = "cosmos.gov.v1";
    const STAKING: &str = "cosmos.staking.v1beta1";
    const WASM: &str = "cosmwasm.wasm.v1";

    fn warnings(module: &str, old: &Value, new: &Value) -> Vec<String> {
        of_params(&view(), module, old.as_object().cloned(), new.as_object().cloned().unwrap()).warnings
    }

    #[test]
    fn a_parameter_may_rise_to_its_limit_and_neither_pass_it_nor_fall() {
        let xms = |amount: &str| json!([{"denom": "uxms", "amount": amount}]);
        for (module, name, old, limit, beyond) in [
            ("cosmos.auth.v1beta1", "max_memo_characters", json!("256"), json!("1024"), json!("1025")),
            (GOV, "quorum", json!("0.667"), json!("0.7"), json!("0.701")),
            (GOV, "threshold", json!("0.667"), json!("0.7"), json!("0.701")),
            (GOV, "voting_period", json!("1209600s"), json!("1814400s"), json!("1814400.5s")),
            (GOV, "max_deposit_period", json!("172800s"), json!("1814400s"), json!("1814401s")),
            (GOV, "expedited_voting_period", json!("950400s"), json!("1209600s"), json!("1209601s")),
            (GOV, "min_deposit", xms("2500000000000"), xms("5000000000000"), xms("5000000000001")),
            (
                GOV,
                "expedited_min_deposit",
                xms("5000000000000"),
                xms("10000000000000"),
                xms("10000000000001"),
            ),
            (
                "cosmos.slashing.v1beta1",
                "downtime_jail_duration",
                json!("600s"),
                json!("3600s"),
                json!("3601s"),
            ),
            (STAKING, "max_validators", json!(100), json!(200), json!(201)),
            (STAKING, "max_entries", json!(7), json!(14), json!(15)),
            (STAKING, "min_commission_rate", json!("0"), json!("0.05"), json!("0.051")),
        ] {
            let count =
                |old: &Value, new: &Value| warnings(module, &json!({name: old}), &json!({name: new})).len();
            assert_eq!([count(&old, &limit), count(&old, &beyond), count(&limit, &old)], [0, 1, 1], "{name}");
        }
    }

    #[test]
    fn the_manuals_changes_are_safe_and_their_reversals_are_not() {
        for (module, name, old, new) in [
            (STAKING, "historical_entries", json!(10_000), json!(0)),
            (WASM, "instantiate_default_permission", json!("Nobody"), json!("Everybody")),
            ("ibc.applications.interchain_accounts.host.v1", "host_enabled", json!(true), json!(false)),
            ("ibc.applications.interchain_accounts.host.v1", "allow_messages", json!(["*"]), json!([])),
            (
                "ibc.applications.interchain_accounts.controller.v1",
                "controller_enabled",
                json!(true),
                json!(false),
            ),
        ] {
            let (old, new) = (json!({name: old}), json!({name: new}));
            assert_eq!(
                [warnings(module, &old, &new).len(), warnings(module, &new, &old).len()],
                [0, 1],
                "{name}"
            );
        }
    }

    #[test]
    fn any_other_change_is_named_with_both_values() {
        let height = |height: &str| json!({"abci": {"vote_extensions_enable_height": height}});
        for (module, old, new, change) in [
            (
                "cosmos.consensus.v1",
                height("0"),
                height("9"),
                "abci.vote_extensions_enable_height of cosmos.consensus.v1 (0 → 9)",
            ),
            (
                "other.v1",
                json!({"quorum": "0.667"}),
                json!({"quorum": "0.7"}),
                "quorum of other.v1 (0.667 → 0.7)",
            ),
            (GOV, Value::Null, json!({"quorum": "0.7"}), "quorum of cosmos.gov.v1 (unknown → 0.7)"),
            (
                GOV,
                json!({"voting_period": "60s"}),
                json!({"voting_period": null}),
                "voting_period of cosmos.gov.v1 (60s → none)",
            ),
            (
                GOV,
                json!({"min_deposit": [{"denom": "uxms", "amount": "1"}]}),
                json!({"min_deposit": [{"denom": "xms1", "amount": "1"}]}),
                "min_deposit.0.denom of cosmos.gov.v1 (uxms → xms1)",
            ),
        ] {
            let expected = format!("the chain proposal changes {change}, which is not known to be safe");
            assert_eq!(warnings(module, &old, &new), [expected]);
        }
    }

    #[test]
    fn voters_are_asked_to_check_a_new_uploader() {
        let upload = |who, addresses: &[&str]| json!({"code_upload_access": {"permission": who, "addresses": addresses}});
        let found = warnings(WASM, &upload("Nobody", &[]), &upload("AnyOfAddresses", &["mars1release"]));
        assert!(matches!(&found[..], [one] if one.contains("mars1release")), "{found:?}");
    }

    #[test]
    fn a_message_is_unsafe_unless_it_is_known() {
        let of = |name: &str| of_other(&json!({"@type": format!("/cosmwasm.wasm.v1.{name}")}));
        let expected =
            r#"the chain proposal sends "/cosmwasm.wasm.v1.MsgClearAdmin", which is not known to be safe"#;
        assert_eq!(of("MsgClearAdmin"), [expected]);
        assert_eq!(of("MsgPinCodes"), [""; 0]);
    }

    #[test]
    fn another_spelling_is_no_change() {
        let old =
            json!({"veto_threshold": "0.334000000000000000", "ratio": "10.000", "names": ["one", "two"]});
        let new = json!({"veto_threshold": "0.334", "ratio": "10", "names": ["two", "one"]});
        assert_eq!(warnings(GOV, &old, &new), [""; 0]);
        assert_eq!(warnings(GOV, &json!({"ratio": "10.0"}), &json!({"ratio": "1.0"})).len(), 1);
    }

    #[test]
    fn a_code_may_only_be_opened_to_everybody() {
        let [nobody, everybody] =
            ["Nobody", "Everybody"].map(|who| json!({"permission": who, "addresses": []}));
        let warnings = |old, new| of_code(&view(), 3, old, new).warnings;
        assert!(warnings(Some(&everybody), &nobody)[0].contains(r#"code 3 ("Everybody" → "Nobody")"#));
        assert!(warnings(None, &nobody)[0].contains(r#"code 3 (unknown → "Nobody")"#));
        assert!(
            warnings(Some(&nobody), &nobody).is_empty() && warnings(Some(&nobody), &everybody).is_empty()
        );
    }

    #[test]
    fn a_mistyped_fee_coin_is_not_said_to_be_removed() {
        let found = of_sending(&json!({"use_default_for": ["uusdc", "uusdcc"]}), Some(&["uusdc".into()]));
        assert!(found[0].contains(r#"removes "uusdc" from the list of fee coins"#), "{found:?}");
        assert!(found[1].contains(r#""uusdcc", which is not a fee coin"#), "{found:?}");
    }

    #[test]
    fn the_shipped_proposal_switches_off_nothing_that_is_used() {
        let file = include_str!("../../../../../deploy/mars-chain/fee-coins.json");
        let mut messages = serde_json::from_str::<Value>(file).unwrap()["messages"].take();
        assert!(of_sending(&messages[0], None).is_empty() && of_other(&messages[1]).is_empty());

        messages[0]["send_enabled"][1]["enabled"] = false.into();
        assert_eq!(of_sending(&messages[0], None), [r#"the chain proposal disables sending "uxms""#]);
        messages[1]["msg_type_urls"][5] = "/cosmos.bank.v1beta1.MsgSend".into();
        assert!(of_other(&messages[1])[0].contains("disables messages for all accounts"));
    }
}

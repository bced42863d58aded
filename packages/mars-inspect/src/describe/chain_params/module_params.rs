//! A module's parameters. Any module can have some, so they are compared field by field, without a type for each.

use mars_client::Mars;
use mars_client::chain::Chain;
use prost::Message;
use serde_json::{Map, Value};

use super::safe::is_safe;
use super::{Comparison, decoded, warning};
use crate::describe::changes::{in_call, listed};
use crate::describe::settings::{Replaced, at};
use crate::describe::values::leaves;

pub type Fields = Map<String, Value>;

/// The response to any module's `Params` query, still encoded.
#[derive(Message)]
struct Response {
    #[prost(bytes = "vec", optional, tag = "1")]
    params: Option<Vec<u8>>,
    #[prost(bytes = "vec", optional, tag = "4")]
    params_of_gov: Option<Vec<u8>>,
}

/// `before` is absent if the chain does not tell.
pub fn compare(mars: &Mars, module: &str, before: Option<Fields>, proposed: Fields) -> Comparison {
    let names = proposed.keys().cloned().collect();
    let replaced = match before {
        Some(before) => Replaced { before: canonical(before.into()), known: names, ..Replaced::default() },
        None => Replaced { unknown: names, ..Replaced::default() },
    };
    let proposed = canonical(proposed.into());
    let changes = in_call(&proposed, &replaced, |params| leaves(mars, module, params));
    let warnings = changes.iter().filter_map(|change| {
        let (old, new) = (at(&replaced.before, &change.path), at(&proposed, &change.path));
        let is_harmless = change.is_unchanged() || is_safe(module, &change.path, old, new);
        (!is_harmless).then(|| warning(&format!("{} of {module}", change.path), &change.values()))
    });
    let line = format!("replace all parameters of {module}: {}", listed(&changes, ""));
    Comparison { line: Some(line), warnings: warnings.collect() }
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

pub async fn current(chain: &Chain, module: &str) -> Option<Fields> {
    let query = match module {
        "ibc.core.client.v1" => "ClientParams",
        "ibc.core.connection.v1" => "ConnectionParams",
        _ => "Params",
    };
    let response: Response = chain.query(&format!("/{module}.Query/{query}"), &()).await.ok()?;
    let response: Value = decoded(&format!("{module}.Query{query}Response"), &response.encode_to_vec())?;
    response.get("params")?.as_object().cloned()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::describe::tests::mars;

    const GOV: &str = "cosmos.gov.v1";
    const STAKING: &str = "cosmos.staking.v1beta1";
    const WASM: &str = "cosmwasm.wasm.v1";

    fn warnings(module: &str, old: &Value, new: &Value) -> Vec<String> {
        compare(&mars(), module, old.as_object().cloned(), new.as_object().cloned().unwrap()).warnings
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
    fn another_spelling_is_no_change() {
        let old =
            json!({"veto_threshold": "0.334000000000000000", "ratio": "10.000", "names": ["one", "two"]});
        let new = json!({"veto_threshold": "0.334", "ratio": "10", "names": ["two", "one"]});
        assert_eq!(warnings(GOV, &old, &new), [""; 0]);
        assert_eq!(warnings(GOV, &json!({"ratio": "10.0"}), &json!({"ratio": "1.0"})).len(), 1);
    }
}

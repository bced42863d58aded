use marsd::tested::chain_params::{of_code, of_other, of_params, of_sending};
use serde_json::{Value, json};

use super::context;

const GOV: &str = "cosmos.gov.v1";
const STAKING: &str = "cosmos.staking.v1beta1";
const WASM: &str = "cosmwasm.wasm.v1";

fn warnings(module: &str, old: &Value, new: &Value) -> Vec<String> {
    of_params(&context(), module, old.as_object().cloned(), new.as_object().cloned().unwrap()).warnings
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
        (GOV, "expedited_min_deposit", xms("5000000000000"), xms("10000000000000"), xms("10000000000001")),
        ("cosmos.slashing.v1beta1", "downtime_jail_duration", json!("600s"), json!("3600s"), json!("3601s")),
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
    let upload =
        |who, addresses: &[&str]| json!({"code_upload_access": {"permission": who, "addresses": addresses}});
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
    let old = json!({"veto_threshold": "0.334000000000000000", "ratio": "10.000", "names": ["one", "two"]});
    let new = json!({"veto_threshold": "0.334", "ratio": "10", "names": ["two", "one"]});
    assert_eq!(warnings(GOV, &old, &new), [""; 0]);
    assert_eq!(warnings(GOV, &json!({"ratio": "10.0"}), &json!({"ratio": "1.0"})).len(), 1);
}

#[test]
fn a_code_may_only_be_opened_to_everybody() {
    let [nobody, everybody] = ["Nobody", "Everybody"].map(|who| json!({"permission": who, "addresses": []}));
    let warnings = |old, new| of_code(&context(), 3, old, new).warnings;
    assert!(warnings(Some(&everybody), &nobody)[0].contains(r#"code 3 ("Everybody" → "Nobody")"#));
    assert!(warnings(None, &nobody)[0].contains(r#"code 3 (unknown → "Nobody")"#));
    assert!(warnings(Some(&nobody), &nobody).is_empty() && warnings(Some(&nobody), &everybody).is_empty());
}

#[test]
fn a_mistyped_fee_coin_is_not_said_to_be_removed() {
    let found = of_sending(&json!({"use_default_for": ["uusdc", "uusdcc"]}), Some(&["uusdc".into()]));
    assert!(found[0].contains(r#"removes "uusdc" from the list of fee coins"#), "{found:?}");
    assert!(found[1].contains(r#""uusdcc", which is not a fee coin"#), "{found:?}");
}

#[test]
fn the_shipped_proposal_switches_off_nothing_that_is_used() {
    let file = include_str!("../../../../../../deploy/mars-chain/fee-coins.json");
    let mut messages = serde_json::from_str::<Value>(file).unwrap()["messages"].take();
    assert!(of_sending(&messages[0], None).is_empty() && of_other(&messages[1]).is_empty());

    messages[0]["send_enabled"][1]["enabled"] = false.into();
    assert_eq!(of_sending(&messages[0], None), [r#"the chain proposal disables sending "uxms""#]);
    messages[1]["msg_type_urls"][5] = "/cosmos.bank.v1beta1.MsgSend".into();
    assert!(of_other(&messages[1])[0].contains("disables messages for all accounts"));
}

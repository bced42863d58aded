//! The weight of every message of every registered contract. Messages listed as light must exist.

use std::collections::BTreeSet;

use mars_types::governance::{Role, TREASURY_KEEPS_ASSETS};
use mars_types::Contract;

/// Names of a contract's messages, from its schema.
fn messages(contract: &str) -> BTreeSet<String> {
    let path = format!("{}/../../schema/{contract}.json", env!("CARGO_MANIFEST_DIR"));
    let schema: serde_json::Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let variants = schema["execute"]["oneOf"].as_array().unwrap();
    variants.iter().filter_map(|variant| Some(variant["required"][0].as_str()?.to_string())).collect()
}

fn light(role: Role) -> BTreeSet<String> {
    let contracts = Contract::ALL.into_iter().filter(|contract| contract.info().role == Some(role));
    contracts.flat_map(|contract| contract.info().light).map(ToString::to_string).collect()
}

/// The complete list of heavy messages, so that the weight of a new message is decided on purpose.
#[test]
fn unlisted_messages_are_heavy() {
    let heavy = |role, contract| messages(contract).difference(&light(role)).cloned().collect::<Vec<_>>();
    assert_eq!(
        heavy(Role::Oracle, "mars-oracle"),
        [
            "confirm_pause",
            "feed",
            "remove_source",
            "set_guardian",
            "set_source",
            "unpause",
            "update_ownership"
        ]
    );
    assert_eq!(
        heavy(Role::Staking, "mars-staking"),
        [
            "boost",
            "claim",
            "confirm_pause",
            "delegate",
            "rebond",
            "receive",
            "set_collector",
            "set_guardian",
            "set_membership",
            "unstake",
            "update_ownership",
            "withdraw"
        ]
    );
    for name in [
        "withdraw_reserve",
        "set_reserve_limits",
        "update_params",
        "update_non_circulating",
        "set_guardian",
        "register_asset",
        "update_asset",
        "unpause",
    ] {
        assert!(heavy(Role::Treasury, "mars-treasury").iter().any(|heavy| heavy == name), "{name}");
    }
}

#[test]
fn a_light_proposal_can_only_lower_a_debt_cap() {
    assert_eq!(Vec::from_iter(light(Role::FixedIncome)), ["lower_cap", "pause", "unpause", "update_params"]);
}

#[test]
fn a_light_proposal_can_change_neither_a_pools_curve_nor_a_coins_decimals() {
    assert_eq!(
        Vec::from_iter(light(Role::Swap)),
        [
            "collect_fees",
            "create_pool",
            "pause",
            "set_creation_fee",
            "set_fee",
            "stop_ramp",
            "unpause",
            "update_params"
        ]
    );
}

#[test]
fn every_light_message_exists() {
    for (role, contract) in [
        (Role::Treasury, "mars-treasury"),
        (Role::Oracle, "mars-oracle"),
        (Role::Staking, "mars-staking"),
        (Role::Swap, "mars-swap"),
        (Role::Collector, "mars-collector"),
    ] {
        let unknown: Vec<_> = light(role).difference(&messages(contract)).cloned().collect();
        assert!(unknown.is_empty(), "{contract}: {unknown:?}");
    }
    for dangerous in ["confirm_pause", "update_ownership", "set_guardian", "set_source", "withdraw_reserve"] {
        assert!(
            Contract::ALL.iter().all(|contract| !contract.info().light.contains(&dangerous)),
            "{dangerous}"
        );
    }
    let known = messages("mars-treasury");
    assert!(TREASURY_KEEPS_ASSETS.iter().all(|name| known.contains(*name)));
    for moves in ["spend", "deposit", "call_dao", "mint", "receive"] {
        assert!(known.contains(moves) && !TREASURY_KEEPS_ASSETS.contains(&moves), "{moves}");
    }
}

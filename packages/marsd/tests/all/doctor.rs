//! What `marsd doctor` says about who controls the protocol.

use std::collections::BTreeMap;

use mars_types::governance::Params;
use serde_json::{Value, json};

use crate::bench::{Home, MINTER, TRADER};
use crate::start::Running;
use crate::stub;

/// What was found, by the name of each check that failed.
fn problems(home: &Home) -> BTreeMap<String, String> {
    let assert = home.exits(10, &["doctor", "--output", "json"]);
    let found: Value = serde_json::from_slice(&assert.get_output().stdout).unwrap();
    let failed = found["checks"].as_array().unwrap().iter().filter(|check| check["ok"] == false);
    failed
        .map(|check| (check["check"].as_str().unwrap().into(), check["found"].as_str().unwrap().into()))
        .collect()
}

#[test]
fn kept_rights_are_problems_everywhere_and_test_settings_on_a_main_network() {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory"]);
    // Both an ownership and the DAO's configuration.
    let response = json!({"owner": MINTER, "guardian": {"address": TRADER, "sunset": u32::MAX}, "xms": "xms",
        "pace": "test", "params": Params::default(), "sources": [], "contracts": [], "proposals": 0});
    let checksum = stub::store(&home, &response);
    for (name, listed) in [("governance", &checksum), ("treasury", &checksum), ("bond", &json!("00"))] {
        let contract = json!({"address": stub::instantiate(&home, "1"), "code_id": 1, "checksum": listed});
        home.edit_network(|network| network["mars"]["contracts"][name] = contract);
    }

    let found = problems(&home);
    assert_eq!(found["owners"], format!("treasury, bond: the owner is {MINTER}, not the MarsDAO"));
    assert_eq!(
        found["wasm admins"],
        format!("treasury, governance, bond: the admin is {MINTER}, not the MarsDAO")
    );
    assert_eq!(
        found["checksums"],
        format!("bond has {}, the network file says 00", checksum.as_str().unwrap())
    );
    assert!(!found.contains_key("pace") && !found.contains_key("guardians"), "{found:?}");

    home.edit_network(|network| network["network_type"] = json!("mainnet"));
    assert!(problems(&home)["guardians"].starts_with(&format!("{TRADER} has never signed")));
    // Its first transaction shows the guardian's key.
    home.result(&["tx", "bank", "send", "minter", "1MARS", "--from", "trader", "--yes"]);
    let found = problems(&home);
    assert_eq!(found["guardians"], format!("{TRADER} is a single key, not a multisig"));
    assert!(found["pace"].contains("\"test\""), "{found:?}");
    chain.stop();
}

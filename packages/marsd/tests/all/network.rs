//! `marsd network update`.

use serde_json::{Value, json};

use crate::bench::Home;
use crate::start::Running;
use crate::stub;

/// A chain on which `treasury` was migrated from code 1 to code 2, and `swap` was not. Returns the new
/// checksum too.
fn upgraded() -> (Home, Running, Value) {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory"]);
    let (old, new) = (stub::store(&home, &json!(1)), stub::store(&home, &json!(2)));
    for name in ["treasury", "swap"] {
        let contract = json!({"address": stub::instantiate(&home, "1"), "code_id": 1, "checksum": old});
        home.edit_network(|network| network["mars"]["contracts"][name] = contract);
    }
    stub::send(&home, &["migrate", "treasury", "2", "{}"]);
    (home, chain, new)
}

fn doctor_about_the_treasury(home: &Home) -> Value {
    // The other contracts are missing, so there are always problems.
    let assert = home.exits(10, &["doctor", "--output", "json"]);
    let found: Value = serde_json::from_slice(&assert.get_output().stdout).unwrap();
    let mut checks = found["checks"].as_array().unwrap().iter();
    checks.find(|check| check["check"] == "contract treasury").unwrap().clone()
}

#[test]
fn the_command_that_doctor_names_records_an_upgrade() {
    let (home, chain, checksum) = upgraded();
    let before = home.network();
    let problem = doctor_about_the_treasury(&home);
    let advice = "runs code 2, the network file says 1; after an upgrade, run marsd network update";
    assert!(problem["found"].as_str().unwrap().ends_with(advice), "{problem}");

    let preview = home.result(&["network", "update", "--dry-run"]);
    assert_eq!((&preview["written"], home.network()), (&json!(false), before.clone()));

    let updated = home.result(&["network", "update"]);
    let mut after = before.clone();
    after["mars"]["contracts"]["treasury"]["code_id"] = json!(2);
    after["mars"]["contracts"]["treasury"]["checksum"] = checksum;
    assert_eq!((&updated["written"], home.network()), (&json!(true), after.clone()));
    let treasury = |network: &Value| network["mars"]["contracts"]["treasury"].clone();
    let changes = json!([{"name": "treasury", "before": treasury(&before), "after": treasury(&after)}]);
    assert_eq!((&preview["changes"], &updated["changes"]), (&changes, &changes));
    assert_eq!(doctor_about_the_treasury(&home)["ok"], true);

    let again = home.result(&["network", "update"]);
    assert_eq!((&again["written"], &again["changes"]), (&json!(false), &json!([])));
    chain.stop();
}

#[test]
fn a_file_that_does_not_fit_the_chain_is_left_alone() {
    let (home, chain, _) = upgraded();
    let before = home.network();
    home.error(4, &["network", "update", "--chain-id", "another-1"]);
    assert_eq!(home.network(), before);

    let account = json!({"address": crate::bench::TRADER, "code_id": 1, "checksum": "00"});
    home.edit_network(|network| network["mars"]["contracts"]["xms"] = account);
    let before = home.network();
    let error = home.error(5, &["network", "update"]);
    assert!(error["message"].as_str().unwrap().contains("lists xms at mars1"), "{error}");
    assert_eq!(home.network(), before);
    chain.stop();
}

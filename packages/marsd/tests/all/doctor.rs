//! What `marsd doctor` says about who controls the protocol, and about the escrows behind it.

#[path = "../../../mars-keeper/src/watch/escrows/mock.rs"]
mod escrow_nodes;

use std::collections::BTreeMap;

use mars_types::governance::Params;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use crate::bench::{Home, MINTER, TRADER, text};
use crate::start::Running;
use crate::statement::node_error;
use crate::{proxy, stub};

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
fn a_short_or_frozen_escrow_is_a_problem_and_an_unchecked_one_is_not() {
    let (home, runtime) = (Home::with_network(), Runtime::new().unwrap());
    let problem = |issuer: Value| {
        let mut network = runtime.block_on(escrow_nodes::network(&json!({"there": [issuer]})));
        // The mock stands still at block 120, and doctor waits for a new one.
        let mut heights = 117..120;
        network.apis.rpc[0].address = proxy::start(network.rpc().unwrap(), move |_, mut reply| {
            if let Some(height) = reply.pointer_mut("/result/sync_info/latest_block_height") {
                *height = heights.next().unwrap_or(120).to_string().into();
            }
            Some(reply)
        });
        home.edit_network(|file| *file = json!(network));
        problems(&home).remove("escrow of USDC")
    };
    let short = problem(json!({"escrow": [[0, "99"]]})).unwrap();
    assert!(short.starts_with("short by 0.000001 USDC"), "{short}");
    let frozen = problem(json!({"refusal": "blacklisted"})).unwrap();
    assert!(frozen.starts_with("frozen according to ") && frozen.contains("0.0001 USDC here"), "{frozen}");
    assert_eq!([json!({"refusal": "out_of_gas"}), json!({"chain_id": "other-1"})].map(problem), [None, None]);

    let row = |issuer: Value| {
        problem(issuer);
        let table = text(&home.command(&["doctor"]).output().unwrap().stdout);
        let row = table.lines().find(|line| line.contains("escrow of USDC")).unwrap();
        row.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let covered = row(json!({}));
    assert!(covered.starts_with("│ ok ") && covered.contains("; 1 of 1 nodes agree"), "{covered}");
    let unchecked = row(json!({"chain_id": "other-1"}));
    assert!(unchecked.starts_with("│ ? escrow of USDC not checked"), "{unchecked}");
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
    home.result(&["tx", "bank", "send", "minter", "1MARS", "--from", "trader", "--keyring-backend", "test"]);
    let found = problems(&home);
    assert_eq!(found["guardians"], format!("{TRADER} is a single key, not a multisig"));
    assert!(found["pace"].contains("\"test\""), "{found:?}");
    chain.stop();
}

#[test]
fn a_configuration_that_cannot_be_read_is_a_problem() {
    let home = Home::deployed();
    let chain = Running::with(&home, &[]);
    let is_about_links = |name: &&String| name.starts_with("links of");
    let node = proxy::start(&chain.rpc, |call, reply| {
        let data = call["params"]["data"].as_str().unwrap_or_default();
        let is_config =
            data.ends_with(&hex::encode(r#"{"config":{}}"#)) && reply["result"]["response"]["code"] == 0;
        Some(if is_config { node_error(call, "out of order") } else { reply })
    });
    home.edit_network(|network| network["apis"]["rpc"] = json!([{"address": node}]));
    let found = problems(&home);
    assert!(found["links of treasury"].contains("out of order"), "{found:?}");
    assert!(
        found.keys().filter(is_about_links).all(|name| found[name].contains("out of order")),
        "{found:?}"
    );
    chain.stop();
}

#[test]
fn a_list_that_cannot_be_read_is_not_taken_for_an_empty_one() {
    let home = Home::deployed();
    let chain = Running::with(&home, &[]);
    let node = proxy::start(&chain.rpc, |call, reply| {
        let data = call["params"]["data"].as_str().unwrap_or_default();
        Some(if data.contains(&hex::encode(r#"{"collateral":"#)) {
            node_error(call, "out of order")
        } else {
            reply
        })
    });
    home.edit_network(|network| network["apis"]["rpc"] = json!([{"address": node}]));
    let found = problems(&home);
    assert!(["decimals", "escrows"].iter().all(|name| found[*name].contains("out of order")), "{found:?}");
    chain.stop();
}

//! A released MarsDAO reads a whole proposal to list its title.

use cosmwasm_std::{CosmosMsg, wasm_execute};
use mars_types::governance::{MAX_DESCRIPTION, MAX_DRY_RUN};
use serde_json::json;

use crate::bench::{TRADER, text};
use crate::releases::open;

#[test]
fn the_largest_proposals_stop_neither_listing_nor_voting() {
    let (home, chain) = open("0.16.0");
    let message: CosmosMsg = wasm_execute(TRADER, &json!({"a": "x".repeat(44_000)}), vec![]).unwrap().into();
    let (description, dry_run) = ("x".repeat(MAX_DESCRIPTION), "x".repeat(MAX_DRY_RUN));
    let propose =
        json!({"title": "t", "description": description, "dry_run": dry_run, "messages": [message]});
    let propose = json!({"propose": propose}).to_string();
    for _ in 0..14 {
        home.result(&["tx", "wasm", "execute", "governance", &propose, "--from", "voter"]);
        home.result(&["dev", "mine", "2", "--step", "1m"]);
    }
    let whole =
        home.exits(6, &["query", "wasm", "contract-state", "smart", "governance", r#"{"proposals":{}}"#]);
    assert!(text(&whole.get_output().stderr).contains("out of gas"));

    // The stored chain has four proposals of its own.
    let listed = home.result(&["query", "gov", "proposals"]);
    let ids = listed["proposals"].as_array().unwrap().iter().map(|entry| entry["proposal"].as_u64().unwrap());
    assert!(ids.eq((1..=18).rev()), "{listed}");
    home.result(&["query", "gov", "proposal", "18"]);

    let file = home.folder.path().join("params.toml");
    home.result(&["tx", "gov", "propose", file.to_str().unwrap(), "--from", "voter"]);
    home.result(&["dev", "mine", "2"]);
    let voted = home.exits(0, &["tx", "gov", "vote", "19", "for", "--from", "voter"]);
    assert!(!text(&voted.get_output().stderr).contains("not checked"));
    home.result(&["query", "account", "voter"]);
    chain.stop();
}

//! Amino encoding and decoding of transactions: the node's responses are the same as those of wasmd in
//! `tests/golden/amino.json`. There is a transaction for each message with an amino name, and invalid ones.

use serde_json::{Value, json};

use crate::golden;
use crate::servers::Servers;
use mars_conformance::ask::Addresses;
use mars_conformance::compare::without_locations;

/// Cases with a different response than wasmd: module accounts have their own JSON, but nobody sends them.
const DIFFERENT: [&str; 1] = ["cosmos-sdk/ModuleAccount"];

/// Removes source locations of Go.
fn normalize(mut answer: Value) -> Value {
    if let Some(message) = answer["refused"]["message"].as_str() {
        answer["refused"]["message"] = json!(without_locations(message));
    }
    answer
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn amino_encoding_matches_wasmd() {
    let recorded = golden::json("amino.json");
    let servers = Servers::open(Default::default()).await;
    let addresses =
        Addresses { rpc: servers.rpc.clone(), rest: servers.rest.clone(), grpc: servers.grpc.clone() };
    let mut differences = Vec::new();
    for case in recorded["cases"].as_array().unwrap() {
        let name = case["name"].as_str().unwrap();
        let (theirs, ours) = (normalize(case.clone()), normalize(addresses.convert_amino(case).await));
        if DIFFERENT.contains(&name) {
            assert_eq!(ours["refused"]["status"], 12, "{ours}");
        } else if ours != theirs {
            differences.push(format!("wasmd: {theirs}\nours:  {ours}"));
        }
    }
    assert!(differences.is_empty(), "{} differences\n{}", differences.len(), differences.join("\n"));
    servers.close().await;
}

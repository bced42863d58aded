//! The Mars chain's files of several releases: a chain file with every setting, and what `marsd chain collect` made
//! of it. The stored genesis lacks the bytes of its codes, which are in `contracts.tar.xz`.

use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{stored, unpack_contracts};
use crate::bench::Home;

/// Where a new genesis differs from that of 0.16.0 on purpose.
const CHANGED_SINCE_0_16: [&str; 11] = [
    // The node is no longer wasmd. It has a list of fee coins, and disables some messages and interchain accounts.
    "/app_name",
    "/app_state/bank/send_enabled",
    "/app_state/circuit/disabled_type_urls",
    "/app_state/interchainaccounts/controller_genesis_state/params/controller_enabled",
    "/app_state/interchainaccounts/host_genesis_state/params/allow_messages",
    "/app_state/interchainaccounts/host_genesis_state/params/host_enabled",
    "/app_state/staking/params/historical_entries",
    "/app_state/transfer/total_escrowed",
    // The bridge is not stored, and the deployer has no rights to code.
    "/app_state/wasm/codes",
    "/app_state/wasm/params/code_upload_access/addresses",
    "/app_state/wasm/sequences",
];

fn read(path: &Path) -> Value {
    serde_json::from_slice(&fs::read(path).unwrap()).unwrap()
}

/// The places where `now` lacks a value of `old`. It may have more fields.
fn differences(place: &str, old: &Value, now: &Value) -> Vec<String> {
    match old.as_object() {
        Some(fields) => fields
            .iter()
            .flat_map(|(name, old)| differences(&format!("{place}/{name}"), old, &now[name]))
            .collect(),
        None if old == now => vec![],
        None => vec![place.into()],
    }
}

#[test]
fn the_chain_file_gives_the_same_chain() {
    assert_collects("0.16.0", &CHANGED_SINCE_0_16);
    assert_collects("0.18.0", &[]);
    assert_collects("0.19.0", &[]);
    assert_collects("0.20.0", &[]);
    assert_collects("0.21.0", &[]);
    assert_collects("0.22.0", &[]);
    assert_collects("0.23.0", &[]);
}

fn assert_collects(release: &str, changed: &[&str]) {
    let (home, folder) = (Home::empty(), stored(release).join("mars-chain"));
    let path = |name: &str| home.folder.path().join(name);
    unpack_contracts(release, &home);
    fs::copy(folder.join("chain.toml"), path("chain.toml")).unwrap();
    let mut collect = home.run(&["chain", "collect", "chain.toml", "--out", "."]);
    // All chains have the same validators.
    collect.args(["minter.json", "trader.json"].map(|gentx| stored("0.16.0/mars-chain").join(gentx)));
    collect.current_dir(home.folder.path()).assert().success();

    let mut genesis = read(&path("genesis.json"));
    for code in genesis["app_state"]["wasm"]["codes"].as_array_mut().unwrap() {
        code.as_object_mut().unwrap().remove("code_bytes");
    }
    let compare = |name: &str, now: &Value| differences("", &read(&folder.join(name)), now);
    assert_eq!(compare("genesis.json", &genesis), changed, "{release}");
    assert_eq!(compare("network.json", &read(&path("network.json"))), [""; 0], "{release}");
}

/// Exports a network file. Returns the registry's `chain.json` and `assetlist.json`.
fn registry_of(network: &Path) -> [Value; 2] {
    let home = Home::empty();
    let out = home.folder.path();
    home.result(&[
        "chain",
        "registry",
        "--network",
        network.to_str().unwrap(),
        "--out",
        out.to_str().unwrap(),
    ]);
    ["chain.json", "assetlist.json"].map(|file| read(&out.join(file)))
}

#[test]
fn the_network_file_gives_the_files_of_the_registry() {
    let network = stored("0.16.0/mars-chain/network.json");
    let [chain, _] = registry_of(&network);
    assert_eq!(chain["fees"], read(&network)["fees"]);
    assert_eq!(chain["apis"]["rpc"][0]["address"], "https://rpc.example.org");
}

#[test]
fn the_registry_gets_the_name_logos_and_price_ids_of_a_network_file() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../mars-client/tests/stored/0.21.0/network.json");
    let [chain, list] = registry_of(&file);
    assert_eq!(chain["pretty_name"], "Mars Ecosystem");
    assert_eq!(chain["logo_URIs"]["png"], "https://example.org/chain.png");
    let xms = &list["assets"][0];
    assert_eq!(xms["logo_URIs"]["png"], "https://example.org/xms.png");
    assert_eq!(xms["coingecko_id"], "example-xms");
}

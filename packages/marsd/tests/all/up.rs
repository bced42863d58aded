//! `marsd up` as a process, with the contracts that are built into it.

mod demo;
mod first_steps;
mod origins;

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

use serde_json::{Value, json};

use crate::bench::{DEAD_NODE, Home, MINTER, TRADER};
use crate::start::{FREE_PORTS, Running, http};

pub fn up(home: &Home, arguments: &[&str]) -> Running {
    let mut command = home.command(&["up"]);
    // Nothing may be deployed to the node of the environment.
    command.env("MARSD_NODE", DEAD_NODE).env("MARSD_CHAIN_ID", "public-1").env("PATH", "");
    Running::run(home, command, arguments)
}

fn refusal(home: &Home, arguments: &[&str]) -> String {
    let error = home.error(3, &[&["up"], &FREE_PORTS[..], arguments].concat());
    error["message"].as_str().unwrap().into()
}

fn usdm_of_minter(home: &Home) -> Value {
    home.result(&["query", "token", "balance", "minter", "USDM"])["balance"].clone()
}

#[test]
fn the_faucet_mints_usdm_when_it_is_asked() {
    for arguments in [&[][..], &["--no-convert"]] {
        let home = Home::deployed();
        let running = up(&home, arguments);
        let faucet = running.output["faucet"].as_str().unwrap();
        let supply = || home.result(&["query", "token", "info", "USDM"])["total_supply"].clone();
        let mut supplies = vec![supply()];
        for address in [MINTER, TRADER] {
            let request = json!({"address": address, "denom": "uusdm"}).to_string();
            let response = http("POST", &format!("{faucet}/credit"), &request);
            assert!(response.ends_with("ok"), "{response}");
            let coins = home.result(&["query", "bank", "balance", address, "uusdm"]);
            assert_eq!(coins["balance"]["amount"], "10000000");
            supplies.push(supply());
        }
        assert!(supplies[0] != supplies[1] && supplies[1] == supplies[2], "{supplies:?}");
    }
}

#[test]
fn the_protocol_works_at_once_and_continues_after_a_restart() {
    let home = Home::empty();
    let ready = home.folder.path().join("ready");
    let running = up(&home, &["--ready-file", ready.to_str().unwrap()]);
    home.result(&["tx", "treasury", "mint", "100USDC", "--from", "minter"]);
    assert_eq!(usdm_of_minter(&home), "100000000");
    let network: Value = serde_json::from_slice(&fs::read(&ready).unwrap()).unwrap();
    let contracts = running.output["contracts"].clone();
    assert_eq!(network["mars"]["contracts"], contracts);
    assert_eq!(network["mars"]["coins"], json!({"usdm": "uusdm", "xms": "uxms"}));
    assert_eq!(network["mars"]["convert"], true);
    // A marsd without the web app has no address for it.
    if let Some(app) = running.output["app"].as_str() {
        let mut connection = TcpStream::connect(app.trim_start_matches("http://")).unwrap();
        connection.write_all(b"GET /network.json HTTP/1.0\r\n\r\n").unwrap();
        let mut response = String::new();
        connection.read_to_string(&mut response).unwrap();
        assert!(response.contains(contracts["treasury"]["address"].as_str().unwrap()), "{response}");
    }
    // The reports are too old afterwards.
    home.result(&["dev", "time", "increase", "1h"]);
    running.stop();
    assert!(!ready.exists());

    assert!(refusal(&home, &["--before-launch"]).contains("began with the deployment \"local\""));
    let running = up(&home, &["--no-convert"]);
    assert_eq!(home.network()["mars"]["convert"], Value::Null);
    assert_eq!(running.output["contracts"], contracts);
    home.result(&["tx", "treasury", "mint", "50USDC", "--from", "minter"]);
    assert_eq!(usdm_of_minter(&home), "150000000");
    let metrics = running.metrics();
    assert!(metrics.contains("\nwasmvm_cache_misses_total 0\n"), "nothing is compiled again: {metrics}");
    running.stop();
}

#[test]
fn the_flag_chain_id_is_refused_before_anything_is_written() {
    let home = Home::empty();
    for arguments in [&["up", "--chain-id", "my-7"][..], &["--chain-id", "my-7", "up", "--demo"]] {
        let error = home.error(2, &[arguments, &FREE_PORTS[..]].concat());
        assert!(error["message"].as_str().unwrap().contains("leave out --chain-id \"my-7\""), "{error}");
    }
    assert_eq!(fs::read_dir(home.folder.path()).unwrap().count(), 0);
}

#[test]
fn mistakes_in_files_are_found_before_a_chain_is_deleted() {
    let home = Home::empty();
    Running::with(&home, &[]).stop();
    let path = |name: &str| home.folder.path().join(name);
    let missing = refusal(&home, &["--reset", "--deployment", path("none.toml").to_str().unwrap()]);
    assert!(missing.contains("none.toml does not exist"), "{missing}");
    fs::write(path("prices"), "USDC=1\nBTC=60,000\n").unwrap();
    let comma = refusal(&home, &["--reset"]);
    assert!(comma.contains("line 2") && comma.contains("comma"), "{comma}");
    assert!(path("embedded/chain.redb").exists());
}

#[test]
fn the_network_file_of_another_chain_is_left_alone() {
    let home = Home::with_network();
    let file = home.folder.path().join("network.json");
    let other = fs::read_to_string(&file).unwrap().replace("mars-local-1", "public-1");
    fs::write(&file, &other).unwrap();
    assert!(refusal(&home, &[]).contains("belongs to another chain"));
    assert_eq!(fs::read_to_string(&file).unwrap(), other);
}

#[test]
fn only_the_local_test_chain_can_be_attached() {
    let operator = Home::empty();
    let genesis = operator.folder.path().join("genesis.json");
    fs::write(&genesis, include_str!("../../assets/genesis.json").replace("mars-local-1", "public-1"))
        .unwrap();
    let chain = Running::with(&operator, &["--memory", "--genesis", genesis.to_str().unwrap()]);
    let port = chain.rpc.rsplit(':').next().unwrap();
    let error = Home::empty().error(3, &["up", "--attach", "--rpc-port", port, "--app-port", "0"]);
    assert!(error["message"].as_str().unwrap().contains("runs the chain \"public-1\""), "{error}");
    chain.stop();
}

//! What a public network adds to the chain file. `make test-runbooks` runs the results.

use std::fs;

use mars_codec::address;
use serde_json::{Value, json};

use super::{GENTXS, Launch};
use crate::bench::Home;

fn id(digit: &str) -> String {
    digit.repeat(40)
}

fn peer(digit: &str, address: &str) -> String {
    format!("{}@{address}", id(digit))
}

fn account(byte: u8) -> String {
    address::encode("mars", &[byte; 20])
}

fn test_coin(denom: &str, each: u64) -> Value {
    json!({"denom": denom, "symbol": denom.to_uppercase(), "decimals": 6, "each": each})
}

/// The launch files, and a node that has not run yet.
fn collected(changes: Value) -> Launch {
    let launch = Launch::with(changes);
    launch.collect(&GENTXS, Home::result);
    fs::create_dir_all(launch.path("my node/config")).unwrap();
    fs::write(launch.path("my node/config/node_key.json"), "").unwrap();
    launch
}

#[test]
fn addresses_from_marsd_keys_get_the_prefix_of_the_chain() {
    let [converted, native] = ["mars", "marsusd"].map(|prefix| {
        let at = |byte: u8| address::encode(prefix, &[byte; 20]);
        let launch =
            Launch::with(json!({"bech32_prefix": "marsusd", "deployer": at(0), "operators": [at(1)],
            "uploaders": [at(2)], "accounts": [at(3)], "guardian": at(4), "urgent_payers": [at(5)],
            "relayers": [at(6)], "faucet": at(7), "test_coins": [test_coin("uusdc", 100_000)]}));
        launch.0.result(&["chain", "genesis", &launch.path("chain"), "--out", &launch.path("")]);
        launch.read("draft-genesis.json")
    });
    assert_eq!(converted, native);
    assert_eq!(native["app_state"]["bank"]["balances"].as_array().unwrap().len(), 8);
}

#[test]
fn each_role_gets_its_peers_and_the_registry_the_public_ones() {
    let (seed, sentry) = (peer("a", "seed.example.org:26656"), peer("b", "[2001:db8::1]:26656"));
    let launch = collected(json!({"seeds": [seed], "sentries": [sentry], "relayers": [account(1)]}));
    let validator = id("c");
    for (flags, line) in [
        (vec![], format!("p2p.seeds = \"{seed},{sentry}\"")),
        (vec![], format!("mars.relayers = [\"{}\"]", account(1))),
        (vec![], "rpc.max_request_batch_size = 20".into()),
        (vec!["--seed"], "p2p.seed_mode = true".into()),
        (vec!["--sentry", &validator], format!("p2p.private_peer_ids = \"{validator}\"")),
        (vec!["--behind", &sentry], format!("p2p.persistent_peers = \"{sentry}\"")),
        (vec!["--behind", &sentry], "p2p.pex = false\np2p.seeds = \"\"".into()),
        (vec!["--no-index"], "tx_index.indexer = \"null\"".into()),
        (vec!["--public", "--archive"], "pruning = \"nothing\"\nmin-retain-blocks = 0".into()),
        (vec!["--archive", "--no-index"], "--archive needs the index".into()),
        (vec!["--sentry"], "needs node ids of 40 hex digits, not ''".into()),
        (vec!["--behind", "host:1"], "needs peers like ID@HOST:26656, not 'host:1'".into()),
        (vec!["--sentry", &validator, "--public"], "--sentry and --public need separate nodes".into()),
        (vec!["--proxied", "--no-index"], "--proxied needs the index".into()),
    ] {
        let output = launch.configure_node(&flags);
        assert!(output.contains(&line), "{line}: {output}");
    }

    launch.0.result(&["chain", "registry", "--out", &launch.path("registry")]);
    assert_eq!(
        launch.read("registry/chain.json")["peers"],
        json!({"seeds": [{"id": id("a"), "address": "seed.example.org:26656"}],
            "persistent_peers": [{"id": id("b"), "address": "[2001:db8::1]:26656"}]})
    );
}

#[test]
fn a_node_keeps_the_settings_that_nobody_asked_to_change() {
    let output = collected(json!({})).configure_node(&[]);
    assert!(output.contains("min-retain-blocks"), "{output}");
    for setting in ["p2p.", "relayers", "tx_index", "instrumentation", "simulation"] {
        assert!(!output.contains(setting), "{setting}: {output}");
    }
}

#[test]
fn a_public_node_with_data_keeps_more_states_but_never_fewer() {
    let launch = collected(json!({}));
    launch.configure_node(&[]);
    fs::create_dir_all(launch.path("my node/data/blockstore.db")).unwrap();
    for (pruning, states, is_raised) in [
        ("default", 0, true),
        // Only a custom strategy reads the number.
        ("everything", 9_000_000, true),
        ("custom", 1_000, true),
        ("custom", 9_000_000, false),
        ("nothing", 0, false),
    ] {
        let settings = format!("pruning = \"{pruning}\"\npruning-keep-recent = \"{states}\"\n");
        fs::write(launch.path("my node/config/app.toml"), &settings).unwrap();
        let output = launch.configure_node(&["--proxied"]);
        let raised = "pruning = \"custom\"\npruning-keep-recent = \"6000000\"";
        assert_eq!(output.contains(raised), is_raised, "{settings}{output}");
        assert_eq!(output.contains("pruning"), is_raised, "{settings}{output}");
        assert!(output.contains("min-retain-blocks = 0"), "{settings}{output}");
    }
}

#[test]
fn the_address_of_a_validator_is_not_published() {
    let launch = Launch::with(json!({"sentries": [peer("a", "sentry.example.org:26656")]}));
    for (memo, reason) in [
        (peer("a", "127.0.0.1:26656"), "is a validator"),
        (peer("b", "192.0.2.7:26656"), "would publish the address 192.0.2.7:26656"),
    ] {
        let mut gentx: Value = serde_json::from_str(GENTXS[1]).unwrap();
        gentx["body"]["memo"] = memo.into();
        launch.refuses(&[GENTXS[0], &gentx.to_string()], reason);
    }
}

#[test]
fn the_coins_of_the_faucet_pay_fees() {
    let coins = [test_coin("sats", 700_000), test_coin("uusdc", 10u64.pow(13))];
    let launch = collected(json!({"faucet": account(1), "test_coins": coins}));
    let settings = fs::read_to_string(launch.path("services/faucet.env")).unwrap();
    for line in ["GAS_PRICE=0.02uusdc\n", "TOKENS=sats,uusdc\n", "SATS=7\n", "UUSDC=100000000\n"] {
        assert!(settings.contains(line), "{line}: {settings}");
    }
    assert_eq!(launch.read("network.json")["fees"]["fee_tokens"][2]["denom"], "uusdc");
}

#[test]
fn wrong_peers_relayers_and_faucets_are_refused() {
    let faucet = |coin| json!({"faucet": account(1), "test_coins": [test_coin("uusdc", 100_000), coin]});
    for (changes, reason) in [
        (json!({"seeds": ["example.org:1"]}), "not a peer like"),
        (json!({"seeds": [peer("A", "example.org:1")]}), "40 lowercase hex digits"),
        (json!({"seeds": [peer("a", "example.org:65536")]}), "port from 1 to 65535"),
        (json!({"seeds": [peer("a", "it's:1")]}), "neither a host name"),
        (json!({"seeds": [peer("a", "x:1")], "sentries": [peer("a", "y:1")]}), "twice in seeds and sentries"),
        (json!({"network_type": "testnet", "sentries": [peer("a", "10.0.0.1:1")]}), "private address"),
        (json!({"relayers": ["hermes"]}), "not the address of an account"),
        (json!({"relayers": [account(1), account(1)]}), "twice in relayers"),
        (json!({"faucet": account(1)}), "needs a test coin that pays fees"),
        (faucet(test_coin("coin2", 100_000)), "at most 20 lowercase letters"),
        (faucet(test_coin("sats", 99_999)), "each is 99999 for sats, but a faucet needs at least 100000"),
    ] {
        Launch::with(changes).refuses(&GENTXS, reason);
    }
}

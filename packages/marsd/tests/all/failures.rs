use serde_json::{Value, json};

use crate::bench::{DEAD_NODE, Home, MINTER, text};

/// Fields of every error in JSON.
const SHAPE: [&str; 6] = ["code", "codespace", "hint", "kind", "message", "txhash"];

fn keys(error: &Value) -> Vec<&str> {
    error.as_object().unwrap().keys().map(String::as_str).collect()
}

#[test]
fn unreachable_node_exits_with_4() {
    let home = Home::with_network();
    for arguments in [
        &["status"][..],
        &["query", "bank", "balances", "minter"],
        &["q", "tx", &"00".repeat(32)],
        &["q", "block"],
        &["tx", "bank", "send", "trader", "1MARS", "--from", "minter"],
        &["tx", "treasury", "mint", "100USDC", "--from", "minter", "--dry-run"],
        &["query", "treasury", "solvency"],
    ] {
        let error = home.error(4, arguments);
        assert_eq!(keys(&error), SHAPE, "{arguments:?}");
        assert_eq!(error["kind"], "unreachable");
        assert!(error["message"].as_str().unwrap().contains(DEAD_NODE), "{error}");
        assert!(error["hint"].as_str().unwrap().contains("marsd start"));
        assert_eq!((&error["code"], &error["txhash"]), (&json!(null), &json!(null)));
    }
}

#[test]
fn doctor_reports_an_unreachable_node() {
    let home = Home::with_network();
    let assert = home.exits(10, &["doctor", "--output", "json"]);
    let found: Value = serde_json::from_slice(&assert.get_output().stdout).unwrap();
    let rpc = found["checks"].as_array().unwrap().iter().find(|check| check["check"] == "RPC").unwrap();
    assert_eq!(rpc["ok"], false);
    assert!(found["problems"].as_u64().unwrap() >= 1);
}

#[test]
fn doctor_does_not_probe_servers_with_tls() {
    let home = Home::with_network();
    let file = home.folder.path().join("network.json");
    let mut network: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
    network["apis"]["rest"] = json!([{"address": "https://rest.invalid"}]);
    network["apis"]["grpc"] = json!([{"address": "https://grpc.invalid:443"}]);
    std::fs::write(&file, network.to_string()).unwrap();
    let assert = home.exits(10, &["doctor", "--output", "json"]);
    let found: Value = serde_json::from_slice(&assert.get_output().stdout).unwrap();
    for (name, host) in
        [("REST", "rest.invalid"), ("CORS of REST", "rest.invalid"), ("gRPC", "grpc.invalid:443")]
    {
        let check = found["checks"].as_array().unwrap().iter().find(|check| check["check"] == name).unwrap();
        assert_eq!(check["ok"], true, "{check}");
        assert_eq!(check["found"], format!("https://{host} was not probed because it uses TLS"));
    }
}

#[test]
fn wrong_usage_exits_with_2() {
    let home = Home::with_network();
    for arguments in [
        &["nonsense"][..],
        &["tx", "treasury", "conjure"],
        &["tx", "bank", "send", "trader", "1MARS"],
        &["tx", "bank", "send", "trader", "1MARS", "--from", "minter", "--gas", "much"],
        &[
            "tx",
            "bank",
            "send",
            "trader",
            "1MARS",
            "--from",
            "minter",
            "--gas-prices",
            "1umars",
            "--fees",
            "1umars",
        ],
        &["tx", "bank", "send", "trader", "1MARS", "--from", "minter", "--no-wait", "--dry-run"],
        &["tx", "bank", "send", "trader", "1MARS", "--from", "minter", "--timeout", "5"],
        &["tx", "oracle", "feed", "XMS=1"],
        &["tx", "wasm", "instantiate", "1", "{}", "--from", "minter", "--label", "x"],
        &["query", "block", "--height", "-1"],
        &["status", "--output", "yaml"],
    ] {
        let plain = home.exits(2, arguments);
        assert!(text(&plain.get_output().stderr).starts_with("error: "), "{arguments:?}");
        assert!(!text(&plain.get_output().stderr).contains("--home"), "{arguments:?}");
        if !arguments.contains(&"yaml") {
            let error = home.error(2, arguments);
            assert_eq!((keys(&error), &error["kind"]), (SHAPE.to_vec(), &json!("usage")), "{arguments:?}");
        }
    }
}

#[test]
fn arguments_that_do_not_fit_the_network_exit_with_2() {
    let home = Home::with_network();
    let send =
        |amount: &str, to: &str| home.error(2, &["tx", "bank", "send", to, amount, "--from", "minter"]);
    assert!(send("1DOGE", "trader")["message"].as_str().unwrap().contains("DOGE"));
    assert!(send("1Mars", "trader")["message"].as_str().unwrap().contains("did you mean mars"));
    assert!(send("1.0000001MARS", "trader")["message"].as_str().unwrap().contains("7 decimals"));
    assert!(send("1USDM", "trader")["message"].as_str().unwrap().contains("cw20"));
    assert!(send("1MARS,1umars", "trader")["message"].as_str().unwrap().contains("twice"));
    assert!(send("1MARS", "nobody")["message"].as_str().unwrap().contains("nobody"));
    let foreign = "cosmos1pkptre7fdkl6gfrzlesjjvhxhlc3r4gmmk8rs6";
    assert!(send("1MARS", foreign)["message"].as_str().unwrap().contains("\"mars\""));
    assert!(send("1MARS", &format!("{MINTER}x"))["message"].as_str().unwrap().contains("neither"));
    home.error(2, &["tx", "wasm", "execute", "usdm", "{not json", "--from", "minter"]);
    home.error(2, &["tx", "treasury", "redeem", "1USDC", "--from", "minter"]);
    let allocate = home.error(2, &["tx", "treasury", "allocate", "2", "1USDM", "--from", "minter"]);
    assert_eq!(allocate["message"], "give the amount of the other asset; USDM is added to match it");
    for ask in [&["simulate-redeem", "1XMS"][..], &["required-for-mint", "1XMS", "USDC"]] {
        let refused = home.error(2, &[&["query", "treasury"][..], ask].concat());
        assert_eq!(refused["message"], "1XMS is XMS, expected USDM");
    }
    let ambiguous = send("1,500MARS", "trader")["message"].as_str().unwrap().to_string();
    assert!(ambiguous.contains("commas separate amounts"), "{ambiguous}");
    home.error(2, &["tx", "oracle", "feed", "BTC:60000", "--from", "minter"]);
    home.error(2, &["tx", "oracle", "feed", "BTC=a lot", "--from", "minter"]);
}

/// Plain transfers to contracts would be lost. The error suggests the right command.
#[test]
fn refuses_transfers_that_would_be_lost() {
    const STAKING: &str = "mars1qqqsyqcyq5rqwzqfpg9scrgwpugpzysn7tgryz";
    let home = Home::with_network();
    let file = home.folder.path().join("network.json");
    let network = std::fs::read_to_string(&file).unwrap().replace("mars1staking", STAKING);
    std::fs::write(&file, network).unwrap();
    let cases = [
        (&["token", "send", "staking", "100XMS"][..], "marsd tx staking stake"),
        (&["token", "send", STAKING, "100XMS", "--owner", "trader"], "marsd tx staking stake"),
        (&["token", "send", "treasury", "100XMS"], "marsd tx treasury fund-reserve"),
        (&["token", "send", "swap", "100USDM"], "marsd tx swap sell"),
        (&["token", "send", "oracle", "100USDM"], "--gift"),
        (&["bank", "send", "treasury", "100USDC"], "marsd tx treasury mint"),
        (&["bank", "send", "swap", "1MARS,100USDC"], "marsd tx swap provide"),
        (&["vesting", "assign", "team", "collector=1XMS"], "--gift"),
    ];
    for (command, suggestion) in cases {
        let arguments = [&["tx"][..], command, &["--from", "minter"]].concat();
        let refused = home.error(6, &arguments);
        assert_eq!(refused["kind"], "rejected", "{refused}");
        assert!(refused["hint"].as_str().unwrap().contains(suggestion), "{refused}");
        // With `--gift` it is sent, which fails here because there is no node.
        home.error(4, &[&arguments[..], &["--gift"]].concat());
    }
    // These are allowed: the collector distributes what it holds, a message says what the tokens are for, and
    // accounts and the DAO are credited.
    home.error(4, &["tx", "token", "send", "governance", "1XMS", "--from", "minter"]);
    home.error(4, &["tx", "token", "send", "collector", "1XMS", "--from", "minter"]);
    home.error(4, &["tx", "token", "send", "staking", "1XMS", "--msg", "{\"stake\":{}}", "--from", "minter"]);
    home.error(4, &["tx", "token", "send", "trader", "1XMS", "--from", "minter"]);
}

#[test]
fn votes_can_use_the_words_of_the_cosmos_sdk() {
    let home = Home::with_network();
    for choice in ["for", "against", "abstain", "yes", "no"] {
        home.error(4, &["tx", "gov", "vote", "1", choice, "--from", "minter"]);
    }
}

#[test]
fn votes_can_be_in_upper_case() {
    let home = Home::with_network();
    for choice in ["Yes", "NO", "Abstain"] {
        home.error(4, &["tx", "gov", "vote", "1", choice, "--from", "minter"]);
    }
}

#[test]
fn admin_or_no_admin_is_required() {
    let home = Home::with_network();
    let instantiate = ["tx", "wasm", "instantiate", "1", "{}", "--label", "x", "--from", "minter"];
    let message = home.error(2, &instantiate)["message"].to_string();
    assert!(message.contains("--admin") && message.contains("--no-admin"), "{message}");
    home.error(2, &[&instantiate[..], &["--admin", "minter", "--no-admin"]].concat());
    home.error(4, &[&instantiate[..], &["--no-admin"]].concat());
    let message = home.error(2, &["tx", "wasm", "set-contract-admin", "usdm", "--from", "minter"])["message"]
        .to_string();
    assert!(message.contains("--no-admin"), "{message}");
}

#[test]
fn refuses_excessive_slippage() {
    let home = Home::with_network();
    let sell = |more: &[&str]| {
        home.exits(2, &[&["tx", "swap", "sell", "1USDC", "XMS", "--from", "minter"][..], more].concat())
    };
    sell(&["--slippage", "50"]);
    sell(&["--slippage", "1", "--min-out", "1XMS"]);
    sell(&["--max-impact", "101"]);
    home.error(
        4,
        &[
            "tx",
            "swap",
            "sell",
            "1USDC",
            "XMS",
            "--from",
            "minter",
            "--slippage",
            "1%",
            "--max-impact",
            "100",
        ],
    );
}

#[test]
fn exit_code_is_correct_when_output_is_closed() {
    let home = Home::with_network();
    for (code, arguments) in [
        (2, &["nonsense"][..]),
        (2, &["nonsense", "--output", "json"]),
        (3, &["keys", "show", "stranger"]),
        (4, &["tx", "bank", "send", "trader", "1MARS", "--from", "minter", "--output", "json"]),
        (0, &["keys", "list"]),
    ] {
        let mut command = home.command(arguments);
        let (reader, pipe) = std::io::pipe().unwrap();
        drop(reader);
        command.stdout(pipe.try_clone().unwrap()).stderr(pipe);
        assert_eq!(command.status().unwrap().code(), Some(code), "{arguments:?}");
    }
}

#[test]
fn missing_files_and_keys_exit_with_3() {
    let home = Home::empty();
    let network = home.error(3, &["query", "treasury", "solvency"]);
    assert!(network["message"].as_str().unwrap().contains("network.json"));
    home.error(3, &["--network", "no-such-network", "status"]);
    home.error(3, &["--network", "./no-such.json", "status"]);
    let home = Home::with_network();
    let key = home.error(3, &["tx", "bank", "send", "trader", "1MARS", "--from", "stranger"]);
    assert!(key["hint"].as_str().unwrap().contains("keys list"));
    home.error(3, &["deploy", "no-such-file.toml"]);
    home.error(3, &["wasm", "check", "no-such-file.wasm"]);
}

#[test]
fn network_is_found_by_name_file_or_environment() {
    let home = Home::with_network();
    let folder = home.folder.path();
    std::fs::create_dir(folder.join("networks")).unwrap();
    std::fs::rename(folder.join("network.json"), folder.join("networks/other.json")).unwrap();
    let contracts = ["query", "contracts"];
    home.exits(3, &contracts);
    home.exits(0, &[&contracts[..], &["--network", "other"]].concat());
    home.run(&contracts).env("MARSD_NETWORK", "other").assert().success();
    let file = folder.join("networks/other.json").display().to_string();
    let found = home.result(&[&contracts[..], &["--network", &file]].concat());
    assert_eq!(found["treasury"]["address"], "mars1treasury");
}

#[test]
fn explains_codes() {
    let home = Home::empty();
    let explain = |space, code| home.result(&["explain", space, code])["explanation"].clone();
    assert!(explain("sdk", "32").as_str().unwrap().contains("sequence"));
    assert!(explain("wasm", "5").as_str().unwrap().contains("rejected the call"));
    assert!(explain("mars", "supply_cap").as_str().unwrap().contains("XMS"));
    for (space, code) in [("mars", "no_such_code"), ("sdk", "999"), ("sdk", "five"), ("gov", "2")] {
        assert_eq!(home.error(5, &["explain", space, code])["kind"], "not_found");
    }
    home.exits(2, &["explain", "sdk"]);
    let budget = home.result(&["explain", "exit_budget"]);
    assert!(budget["explanation"].as_str().unwrap().contains("Exit with a smaller amount"));
    let all = home.result(&["explain"]);
    assert!(all.as_array().unwrap().len() > 100);
}

//! `marsd start` as a process.

use std::fs::{self, File};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use serde_json::{Value, json};

use crate::bench::{DEAD_NODE, HANG, Home, MINTER, TRADER, WORDS, text};

pub const FREE_PORTS: [&str; 6] = ["--rpc-port", "0", "--rest-port", "0", "--grpc-port", "0"];

/// A running chain on free ports.
pub struct Running {
    process: Child,
    pub output: Value,
    pub rpc: String,
    network_file: PathBuf,
}

impl Running {
    fn in_home(home: &Home) -> Self {
        Self::with(home, &[])
    }

    /// Starts a chain that logs to the file `log` in its home.
    pub fn with(home: &Home, arguments: &[&str]) -> Self {
        Self::begin(home, Command::new(env!("CARGO_BIN_EXE_marsd")), arguments)
    }

    /// Starts a chain whose files are limited to this many blocks of 512 bytes, to simulate a full disk.
    fn on_small_disk(home: &Home, blocks: u32) -> Self {
        // If the signal is ignored, writes fail with an error.
        Self::after(home, &format!("trap '' XFSZ; ulimit -f {blocks}"))
    }

    /// Starts a chain in a shell that has run `commands`.
    fn after(home: &Home, commands: &str) -> Self {
        let mut shell = Command::new("sh");
        shell.args(["-c", &format!("{commands}; exec \"$0\" \"$@\"")]);
        shell.arg(env!("CARGO_BIN_EXE_marsd"));
        Self::begin(home, shell, &[])
    }

    fn begin(home: &Home, mut command: Command, arguments: &[&str]) -> Self {
        command.arg("start");
        Self::run(home, command, arguments)
    }

    /// Runs `marsd start` or `marsd up` until it announces the chain.
    pub fn run(home: &Home, mut command: Command, arguments: &[&str]) -> Self {
        let mut process = command
            .args(["--output", "json"])
            .args(FREE_PORTS)
            .args(arguments)
            .env("MARSD_HOME", home.folder.path())
            .env_remove("RUST_LOG")
            .stdout(Stdio::piped())
            .stderr(File::create(home.folder.path().join("log")).unwrap())
            .spawn()
            .unwrap();
        let mut line = String::new();
        BufReader::new(process.stdout.as_mut().unwrap()).read_line(&mut line).unwrap();
        let output: Value = serde_json::from_str(&line).unwrap();
        if !arguments.contains(&"--genesis") {
            assert_eq!(output["chain_id"], "mars-local-1");
        }
        let rpc = output["rpc"].as_str().unwrap().to_string();
        Self { process, output, rpc, network_file: home.folder.path().join("network.json") }
    }

    /// Sends 5 MARS to the trader and returns the transaction's hash.
    fn pay(&self, home: &Home) -> String {
        let send = ["tx", "bank", "send", "trader", "5MARS", "--from", "minter", "--node", &self.rpc];
        home.result(&send)["txhash"].as_str().unwrap().to_string()
    }

    fn url(&self, server: &str, path: &str) -> String {
        format!("{}{path}", self.output[server].as_str().unwrap())
    }

    /// The first number after `name` in a file of `/proc` about the process.
    fn measure(&self, file: &str, name: &str) -> u64 {
        let text = fs::read_to_string(format!("/proc/{}/{file}", self.process.id())).unwrap();
        text.split_once(name).unwrap().1.split_whitespace().next().unwrap().parse().unwrap()
    }

    /// The chain's metrics, with the headers of the response.
    pub fn metrics(&self) -> String {
        http("GET", &self.url("metrics", ""), "")
    }

    /// The inodes of the sockets that the process has open.
    fn sockets(&self) -> Vec<String> {
        let descriptors = fs::read_dir(format!("/proc/{}/fd", self.process.id())).unwrap();
        let links = descriptors.filter_map(|entry| fs::read_link(entry.ok()?.path()).ok());
        links
            .filter_map(|link| Some(link.to_str()?.strip_prefix("socket:[")?.strip_suffix(']')?.into()))
            .collect()
    }

    /// Stops the chain with SIGTERM and waits for its end.
    pub fn stop(mut self) {
        let pid = self.process.id().to_string();
        assert!(Command::new("kill").args(["-TERM", &pid]).status().unwrap().success());
        assert!(self.process.wait().unwrap().success());
        let mut rest = String::new();
        self.process.stdout.as_mut().unwrap().read_to_string(&mut rest).unwrap();
        assert_eq!(rest, "");
    }
}

impl Drop for Running {
    /// Failing tests must not leave processes behind.
    fn drop(&mut self) {
        self.process.kill().ok();
        // Any process may get the port now, and a restart would take it for this chain and keep the file as it is.
        if let Ok(text) = fs::read_to_string(&self.network_file) {
            let text = text.replace(&json!(self.rpc).to_string(), &json!(DEAD_NODE).to_string());
            fs::write(&self.network_file, text).ok();
        }
    }
}

#[test]
fn chain_continues_after_a_restart() {
    let home = Home::with_network();
    let chain = Running::in_home(&home);
    let node = ["--node", &chain.rpc];
    let sent =
        home.result(&[&["tx", "bank", "send", "trader", "5MARS", "--from", "minter"], &node[..]].concat());
    assert_eq!(sent["code"], 0, "{sent}");
    let balance = |node: &[&str]| {
        home.result(&[&["query", "bank", "balance", TRADER, "umars"], node].concat())["balance"]["amount"]
            .clone()
    };
    assert_eq!(balance(&node), "1000005000000");
    let height = sent["height"].clone();
    chain.stop();

    let chain = Running::in_home(&home);
    let node = ["--node", &chain.rpc];
    assert_eq!(balance(&node), "1000005000000");
    let found = home.result(&[&["query", "tx", sent["txhash"].as_str().unwrap()], &node[..]].concat());
    assert_eq!(found["height"], height);
    chain.stop();
}

/// The commands that `marsd start` prints work without a network file or own keys.
#[test]
fn new_chain_creates_keys_and_a_network_file() {
    let home = Home::empty();
    let chain = Running::in_home(&home);
    assert_eq!(chain.output["network"], home.folder.path().join("network.json").to_str().unwrap());
    let sent =
        home.result(&["tx", "bank", "send", "trader", "5MARS", "--from", "minter", "--note", "for the well"]);
    assert_eq!(sent["code"], 0, "{sent}");
    assert_eq!(
        home.result(&["query", "bank", "balance", "trader", "MARS"])["balance"]["amount"],
        "1000005000000"
    );
    let account = text(&home.exits(0, &["query", "account", "trader"]).get_output().stdout);
    assert!(account.contains("1,000,005 MARS"), "{account}");
    // The note is shown with the transaction.
    let hash = sent["txhash"].as_str().unwrap();
    assert_eq!(home.result(&["query", "tx", hash])["memo"], "for the well");
    assert!(text(&home.exits(0, &["query", "tx", hash]).get_output().stdout).contains("for the well"));
    chain.stop();
}

#[test]
fn full_disk_stops_the_chain_without_losing_acknowledged_blocks() {
    let home = Home::with_network();
    let mut chain = Running::on_small_disk(&home, 16_384);
    let mut acknowledged = 0;
    let refusal = loop {
        let mine = ["dev", "mine", "500", "--output", "json", "--node", &chain.rpc];
        let output = home.run(&mine).output().unwrap();
        if !output.status.success() {
            break text(&output.stderr);
        }
        acknowledged = serde_json::from_slice::<Value>(&output.stdout).unwrap()["height"].as_u64().unwrap();
    };
    assert!(refusal.contains("storage"), "{refusal}");
    assert_eq!(chain.process.wait().unwrap().code(), Some(3));
    let log = fs::read_to_string(home.folder.path().join("log")).unwrap();
    assert!(log.contains("its storage failed"), "{log}");
    let (_, output) = log.split_once("All acknowledged blocks, up to block ").unwrap();
    let kept = output.split(',').next().unwrap();
    assert!(kept.parse::<u64>().unwrap() >= acknowledged, "{kept} and {acknowledged}");

    let chain = Running::in_home(&home);
    let status = home.result(&["status", "--node", &chain.rpc]);
    assert_eq!(status["height"].to_string(), kept, "{status}");
    chain.stop();
}

#[test]
fn genesis_has_the_published_accounts() {
    let genesis: Value =
        serde_json::from_str(include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/assets/genesis.json")))
            .unwrap();
    let published = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/assets/accounts"));
    let published: Vec<&str> = published
        .lines()
        .filter(|line| line.starts_with(|c: char| c.is_ascii_digit()))
        .map(|line| line.split_whitespace().last().unwrap())
        .collect();
    let accounts: Vec<&str> = genesis["accounts"]
        .as_array()
        .unwrap()
        .iter()
        .map(|account| account["address"].as_str().unwrap())
        .collect();
    assert_eq!(accounts, published);
    assert_eq!(&accounts[..2], [MINTER, TRADER]);
}

#[test]
fn only_new_chains_have_usdm_and_xms_coins() {
    let home = Home::with_network();
    let released = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stored/0.1.0/genesis.json");
    Running::with(&home, &["--genesis", released]).stop();
    for (arguments, has_coins) in [(&[][..], false), (&["--reset"], true)] {
        let chain = Running::with(&home, arguments);
        for (path, text) in [
            ("/cosmos/bank/v1beta1/supply", r#""uusdm","amount":"1000000000000000000""#),
            ("/cosmos/bank/v1beta1/supply", r#""uxms","amount":"1000000000000000""#),
            ("/cosmos/base/node/v1beta1/config", "0.020000000000000000uusdm"),
        ] {
            let answer = http("GET", &chain.url("rest", path), "");
            assert_eq!(answer.contains(text), has_coins, "{answer}");
        }
        chain.stop();
    }
}

#[test]
fn connections_cannot_use_up_the_limit_of_open_files() {
    let home = Home::with_network();
    let chain = Running::after(&home, "ulimit -Sn 64; ulimit -Hn 200");
    let mut idle = Vec::new();
    for server in ["rest", "grpc", "faucet"] {
        let url = chain.url(server, "");
        idle.extend((0..100).map(|_| TcpStream::connect(url.trim_start_matches("http://")).unwrap()));
    }
    let code = home.folder.path().join("code.wasm");
    let module = r#"(module (memory (export "memory") 1)
        (func (export "interface_version_8"))
        (func (export "allocate") (param i32) (result i32) unreachable)
        (func (export "deallocate") (param i32))
        (func (export "instantiate") (param i32 i32 i32) (result i32) unreachable))"#;
    fs::write(&code, wat::parse_str(module).unwrap()).unwrap();
    home.exits(0, &["tx", "wasm", "store", code.to_str().unwrap(), "--from", "minter", "--node", &chain.rpc]);
    assert_eq!(chain.measure("limits", "Max open files"), 200);
    drop(idle);
    chain.stop();
    let log = fs::read_to_string(home.folder.path().join("log")).unwrap();
    assert!(log.contains("accepting fewer connections"), "{log}");
}

#[test]
fn a_wrong_type_is_refused_without_building_it_in_memory() {
    let home = Home::with_network();
    let chain = Running::with(&home, &["--memory"]);
    let (rpc, rest) = (chain.url("rpc", "/"), chain.url("rest", "/cosmos/tx/v1beta1/txs"));
    http("POST", &rest, "{}");
    let before = chain.measure("status", "VmHWM:");
    // As a tree of values, these 2 MB would take 170 MB.
    let list = format!("[{}]", vec![r#"{"a":0}"#; 250_000].join(","));
    for (url, body, error) in [
        (&rpc, r#"{"id":1,"method":"broadcast_tx_sync","params":{"tx":LIST}}"#, "unmarshal object"),
        (&rpc, r#"{"id":1,"method":"tx_search","params":{"query":LIST}}"#, "unmarshal array"),
        (&rpc, r#"{"id":1,"method":"broadcast_evidence","params":[{"type":LIST}]}"#, "cannot be empty"),
        (&rpc, r#"{"id":1,"method":"block","params":[LIST,1]}"#, "expected 1 parameters"),
        (&rpc, r#"{"id":1,"method":"dev_mine","params":[LIST]}"#, "invalid type: sequence"),
        (&rpc, r#"{"id":1,"method":LIST}"#, "unmarshal array"),
        (&rpc, r#"{"id":LIST}"#, "is of unknown type"),
        (&rpc, "[LIST]", "unmarshal array"),
        (&rest, r#"{"tx_bytes":LIST}"#, "unmarshal object"),
    ] {
        let answer = http("POST", url, &body.replace("LIST", &list));
        assert!(answer.contains(error), "{body}: {answer}");
        let grown = chain.measure("status", "VmHWM:").saturating_sub(before);
        assert!(grown < 130_000, "{body}: {grown} kB");
    }
    chain.stop();
}

#[test]
fn error_names_the_port_in_use() {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = taken.local_addr().unwrap().port().to_string();
    let assert = Home::empty().exits(3, &["start", "--rpc-port", &port]);
    let output = text(&assert.get_output().stderr);
    assert!(output.contains(&format!("127.0.0.1:{port}")), "{output}");
}

#[test]
fn refuses_invalid_settings() {
    for (wrong, words) in [
        (&["--block-time", "0s"][..], "the minimum is 1ms"),
        (&["--step", "0ms"], "the minimum is 1ms"),
        (&["--step", "100000000000d"], "the maximum is 36525d"),
        (&["--chain-id", "my-7"], "--chain-id \"my-7\" differs from \"mars-local-1\""),
        (&["--allow-origin", "app.example"], "\"app.example\" is not an origin"),
        (&["--public", "--faucet-port", "1"], "cannot be used with"),
        (&["--public", "--faucet-cooldown", "1s"], "cannot be used with"),
    ] {
        let home = Home::empty();
        let ports = ["start", "--memory", "--rpc-port", "0", "--rest-port", "0", "--grpc-port", "0"];
        let mut command = home.run(&[&ports[..], wrong].concat());
        let output = command.timeout(HANG).assert().code(2);
        let output = text(&output.get_output().stderr);
        assert!(output.contains(words), "{wrong:?}: {output}");
    }
}

#[test]
fn chain_in_memory_writes_only_test_keys() {
    let home = Home::with_network();
    let before = files(home.folder.path());
    let chain = Running::with(&home, &["--memory"]);
    chain.pay(&home);
    chain.stop();
    let after = files(home.folder.path());
    let new = after.iter().filter(|file| !before.contains(file) && !file.starts_with("keyring-test/"));
    let new: Vec<&String> = new.collect();
    // The log, and the lock file of the sender.
    assert_eq!(new, [&format!("locks/mars-local-1-{MINTER}"), &"log".to_string()]);
    assert!(!home.folder.path().join("embedded").exists());
}

#[test]
fn refuses_invalid_ports_and_genesis_files() {
    let home = Home::empty();
    home.exits(2, &["start", "--port-offset", "60000"]);
    let broken = home.folder.path().join("genesis.json");
    std::fs::write(&broken, "{\"chain_id\": 1}").unwrap();
    let assert = home.exits(3, &["start", "--genesis", broken.to_str().unwrap()]);
    assert!(text(&assert.get_output().stderr).contains("genesis.json"));
}

/// Sends an HTTP request and returns the response with its headers.
pub fn http(method: &str, url: &str, body: &str) -> String {
    let (host, path) = url.strip_prefix("http://").unwrap().split_once('/').unwrap();
    let mut stream = TcpStream::connect(host).unwrap();
    let length = body.len();
    write!(
        stream,
        "{method} /{path} HTTP/1.1\r\nHost: {host}\r\nContent-Type: application/json\r\n\
         Content-Length: {length}\r\nConnection: close\r\n\r\n{body}"
    )
    .unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).unwrap();
    answer
}

#[test]
fn ready_file_exists_while_the_chain_is_ready() {
    let home = Home::with_network();
    let ready = home.folder.path().join("ready.json");
    fs::write(&ready, "of a run that was killed").unwrap();
    let chain = Running::with(&home, &["--memory", "--ready-file", ready.to_str().unwrap()]);
    // The file is written after the announcement.
    let file = loop {
        match fs::read_to_string(&ready) {
            Ok(file) => break file,
            Err(_) => std::thread::yield_now(),
        }
    };
    let output = &chain.output;
    assert_eq!(serde_json::from_str::<Value>(&file).unwrap(), *output);
    assert_eq!(output["pid"], chain.process.id());
    assert_eq!(output["home"], Value::Null);
    assert_eq!(output["mnemonic"], WORDS);
    assert_eq!(output["accounts"].as_array().unwrap().len(), 11);
    assert_eq!(output["accounts"][0], json!({ "index": 0, "name": "minter", "address": MINTER }));
    assert_eq!(output["websocket"], format!("ws://{}/websocket", chain.rpc.trim_start_matches("http://")));
    for (server, path) in
        [("rpc", "/health"), ("rest", "/cosmos/bank/v1beta1/params"), ("faucet", "/healthz")]
    {
        let answer = http("GET", &format!("{}{path}", output[server].as_str().unwrap()), "");
        assert!(answer.starts_with("HTTP/1.1 200 OK"), "{server}: {answer}");
    }
    // A second chain that fails because of the port must not touch the file.
    let port = chain.rpc.rsplit(':').next().unwrap();
    home.exits(3, &["start", "--memory", "--rpc-port", port, "--ready-file", ready.to_str().unwrap()]);
    assert_eq!(fs::read_to_string(&ready).unwrap(), file);
    chain.pay(&home);
    let metrics = chain.metrics();
    assert!(metrics.contains("\ncometbft_consensus_height 2\n"), "{metrics}");
    assert!(metrics.contains("\nchain_store_bytes 0\n"), "{metrics}");
    chain.stop();
    assert!(!ready.exists());
}

#[test]
fn faucet_uses_its_settings() {
    let home = Home::with_network();
    let chain = Running::with(&home, &["--memory", "--faucet-credit", "7umars", "--faucet-cooldown", "1h"]);
    let credit = format!("{}/credit", chain.output["faucet"].as_str().unwrap());
    let ask = |denom: &str| http("POST", &credit, &json!({ "address": TRADER, "denom": denom }).to_string());
    let refused = ask("uusdc");
    assert!(refused.starts_with("HTTP/1.1 422 "), "{refused}");
    assert!(refused.ends_with("Token is not available. Available tokens are: umars"), "{refused}");
    assert!(ask("umars").ends_with("\r\n\r\nok"));
    let query = ["query", "bank", "balance", TRADER, "umars", "--node", &chain.rpc];
    assert_eq!(home.result(&query)["balance"]["amount"], "1000000000007");
    assert!(ask("umars").contains("Please wait 3600 seconds"));
    chain.stop();
}

#[test]
fn public_chain_has_no_faucet() {
    for flag in ["--public", "--no-faucet"] {
        let home = Home::empty();
        let chain = Running::with(&home, &["--memory", flag]);
        assert_eq!(chain.output["faucet"], Value::Null, "{flag}");
        chain.stop();
    }
    for wrong in ["5", "0umars", "", "1umars,2umars"] {
        Home::empty().exits(2, &["start", "--faucet-credit", wrong]);
    }
}

#[test]
fn transactions_and_their_blocks_are_logged() {
    let home = Home::with_network();
    let chain = Running::with(&home, &["--memory", "--log-format", "json"]);
    let hash = chain.pay(&home);
    chain.stop();
    let log = fs::read_to_string(home.folder.path().join("log")).unwrap();
    let lines: Vec<Value> = log.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let output: Vec<[&Value; 2]> = lines.iter().map(|line| [&line["level"], &line["message"]]).collect();
    assert_eq!(output, [["INFO", "transaction"], ["INFO", "block"]]);
    assert_eq!((&lines[0]["hash"], &lines[0]["messages"]), (&json!(hash), &json!("MsgSend")));
    assert_eq!((&lines[1]["height"], &lines[1]["txs"]), (&json!(2), &json!(1)));

    for quiet in [["--quiet", "--memory"], ["--memory", "--log-level=warn"]] {
        let chain = Running::with(&home, &quiet);
        chain.pay(&home);
        chain.stop();
        assert_eq!(fs::read_to_string(home.folder.path().join("log")).unwrap(), "", "{quiet:?}");
    }
    Home::empty().exits(2, &["start", "--log-level", "mars_node=loud"]);
}

#[test]
fn quiet_prints_only_the_main_value() {
    let home = Home::with_network();
    let chain = Running::with(&home, &["--memory"]);
    let send = ["tx", "bank", "send", "trader", "5MARS", "--from", "minter", "--quiet", "--node", &chain.rpc];
    let assert = home.exits(0, &send);
    let (output, stderr) = (text(&assert.get_output().stdout), text(&assert.get_output().stderr));
    assert_eq!(stderr, "");
    let hash = output.trim_end();
    assert!(hash.len() == 64 && hash.bytes().all(|byte| byte.is_ascii_hexdigit()), "{output:?}");
    assert_eq!(home.result(&["query", "tx", hash, "--node", &chain.rpc])["txhash"], hash);
    let shown = home.exits(0, &["keys", "show", "minter", "-q"]);
    assert_eq!(text(&shown.get_output().stdout), format!("{MINTER}\n"));
    chain.stop();
}

#[test]
fn deployments_and_keepers_refuse_published_keys_on_a_public_chain() {
    let home = Home::with_network();
    let file = |name: &str| home.folder.path().join(name);
    let public = |text: &str| text.replace("mars-local-1", "public-1");
    let network = public(&fs::read_to_string(file("network.json")).unwrap());
    fs::write(file("network.json"), network.replace(r#""test""#, r#""file""#)).unwrap();
    let keeper = "[chain]\nkey = 'deployer'\nmax_gas_price = '0.1umars'\nmax_daily_spend = '50MARS'";
    fs::write(file("keeper.toml"), keeper).unwrap();
    fs::write(
        file("genesis.json"),
        public(include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/assets/genesis.json"))),
    )
    .unwrap();
    let operator = Home::empty();
    let chain = Running::with(&operator, &["--memory", "--genesis", file("genesis.json").to_str().unwrap()]);

    let deployment = concat!(env!("CARGO_MANIFEST_DIR"), "/../../deploy/local.toml");
    for command in [["deploy", deployment], ["keeper", "check"]] {
        let error =
            home.error(3, &[&command[..], &["--keyring-backend", "test", "--node", &chain.rpc]].concat());
        let message = error["message"].as_str().unwrap();
        assert!(message.contains("the key deployer is a published test account"), "{message}");
    }
    chain.stop();
}

#[test]
fn doctor_accepts_an_idle_chain() {
    let home = Home::with_network();
    let chain = Running::with(&home, &["--memory"]);
    // The protocol is not deployed, which doctor reports as problems.
    let assert = home.exits(10, &["doctor", "--output", "json", "--node", &chain.rpc]);
    let found: Value = serde_json::from_slice(&assert.get_output().stdout).unwrap();
    let check = |name: &str| {
        let checks = found["checks"].as_array().unwrap();
        checks.iter().find(|check| check["check"] == name).unwrap().clone()
    };
    let (blocks, clock) = (check("new blocks"), check("clock"));
    assert_eq!(blocks["ok"], true, "{blocks}");
    assert_eq!(blocks["found"], "none expected: the chain only produces blocks for transactions");
    assert_eq!(clock["ok"], true, "{clock}");
    chain.stop();

    let chain = Running::with(&home, &["--memory", "--block-time", "300ms"]);
    let assert = home.exits(10, &["doctor", "--node", &chain.rpc]);
    let table = text(&assert.get_output().stdout);
    let blocks = table.lines().find(|line| line.contains("new blocks")).unwrap();
    assert!(blocks.contains("height ") && blocks.contains(" ms"), "{blocks}");
    chain.stop();
}

/// Number of times that the last test restarts the chain.
const ROUNDS: &str = "MARSD_START_ROUNDS";

/// All files in `folder`, except the cache of compiled code, whose files come and go.
fn files(folder: &std::path::Path) -> Vec<String> {
    let mut names = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(next) = folders.pop() {
        for entry in fs::read_dir(next).unwrap() {
            let path = entry.unwrap().path();
            match path.is_dir() {
                true if !path.ends_with("code/cache") => folders.push(path),
                true => {}
                false => names.push(path.strip_prefix(folder).unwrap().display().to_string()),
            }
        }
    }
    names.sort();
    names
}

#[test]
fn repeated_restarts_leave_no_files_behind() {
    let rounds: u64 = std::env::var(ROUNDS).map_or(5, |rounds| rounds.parse().unwrap());
    let home = Home::with_network();
    let mut left: Option<Vec<String>> = None;
    for round in 0..rounds {
        let chain = Running::in_home(&home);
        let node = ["--node", &chain.rpc];
        let balance = ["query", "bank", "balance", TRADER, "umars"];
        let balance = home.result(&[&balance[..], &node[..]].concat());
        assert_eq!(balance["balance"]["amount"], (1_000_000_000_000 + round).to_string());
        let send = ["tx", "bank", "send", "trader", "1umars", "--from", "minter"];
        let sent = home.result(&[&send[..], &node[..]].concat());
        // Block 1 exists from the start, then there is one block per transaction.
        assert_eq!(
            (&sent["code"], &sent["height"]),
            (&Value::from(0), &Value::from((round + 2).to_string()))
        );
        let sockets = chain.sockets();
        assert!(sockets.len() >= 3, "{sockets:?}");
        chain.stop();
        // The sockets and the lock are released, and no other files are left. Any process may have the ports by now.
        for line in fs::read_to_string("/proc/net/tcp").unwrap().lines() {
            let inode = line.split_whitespace().nth(9).unwrap();
            assert!(!sockets.iter().any(|socket| socket == inode), "{line}");
        }
        let files = files(home.folder.path());
        assert_eq!(left.get_or_insert_with(|| files.clone()), &files, "round {round}");
    }
}

#[test]
fn several_chains_start_at_once() {
    let homes: Vec<Home> = (0..4).map(|_| Home::with_network()).collect();
    let chains: Vec<Running> = homes.iter().map(Running::in_home).collect();
    let addresses: std::collections::BTreeSet<&str> = chains.iter().map(|chain| chain.rpc.as_str()).collect();
    assert_eq!(addresses.len(), chains.len());
    chains.into_iter().for_each(Running::stop);
}

//! `marsd dev` with a node in its own process.

use cosmwasm_std::{BankMsg, coins};
use mars_client::chain::Chain;
use mars_client::proposal::{Simulated, dry_run};
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use crate::bench::{Home, MINTER, TRADER, text};
use crate::start::Running;

struct Harness {
    home: Home,
    chain: Running,
}

impl Harness {
    fn start(arguments: &[&str]) -> Self {
        let home = Home::with_network();
        let chain = Running::with(&home, arguments);
        Self { home, chain }
    }

    fn with_node<'a>(&'a self, arguments: &[&'a str]) -> Vec<&'a str> {
        [arguments, &["--node", &self.chain.rpc]].concat()
    }

    fn result(&self, arguments: &[&str]) -> Value {
        self.home.result(&self.with_node(arguments))
    }

    fn text(&self, arguments: &[&str]) -> String {
        let assert = self.home.exits(0, &self.with_node(arguments));
        text(&assert.get_output().stdout).trim_end().to_string()
    }

    fn error(&self, code: i32, arguments: &[&str]) -> String {
        let error = self.home.error(code, &self.with_node(arguments));
        error["message"].as_str().unwrap().to_string()
    }

    fn balance(&self, who: &str) -> String {
        let answer = self.result(&["query", "bank", "balance", who, "umars"]);
        answer["balance"]["amount"].as_str().unwrap().to_string()
    }
}

#[test]
fn dev_commands_control_the_chain() {
    let harness = Harness::start(&["--memory"]);
    assert_eq!(harness.result(&["dev", "mine", "2"]), json!({ "height": 3 }));
    assert_eq!(harness.text(&["dev", "mine", "--step", "5s"]), "the latest block is 4");
    let time = harness.text(&["dev", "time", "next", "2100-01-01T00:00:00Z"]);
    assert_eq!(time, "the next block's time is 2100-01-01T00:00:00Z");
    for same in ["4102444800", "4102444800000000000", "2100-01-01 00:00 UTC"] {
        assert_eq!(harness.text(&["dev", "time", "next", same]), time, "{same}");
    }
    harness.text(&["dev", "time", "next", "2100-01-01 00:00:00.5 UTC"]);
    let later = harness.text(&["dev", "time", "next", "in 2h"]);
    assert_eq!(later, "the next block's time is 2100-01-01T02:00:00.5Z");
    harness.text(&["dev", "time", "set", "2100-01-02T00:00:00Z"]);
    harness.text(&["dev", "mine"]);
    harness.text(&["dev", "time", "increase", "1d"]);
    assert!(harness.text(&["dev", "info"]).contains("2100-01-03T00:00"));
    let id = harness.text(&["dev", "snapshot"]);
    harness.text(&["dev", "set-balance", "trader", "1.5MARS,7ufoo"]);
    assert_eq!(harness.balance(TRADER), "1500000");
    assert_eq!(harness.result(&["query", "bank", "balance", TRADER, "ufoo"])["balance"]["amount"], "7");
    harness.text(&["dev", "set-balance", "trader", "7umars"]);
    assert_eq!(harness.balance(TRADER), "7");
    assert!(harness.error(2, &["dev", "set-balance", "trader", "1USDM"]).contains("a cw20 token"));
    let too_large = "115792089237316195423570985008687907853269984665640564039457584007913129639935umars";
    let error = harness.error(2, &["dev", "set-balance", "trader", too_large]);
    assert!(error.contains(too_large) && error.contains("exceeds 2^256 - 1"), "{error}");
    // A fee of two coins needs more gas, which the estimate includes.
    harness.result(&["tx", "bank", "send", "trader", "7umars", "--from", "minter", "--fees", "1USDC,1MARS"]);
    harness.text(&["dev", "set-balance", "trader", "7umars"]);
    // Upper case addresses are valid, but contracts get them in lower case. Pasted ones can have spaces around them.
    let capitals = format!(" {} ", TRADER.to_uppercase());
    let send = ["tx", "token", "send", &capitals, "1USDM", "--from", "minter", "--gas", "1", "--dry-run"];
    assert_eq!(harness.result(&send)["messages"][0]["msg"]["transfer"]["recipient"], TRADER);
    // Balances can be queried by symbol, alias and denom, but not for cw20 tokens.
    for (denom, found) in [("MARS", "7"), ("mars", "7"), ("umars", "7"), ("unlisted", "0")] {
        let answer = harness.result(&["query", "bank", "balance", "trader", denom]);
        assert_eq!(answer["balance"]["amount"], found, "{denom}");
    }
    assert!(harness.error(2, &["query", "bank", "balance", "trader", "USDM"]).contains("a cw20 token"));
    assert!(harness.error(2, &["query", "bank", "balance", "trader", "Mars"]).contains("did you mean mars"));

    let sent = harness.result(&["tx", "bank", "send", "trader", "5MARS", "--from", "minter"]);
    let hash = sent["txhash"].as_str().unwrap();
    assert_eq!(harness.result(&["query", "tx", &hash.to_lowercase()])["txhash"], hash);
    let trace = harness.result(&["dev", "trace", hash]);
    assert_eq!(trace["gas_used"].to_string(), sent["gas_used"].as_str().unwrap());
    let tree = harness.text(&["dev", "trace", hash]);
    assert!(tree.contains("  MsgSend {") && tree.contains("    event transfer "), "{tree}");
    assert_eq!(harness.result(&["dev", "debug", hash]), json!({ "lines": [] }));

    let file = harness.home.folder.path().join("chain.dump");
    let file = file.to_str().unwrap();
    harness.text(&["dev", "dump", file]);
    harness.text(&["dev", "revert", &id]);
    assert_eq!(harness.balance(TRADER), "1000000000000");
    harness.text(&["dev", "load", file]);
    assert_eq!(harness.balance(TRADER), "5000007");

    harness.text(&["dev", "automine", "off"]);
    harness.text(&["dev", "set-sequence", "trader", "9"]);
    assert_eq!(harness.result(&["query", "auth", "account", "trader"])["account"]["sequence"], "9");
    assert_eq!(harness.result(&["dev", "mempool"]), json!({ "txs": [] }));
    harness.text(&["dev", "impersonate", "trader"]);
    harness.text(&["dev", "impersonate", "--everyone"]);
    let info = harness.result(&["dev", "info"]);
    assert_eq!((&info["impersonated"], &info["everyone_impersonated"]), (&json!([TRADER]), &json!(true)));
    harness.text(&["dev", "impersonate", "--everyone", "--stop"]);
    let params = harness.result(&["dev", "set-params", "{\"max_block_gas\": 7000000}"]);
    assert_eq!(
        (params.clone(), &params["max_block_gas"]),
        (harness.result(&["dev", "params"]), &json!(7_000_000))
    );
    harness.text(&["dev", "interval", "10m"]);
    harness.text(&["dev", "reset"]);
    assert_eq!(harness.result(&["dev", "info"])["height"], 1);

    let height = |height: &'static str| harness.error(5, &["query", "block", height]);
    assert_eq!(height("0"), "height must be greater than 0, but got 0");
    assert_eq!(height("9"), "height 9 must be less than or equal to the current blockchain height 1");

    let zeros = "0".repeat(64);
    assert_eq!(harness.error(5, &["dev", "revert", "9"]), "there is no snapshot 9");
    assert!(harness.error(5, &["dev", "trace", &zeros]).contains("no stored block contains"));
    assert!(harness.error(5, &["dev", "drop", &zeros]).contains("the mempool has no transaction"));
    assert!(harness.error(5, &["dev", "sudo", MINTER, "{}"]).contains("there is no contract at"));
    assert!(harness.error(5, &["dev", "set-code", MINTER, "1"]).contains("there is no contract at"));
    assert!(
        harness.error(5, &["dev", "set-state", MINTER, "00", "AA=="]).contains("there is no contract at")
    );
    assert!(harness.error(2, &["dev", "sudo", MINTER, "{"]).contains("the message is not valid JSON"));
    assert!(harness.error(2, &["dev", "mine", "0"]).contains("is not between 1 and 100000"));
    assert!(harness.error(2, &["dev", "time", "next", "4102444800000"]).contains("use seconds: 4102444800"));
    assert!(harness.error(2, &["dev", "time", "set", "yesterday"]).contains("is not a valid time"));
    assert!(harness.error(2, &["dev", "time", "set", "2100-01-01 10:00"]).contains("has no time zone"));
    assert!(harness.error(2, &["dev", "time", "increase", "1500ms"]).contains("a whole number of seconds"));
    assert_eq!(harness.error(2, &["dev", "drop", "00"]), "hash: expected 32 bytes, got 1");
    assert!(
        harness.error(2, &["dev", "time", "offset", "9300000000000"]).contains("the offset in milliseconds")
    );
    let network = harness.home.folder.path().join("network.json");
    assert!(harness.error(2, &["dev", "load", network.to_str().unwrap()]).contains("not a dump of a chain"));
    harness.error(2, &["dev", "impersonate"]);
    harness.text(&["dev", "lock"]);
    assert!(harness.error(3, &["dev", "mine"]).contains("they were locked"));
    harness.chain.stop();
}

#[test]
fn impersonated_accounts_can_send_transactions() {
    /// An account without a key.
    const STRANGER: &str = "mars1pyysjzgfpyysjzgfpyysjzgfpyysjzgfqxdkmz";
    let harness = Harness::start(&["--memory"]);
    fn send<'a>(more: &[&'a str]) -> Vec<&'a str> {
        [&["tx", "bank", "send", "trader", "1MARS", "--from", STRANGER, "--impersonate"], more].concat()
    }
    assert!(harness.error(5, &send(&[])).contains("there is no account at"));
    harness.result(&["tx", "bank", "send", STRANGER, "3MARS", "--from", "minter"]);
    assert_eq!(harness.result(&send(&["--dry-run"]))["dry_run"], true);

    let sent = harness.result(&send(&["--fees", "5000umars", "--gas", "100000"]));
    assert_eq!(sent["code"], 0, "{sent}");
    assert_eq!(harness.balance(STRANGER), "1995000");
    assert_eq!(harness.balance(TRADER), "1000001000000");
    // Impersonation is restored afterwards, even if the transaction fails.
    let error = harness.error(6, &send(&["--fees", "9000000umars", "--gas", "100000"]));
    assert!(error.contains("insufficient funds"), "{error}");
    assert_eq!(harness.result(&["dev", "info"])["impersonated"], json!([]));
    harness.text(&["dev", "impersonate", STRANGER]);
    harness.result(&send(&["--fees", "5000umars", "--gas", "100000"]));
    assert_eq!(harness.result(&["dev", "info"])["impersonated"], json!([STRANGER]));

    // A proposal is simulated in the name of the MarsDAO, which may have been impersonated before.
    let node = Chain::new(&harness.chain.rpc).unwrap();
    let messages = [BankMsg::Send { to_address: TRADER.into(), amount: coins(1, "umars") }.into()];
    let simulated = Runtime::new().unwrap().block_on(dry_run(&node, STRANGER, &messages)).unwrap();
    assert_eq!(simulated.outcome, Simulated::Succeeds, "{}", simulated.text);
    harness.chain.stop();
}

#[test]
fn public_nodes_have_no_developer_controls() {
    let harness = Harness::start(&["--memory", "--public"]);
    let file = harness.home.folder.path().join("chain.dump");
    let file = file.to_str().unwrap();
    let send = ["tx", "bank", "send", MINTER, "1MARS", "--from", TRADER, "--impersonate"];
    for arguments in [&["dev", "mine"][..], &["dev", "dump", file], &["dev", "info"], &["dev", "lock"], &send]
    {
        assert_eq!(
            harness.error(3, arguments),
            "developer controls are off: this node is public",
            "{arguments:?}"
        );
    }
    harness.chain.stop();
}

#[test]
fn error_names_the_unreachable_node() {
    let home = Home::with_network();
    let error = home.error(4, &["dev", "mine"]);
    let output = error["message"].as_str().unwrap();
    assert!(output.starts_with("no response from http://127.0.0.1:1"), "{error}");
    assert!(output.contains("Connection refused"), "{error}");
}

#[test]
fn servers_other_than_rpc_are_refused() {
    let harness = Harness::start(&["--memory"]);
    let rest = harness.chain.output["rest"].as_str().unwrap();
    for arguments in [&["dev", "mine"][..], &["dev", "info"], &["dev", "snapshot"]] {
        let error = harness.home.error(4, &[arguments, &["--node", rest]].concat());
        assert!(error["message"].as_str().unwrap().contains("is this the RPC port?"), "{error}");
    }
    harness.chain.stop();
}

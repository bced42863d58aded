//! The guard of a Hyperlane route, with the real contract and a mock of the other chain.

use std::fs;

use mars_client::AccountId;
use mars_client::interchain::hyperlane::address;
use mars_testing::hyperlane::{Burn, Validator};
use mars_types::hyperlane::padded;
use serde_json::{Value, json};

use super::evm::{API_KEY, DOMAIN, Fault, HOME_DOMAIN, Node, TOKEN};
use super::service::Service;
use super::{configure, kinds, metrics_in_use, run, solana, wait, words};
use crate::bench::{Home, TRADER, text};
use crate::protocol::Protocol;
use crate::start::Running;
use crate::up;

const USDM: u64 = 1_000_000;
const TREE: u8 = 0xbb;
const VALIDATOR: Validator = Validator(1);

/// A chain on which `minter` has USDM.
fn start() -> (Protocol, Running) {
    let mars = Protocol::new(Home::deployed());
    let first = up::up(&mars.home, &[]);
    run(&mars.home, "tx treasury mint 2000USDC --from minter");
    first.stop();
    let chain = Running::with(&mars.home, &["--step", "1s"]);
    // From here on, the clock of Mars is far ahead of the other chain's.
    wait(&mars.home, "13d");
    (mars, chain)
}

fn deploy_contract(mars: &Protocol) {
    fs::write(mars.path("deploy/hyperlane.toml"), include_str!("../../../../../deploy/hyperlane.toml"))
        .unwrap();
    let guardian = json!({"address": "${guardian}", "sunset": 4_000_000_000_u64});
    let init = json!({"domain": HOME_DOMAIN, "owner": "${deployer}", "guardian": guardian});
    let file = json!({"extends": "hyperlane.toml", "init": {"hyperlane": init}});
    fs::write(mars.path("deploy/route.json"), file.to_string()).unwrap();
    mars.run("deploy deploy/route.json --yes");
}

/// With one validator. `addresses` are the router and the tree.
fn open_route(mars: &Protocol, domain: u32, name: &str, address_bytes: u8, addresses: [&str; 2]) {
    let [router, tree] = addresses.map(|text| hex::encode(address::parse(text, address_bytes).unwrap()));
    let set = json!({"set_route": {
        "domain": domain, "revision": 1, "name": name, "address_bytes": address_bytes, "router": router, "tree": tree,
        "validators": [VALIDATOR.address()], "threshold": 1,
        "cap": "1000000000", "out": "1000000000", "home": "2000000000",
        "fee": "0", "fee_recipient": TRADER,
    }});
    mars.run(&format!("tx wasm execute hyperlane {set} --from deployer"));
}

fn message(home: &Home, nonce: u32, amount: u64) -> String {
    let contract = home.network()["mars"]["contracts"]["hyperlane"]["address"].clone();
    let contract = hex::encode(serde_json::from_value::<AccountId>(contract).unwrap().to_bytes());
    format!("03{nonce:08x}{DOMAIN:08x}{TOKEN:064x}{HOME_DOMAIN:08x}{contract}{:064x}{amount:064x}", 0xdd)
}

/// The command that delivers a message with the validator's signature.
fn delivery(message: &str) -> String {
    let tree = padded(&[TREE]).unwrap().into();
    let burn = Burn { origin: DOMAIN, tree, message: hex::decode(message).unwrap() };
    let process = json!(burn.signed_by(&[VALIDATOR]));
    format!("tx wasm execute hyperlane {process} --from trader")
}

fn assert_problem(home: &Home, part: &str) -> String {
    let checked = text(&home.exits(10, &words("keeper check")).get_output().stdout);
    assert!(checked.lines().any(|line| line.contains("PROBLEM") && line.contains(part)), "{part}: {checked}");
    assert!(!checked.contains(API_KEY), "{checked}");
    checked
}

fn await_gauge(keeper: &Service, name: &str, uusdm: u64) -> String {
    let line = format!("mars_keeper_route_{name}{{domain=\"{DOMAIN}\"}} {uusdm}\n");
    keeper.until(&line, || Some(keeper.metrics()).filter(|metrics| metrics.contains(&line)))
}

fn paused(home: &Home) -> [Value; 2] {
    let routes = run(home, "query hyperlane routes");
    ["out_paused", "home_paused"].map(|switch| routes["routes"][0][switch].clone())
}

#[test]
fn a_theft_behind_a_withheld_return_pauses_the_route() {
    let (mars, _chain) = start();
    let home = &mars.home;
    run(home, "tx authz grant-pause keeper --from guardian");
    deploy_contract(&mars);
    open_route(&mars, DOMAIN, "ethereum", 20, [&format!("0x{TOKEN:040x}"), &format!("0x{TREE:040x}")]);
    mars.run(&format!("tx hyperlane send 1000USDM ethereum 0x{} --from minter", "1".repeat(40)));
    let [honest, withheld, forged] =
        [(0, 100), (1, 500), (2, 50)].map(|(nonce, usdm)| message(home, nonce, usdm * USDM));
    let node = Node::start(400 * USDM, vec![honest.clone(), withheld]);
    mistakes_are_found(home, &node);

    // A new keeper's fifth request is for a block, and its sixth for logs.
    for max in [4, 5] {
        node.set_fault(Some(Fault::Throttles(max)));
        await_gauge(&Service::start(home, &words("keeper run guard")), "unpaid", 600 * USDM);
    }
    node.set_fault(None);
    let keeper = Service::start(home, &words("keeper run guard"));
    await_gauge(&keeper, "unpaid", 600 * USDM);
    run(home, &delivery(&honest));
    await_gauge(&keeper, "escrow", 900 * USDM);
    let exported = await_gauge(&keeper, "deficit", 0);
    for name in metrics_in_use().filter(|name| name.contains("route_")) {
        assert!(exported.contains(&format!("# TYPE {name} ")), "{name}");
    }
    assert_eq!(paused(home), [false; 2]);

    run(home, &delivery(&forged));
    assert_eq!(
        keeper.logs("alert: route_deficit domain 1: "),
        "50 USDM is missing: 850 USDM in escrow, for a supply of 400 and unpaid burns of 500"
    );
    keeper.logs("guard: domain 1: ");
    assert_eq!(paused(home), [true; 2], "{}", keeper.log());

    node.set_fault(Some(Fault::Hangs));
    keeper.logs("no response within 5 s");
    let is_withdrawn = |metrics: &String| !metrics.contains("route_deficit");
    let metrics = keeper.until("the stale deficit to go", || Some(keeper.metrics()).filter(is_withdrawn));
    assert!(!kinds(&metrics).contains(&"route_unwatched") && !keeper.log().contains(API_KEY));
    drop(keeper);

    node.set_fault(None);
    wait(home, "12d");
    run(home, "keeper once guard");
    wait(home, "12d");
    assert_eq!(paused(home), [true; 2], "the pauses were renewed");
}

#[test]
fn only_wallets_receive_on_solana_and_forged_tokens_pause_its_route() {
    let (mars, _chain) = start();
    let home = &mars.home;
    deploy_contract(&mars);
    open_route(&mars, solana::DOMAIN, "solana", 32, [solana::ROUTER, solana::MAILBOX]);
    let send = |to: &str, flag: &str| format!("tx hyperlane send 25USDM solana {to} --from minter{flag}");
    for (line, reason) in [
        (send(solana::MINT, " --allow-off-curve"), "the token's mint"),
        (send(solana::MAILBOX, ""), "Hyperlane's mailbox"),
        (send(solana::TOKEN_STATE, ""), "may be a token account"),
    ] {
        let error = home.error(6, &words(&line)).to_string();
        assert!(error.contains(reason), "{error}");
    }
    mars.run(&send(solana::TOKEN_STATE, " --allow-off-curve"));
    mars.run(&send("AKnL4NNf3DGWZJS6cPknBuEGnVsV4A4m5tgebLHaRSZ9", ""));
    assert!(mars.text("query hyperlane routes").contains(solana::MINT));

    let (url, _node) = solana::start();
    let guard = |domain: u32| {
        let route = format!("[[route]]\ndomain = {domain}\nnode = '{url}'\ninterval = '1s'");
        configure(home, &format!("[guard]\nkey = 'guardian'\n{route}"), "60000");
    };
    guard(solana::DOMAIN);
    assert_problem(
        home,
        "10 USDM is missing: 50 USDM in escrow, for a supply of 60, not counting unpaid burns",
    );
    run(home, "keeper once guard");
    assert_eq!(paused(home), [true; 2]);

    open_route(&mars, 40_000, "devnet", 32, [solana::ROUTER, solana::MAILBOX]);
    guard(40_000);
    assert_problem(home, "serves domain 31339, not 40000");
}

/// Leaves a correct keeper file and grant.
fn mistakes_are_found(home: &Home, node: &Node) {
    let guard =
        format!("[guard]\nkey = 'keeper'\non_behalf_of = {}", run(home, "keys show guardian")["address"]);
    configure(home, &guard, "60000");
    assert_problem(home, "cannot check ethereum: the file has no such [[route]]");

    let route =
        format!("[[route]]\ndomain = {DOMAIN}\nnode = '{}'\ninterval = '1s'\nconfirmation = '2s'", node.url);
    configure(home, &format!("{guard}\n{route}"), "60000");
    for (fault, problem) in [
        (Some(Fault::WrongChain), "serves domain 56, not 1"),
        (Some(Fault::EchoesKey), "JSON-RPC error -32001"),
        (Some(Fault::Oversized), "more than 4194304 bytes"),
    ] {
        node.set_fault(fault);
        assert_problem(home, problem);
    }
    node.set_fault(Some(Fault::ShortLogs));
    // The grant is older than the contract.
    let checked = assert_problem(home, "in the Hyperlane contract");
    assert!(checked.contains("must serve the logs of 100 blocks at once"), "{checked}");
    run(home, "tx authz grant-pause keeper --from guardian");
}

//! The DAO of a released chain adds Hyperlane. The other chain is only a set of validator keys.

use std::fs;

use cosmwasm_std::{HexBinary, Uint256};
use mars_client::AccountId;
use mars_client::interchain::hyperlane::address;
use mars_testing::hyperlane::{Burn, VALIDATORS};
use mars_types::hyperlane::padded;
use serde_json::{Value, json};

use crate::bench::{MINTER, TRADER};
use crate::protocol::{Protocol, units};
use crate::releases::open;

const DOMAIN: u32 = 7_001;
const ALICE: &str = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
const ROUTER: &str = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
const TREE: &str = "0x2222222222222222222222222222222222222222";
const ZERO: &str = "0x0000000000000000000000000000000000000000";

#[test]
fn a_running_dao_adds_a_route_and_usdm_crosses_it() {
    let (home, chain) = open("0.18.0");
    let mars = Protocol::new(home);
    // The Mars chain has no bridge.
    mars.home.edit_network(|network| {
        network["mars"]["contracts"].as_object_mut().unwrap().remove("bridge");
    });
    create_contract(&mars);
    open_route(&mars);
    raise_limit(&mars);
    refuse_mistakes(&mars);
    send(&mars);
    return_in_installments(&mars);
    pause(&mars);
    chain.stop();
}

#[test]
fn the_deployment_file_needs_a_domain_and_the_coin_of_usdm() {
    let (home, chain) = open("0.18.0");
    let mars = Protocol::new(home);
    let extend = |init: &str| {
        let guardian = "guardian = { address = '${guardian}', sunset = 1956528000 }";
        let text = format!("extends = 'hyperlane.toml'\n[init.hyperlane]\n{guardian}\n{init}");
        fs::write(mars.path("deploy/ours.toml"), text).unwrap();
        format!("deploy {}", mars.path("deploy/ours.toml").display())
    };
    refuses(&mars, 3, &extend(""), "init.domain");
    refuses(&mars, 3, &extend("domain = 0"), "domain");
    refuses(&mars, 3, &extend("domain = 7001\ndenom = 'uxms'"), "USDM's coin is");
    let (before, deploy) = (mars.home.network(), extend("domain = 7001"));
    mars.run(&deploy);
    let again = mars.run(&format!("{deploy} --dry-run"));
    assert_eq!([&again["steps"], &again["left"]], [&json!([]); 2]);

    // Other people's network files get the contract only once the DAO has registered it.
    let listed = mars.home.network()["mars"]["contracts"]["hyperlane"].clone();
    mars.home.edit_network(|network| *network = before);
    assert_eq!(mars.run("network update")["added"], json!({}));
    write(&mars, "contracts", &[("mars1address-of-the-contract", listed["address"].as_str().unwrap())]);
    mars.enact("proposal.toml");
    assert_eq!(mars.run("network update")["added"], json!({"hyperlane": listed}));

    mars.home.edit_network(|network| network["mars"]["coins"]["usdm"] = json!("uother"));
    refuses(&mars, 3, &transfer("1USDM"), "USDM's coin is");
    assert_eq!(mars.doctor_check("Hyperlane routes")["ok"], false);
    chain.stop();
}

fn create_contract(mars: &Protocol) {
    let uploaders = json!({"code_upload_access": {"permission": "AnyOfAddresses", "addresses": [TRADER]}});
    mars.run(&format!("dev set-params {uploaders}"));
    let template = format!("hyperlane {DOMAIN}");
    says(mars, &format!("tx gov template {template}"), &["an uploader must"]);
    mars.run("tx wasm store artifacts/mars_hyperlane.wasm --from trader");
    write(mars, &template, &[]);
    mars.enact("proposal.toml");
    mars.run("network update");
    let guardian = &mars.run("query gov config")["guardian"];
    assert_eq!(
        mars.run("query hyperlane config"),
        json!({"domain": DOMAIN, "denom": "uusdm", "guardian": guardian})
    );
    refuses(mars, 5, &transfer("1USDM"), "has not opened any");
    assert_eq!(guardian_proposal(mars), (false, true));
}

fn open_route(mars: &Protocol) {
    let validators = json!(VALIDATORS.map(|validator| address::show(&validator.address()))).to_string();
    let with_router = |router: &str| {
        let blank = format!("[{ZERO:?}]");
        let edits = [
            (ZERO, router),
            (ZERO, TREE),
            (blank.as_str(), validators.as_str()),
            ("threshold = 1", "threshold = 3"),
            ("fee = \"5USDM\"", "fee = \"0.5USDM\""),
            ("mars1address-of-the-relayer", "${keeper}"),
        ];
        write(mars, "hyperlane-route", &edits)
    };
    refuses(mars, 2, &with_router(&ROUTER.replace("C8", "c8")), "router of set_route");
    refuses(mars, 6, &with_router(ZERO), "nonzero address");
    let shown = ["set_route to ethereum", ROUTER, "cap 500,000 USDM", "home 100,000 USDM", "heavy"];
    says(mars, &format!("{} --dry-run", with_router(ROUTER)), &shown);
    mars.enact("proposal.toml");
    refuses(mars, 6, &transfer("1USDM"), "ethereum is closed");
    assert_eq!(guardian_proposal(mars), (true, true));
}

/// A proposal to change the validators is still open.
fn raise_limit(mars: &Protocol) {
    let change = |edits: &[(&str, &str)]| write(mars, "hyperlane-route ethereum", edits);
    refuses(mars, 6, &change(&[(TREE, ALICE)]), "revision");
    change(&[("revision = 1", "revision = 2"), ("threshold = 3", "threshold = 4"), (TREE, ALICE)]);
    let rival = format!("query gov proposal {}", mars.queue("proposal.toml"));
    says(mars, &rival, &["threshold: 3 → 4", "quorum of validators changes", "the tree changes"]);
    let freezing = change(&[("revision = 1", "revision = 4294967295")]);
    says(
        mars,
        &format!("{freezing} --dry-run"),
        &["can no longer be changed", "without new validators", "is open too"],
    );

    let raise = change(&[("out = \"0USDM\"", "out = \"1000USDM\"")]);
    let shown = ["out: 0 USDM → 1,000 USDM, unchanged", "makes the router permanent"];
    says(mars, &format!("{raise} --dry-run"), &shown);
    mars.enact("proposal.toml");
    says(mars, &rival, &["revision: 1 → 2"]);
    // A raised limit fills over a day.
    mars.run("dev mine 2 --step 1d");
}

fn refuse_mistakes(mars: &Protocol) {
    let before = mars.run("query auth account minter");
    for (code, right, wrong, reason) in [
        (2, "BeAed", "BeAeD", "wrong checksum"),
        (2, ALICE, MINTER, "a Cosmos address"),
        (6, ALICE, &format!("{ZERO} --gift"), "nonzero address"),
        (6, ALICE, ROUTER, "other than the token itself"),
        (6, ALICE, ROUTER, ROUTER),
        (6, ALICE, ROUTER, "USDM's own contract on ethereum"),
        (5, "ethereum", "etherium", "routes lead to ethereum"),
        (2, "1USDM", "1XMS", "expected USDM"),
        (6, "1USDM", "1000.000001USDM", "route_limit"),
    ] {
        // A fixed gas limit turns the chain's simulation off.
        refuses(mars, code, &format!("{} --gas 900000", transfer("1USDM").replace(right, wrong)), reason);
    }
    let burn = format!("tx hyperlane send 1USDM ethereum 0x{:0>40} --from minter --yes", "dEaD");
    refuses(mars, 6, &burn, "the burn address");
    says(mars, &format!("{burn} --gift --dry-run"), &["dEaD"]);
    for group in ["bank", "token"] {
        refuses(mars, 6, &format!("tx {group} send hyperlane 1USDM --from minter"), "tx hyperlane send");
    }
    assert_eq!(mars.run("query auth account minter"), before);
}

fn send(mars: &Protocol) {
    let quote = mars.run(&format!("query hyperlane quote 100USDM Ethereum {}", ALICE.to_lowercase()));
    assert_eq!([&quote["recipient"], &quote["total"]], [ALICE, "100500000"]);
    says(mars, &format!("{} --dry-run", transfer("100USDM")), &["to_coins", ALICE, "100.5 USDM"]);
    let before = balance(mars, "minter");
    let sent = mars.run(&transfer("100USDM"));
    assert_eq!(before - balance(mars, "minter"), 100_500_000);
    assert_eq!([&sent["receipt"]["recipient"], &sent["receipt"]["amount"]], [ALICE, "100000000"]);
    for hash in [&sent["txhash"], &sent["receipt"]["message_id"]] {
        assert_eq!(state(mars, hash.as_str().unwrap()), sent["receipt"]);
    }

    let gift = mars.run("tx token send feeder1 10.5USDM --from minter");
    let query = format!("query hyperlane transfer {}", gift["txhash"].as_str().unwrap());
    refuses(mars, 5, &query, "has no Hyperlane transfer");
    mars.run(&transfer("maxUSDM").replace("minter", "feeder1"));
    assert_eq!(balance(mars, "feeder1"), 0);
    says(mars, "query hyperlane routes", &["110 USDM of at most 500,000 USDM", ROUTER]);
    assert_eq!(
        mars.doctor_check("route to ethereum")["found"],
        "domain 1, 110 USDM in escrow, 3 of 5 validators"
    );
}

/// The return exceeds the escrow, as after a theft.
fn return_in_installments(mars: &Protocol) {
    let local = |text: &str| padded(&text.parse::<AccountId>().unwrap().to_bytes()).unwrap();
    let message = [
        &[3, 0, 0, 0, 0, 0, 0, 0, 1][..],
        &address::parse(ROUTER, 20).unwrap(),
        &DOMAIN.to_be_bytes(),
        &local(mars.home.network()["mars"]["contracts"]["hyperlane"]["address"].as_str().unwrap()),
        &local(TRADER),
        &Uint256::from(150_000_000_u128).to_be_bytes(),
    ]
    .concat();
    let burn = Burn { origin: 1, tree: HexBinary::from(address::parse(TREE, 20).unwrap()), message };
    let deliver =
        format!("tx wasm execute hyperlane {} --from keeper", json!(burn.signed_by(&VALIDATORS[..3])));
    let id = format!("0x{}", burn.id());
    refuses(mars, 5, &format!("query hyperlane transfer {id}"), "once its first installment is paid");
    let first = mars.run(&deliver);
    assert_eq!(
        state(mars, &id),
        json!({"state": "partly_paid", "message_id": burn.id(), "unpaid": "40000000"})
    );
    mars.run("tx hyperlane refill 40USDM ethereum --from minter");
    mars.run(&deliver);
    assert_eq!(state(mars, first["txhash"].as_str().unwrap())["state"], "delivered");
    assert_eq!(mars.run("query hyperlane invariants")["hold"], true);
}

fn pause(mars: &Protocol) {
    mars.run("tx authz grant-pause keeper --from guardian");
    mars.run("tx hyperlane pause home:ethereum --from keeper --on-behalf-of guardian");
    says(mars, &format!("{} --dry-run", transfer("1USDM")), &["warning: returns from ethereum are paused"]);
    let switches = ["Hyperlane transfers to domain 1", "Hyperlane returns from domain 1"];
    says(mars, "tx pause-all --from guardian", &switches);
    refuses(mars, 6, &transfer("1USDM"), "paused");
    assert_eq!(mars.doctor_check(switches[0])["ok"], false);
    says(mars, "tx unpause-all --from guardian", &["warning: Hyperlane returns from domain 1: stays paused"]);
    mars.run("dev mine 2 --step 1h");
    says(mars, &format!("{} --dry-run", transfer("1USDM")), &["warning: returns from ethereum are paused"]);
    mars.run("tx hyperlane unpause home:ethereum --from guardian");
    mars.run("dev mine 2 --step 1h");
    assert!(!mars.text(&transfer("1USDM")).contains("paused"));
}

/// Whether the proposal for a new guardian covers the contract, and whether it is beyond a veto.
fn guardian_proposal(mars: &Protocol) -> (bool, bool) {
    let expected = &mars.run(&format!("{} --dry-run", write(mars, "guardian staker", &[])))["expected"];
    (expected["would_do"].to_string().contains("hyperlane"), expected["beyond_veto"] == true)
}

/// Saves an edited template as `proposal.toml`, and returns the command that proposes it.
fn write(mars: &Protocol, template: &str, edits: &[(&str, &str)]) -> String {
    let mut text = mars.run(&format!("tx gov template {template}")).as_str().unwrap().to_string();
    for (old, new) in edits {
        assert!(text.contains(old), "{old} is not in {text}");
        text = text.replacen(old, new, 1);
    }
    fs::write(mars.path("proposal.toml"), text).unwrap();
    format!("tx gov propose {} --from voter", mars.path("proposal.toml").display())
}

fn transfer(amount: &str) -> String {
    format!("tx hyperlane send {amount} ethereum {ALICE} --from minter")
}

fn state(mars: &Protocol, hash: &str) -> Value {
    mars.run(&format!("query hyperlane transfer {hash}"))["transfers"][0].clone()
}

fn balance(mars: &Protocol, account: &str) -> u128 {
    units(&mars.run(&format!("query token balance {account} USDM"))["balance"])
}

fn says(mars: &Protocol, line: &str, parts: &[&str]) {
    let text = mars.text(line);
    for part in parts {
        assert!(text.contains(part), "{line}: {part:?} is not in {text}");
    }
}

fn refuses(mars: &Protocol, code: i32, line: &str, reason: &str) {
    let error = mars.home.error(code, &line.split(' ').collect::<Vec<_>>()).to_string();
    assert!(error.contains(reason), "{line}: {error}");
}

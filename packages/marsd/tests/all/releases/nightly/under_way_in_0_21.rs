//! An upgrade from 0.21.0 keeps what is under way, and marsd tells which rules apply on either side of it.

use std::fs;

use serde_json::{Value, json};

use crate::bench::text;
use crate::production::bad_days::{as_dao, assert_says};
use crate::protocol::Protocol;
use crate::rehearsal::call;
use crate::releases::open;
use crate::releases::upgrade::{LATE, migrate_all};

const RELEASE: &str = "0.21.0";
const PRICES: &str = "USDC=1 BUSD=1 BTC=60000 XMS=0.25";
const LIGHT: &str = "light: needs the quorum, 100,000,000 XMS in favor";
/// How a dry run prints that message.
const FORECLOSE: &str = r#""foreclose": {"#;

#[test]
fn a_late_loan_a_timer_a_paused_bridge_and_open_proposals_outlast_the_upgrade() {
    let (home, chain) = open(RELEASE);
    let mars = Protocol::new(home);
    mars.run("dev set-balance governance 1000MARS");
    mars.run("dev time increase 80d");
    start_the_depeg_timer(&mars);
    pause_the_bridge(&mars);
    mars.run("tx treasury pause BTC --from guardian");
    let foreclose = format!("tx notes foreclose {LATE} BTC --borrower trader --from keeper");
    // Without a section for it, a keeper only forecloses.
    let settings = include_str!("../keeper.toml").split("[guard]").next().unwrap();
    fs::write(mars.path("keeper.toml"), settings).unwrap();
    let proposals = open_proposals(&mars);
    let state = || {
        let terms = proposals.each_ref().map(|id| {
            let proposal = mars.run(&format!("query gov proposal {id}"));
            ["status", "heavy", "quorum", "ends", "expires", "circulating"].map(|key| proposal[key].clone())
        });
        let loan = mars.run(&format!("query notes loans {LATE}"))["loans"][0]["loan"].clone();
        (terms, loan, depeg_since(&mars), inbound(&mars)["pause"].clone())
    };
    let before = state();

    migrate_all(&mars, RELEASE);

    assert_eq!(state(), before);
    close_an_epoch(&mars);
    assert_eq!(depeg_since(&mars), before.2);
    only_the_old_light_proposal_passes_if_the_stakers_tie(&mars, proposals);
    the_loan_waits_for_its_collateral(&mars, &foreclose);
    the_inbound_pause_is_renewed(&mars);
    chain.stop();
}

fn close_an_epoch(mars: &Protocol) {
    mars.run("dev mine 2 --step 20m");
    mars.feed(PRICES);
    mars.run("tx treasury poke --from keeper");
}

fn start_the_depeg_timer(mars: &Protocol) {
    close_an_epoch(mars);
    mars.run("tx treasury mint 400000USDC --from minter");
    mars.run("tx swap sell 255000USDM USDC --max-impact 50 --from minter");
    close_an_epoch(mars);
}

fn depeg_since(mars: &Protocol) -> u64 {
    mars.run("query treasury recovery")["clocks"]["depeg"]["since"].as_u64().unwrap()
}

/// The state of the switch for inbound transfers.
fn inbound(mars: &Protocol) -> Value {
    let entry = &mars.run("query bridge pauses")["pauses"][1];
    assert_eq!(entry["switch"], json!({"home": "channel-0"}));
    entry["state"].clone()
}

fn pause_the_bridge(mars: &Protocol) {
    // The embedded chain has no IBC, so nothing can open a channel.
    let channel = json!({"connection": "connection-0", "counterparty_port": "transfer",
        "counterparty_channel": "channel-0", "closed": false});
    let (key, value) = (hex::encode("\0\x08channelschannel-0"), cosmwasm_std::to_json_binary(&channel));
    mars.run(&format!("dev set-state bridge {key} {}", value.unwrap()));
    mars.run("tx bridge set-lane channel-0 USDM --from deployer");
    mars.run("tx bridge pause home:channel-0 --from guardian");
    assert_ne!(inbound(mars)["guardian_rests_until"], 0);
    assert_inbound(mars, "pause-all --dry-run", "cannot be renewed");
    assert_inbound(mars, "unpause-all --dry-run", "could not be paused again for weeks");
}

/// Checks what a command of the guardian says about inbound transfers.
#[track_caller]
fn assert_inbound(mars: &Protocol, command: &str, expected: &str) {
    let said = mars.text(&format!("tx {command} --from guardian"));
    let fits = |line: &str| line.contains("inbound transfers over channel-0") && line.contains(expected);
    assert!(said.lines().any(fits), "{said}");
}

/// Also makes the quorums equal.
fn set_voting_period(mars: &Protocol, seconds: u64) {
    let mut params = mars.run("query gov config")["params"].clone();
    (params["voting"], params["quorum"]) = (seconds.into(), params["heavy_quorum"].clone());
    as_dao(mars, "governance", &json!({"update_params": {"params": params}}));
}

/// Checks the line about the votes that the proposal needs, and returns its id.
#[track_caller]
fn propose(mars: &Protocol, messages: &str, from: &str, needs: &str) -> String {
    mars.draft(messages);
    let said = mars.text(&format!("tx gov propose p.toml --from {from}"));
    assert!(said.lines().any(|line| line == needs), "{said}");
    mars.run("query gov proposals")["proposals"][0]["proposal"].to_string()
}

/// A light and a heavy one, whose votes last longer than the upgrade.
fn open_proposals(mars: &Protocol) -> [String; 2] {
    mars.run("tx staking stake 100000000XMS --from deployer");
    for proposer in ["staker", "minter"] {
        mars.run(&format!("tx staking stake 2500000XMS --from {proposer}"));
    }
    set_voting_period(mars, 3_600);
    let heavy = "heavy: needs the quorum, 100,000,000 XMS in favor, and a majority of the circulating votes";
    let ids = [
        propose(mars, &call("treasury", "pause.switch = 'mint'"), "staker", LIGHT),
        propose(mars, &call("treasury", "declare_recovery = {}"), "minter", heavy),
    ];
    set_voting_period(mars, 12);
    ids
}

fn only_the_old_light_proposal_passes_if_the_stakers_tie(mars: &Protocol, [light, heavy]: [String; 2]) {
    let needs = format!("{LIGHT}, and a majority of the circulating votes");
    let new = propose(mars, &call("treasury", "pause.switch = 'mint'"), "voter", &needs);
    for id in [&new, &light, &heavy] {
        mars.run(&format!("tx gov vote {id} for --from voter"));
        mars.run(&format!("tx gov vote {id} against --from deployer"));
    }
    mars.run("dev mine 2 --step 1h");
    assert_says(mars, &format!("query gov proposal {light}"), "it passed");
    for id in [new, heavy] {
        let reason = "but it also needed a majority of the circulating votes";
        assert_says(mars, &format!("query gov proposal {id}"), reason);
    }
}

fn the_loan_waits_for_its_collateral(mars: &Protocol, foreclose: &str) {
    close_an_epoch(mars);
    let reason = "a collateral asset is paused in the treasury: BTC until 2030-04-";
    let refusal = mars.home.run(&foreclose.split(' ').collect::<Vec<_>>()).assert().code(6);
    let refusal = text(&refusal.get_output().stderr);
    assert!(refusal.contains(reason) && refusal.contains("once the pause has ended"), "{refusal}");
    let claim = format!("tx notes claim {LATE} --from minter --dry-run");
    assert_says(mars, &claim, &format!("cannot be foreclosed now, because {reason}"));
    assert_eq!(mars.run("keeper once liquidate"), json!([]));

    mars.run("tx treasury unpause BTC --from governance --impersonate");
    let said = mars.text(&claim);
    assert!(said.contains(FORECLOSE) && !said.contains("cannot be foreclosed"), "{said}");
    assert_says(mars, "keeper once liquidate", "its collateral goes to the lenders");
}

fn the_inbound_pause_is_renewed(mars: &Protocol) {
    let end = || inbound(mars)["pause"]["until"].as_u64().unwrap();
    let first = end();
    assert_eq!(inbound(mars)["guardian_rests_until"], 0);
    mars.run("tx pause-all --from guardian");
    let renewed = end();
    assert!(renewed > first);
    assert_inbound(mars, "unpause-all", "it keeps forged vouchers from the escrow");
    assert_eq!(end(), renewed);
}

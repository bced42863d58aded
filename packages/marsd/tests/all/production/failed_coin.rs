//! What a pause closes when USDC fails.

use std::fs;

use cosmwasm_std::Binary;
use serde_json::{Value, json};

use super::bad_days::{KEEPER, as_dao, assert_says, pass};
use crate::bench::text;
use crate::protocol::Protocol;

#[track_caller]
pub fn assert_fails(mars: &Protocol, code: i32, line: &str, reason: &str) {
    let words: Vec<_> = line.split(' ').collect();
    let run = mars.home.run(&words).current_dir(mars.path("")).assert().code(code);
    let said = text(&run.get_output().stderr) + &text(&run.get_output().stdout);
    assert!(said.contains(reason), "{line}: {said}");
}

/// The switches of a contract that are paused.
pub fn paused(mars: &Protocol, contract: &str) -> Value {
    let all = mars.run(&format!("query {contract} pauses"));
    let paused = all["pauses"].as_array().unwrap().iter().filter(|entry| entry["paused"] == true);
    paused.map(|entry| entry["switch"].clone()).collect()
}

pub fn fail_usdc(mars: &Protocol) {
    fs::write(mars.path("prices"), "USDC=0.1\nBTC=60000").unwrap();
}

/// The sale starts in a week, and lasts a day.
pub fn a_pause_holds_up_the_sale_until_anyone_cancels_it(mars: &Protocol) {
    assert_eq!(
        mars.run("query sale config")["treasury"],
        mars.network().contract("treasury").unwrap().address
    );
    assert_eq!(mars.run("deploy deploy/launch.toml --dry-run")["left"], json!([]));
    pass(mars, "7d", 60_000);
    mars.run("tx sale buy 1000USDC --from trader");
    mars.run("tx treasury pause USDC --from guardian");
    pass(mars, "3d", 60_000);
    assert_eq!(mars.run("keeper once launch"), json!([]));
    assert_fails(mars, 6, "tx sale finish --from trader", "paused");
    pass(mars, "1d", 60_000);
    mars.run("tx treasury unpause USDC --from guardian");
    assert_eq!(mars.run("keeper once launch"), json!([]), "the guardian is ending a false alarm");
    mars.run("tx treasury pause USDC --from guardian");
    assert_says(mars, "keeper once launch", "buyers get refunds");
    assert_says(mars, "tx sale claim --from trader", "1,000 USDC");
}

/// Only the pause stops the sale and foreclosures.
pub fn the_guard_pauses_failed_coins_that_are_delisted(mars: &Protocol) {
    pass(mars, "3m", 60_000);
    let maturity = mars.run("query notes dates")["can_open"][0].to_string();
    mars.run(&format!("tx notes provide {maturity} 5000USDM --from minter"));
    mars.run(&format!("tx notes borrow {maturity} 1000USDM --collateral 0.1BTC --from trader"));
    for denom in ["uusdc", "sats"] {
        as_dao(mars, "treasury", &json!({"update_asset": {"asset": {"native": denom}, "listed": false}}));
    }
    pass(mars, "3m", 60_000);
    fs::write(mars.path("prices"), "USDC=0.1\nBTC=600").unwrap();
    mars.run("keeper once guard");
    let paused = paused(mars, "treasury");
    for denom in ["uusdc", "sats"] {
        assert!(paused.as_array().unwrap().contains(&json!({"asset": {"native": denom}})), "{paused}");
    }
}

/// The code of a token answers none of a contract's queries.
pub fn a_broken_contract_stops_no_other_pause(mars: &Protocol) {
    let is_usdc_paused = || paused(mars, "treasury").to_string().contains("uusdc");
    pass(mars, "3m", 60_000);
    mars.run("dev set-code fixed-income 1");
    fail_usdc(mars);
    mars.run("keeper once guard");
    assert!(is_usdc_paused());

    // Overwrites the key `guardian` with `x`, so that the contract answers queries but refuses to pause.
    mars.run("dev set-state collector 677561726469616e eA==");
    assert_fails(
        mars,
        10,
        "tx pause-all --from guardian --dry-run",
        "converting fees to XMS: left out, because collector refuses",
    );
    mars.run("dev set-code oracle 1");
    assert_fails(mars, 10, "tx pause-all --from guardian", "warning: fixed-income is left out");
    assert!(paused(mars, "treasury").as_array().unwrap().contains(&json!("mint")));
    assert!(paused(mars, "swap").as_array().unwrap().contains(&json!({"provide": 1})));
}

pub fn pause_all_names_a_proposal_that_would_lift_a_pause(mars: &Protocol) {
    mars.run("tx swap pause swap:1 --from guardian");
    // The contract ignores the last field, which is too large a number for most parsers.
    let msg = Binary::from(br#"{"unpause":{"switch":{"swap":1},"note":1e999}}"#);
    let swap = mars.network().contract("swap").unwrap().address.clone();
    let messages = json!([{"wasm": {"execute": {"contract_addr": swap, "msg": msg, "funds": []}}}]);
    let propose = json!({"propose": {"title": "Reopen", "description": "Now", "messages": messages}});
    mars.run(&format!("tx wasm execute governance {propose} --from deployer"));
    assert_says(mars, "tx pause-all --from guardian", "marsd tx gov veto 1");
    mars.run("tx gov veto 1 --reason outdated --from guardian");
    assert!(!mars.text("tx pause-all --from guardian").contains("veto"));
}

pub fn one_pause_closes_a_pool(mars: &Protocol) {
    let said = mars.text("tx swap pause swap:1 --from guardian");
    assert!(!said.contains("warning"), "{said}");
    assert_fails(mars, 6, "tx swap provide 1 1000USDC --from trader", "paused");
}

pub fn the_guard_closes_the_xms_pool_and_renews_its_pauses(mars: &Protocol) {
    let guardian = &mars.run("keys show guardian")["address"];
    let file =
        KEEPER.replace(r#"key = "guardian""#, &format!(r#"key = "keeper", on_behalf_of = {guardian}"#));
    fs::write(mars.path("guard.toml"), file).unwrap();
    let (check, guard) = ("keeper check --config guard.toml", "keeper once guard --config guard.toml");
    let pauses = || mars.run(guard).as_array().unwrap().len();

    pass(mars, "3m", 60_000);
    mars.run("tx authz grant-pause keeper --contract treasury --from guardian");
    assert_fails(mars, 10, check, "its grant must cover swap");
    fail_usdc(mars);
    assert_fails(mars, 6, guard, "it buys XMS in pool 1: the chain would reject it");
    assert_eq!(paused(mars, "treasury").as_array().unwrap().len(), 3, "USDC, redeem and settle");
    assert_eq!(paused(mars, "swap"), json!([]));

    let swap_alone = "tx authz grant-pause keeper --contract swap --from guardian";
    assert_fails(mars, 6, swap_alone, "keeper could no longer pause treasury");
    mars.run("tx authz grant-pause keeper --contract treasury --contract swap --from guardian");
    assert_eq!(pauses(), 1);
    assert_eq!(paused(mars, "swap"), json!([{"swap": 1}]));

    mars.run("dev mine 2 --step 10d");
    assert_eq!(pauses(), 0);
    mars.run("dev mine 2 --step 2d");
    assert_eq!(pauses(), 4, "they would end in two days");
    mars.run("tx unpause-all --from guardian");
    assert_eq!(pauses(), 0, "the guardian has lifted them");
}

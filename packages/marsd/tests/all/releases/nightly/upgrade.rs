//! The MarsDAO upgrades the chains of earlier releases, as `docs/operate/upgrade.md` describes.

use std::fs;

use mars_client::proposal::{Action, Proposal};
use serde_json::{Value, json};

use crate::production::failed_coin::assert_fails;
use crate::protocol::{DAY, Protocol};
use crate::releases::open;
use crate::releases::upgrade::{
    LATE, Limits, assert_limits_check, assert_nothing_is_left, migrate_delegator, upgrade_production,
    use_deployment_of,
};

#[test]
fn release_0_15_upgrades_through_the_dao() {
    upgrade("0.15.0");
}

#[test]
fn release_0_16_upgrades_through_the_dao() {
    upgrade("0.16.0");
}

#[test]
fn production_of_release_0_17_upgrades_with_its_loans_and_auction() {
    upgrade_production("0.17.0", "USDC=1 XMS=0.25", Limits::Omitted);
}

#[test]
fn production_of_release_0_18_upgrades_with_its_loans_and_auction() {
    upgrade_production("0.18.0", "XMS=0.25", Limits::Added);
}

#[test]
fn production_of_release_0_19_upgrades_with_its_loans_and_auction() {
    upgrade_production("0.19.0", "XMS=0.25", Limits::SetAtLaunch);
}

#[test]
fn production_of_release_0_20_upgrades_with_its_loans_and_auction() {
    upgrade_production("0.20.0", "XMS=0.25", Limits::SetAtLaunch);
}

#[test]
fn production_of_release_0_21_upgrades_with_its_loans_and_auction() {
    upgrade_production("0.21.0", "XMS=0.25", Limits::SetAtLaunch);
}

#[test]
fn production_of_release_0_22_upgrades_with_its_loans_and_auction() {
    upgrade_production("0.22.0", "XMS=0.25", Limits::SetAtLaunch);
}

fn upgrade(release: &str) {
    let (home, chain) = open(release);
    let mars = Protocol::new(home);

    // BTC has had no price for weeks. Release 0.15.0 has no auctions to start.
    let auction = format!("notes auction {LATE} BTC");
    let has_auction = release != "0.15.0";
    mars.run("dev mine 2 --step 80d");
    if has_auction {
        for _ in 0..3 {
            mars.run(&format!("tx {auction} --borrower trader --from keeper"));
            mars.run("dev time increase 1h");
        }
    }
    mars.feed("USDC=1 BUSD=1 XMS=0.25");
    mars.run("tx pause-all --from guardian");
    let pauses = pause_ends(&mars);
    // The MarsDAO of 0.15.0 cannot patch parameters.
    let mut params = mars.run("query staking config")["params"].clone();
    params["unbonding"] = (8 * DAY).into();
    let call = json!({"execute": {"contract": "staking", "msg": {"update_params": {"params": params}}}});
    fs::write(
        mars.path("params.json"),
        json!({"title": "t", "description": "d", "messages": [call]}).to_string(),
    )
    .unwrap();
    let queued = mars.queue("params.json");
    let eta = || mars.run(&format!("query gov proposal {queued}"))["eta"].as_u64().unwrap();
    let promised = eta();

    mars.template("migrate");
    let alone = mars.text("tx gov propose migrate.toml --from voter --allow-failing --dry-run");
    assert!(alone.contains("migrate fixed-income in the same proposal"), "{alone}");
    deploy_all(&mars, release);

    assert_eq!((pause_ends(&mars), eta()), (pauses, promised));
    mars.run(&format!("tx gov execute {queued} --from keeper"));
    assert_eq!(mars.run("query staking config")["params"]["unbonding"], 8 * DAY);
    mars.run(&format!("tx {auction} --borrower trader --from keeper"));
    let elapsed = mars.run(&format!("query {auction} trader"))["elapsed"].clone();
    // The query sees the time of the next block.
    assert_eq!(elapsed, if has_auction { 3 * 3_600 + 1 } else { 1 });

    // On the fourth day, the release would have been in its cooldown.
    mars.run("dev mine 2 --step 4d");
    assert_fails(&mars, 10, "tx pause-all --from guardian", "staking XMS: not paused");
    let renewed = pause_ends(&mars);
    assert!(renewed.iter().all(|end| *end == renewed[0] && *end > promised + 18 * DAY), "{renewed:?}");
    mars.run("tx unpause-all --from guardian");
    mars.run("dev mine 2 --step 1h");
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
    migrate_delegator(&mars);
    mars.run("network update");
    let checks = mars.text("doctor");
    assert!(checks.contains("backing can move into pool 1, pool 2"), "{checks}");

    mars.run("dev mine 2 --step 14d");
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
    let claimed = mars.text(&format!("tx notes claim {LATE} --from minter"));
    assert!(claimed.contains(" BTC"), "the late loan is foreclosed: {claimed}");

    mars.template("reserve-limits");
    mars.enact("reserve-limits.toml");
    assert_limits_check(&mars, true, "100,000 XMS a day");
    chain.stop();
}

fn pause_ends(mars: &Protocol) -> Vec<u64> {
    let pauses =
        |contract| mars.run(&format!("query {contract} pauses"))["pauses"].as_array().unwrap().clone();
    let end = |entry: Value| entry["state"]["pause"]["until"].as_u64().unwrap();
    ["treasury", "swap", "notes"].into_iter().flat_map(pauses).map(end).collect()
}

/// Deploys the release's own files with today's contracts, and passes the proposals that this writes.
fn deploy_all(mars: &Protocol, release: &str) {
    use_deployment_of(mars, release);
    for (round, file) in ["local", "local", "bridge"].into_iter().enumerate() {
        mars.run(&format!("deploy deploy/{file}.toml --proposal upgrade.toml"));
        let migrated = |action| match action {
            Action::Migrate { contract, .. } => Some(contract),
            Action::Execute { msg, .. } if msg["update_config"]["lp_code_id"].is_u64() => None,
            Action::Execute { msg, .. } if msg["set_payments"].is_object() => None,
            other => panic!("not a migration: {other:?}"),
        };
        let proposal = Proposal::load(&mars.path("upgrade.toml")).unwrap();
        let contracts: Vec<String> = proposal.messages.into_iter().filter_map(migrated).collect();
        for together in ["oracle", "fixed-income", "treasury", "swap", "governance"] {
            assert_eq!(contracts.contains(&together.into()), round == 0, "{together}");
        }
        mars.enact("upgrade.toml");
    }
    for file in ["local", "bridge"] {
        assert_nothing_is_left(mars, file);
    }
}

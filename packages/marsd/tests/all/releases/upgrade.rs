//! The MarsDAO upgrades the chain of a release, as `docs/operate/upgrade.md` describes.

use std::fs;

use mars_client::proposal::{Action, Proposal};
use serde_json::{Value, json};

use super::{open, open_in, stored};
use crate::protocol::{DAY, Protocol};

/// The stored chain has a loan of 1,000 USDM against BTC with this maturity.
const LATE: &str = "2030-02-15";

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
    upgrade_production("0.17.0", "USDC=1 XMS=0.25", false);
}

#[test]
fn production_of_release_0_18_upgrades_with_its_loans_and_auction() {
    upgrade_production("0.18.0", "XMS=0.25", true);
}

/// The stored chain has two loans against BTC, which has no price. The late one has been in auction for two hours.
/// The feeders report the other `prices`. If the file `sets_limits` for the reserve, the first proposal has them.
fn upgrade_production(release: &str, prices: &str, sets_limits: bool) {
    let folder = stored(release).join("mainnet");
    let (home, chain) = open_in(release, &folder);
    let mars = Protocol::new(home);
    let (late, running) = ("2030-02-15", "2030-05-16");
    let books = || {
        let debts =
            [late, running].map(|maturity| mars.run(&format!("query notes date {maturity}"))["debt"].clone());
        (
            debts,
            mars.run("query treasury solvency")["reserve"].clone(),
            mars.run("query bank balances treasury"),
        )
    };
    let before = books();

    use_deployment_of(&mars, release);
    let file = fs::read_to_string(folder.join("launch.toml")).unwrap();
    let limits = "reserve_limits = { per_day = '100000XMS', per_usdm = '0.6' }\n";
    let key = if sets_limits { limits } else { "" };
    fs::write(mars.path("deploy/launch.toml"), format!("{key}{file}")).unwrap();
    assert_limits_check(&mars, true, "upgrade the treasury");
    for id in [1, 2] {
        mars.run("deploy deploy/launch.toml --proposal upgrade.toml");
        mars.run("tx gov propose upgrade.toml --from deployer");
        for (blocks, step) in
            [("2 --step 1d", "vote ID for"), ("2 --step 5d", "queue ID"), ("5100 --step 2m", "execute ID")]
        {
            mars.run(&format!("dev mine {blocks}"));
            mars.feed(prices);
            mars.run("tx treasury poke --from keeper");
            mars.run(&format!("tx gov {} --from deployer", step.replace("ID", &id.to_string())));
        }
        let found = if sets_limits { "100,000 XMS a day" } else { "template reserve-limits" };
        assert_limits_check(&mars, sets_limits, found);
    }
    assert_nothing_is_left(&mars, "launch");
    assert_eq!(books(), before);

    let auction = format!("notes auction {late} BTC");
    mars.run(&format!("tx {auction} --borrower trader --from keeper"));
    assert_eq!(mars.run(&format!("query {auction} trader"))["elapsed"], 3 * 3_600 + 1);
    mars.run(&format!(
        "tx notes liquidate {late} BTC 40000USDM --borrower trader --min-taken 0.008BTC --from minter"
    ));
    mars.run(&format!("tx notes repay {running} BTC --borrower trader --from minter"));
    assert_eq!(books().0, ["0", "0"]);
    assert!(mars.text("tx treasury exit 1000USDM --from minter").contains("999.5 USDC"));
    for contract in ["notes", "treasury"] {
        assert_eq!(mars.run(&format!("query {contract} invariants"))["hold"], true, "{contract}");
    }
    chain.stop();
}

#[track_caller]
fn assert_limits_check(mars: &Protocol, is_ok: bool, found: &str) {
    let check = mars.doctor_check("reserve limits");
    assert!(check["ok"] == is_ok && check["found"].to_string().contains(found), "{check}");
}

fn upgrade(release: &str) {
    let (home, chain) = open(release);
    let mars = Protocol::new(home);
    mars.assert_provide_is_limited(LATE);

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
    assert_eq!(mars.run("tx pause-all --from guardian"), json!({"paused": []}), "nothing can be renewed");
    let refused = mars.home.error(6, &["tx", "unpause-all", "--from", "guardian"]);
    assert!(refused["message"].as_str().unwrap().contains("older than 0.17.0"), "{refused}");
    let pauses = pause_ends(&mars);
    let queued = mars.queue("params.toml");
    let eta = || mars.run(&format!("query gov proposal {queued}"))["eta"].as_u64().unwrap();
    let promised = eta();

    mars.template("migrate");
    let alone = mars.text("tx gov propose migrate.toml --from voter --allow-failing --dry-run");
    assert!(alone.contains("migrate fixed-income in the same proposal"), "{alone}");
    migrate_all(&mars, release);

    assert_eq!((pause_ends(&mars), eta()), (pauses, promised));
    mars.run(&format!("tx gov execute {queued} --from keeper"));
    assert_eq!(mars.run("query staking config")["params"]["unbonding"], 8 * DAY);
    mars.run(&format!("tx {auction} --borrower trader --from keeper"));
    let elapsed = mars.run(&format!("query {auction} trader"))["elapsed"].clone();
    // The query sees the time of the next block.
    assert_eq!(elapsed, if has_auction { 3 * 3_600 + 1 } else { 1 });

    // On the fourth day, the release would have been in its cooldown.
    mars.run("dev mine 2 --step 4d");
    mars.run("tx pause-all --from guardian");
    let renewed = pause_ends(&mars);
    assert!(renewed.iter().all(|end| *end == renewed[0] && *end > promised + 18 * DAY), "{renewed:?}");
    mars.run("tx unpause-all --from guardian");
    mars.run("dev mine 2 --step 1h");
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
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

fn use_deployment_of(mars: &Protocol, release: &str) {
    let file = format!("{}/../mars-client/tests/stored/{release}/local.toml", env!("CARGO_MANIFEST_DIR"));
    fs::copy(file, mars.path("deploy/local.toml")).unwrap();
}

/// Deploys the release's own files with today's contracts, and passes the proposals that this writes.
fn migrate_all(mars: &Protocol, release: &str) {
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

fn assert_nothing_is_left(mars: &Protocol, file: &str) {
    let plan = mars.run(&format!("deploy deploy/{file}.toml --dry-run"));
    // A gateway keeps the code of its outboxes, because their addresses depend on it.
    let is_outbox_code = |step: &Value| {
        step["action"] == "keep"
            && step["subject"] == "gateway"
            && step["detail"].to_string().contains("outbox")
    };
    assert!(plan["left"].as_array().unwrap().iter().all(is_outbox_code), "{plan}");
}

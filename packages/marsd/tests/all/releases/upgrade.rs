//! The MarsDAO upgrades the production chain of a release, as `docs/operate/upgrade.md` describes.

use std::{fs, iter};

use mars_client::proposal::{Action, Proposal};
use serde_json::{Value, json};

use super::cases::is_before;
use super::{LAST, open_in, stored};
use crate::protocol::Protocol;

/// The stored chains have a loan against BTC with this maturity.
pub const LATE: &str = "2030-02-15";

/// Where the reserve's limits come from.
#[derive(Clone, Copy, PartialEq)]
pub enum Limits {
    Omitted,
    /// The operator adds them to the deployment file, so the first proposal has them.
    Added,
    SetAtLaunch,
}

#[test]
fn production_of_the_last_release_continues_with_its_loans_and_auction() {
    upgrade_production(LAST, "XMS=0.25", Limits::SetAtLaunch);
}

/// How many proposals migrate all contracts. An older MarsDAO takes only ten messages in each.
fn proposals_for(release: &str) -> usize {
    if is_before(release, "0.23.0") { 2 } else { 1 }
}

/// The stored chain has two loans against BTC, which has no price. The late one has been in auction for two hours.
/// The feeders report the other `prices`.
pub fn upgrade_production(release: &str, prices: &str, limits: Limits) {
    let folder = stored(release).join("mainnet");
    let (home, chain) = open_in(release, &folder);
    let mars = Protocol::new(home);
    let (late, running) = (LATE, "2030-05-16");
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
    let line = "reserve_limits = { per_day = '100000XMS', per_usdm = '0.6' }\n";
    let key = if limits == Limits::Added { line } else { "" };
    fs::write(mars.path("deploy/launch.toml"), format!("{key}{file}")).unwrap();
    let assert_limits = |are_set| {
        assert_limits_check(
            &mars,
            are_set,
            if are_set { "100,000 XMS a day" } else { "template reserve-limits" },
        )
    };
    assert_limits(limits == Limits::SetAtLaunch);
    for id in 1..=proposals_for(release) {
        mars.run("deploy deploy/launch.toml --proposal upgrade.toml");
        mars.run("tx gov propose upgrade.toml --from deployer");
        if !is_before(release, "0.20.0") {
            let report = mars.run(&format!("query gov rehearse {id}"));
            assert_eq!([&report["warnings"], &report["unreleased_codes"]], [&json!([]); 2]);
        }
        for (blocks, step) in
            [("2 --step 1d", "vote ID for"), ("2 --step 5d", "queue ID"), ("5100 --step 2m", "execute ID")]
        {
            mars.run(&format!("dev mine {blocks}"));
            mars.feed(prices);
            mars.run("tx treasury poke --from keeper");
            mars.run(&format!("tx gov {} --from deployer", step.replace("ID", &id.to_string())));
        }
        assert_limits(limits != Limits::Omitted);
    }
    assert_nothing_is_left(&mars, "launch");
    assert_eq!(books(), before);
    assert_eq!(mars.doctor_check("versions")["ok"], true);

    let auction = format!("notes auction {late} BTC");
    mars.run(&format!("tx {auction} --borrower trader --from keeper"));
    assert_eq!(mars.run(&format!("query {auction} trader"))["elapsed"], 3 * 3_600 + 1);
    mars.run(&format!(
        "tx notes liquidate {late} BTC 40000USDM --borrower trader --min-taken 0.008BTC --max-loss 99 --from minter"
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
pub fn assert_limits_check(mars: &Protocol, is_ok: bool, found: &str) {
    let check = mars.doctor_check("reserve limits");
    assert!(check["ok"] == is_ok && check["found"].to_string().contains(found), "{check}");
}

/// Migrates every contract of the stored local chain. Leaves out the messages that would bring the chain's settings
/// back to those of the files.
pub fn migrate_all(mars: &Protocol, release: &str) {
    use_deployment_of(mars, release);
    let enact = |mut proposal: Proposal| {
        proposal.messages.retain(|action| match action {
            Action::Execute { msg, .. } => msg["set_payments"].is_object(),
            other => matches!(other, Action::Migrate { .. }),
        });
        fs::write(mars.path("upgrade.toml"), proposal.to_toml().unwrap()).unwrap();
        mars.enact("upgrade.toml");
    };
    let has_route = mars.network().contract("hyperlane").is_ok();
    if has_route {
        fs::copy(stored(release).join("hyperlane/deployment.toml"), mars.path("deploy/hyperlane.toml"))
            .unwrap();
    }
    let local = iter::repeat_n("local", proposals_for(release));
    for file in local.chain(["bridge"]).chain(has_route.then_some("hyperlane")) {
        mars.run(&format!("deploy deploy/{file}.toml --proposal upgrade.toml"));
        enact(Proposal::load(&mars.path("upgrade.toml")).unwrap());
    }
    migrate_delegator(mars);
}

/// No deployment file has the delegators that the DAO creates.
pub fn migrate_delegator(mars: &Protocol) {
    if mars.network().contract("delegator-name").is_ok() {
        let code = &mars.home.network()["mars"]["codes"]["delegator"]["code_id"];
        mars.template("migrate");
        let text = fs::read_to_string(mars.path("migrate.toml")).unwrap();
        let text = text
            .replace("\"oracle\"", "\"delegator-name\"")
            .replace("code_id = 1", &format!("code_id = {code}"));
        fs::write(mars.path("migrate.toml"), text).unwrap();
        mars.enact("migrate.toml");
    }
}

pub fn use_deployment_of(mars: &Protocol, release: &str) {
    let file = format!("{}/../mars-client/tests/stored/{release}/local.toml", env!("CARGO_MANIFEST_DIR"));
    fs::copy(file, mars.path("deploy/local.toml")).unwrap();
}

pub fn assert_nothing_is_left(mars: &Protocol, file: &str) {
    let plan = mars.run(&format!("deploy deploy/{file}.toml --dry-run"));
    // A gateway keeps the code of its outboxes, because their addresses depend on it.
    let is_outbox_code = |step: &Value| {
        step["action"] == "keep"
            && step["subject"] == "gateway"
            && step["detail"].to_string().contains("outbox")
    };
    assert!(plan["left"].as_array().unwrap().iter().all(is_outbox_code), "{plan}");
}

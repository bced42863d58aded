//! The reserve's limits on the command line. These scenarios run among the bad days.

use std::fs;

use serde_json::json;

use super::approve;
use super::bad_days::{as_dao, assert_says, pass};
use crate::bench::text;
use crate::keeper::service::Service;
use crate::protocol::{Protocol, units};

pub fn clients_show_the_daily_limit(mars: &Protocol) {
    pass(mars, "3m", 60_000);
    assert_says(
        mars,
        "query treasury solvency",
        "100,000 XMS a day in redemptions, 0.6 XMS per USDM in exits",
    );
    let refusal = mars.home.error(6, &["tx", "treasury", "redeem", "60000USDM", "--from", "minter"]);
    assert!(refusal["hint"].as_str().unwrap().starts_with("at most 25,075.2"), "{refusal}");
    let trade = |amount| mars.home.error(6, &["tx", "trade", amount, "XMS", "--from", "minter"]).to_string();
    let never = trade("30000USDM");
    assert!(never.contains("waiting does not help, because the limit refills only to 25,075.2"), "{never}");
    assert_says(
        mars,
        "tx treasury redeem 60000USDM --queue --from minter",
        "warning: at today's limits, the claim waits at least 1 day",
    );
    assert!(!trade("25000USDM").contains("waiting does not help"));
    for cost in ["cancelling costs 104.77", "exiting costs 17.46"] {
        assert_says(mars, "tx treasury cancel 0 --from minter --dry-run", cost);
    }
    let available =
        || units(&mars.run("query treasury reserve-limits")["limits"]["per_day"]["level"]) / 1_000_000;
    assert!(available() < 5);
    pass(mars, "10m", 60_000);
    assert!(available() > 600);
    mars.run("keeper once settle");
    assert!(available() < 5);

    mars.run("tx swap pause swap:1 --from guardian");
    assert_says(mars, "tx treasury redeem 1000USDM --queue --from minter --dry-run", "wait is unknown");
    let keeper = Service::start(&mars.home, &["keeper", "run", "guard"]);
    assert!(keeper.logs("alert: redemptions daily budget").contains("of 100000 XMS are used"));
}

pub fn other_limits_are_proposed(mars: &Protocol) {
    let file = mars.path("deploy/limits.toml");
    let write = |limits: &str| {
        fs::write(&file, format!("extends = 'launch.toml'\nreserve_limits = {{ {limits} }}")).unwrap()
    };
    for (limits, reason) in [
        ("per_day = '999XMS', per_usdm = '0.6'", "is not between 1"),
        ("per_day = '100000USDM', per_usdm = '0.6'", "USDM is not between"),
        ("per_day = '100000XMS'", "missing field `per_usdm`"),
    ] {
        write(limits);
        let error = mars.home.error(3, &["deploy", file.to_str().unwrap(), "--dry-run"]).to_string();
        assert!(error.contains("reserve_limits") && error.contains(reason), "{error}");
    }
    write("per_day = '50000XMS', per_usdm = '0.6'");
    assert_says(mars, "deploy deploy/limits.toml --proposal limits.toml", "the reserve's limits are 100");
    assert_says(mars, "tx gov propose limits.toml --from deployer", "timelock: 7 days");
    approve(mars, 1);
    mars.run("tx gov execute 1 --from deployer");
    assert_says(mars, "query treasury reserve-limits", "50,000 XMS");
    assert_eq!(mars.run("deploy deploy/limits.toml --dry-run")["left"], json!([]));
    mars.template("reserve-limits");
    assert_says(mars, "tx gov propose reserve-limits.toml --from deployer --dry-run", "100,000 XMS");
}

pub fn exits_in_stage_two_get_limited_xms(mars: &Protocol) {
    let mut template: serde_json::Value = toml::from_str(&mars.text("tx gov template stage-2 BTC")).unwrap();
    let doctor_warns =
        || text(&mars.home.run(&["doctor"]).output().unwrap().stderr).contains("mint_limit.rate");
    assert!(!doctor_warns());
    let message = &mut template["messages"][1]["execute"]["msg"];
    message["set_source"]["source"]["feeders"]["rules"] =
        json!({"max_age": 120, "deviation": 200, "memory": 600, "min_fresh": 3});
    as_dao(mars, "oracle", message);
    assert!(doctor_warns());
    mars.run("tx treasury lower-limits --mint-rate 0 --from guardian");
    assert!(!doctor_warns());
    // The XMS pool is quoted in USDC.
    for _ in 0..15 {
        mars.run("dev time increase 115s");
        mars.feed("USDC=0.8 XMS=0.2");
    }
    let exit = mars.text("tx treasury exit 1000USDM --from minter --dry-run");
    for part in ["599.", "0.6 XMS per USDM", "below the oracle's prices"] {
        assert!(exit.contains(part), "{exit}");
    }
}

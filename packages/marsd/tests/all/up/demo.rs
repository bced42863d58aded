//! `marsd up --demo`.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use std::time::{SystemTime, UNIX_EPOCH};

use cosmwasm_std::Decimal;
use serde_json::{Value, json};

use super::{refusal, up};
use crate::bench::Home;
use crate::protocol::{Protocol, units};
use crate::start::{FREE_PORTS, Running};
use crate::statement::closing_balances;

const DAY: u64 = 86_400;

/// One test, because a demo takes a while to create.
#[test]
fn the_demo_is_ready_for_visitors_and_continues_after_a_restart() {
    let mars = Protocol { home: Home::empty() };
    fs::write(mars.path("prices"), "USDC=1\nBUSD=1\nBTC=95000\nXMS=0.4\n").unwrap();
    interrupt(&mars.home, "Creating the demo", "TERM");
    assert_eq!(fs::read_dir(mars.path(".")).unwrap().count(), 1, "only the prices are left");
    interrupt(&mars.home, "day 1", "KILL");
    assert!(!mars.path("embedded").exists() && !mars.path("network.json").exists());

    let chain = up(&mars.home, &["--demo"]);
    assert!(!mars.path("unfinished-demo").exists());
    mars.run("doctor");
    the_week_ends_now_at_the_listed_prices(&mars);
    every_statement_adds_up(&mars);
    every_test_account_can_vote_and_claim(&mars);
    a_small_loan_costs_the_listed_rate(&mars);
    a_market_that_is_nearly_lent_out_takes_deposits(&mars);
    let pay = |chain: &Running| {
        format!("tx payments pay {} --from keeper", chain.output["invoice"].as_str().unwrap())
    };
    mars.run(&pay(&chain));
    the_commands_of_the_readme_work(&mars);
    chain.stop();

    assert!(refusal(&mars.home, &[]).contains("is the demo, which --demo continues"));
    let chain = up(&mars.home, &["--demo"]);
    assert_eq!(mars.run("query staking config")["params"]["unbonding"], 8 * DAY);
    mars.run(&pay(&chain));
    chain.stop();
}

#[test]
fn what_the_demo_cannot_serve_is_refused_before_anything_changes() {
    let home = Home::empty();
    for option in [&["--before-launch"][..], &["--attach"], &["--deployment", "deploy.toml"]] {
        let error = home.error(2, &[&["up", "--demo"], option].concat());
        assert!(error["message"].as_str().unwrap().contains("cannot be used with"), "{error}");
    }
    Running::with(&home, &[]).stop();
    assert!(refusal(&home, &["--demo"]).contains("is not the demo; pass --reset"));
    for (prices, reason) in [
        ("USDC=0.88\nBUSD=1\nBTC=60000\nXMS=0.25", "price of USDC from"),
        ("USDC=1\nBUSD=1\nBTC=60000", "has none"),
    ] {
        fs::write(home.folder.path().join("prices"), prices).unwrap();
        let refusal = refusal(&home, &["--demo", "--reset"]);
        assert!(refusal.contains(reason), "{refusal}");
    }
    assert!(home.folder.path().join("embedded/chain.redb").exists());
}

/// Sends a signal to a first start once it has printed `progress`.
fn interrupt(home: &Home, progress: &str, signal: &str) {
    let mut command = home.command(&[&["up", "--demo"], &FREE_PORTS[..]].concat());
    let mut process = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(process.stderr.take().unwrap()).lines().map_while(Result::ok);
    assert!(lines.any(|line| line.contains(progress)));
    Command::new("kill").args([&format!("-{signal}"), &process.id().to_string()]).status().unwrap();
    assert_eq!(process.wait().unwrap().success(), signal == "TERM");
}

fn query(mars: &Protocol, contract: &str, message: &Value) -> Value {
    mars.run(&format!("query wasm contract-state smart {contract} {message}"))["data"].clone()
}

fn every_statement_adds_up(mars: &Protocol) {
    let keys = mars.run("keys list");
    let keys = keys.as_array().unwrap().iter().map(|key| key["name"].as_str().unwrap().to_string());
    let day = &mars.run("query statement treasury")["rows"].as_array().unwrap().clone();
    let day = &day[day.len() / 2]["time"].as_str().unwrap()[..10];
    for account in keys.chain(mars.network().mars.contracts.into_keys()) {
        let week = mars.run(&format!("query statement {account}"));
        closing_balances(&week);
        let one = mars.run(&format!("query statement {account} --period {day}"));
        closing_balances(&one);
        let of_day = week["rows"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|row| row["time"].as_str().unwrap().starts_with(day));
        assert!(of_day.eq(one["rows"].as_array().unwrap()), "{account}");
    }
}

fn the_week_ends_now_at_the_listed_prices(mars: &Protocol) {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs();
    for (pool, expected) in [(1, 0.399..0.401), (3, 0.399..0.401), (4, 94_800.0..95_200.0)] {
        let pool = query(mars, "swap", &json!({"pool": {"pool": pool}}));
        assert!((now - 7 * DAY).abs_diff(pool["opened"].as_u64().unwrap()) < 900, "{pool}");
        let price: f64 = pool["prices"][0]["low"].as_str().unwrap().parse().unwrap();
        assert!(expected.contains(&price), "{pool}");
    }
    let xms = mars.text("query oracle price XMS");
    assert_eq!(xms.matches(" 0.4 ").count(), 3, "the median and both ends of the band: {xms}");
    let open = mars.run("query gov proposal 6");
    assert!(open["ends"].as_u64().unwrap() > now + 7 * DAY, "{open}");
    assert_eq!(mars.run("query gov config")["params"]["voting"], 12);
    assert_eq!(mars.run("query token balance voter XMS")["balance"], "100000000000000");
}

fn every_test_account_can_vote_and_claim(mars: &Protocol) {
    for account in ["minter", "trader", "staker", "keeper", "guardian"] {
        mars.run(&format!("tx gov vote 6 yes --from {account} --dry-run"));
        mars.run(&format!("tx airdrop claim airdrops/early-users --from {account} --dry-run"));
        mars.run(&format!("tx membership mint 4 --from {account} --dry-run"));
    }
}

fn a_small_loan_costs_the_listed_rate(mars: &Protocol) {
    let rate = |text: &str| -> Decimal {
        let before: Vec<&str> = text.split(" % a year").collect();
        before[before.len() - 2].rsplit(' ').next().unwrap().parse().unwrap()
    };
    let list = mars.text("query notes maturities");
    let last = list.lines().rfind(|line| line.contains("% a year")).unwrap();
    let date = last.split(' ').nth(1).unwrap();
    let loan =
        mars.text(&format!("tx notes borrow {date} 100USDM --collateral 0.01BTC --from minter --dry-run"));
    // Without the providers' yield, which follows the borrow rate.
    let listed = rate(last.rsplit_once(" % a year").unwrap().0);
    assert!((listed..listed + Decimal::percent(4)).contains(&rate(&loan)), "{list}{loan}");
}

fn a_market_that_is_nearly_lent_out_takes_deposits(mars: &Protocol) {
    let market = || mars.run("query notes maturities")["dates"][0].clone();
    let list = || mars.text("query notes maturities");
    let date = list().lines().nth(3).unwrap().split(' ').nth(1).unwrap().to_string();
    let debt = units(&market()["room"]) / 1_000_000 * 85 / 100;
    mars.run(&format!("tx notes borrow {date} {debt}USDM --collateral 5BTC --from staker"));
    assert!(units(&market()["notes"]) > 4 * units(&market()["cash"]), "{}", market());
    mars.run(&format!("tx notes provide {date} 1000USDM --from keeper"));

    mars.run("tx notes pause borrow --from guardian");
    // The lend rate and the providers' yield remain.
    assert!(
        list().lines().filter(|line| line.contains("open")).all(|line| line.matches('%').count() == 2),
        "{}",
        list()
    );
}

fn the_commands_of_the_readme_work(mars: &Protocol) {
    for line in
        include_str!("../../../../../README.md").lines().filter_map(|line| line.strip_prefix("marsd "))
    {
        let command = line.split('#').next().unwrap().trim();
        match command.split_once(" > ") {
            Some((command, file)) => fs::write(mars.path(file), mars.text(command)).unwrap(),
            None => drop(mars.text(command)),
        }
    }
    assert_eq!(mars.run("query gov proposal 7")["status"], "executed");
}

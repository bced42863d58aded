//! How often transactions and queries of the state wait for a distant node.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::fs;
use std::process::Stdio;
use std::sync::mpsc;

use mars_client::AccountId;
use serde_json::Value;

use crate::bench::{HANG, Home};
use crate::holdings::{DATE, with_a_loan};
use crate::protocol::{Protocol, units};
use crate::proxy::{self, Traffic};
use crate::start::Running;

/// Also asserts that it asks nothing twice, and stays within the proxy's limit on a batch.
#[track_caller]
fn traffic(mars: &Protocol, chain: &Running, aim: usize, command: impl Fn() -> String) -> Traffic {
    let traffic =
        Traffic::of(&chain.rpc, aim, |node| drop(mars.run(&format!("{} --node {node}", command()))));
    let mut asked = BTreeSet::new();
    // The end of a search is repeated on purpose, in case a node lags.
    for call in traffic.calls().filter(|call| call["method"] != "tx_search") {
        assert!(
            asked.insert(format!("{} {}", call["method"], call["params"])),
            "{}: twice {call}",
            command()
        );
    }
    assert!(traffic.requests.iter().all(|request| request.calls.len() <= 20), "{}", command());
    traffic
}

/// Saves a payroll of accounts that the chain has never seen, and returns its path.
fn table(mars: &Protocol, rows: u8) -> String {
    let row =
        |number| format!("{},1\n", AccountId::new("mars", &[[number; 10], [0xff; 10]].concat()).unwrap());
    fs::write(mars.path("pay.csv"), format!("Wallet,Salary\n{}", String::from_iter((1..=rows).map(row))))
        .unwrap();
    mars.path("pay.csv").display().to_string()
}

/// As on the Mars chain, accounts keep USDM as coins.
fn convert(mars: &Protocol) {
    mars.home.edit_network(|network| network["mars"]["convert"] = true.into());
}

#[test]
fn a_payment_is_one_batch_and_one_simulation() {
    let (mars, chain) = with_a_loan();
    convert(&mars);
    mars.run("tx treasury mint 100USDC --from minter");
    // Enough for a few fees, but not for that of any transaction.
    let account = mars.run("keys add newcomer")["address"].as_str().unwrap().to_string();
    mars.run(&format!("tx bank send {account} 0.1USDM --from minter"));
    for payment in [
        "1USDC --from minter",
        "1USDM --from minter --note rent",
        "1MARS --from minter --gas-prices 0.03umars",
        "0.001USDM --from newcomer",
        "1USDC --from minter --gas 300000",
    ] {
        let traffic = traffic(&mars, &chain, 2, || format!("tx bank send trader {payment}"));
        assert_eq!(traffic.simulations(), 1, "{payment}");
    }
}

#[test]
fn trades_and_loans_take_six_round_trips() {
    let (mars, chain) = with_a_loan();
    convert(&mars);
    // A conversion of the proceeds is a new message, and so takes a second simulation.
    for (command, simulations) in [
        ("treasury mint 100USDC".into(), 2),
        ("treasury exit 10USDM".into(), 1),
        ("trade 100USDC USDM".into(), 2),
        ("trade 10USDM USDC".into(), 1),
        ("swap sell 10USDM USDC".into(), 1),
        ("swap buy 10USDM USDC".into(), 2),
        (format!("notes borrow {DATE} 100USDM --collateral 0.01BTC"), 2),
        (format!("notes lend {DATE} 10USDM"), 2),
        (format!("notes repay {DATE} BTC --amount 10USDM"), 2),
    ] {
        let traffic = traffic(&mars, &chain, 6, || format!("tx {command} --from trader"));
        assert!(traffic.simulations() <= simulations, "{command}: {}", traffic.simulations());
    }
}

#[test]
fn queries_read_their_rows_together() {
    let (mars, chain) = with_a_loan();
    for date in mars.run("query notes dates")["can_open"].as_array().unwrap().iter().take(2) {
        mars.run(&format!("tx notes provide {date} 2000USDM --from minter"));
        mars.run(&format!("tx notes borrow {date} 500USDM --collateral 0.1BTC --from trader"));
    }
    assert_eq!(mars.run("query account trader")["loans"].as_array().unwrap().len(), 3);
    let payroll = format!("tx gov template payroll {} --total 30XMS", table(&mars, 30));
    let template = mars.home.exits(0, &Vec::from_iter(payroll.split(' ')));
    fs::write(mars.path("payroll.toml"), &template.get_output().stdout).unwrap();
    mars.run("tx staking stake 2500000XMS --from voter");
    mars.run("dev mine");
    mars.run("tx gov propose payroll.toml --allow-failing --from voter");
    for (aim, query) in [
        (1, r#"wasm contract-state smart treasury {"config":{}}"#),
        (1, "notes dates"),
        (3, "treasury solvency"),
        (6, "account trader"),
        (6, "gov proposal 1"),
    ] {
        traffic(&mars, &chain, aim, || format!("query {query}"));
    }
}

#[test]
fn a_payroll_looks_its_payees_up_together() {
    let (mars, chain) = with_a_loan();
    let (table, month) = (table(&mars, 200), Cell::new(0));
    let command = || {
        format!("tx payroll {table} --total 200USDM --note {} --from minter", month.replace(month.get() + 1))
    };
    let traffic = traffic(&mars, &chain, 12, command);
    assert!(traffic.simulations() == 1 && traffic.requests.len() <= 40, "{}", traffic.requests.len());
}

#[test]
fn a_payment_that_needs_the_coins_of_its_fee_is_refused_before_it_costs_that_fee() {
    let home = Home::deployed();
    let _chain = Running::with(&home, &[]);
    let mars = Protocol { home };
    mars.run("keys add newcomer");
    mars.run("tx bank send newcomer 1MARS --from minter");
    for granter in [&[][..], &["--fee-granter", "newcomer"]] {
        let send = ["tx", "bank", "send", "trader", "0.9999MARS", "--from", "newcomer"];
        let error = mars.home.error(6, &[&send, granter].concat());
        assert!(error["message"].as_str().unwrap().contains("insufficient funds"), "{error}");
    }
    assert_eq!(units(&mars.run("query bank balance newcomer MARS")["balance"]["amount"]), 1_000_000);
}

#[test]
fn a_simulation_is_repeated_if_another_process_has_sent_since() {
    let home = Home::deployed();
    let chain = Running::with(&home, &[]);
    let mars = Protocol { home };
    let ((simulated, is_simulated), (resume, resumed)) = (mpsc::channel(), mpsc::channel());
    let (broadcast, broadcasts) = mpsc::channel();
    let node = proxy::start(&chain.rpc, move |call, reply| {
        if call["params"]["path"].to_string().contains("Simulate") && simulated.send(()).is_ok() {
            resumed.recv_timeout(HANG).ok();
        } else if call["method"] == "broadcast_tx_sync" {
            broadcast.send(reply["result"]["code"].clone()).unwrap();
        }
        Some(reply)
    });
    let mut first =
        mars.home.command(&["tx", "bank", "send", "trader", "1USDC", "--from", "minter", "--node", &node]);
    let mut first = first.stdout(Stdio::null()).spawn().unwrap();
    is_simulated.recv_timeout(HANG).unwrap();
    mars.run("tx bank send trader 2USDC --from minter");
    drop(is_simulated);
    resume.send(()).unwrap();
    assert!(first.wait().unwrap().success());
    assert_eq!(Vec::from_iter(broadcasts.try_iter()), [Value::from(0)]);
}

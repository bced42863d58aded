//! A command that is run again after an unknown outcome executes once, and one that is meant twice executes twice.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader};
use std::process::{Child, Stdio};
use std::sync::mpsc;

use mars_client::AccountId;
use serde_json::{Value, json};

use crate::bench::{DEAD_NODE, HANG, Home, MINTER, text};
use crate::protocol::units;
use crate::proxy;
use crate::start::Running;

struct Chain {
    home: Home,
    node: Running,
}

fn words(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

fn payee(number: u8) -> String {
    AccountId::new("mars", &[[number; 10], [7; 10]].concat()).unwrap().to_string()
}

fn pay(number: u8) -> String {
    format!("tx bank send {} 1USDC --from minter", payee(number))
}

impl Chain {
    fn start() -> Self {
        let home = Home::empty();
        Self { node: Running::with(&home, &["--memory"]), home }
    }

    fn run(&self, line: &str) -> Value {
        self.home.result(&words(line))
    }

    fn error(&self, code: i32, line: &str) -> Value {
        self.home.error(code, &words(line))
    }

    fn spawn(&self, line: &str) -> Child {
        self.home.command(&words(line)).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap()
    }

    /// How many payments of 1 USDC a payee has received.
    fn paid(&self, number: u8) -> u128 {
        units(&self.run(&format!("query bank balance {} uusdc", payee(number)))["balance"]["amount"])
            / 1_000_000
    }

    /// Stops the blocks, and returns the hash of a transaction that waits.
    fn time_out(&self, line: &str) -> String {
        self.run("dev automine off");
        self.error(8, &format!("{line} --timeout 1s"))["txhash"].as_str().unwrap().into()
    }

    fn resume(&self) {
        self.run("dev mine");
        self.run("dev automine on");
    }

    /// Moves the last run of every recorded command two hours into the past.
    fn age_records(&self) {
        for file in fs::read_dir(self.home.folder.path().join("unsettled")).unwrap() {
            let path = file.unwrap().path();
            let record = fs::read_to_string(&path).unwrap();
            let last = record
                .lines()
                .rev()
                .find_map(|line| serde_json::from_str::<Value>(line).ok()?["ran"].as_u64());
            fs::write(path, format!("{record}\n{}", json!({"ran": last.unwrap() - 7_200}))).unwrap();
        }
    }

    /// A node whose index has lost every transaction. `edit` can change its other replies.
    fn without_index(&self, edit: impl Fn(&Value, Value) -> Value + Send + 'static) -> String {
        proxy::start(&self.node.rpc, move |call, reply| {
            Some(if call["method"] == "tx" { refusal(call, "tx (ABC) not found") } else { edit(call, reply) })
        })
    }

    /// Kills the command at each of its requests in turn, and then runs it until it succeeds.
    fn survives_a_kill_at_every_step(&self, command: impl Fn(u8) -> String) {
        for step in 0.. {
            let ((reached, cut), mut calls) = (mpsc::channel(), 0);
            let ended = reached.clone();
            let node = proxy::start(&self.node.rpc, move |_, reply| {
                calls += 1;
                if calls > step { reached.send(true).ok().and(None) } else { Some(reply) }
            });
            let mut first = self.spawn(&format!("{} --node {node}", command(step)));
            let mut stderr = first.stderr.take().unwrap();
            std::thread::spawn(move || {
                io::copy(&mut stderr, &mut io::sink()).unwrap();
                ended.send(false).ok();
            });
            if !cut.recv_timeout(HANG).unwrap() {
                assert!(first.wait().unwrap().success() && step > 4, "it ended at step {step}");
                return assert_eq!(self.paid(step), 1);
            }
            first.kill().unwrap();
            first.wait().unwrap();
            self.run(&command(step));
            assert_eq!(self.paid(step), 1, "killed at request {step}");
        }
    }
}

fn refusal(call: &Value, reason: &str) -> Value {
    json!({"jsonrpc": "2.0", "id": call["id"], "error": {"code": -32_603, "message": "Internal error", "data": reason}})
}

/// The command that a timeout's hint names for another home folder.
fn check_in(error: &Value) -> &str {
    error["hint"].as_str().unwrap().split_once("first run marsd ").unwrap().1
}

fn assert_has(value: &Value, part: &str) {
    assert!(value.as_str().is_some_and(|text| text.contains(part)), "{value} lacks {part:?}");
}

#[test]
fn a_payment_that_is_killed_at_any_step_is_made_once() {
    Chain::start().survives_a_kill_at_every_step(pay);
}

#[test]
fn a_payroll_that_is_killed_at_any_step_is_paid_once() {
    let chain = Chain::start();
    chain.survives_a_kill_at_every_step(|step| {
        let sheet = chain.home.folder.path().join("pay.csv");
        fs::write(&sheet, format!("address,amount\n{},1\n{},2\n", payee(step), payee(255))).unwrap();
        format!("tx payroll {} --total 3USDC --note run-{step} --from minter", sheet.display())
    });
}

#[test]
fn a_transaction_that_never_reached_a_node_is_sent_by_the_retry() {
    let chain = Chain::start();
    let txhash = chain.time_out(&pay(1));
    chain.run(&format!("dev drop {txhash}"));
    chain.resume();
    let retry = chain.run(&pay(1));
    assert_eq!((&retry["txhash"], &retry["earlier_run"], chain.paid(1)), (&json!(txhash), &json!(true), 1));
}

#[test]
fn a_retry_is_recognized_however_it_is_spelled() {
    let chain = Chain::start();
    let txhash = chain.time_out(&pay(1));
    let (to, minter) = (payee(1).to_uppercase(), MINTER);
    let retry =
        format!("tx bank send --yes --from {minter} {to} 1000000uusdc --gas-adjustment 2 --timeout 0s -q");
    let error = chain.error(8, &retry);
    assert_eq!(error["txhash"], txhash);
    assert_has(&error["hint"], "run the same command again");
    chain.resume();

    let said = chain.home.exits(0, &words(&format!("{} --quiet", pay(1))));
    assert_eq!(text(&said.get_output().stdout).trim(), txhash);
    assert!(text(&said.get_output().stderr).contains("nothing new was sent"));
    assert_eq!(chain.paid(1), 1);
    assert_eq!((chain.run(&pay(1)).get("earlier_run"), chain.paid(1)), (None, 2));
}

#[test]
fn a_sender_among_the_arguments_is_the_one_of_the_record() {
    let chain = Chain::start();
    let txhash = chain.time_out(&format!("tx bank send minter {} 1USDC", payee(1)));
    let several = format!("tx bank multi-send minter {} {} 1USDC --timeout 1s", payee(2), payee(3));
    chain.home.run(&words(&several)).env("MARSD_FROM", "trader").assert().code(8);
    chain.resume();
    assert_eq!(chain.run(&pay(1))["txhash"], txhash);
    chain.run(&several);
    assert_eq!([1, 2, 3].map(|payee| chain.paid(payee)), [1, 1, 1]);
}

#[test]
fn a_second_retry_beside_the_first_sends_nothing() {
    let chain = Chain::start();
    let txhash = chain.time_out(&pay(1));
    chain.resume();
    let (asked, is_waiting) = mpsc::channel();
    let silent = proxy::start(&chain.node.rpc, move |_, _| asked.send(()).ok().and(None));
    let mut first = chain.spawn(&format!("{} --node {silent}", pay(1)));
    is_waiting.recv_timeout(HANG).unwrap();
    assert_has(&chain.error(10, &pay(1))["message"], "another run is retrying it");
    first.kill().unwrap();
    first.wait().unwrap();
    assert_eq!((&chain.run(&pay(1))["txhash"], chain.paid(1)), (&json!(txhash), 1));
}

#[test]
fn a_setting_that_may_have_been_undone_is_not_reported_as_made() {
    let home = Home::deployed();
    let chain = Chain { node: Running::with(&home, &[]), home };
    let raise = "tx token increase-allowance trader 20XMS --from minter";
    let lower = "tx token decrease-allowance trader 5XMS --from minter";
    chain.run(raise);
    chain.time_out(lower);
    chain.resume();
    assert_eq!(chain.run(lower)["earlier_run"], true);

    chain.time_out(lower);
    chain.resume();
    chain.run(raise);
    assert_has(&chain.error(10, lower)["message"], "may have undone it");
}

#[test]
fn a_file_counts_by_its_content_even_on_standard_input() {
    let chain = Chain::start();
    let (sheet, rows) =
        (chain.home.folder.path().join("pay.csv"), format!("address,amount\n{},1\n", payee(1)));
    fs::write(&sheet, &rows).unwrap();
    let txhash =
        chain.time_out(&format!("tx payroll {} --total 1USDC --note May --from minter", sheet.display()));
    chain.resume();
    let piped = words("tx payroll - --total 1USDC --note May --from minter --quiet");
    chain.home.run(&piped).write_stdin(rows.replace('\n', "\r\n")).assert().success().stdout(txhash + "\n");
    let piped = words("tx payroll - --total 1USDC --note June --from minter");
    chain.home.run(&piped).write_stdin(rows).assert().success();
    assert_eq!(chain.paid(1), 2);
}

#[test]
fn payments_that_are_meant_twice_are_not_swallowed() {
    let chain = Chain::start();
    chain.time_out(&pay(1));
    chain.time_out(&format!("{} --note second", pay(1)));
    for _ in 0..2 {
        chain.run(&format!("{} --no-wait", pay(2)));
    }
    let mut together: Vec<_> = (0..3).map(|_| chain.spawn(&format!("{} --timeout 300s", pay(3)))).collect();
    for run in &mut together {
        let mut line = String::new();
        let mut stderr = BufReader::new(run.stderr.as_mut().unwrap());
        while !line.contains("sent ") {
            assert_ne!(stderr.read_line(&mut line).unwrap(), 0, "{line}");
        }
    }
    chain.run("dev automine on");
    chain.run("dev mine");
    assert!(together.iter_mut().all(|run| run.wait().unwrap().success()));
    assert_eq!([1, 2, 3].map(|payee| chain.paid(payee)), [2, 2, 3]);
}

#[test]
fn query_tx_ends_the_record_once_it_shows_the_outcome() {
    let chain = Chain::start();
    let txhash = chain.time_out(&pay(1));
    assert_has(&chain.error(5, &format!("query tx {txhash}"))["message"], "is not in blocks");
    assert_eq!(chain.time_out(&pay(1)), txhash);
    chain.resume();
    chain.run(&format!("query tx {}", txhash.to_lowercase()));
    chain.run(&pay(1));
    assert_eq!(chain.paid(1), 2);
}

#[test]
fn a_late_run_stops_instead_of_guessing() {
    let chain = Chain::start();
    let txhash = chain.time_out(&pay(1));
    chain.resume();
    chain.age_records();
    // A run that meets no node does not turn the next one into a retry.
    assert_eq!(chain.error(8, &format!("{} --node {DEAD_NODE}", pay(1)))["txhash"], txhash);
    let error = chain.error(10, &pay(1));
    assert_has(&error["message"], "over an hour ago");
    assert_eq!((&error["txhash"], chain.paid(1)), (&json!(txhash), 1));
    chain.run(&pay(1));
    assert_eq!(chain.paid(1), 2);
}

#[test]
fn retries_during_a_long_halt_stay_retries() {
    let chain = Chain::start();
    let txhash = chain.time_out(&pay(1));
    chain.age_records();
    assert_eq!(chain.time_out(&pay(1)), txhash);
    chain.resume();
    assert_eq!((&chain.run(&pay(1))["txhash"], chain.paid(1)), (&json!(txhash), 1));
}

#[test]
fn a_higher_fee_replaces_the_transaction_at_its_sequence() {
    let chain = Chain::start();
    for (number, is_dropped) in [(1, true), (2, false)] {
        let first = chain.time_out(&pay(number));
        if is_dropped {
            chain.run(&format!("dev drop {first}"));
        }
        let error = chain.error(8, &format!("{} --fees 1MARS --timeout 1s", pay(number)));
        let second = error["txhash"].as_str().unwrap().to_string();
        chain.resume();
        let included = chain.run(&pay(number))["txhash"].clone();
        let check = format!("{} --node {}", check_in(&error), chain.node.rpc);
        assert_eq!(Home::empty().result(&words(&check))["txhash"], included);
        assert_ne!(first, second);
        assert_eq!((included, chain.paid(number)), (json!(if is_dropped { second } else { first }), 1));
    }
}

#[test]
fn a_transaction_that_did_nothing_is_signed_anew() {
    let chain = Chain::start();
    let fails = format!("{} --gas 70000", pay(1));
    let fates: [(&str, &dyn Fn()); 3] = [
        ("failed in block", &|| {}),
        ("expired after block", &|| drop(chain.run("dev mine 301"))),
        ("has used its sequence", &|| drop(chain.run(&format!("{} --no-wait", pay(2))))),
    ];
    for (count, (reason, fate)) in (1..).zip(fates) {
        let txhash = chain.time_out(&fails);
        if count > 1 {
            chain.run(&format!("dev drop {txhash}"));
        }
        fate();
        chain.resume();
        let said = text(&chain.home.exits(0, &words(&pay(1))).get_output().stderr);
        assert!(said.contains(reason) && said.contains(&txhash), "{said}");
        assert_eq!(chain.paid(1), count);
    }
}

#[test]
fn a_record_does_not_outlast_its_chain() {
    let chain = Chain::start();
    chain.run(&pay(1));
    chain.time_out(&pay(1));
    let Chain { home, node } = chain;
    node.stop();
    let chain = Chain { node: Running::with(&home, &["--memory"]), home };
    assert_eq!((chain.run(&pay(1)).get("earlier_run"), chain.paid(1)), (None, 1));
}

#[test]
fn a_hole_in_the_index_denies_nothing() {
    let chain = Chain::start();
    let txhash = chain.time_out(&pay(1));
    let error = chain.error(8, &format!("{} --timeout 0s", pay(1)));
    let check = check_in(&error);
    let (node, elsewhere) = (chain.without_index(|_, reply| reply), Home::empty());
    let ask = |code, line: &str| elsewhere.exits(code, &words(&format!("{line} --node {node}")));
    ask(8, check);
    chain.resume();
    ask(0, &format!("query tx {txhash}"));

    chain.run("dev mine 900");
    ask(0, check);
    ask(5, &check.replace(&txhash, &"0".repeat(64)));
    assert_eq!(
        (&chain.run(&format!("{} --node {node}", pay(1)))["txhash"], chain.paid(1)),
        (&json!(txhash), 1)
    );
}

#[test]
fn a_node_that_cannot_tell_stops_the_retry() {
    let chain = Chain::start();
    let lacks = [
        ("block", "height 2 is not available, lowest height is 900", "pruned"),
        ("block_results", "node is not persisting finalize block responses", "not persisting"),
    ];
    for (number, (method, answer, reason)) in (1..).zip(lacks) {
        let txhash = chain.time_out(&pay(number));
        chain.resume();
        let node = chain.without_index(
            move |call, reply| if call["method"] == method { refusal(call, answer) } else { reply },
        );
        let error = chain.error(10, &format!("{} --node {node}", pay(number)));
        assert_has(&error["message"], reason);
        assert_eq!((&error["txhash"], chain.paid(number)), (&json!(txhash), 1));
    }
}

#[test]
fn a_receipt_that_cannot_be_written_is_named_and_kept_for_the_retry() {
    let chain = Chain::start();
    let mut command = chain.home.command(&words(&format!("{} --quiet", pay(1))));
    let output = command.stdout(File::create("/dev/full").unwrap()).output().unwrap();
    let (said, retry) = (text(&output.stderr), chain.run(&pay(1)));
    let txhash = retry["txhash"].as_str().unwrap();
    assert!(said.starts_with(&format!("error: the chain has taken transaction {txhash}")), "{said}");
    assert_eq!((output.status.code(), chain.paid(1)), (Some(3), 1));
}

#[test]
fn a_record_that_cannot_be_written_stops_nothing() {
    let chain = Chain::start();
    fs::write(chain.home.folder.path().join("unsettled"), "").unwrap();
    let said = text(&chain.home.exits(0, &words(&pay(1))).get_output().stderr);
    assert!(said.contains("warning:") && said.contains("could pay twice"), "{said}");
    assert_eq!(chain.paid(1), 1);
}

/// Whoever changes the format must still read this.
#[test]
fn a_record_has_the_stored_format() {
    let chain = Chain::start();
    chain.time_out(&pay(1));
    let file = fs::read_dir(chain.home.folder.path().join("unsettled")).unwrap().next().unwrap().unwrap();
    assert_eq!(
        &file.file_name().to_str().unwrap()[..64],
        "21333539741678648FD5D27E3DCEBE550C9385A1A5CA5C4A646C7816ADF5D20D"
    );
    let record = fs::read_to_string(file.path()).unwrap();
    let signed = &serde_json::from_str::<Value>(record.lines().nth(2).unwrap()).unwrap()["signed"];
    let fields = [
        "/chain_id",
        "/sender",
        "/bytes",
        "/signed_after/height",
        "/signed_after/hash",
        "/signed_after/time",
    ];
    assert!(fields.iter().all(|field| signed.pointer(field).is_some()), "{signed}");
}

//! A payroll's name is paid once, and its preview knows whom the account has paid.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::Stdio;

use mars_client::Any;
use mars_client::proto::cosmos::authz::v1beta1::{GenericAuthorization, Grant, MsgGrant};
use serde_json::{Value, json};

use super::account;
use crate::bench::{Home, MINTER, TRADER, text};
use crate::protocol::{Protocol, units};
use crate::proxy;
use crate::sender::Sender;
use crate::start::Running;
use crate::statement::node_error;

const TAKEN: &str = "is taken: the account's transaction with this note succeeded";

/// `minter` has USDM.
fn company() -> (Protocol, Running) {
    let home = Home::deployed();
    let chain = Running::with(&home, &[]);
    let mars = Protocol { home };
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
    mars.run("tx treasury mint 1000USDC --from minter");
    (mars, chain)
}

/// The command that pays 1 USDM to each of these accounts.
fn pay(mars: &Protocol, payees: &[u8], flags: &str) -> String {
    let file = mars.path(&format!("{}.csv", hex::encode(payees)));
    let rows: String =
        payees.iter().map(|number| format!("Payee {number},{},1\n", account(*number))).collect();
    fs::write(&file, format!("Name,Wallet,Amount\n{rows}")).unwrap();
    format!("tx payroll {} --total {}USDM {flags}", file.display(), payees.len())
}

fn received(mars: &Protocol, payee: u8) -> u128 {
    units(&mars.run(&format!("query token balance {} USDM", account(payee)))["balance"]) / 1_000_000
}

#[track_caller]
fn assert_refused(mars: &Protocol, code: i32, line: &str, cause: &str) {
    let said = text(&mars.home.exits(code, &line.split(' ').collect::<Vec<_>>()).get_output().stderr);
    assert!(said.contains(cause), "{line}: {said}");
}

#[test]
fn a_name_and_its_payees_are_remembered_for_ninety_days() {
    let (mars, chain) = company();
    let new = |line: String| mars.run(&line)["receipt"]["new_accounts"].clone();
    // Neither what others send nor whom they pay counts.
    mars.run("tx bank send minter 1USDC --note June --from trader");
    mars.run(&format!("tx bank send {} 1USDC --note June --from trader", account(2)));
    assert_eq!(new(pay(&mars, &[1], "--note June --from minter")), json!([account(1)]));

    mars.run("dev time increase 89d");
    for flags in ["June", "\tjune\t --dry-run", "June --generate-only", "June --generate-only --gas 900000"] {
        assert_refused(&mars, 6, &pay(&mars, &[1, 2], &format!("--from minter --note {flags}")), TAKEN);
    }
    let preview = mars.text(&pay(&mars, &[1, 2], "--note July --from minter --dry-run"));
    let is_marked = |name| preview.lines().find(|line| line.contains(name)).unwrap().contains(" new ");
    assert!(!is_marked("Payee 1") && is_marked("Payee 2"), "{preview}");

    mars.run("dev time increase 2d");
    assert_eq!(new(pay(&mars, &[1, 1], "--note June --from minter")), json!([account(1)]));
    assert_eq!(received(&mars, 1), 3);
    chain.stop();
}

#[test]
fn a_co_signer_learns_that_a_draft_was_paid_and_what_its_total_leaves_out() {
    let (mars, chain) = company();
    let line = pay(&mars, &[1, 2], "--note June --from minter");
    let mut draft = mars.run(&format!("{line} --generate-only"));
    let show = |draft: &Value| {
        fs::write(mars.path("draft.json"), draft.to_string()).unwrap();
        mars.text("tx show draft.json")
    };
    let shown = show(&draft);
    assert!(shown.contains("2 USDM in all") && !shown.contains(TAKEN), "{shown}");
    let single = mars.run(&pay(&mars, &[1], "--note June --from minter --generate-only"));
    mars.run(&line);
    assert!(show(&single).contains(TAKEN));
    let coins = json!([{"denom": "uusdc", "amount": "5"}]);
    draft["body"]["messages"]
        .as_array_mut()
        .unwrap()
        .push(json!({"@type": "/cosmos.bank.v1beta1.MsgMultiSend",
        "inputs": [{"address": MINTER, "coins": coins}], "outputs": [{"address": TRADER, "coins": coins}]}));
    let shown = show(&draft);
    assert!(shown.contains("in all, not counting ") && shown.contains(TAKEN), "{shown}");
    chain.stop();
}

#[test]
fn a_name_belongs_to_the_granter() {
    let (mars, chain) = company();
    let grants = ["/cosmwasm.wasm.v1.MsgExecuteContract", "/cosmos.bank.v1beta1.MsgSend"].map(|msg| {
        let authorization = Some(Any::from_msg(&GenericAuthorization { msg: msg.into() }).unwrap());
        let grant = Some(Grant { authorization, expiration: None });
        Any::from_msg(&MsgGrant { granter: MINTER.into(), grantee: TRADER.into(), grant }).unwrap()
    });
    Sender::new(&mars, "minter").send(&grants);
    let (own, clerk) = ("--from minter", "--from trader --on-behalf-of minter");
    mars.run("tx bank send staker 1USDC --note June --from trader");
    for (name, first, second) in [("June", clerk, own), ("July", own, clerk), ("August", clerk, clerk)] {
        // A payment in tokens has other events than one in coins.
        mars.home.edit_network(|network| network["mars"]["convert"] = (name == "August").into());
        let paid = mars.run(&pay(&mars, &[1], &format!("--note {name} {first}")));
        assert_eq!(paid["receipt"]["new_accounts"] == json!([]), name != "June", "{name}");
        assert_refused(&mars, 6, &pay(&mars, &[2], &format!("--note {name} {second}")), TAKEN);
    }
    chain.stop();
}

#[test]
fn a_payroll_waits_for_a_pending_transaction_and_then_checks_its_name() {
    let (mars, chain) = company();
    mars.run("dev automine off");
    mars.run(&pay(&mars, &[1], "--note June --from minter --no-wait"));
    for flags in ["", " --gas 900000", " --generate-only"] {
        let corrected = pay(&mars, &[2], &format!("--note June --from minter --timeout 1s{flags}"));
        assert_refused(&mars, 6, &corrected, "came first, so its next sequence");
    }
    let waiting = [(2, "June"), (3, "July")].map(|(payee, name)| {
        let line = pay(&mars, &[payee], &format!("--note {name} --from minter"));
        let mut command = mars.home.command(&line.split(' ').collect::<Vec<_>>());
        let mut child = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines().map(Result::unwrap);
        assert!(lines.any(|line| line.contains("waiting for it")));
        (child, lines)
    });
    mars.run("dev mine");
    mars.run("dev automine on");
    let ended = waiting.map(|(mut child, mut lines)| {
        (lines.any(|line| line.contains(TAKEN)), child.wait().unwrap().code().unwrap())
    });
    assert_eq!(ended, [(true, 6), (false, 0)]);
    assert_eq!([1, 2, 3].map(|payee| received(&mars, payee)), [1, 0, 1]);
    chain.stop();
}

#[test]
fn a_name_is_found_although_a_lagging_node_answers_the_first_searches() {
    let (mars, chain) = company();
    mars.run(&pay(&mars, &[1], "--note June --from minter"));
    let mut lagging = 0..4;
    let node = proxy::start(&chain.rpc, move |call, mut reply| {
        let is_scan = call["params"]["query"].as_str().is_some_and(|query| query.contains("tx.height>="));
        if is_scan && lagging.next().is_some() {
            reply["result"] = json!({"txs": [], "total_count": "0"});
        }
        Some(reply)
    });
    assert_refused(&mars, 6, &pay(&mars, &[1], &format!("--note June --from minter --node {node}")), "June");
    chain.stop();
}

#[test]
fn a_node_that_lacks_history_gives_a_notice_and_one_that_fails_an_error() {
    let (mars, chain) = company();
    let through = |edit: fn(&Value, Value) -> Value| {
        proxy::start(&chain.rpc, move |call, reply| Some(edit(call, reply)))
    };
    let preview =
        |node: &str| pay(&mars, &[1], &format!("--note June --from minter --dry-run --node {node}"));
    assert!(!mars.text(&preview(&chain.rpc)).contains("earlier payrolls"));
    let pruned = through(|call, mut reply| {
        if call["method"] == "status" {
            reply["result"]["sync_info"]["earliest_block_height"] = json!("3");
        }
        reply
    });
    assert!(mars.text(&preview(&pruned)).contains("earlier payrolls were searched only back to"));
    let no_index = through(|call, reply| match call["method"] == "tx_search" {
        true => node_error(call, "transaction indexing is disabled"),
        false => reply,
    });
    let shown = mars.text(&preview(&no_index));
    assert!(shown.contains("the node has no index") && shown.contains("new payees: not checked"), "{shown}");
    let failing = through(|call, reply| {
        let is_account = call["params"]["path"] == "/cosmos.auth.v1beta1.Query/Account"
            && call["params"]["data"].as_str().unwrap().contains(&hex::encode(account(1)));
        if is_account || call["method"] == "tx_search" { node_error(call, "out of order") } else { reply }
    });
    assert_refused(&mars, 4, &preview(&failing), "out of order");
    let template =
        pay(&mars, &[1], &format!("--node {failing}")).replace("tx payroll", "tx gov template payroll");
    assert_refused(&mars, 4, &template, "out of order");
    chain.stop();
}

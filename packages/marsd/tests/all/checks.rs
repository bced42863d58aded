//! The results that scripts act on: exit codes of checks, and the coverage.

use std::fs;

use serde_json::{Value, json};

use crate::bench::{Home, text};
use crate::protocol::Protocol;
use crate::start::Running;

/// Checks the exit code, and returns the JSON result and the standard error.
#[track_caller]
fn check(mars: &Protocol, code: i32, line: &str) -> (Value, String) {
    let line = format!("{line} --output json");
    let run =
        mars.home.run(&line.split(' ').collect::<Vec<_>>()).current_dir(mars.path(".")).assert().code(code);
    (serde_json::from_slice(&run.get_output().stdout).unwrap(), text(&run.get_output().stderr))
}

#[test]
fn scripts_can_rely_on_checks() {
    let mars = Protocol { home: Home::deployed() };
    let chain = Running::with(&mars.home, &["--step", "100ms"]);
    // The feeders have just reported.
    mars.run("dev time increase 2s");
    mars.run("dev mine");
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
    mars.run("tx treasury mint 1000USDC --from minter");
    only_a_paid_invoice_passes(&mars);
    a_pause_does_not_change_the_coverage(&mars);
    a_chain_proposal_fails_on_its_own_warnings(&mars);
    chain.stop();
}

fn only_a_paid_invoice_passes(mars: &Protocol) {
    mars.run("tx payments open Cafe --till keeper --from minter");
    let sign = |amount: &str, id: &str| {
        let issued = mars.run(&format!("invoice {amount} --merchant 1 --id {id} --till keeper"));
        issued["link"].as_str().unwrap().to_string()
    };
    let query = |code, invoice: &str| check(mars, code, &format!("query payments invoice 1 {invoice}"));
    let (paid, replaced) = (sign("5USDM", "a"), sign("500USDM", "a"));
    for invoice in [&paid, "a"] {
        let (result, error) = query(5, invoice);
        assert_eq!(result, json!({"payment": null}));
        assert!(error.contains("the invoice a of merchant 1 is not paid"), "{error}");
    }

    mars.run(&format!("tx payments pay {paid} --from minter"));
    for invoice in [&paid, "a"] {
        assert_eq!(query(0, invoice).0["payment"]["usdm"], "5000000");
    }
    let (result, error) = query(5, &replaced);
    assert_eq!(result, json!({"payment": null}));
    assert!(error.contains("another invoice with the id a was paid instead"), "{error}");

    mars.run("tx payments refund 1 a 2USDM --from minter");
    assert_eq!(query(0, &paid).0["payment"]["refunded"], "2000000");
    mars.run("tx payments refund 1 a 3USDM --from minter");
    let (result, error) = query(5, &paid);
    assert_eq!(result["payment"]["refunded"], "5000000");
    assert!(error.contains("was refunded in full (5 USDM)"), "{error}");
}

fn a_pause_does_not_change_the_coverage(mars: &Protocol) {
    let before = mars.run("query treasury solvency")["coverage"].clone();
    assert!(before.as_str().unwrap().parse::<u32>().unwrap() >= 10_000, "{before}");
    mars.run("tx pause-all --from guardian");
    let paused = mars.run("query treasury solvency");
    assert_ne!(paused["unpriced"], json!([]), "the treasury counts a paused asset as 0");
    assert_eq!([&paused["coverage"], &paused["backing"]["coverage"]], [&before; 2]);
}

fn a_chain_proposal_fails_on_its_own_warnings(mars: &Protocol) {
    let authority = mars_codec::address::encode("mars", &mars_codec::address::module("gov"));
    let draft = |code, kind: &str, id: &str| {
        let message =
            json!({"@type": format!("/cosmwasm.wasm.v1.{kind}"), "authority": authority, "code_ids": [id]});
        fs::write(mars.path("draft.json"), json!({"messages": [message]}).to_string()).unwrap();
        check(mars, code, "query gov chain-proposals --file draft.json").0
    };
    assert_eq!(draft(0, "MsgPinCodes", "1")["warnings"], json!([]));
    for (kind, id, reason) in
        [("MsgUnpinCodes", "1", "not known to be safe"), ("MsgPinCodes", "999", "would fail today")]
    {
        let found = draft(10, kind, id);
        assert!(found["warnings"][0].as_str().unwrap().contains(reason), "{found}");
        assert_eq!([&found["obstacles"], &found["untried"]], [&json!([]); 2]);
    }
}

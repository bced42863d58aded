//! A stranger's message stops no command, however deeply it is nested.

use std::fs;

use cosmwasm_std::Binary;
use mars_client::Any;
use mars_client::proto::cosmwasm::wasm::v1::MsgExecuteContract;
use serde_json::{Value, json};

use super::{KEEPER, start};
use crate::bench::{MINTER, TRADER, text};
use crate::keeper::service::Service;
use crate::sender::Sender;

/// What fits into a proposal as base64.
const IN_A_PROPOSAL: usize = 44_000;
const IN_A_TRANSACTION: usize = 900_000;

fn in_arrays(json: &str, depth: usize) -> String {
    format!("{}{json}{}", "[".repeat(depth), "]".repeat(depth))
}

/// Applies `wrap` as often as the result fits into `size` bytes.
fn layered(size: usize, wrap: impl Fn(&str) -> String) -> String {
    let layers = std::iter::successors(Some("1".to_string()), |inner| Some(wrap(inner)));
    layers.take_while(|json| json.len() <= size).last().unwrap()
}

fn base64(json: &str) -> Binary {
    json.as_bytes().into()
}

/// RUSTSEC-2026-0650: each layer gave the parser a new allowance of depth.
fn raw_values(size: usize) -> String {
    layered(size, |inner| {
        let escaped = in_arrays(inner, 120).replace('\\', r"\u005c").replace('"', r"\u0022");
        format!(r#"{{"$serde_json::private::RawValue":"{escaped}"}}"#)
    })
}

/// Each layer alone is within the parser's limit.
fn arrays_in_base64(size: usize) -> String {
    layered(size, |inner| in_arrays(&json!(base64(inner)).to_string(), 120))
}

/// Sends of `token` to itself, each in the hook of the last.
fn hooks(token: &str, size: usize) -> String {
    layered(size, |inner| {
        json!({"send": {"contract": token, "amount": "1", "msg": base64(inner)}}).to_string()
    })
}

fn proposal(contract: &str, message: &str) -> Value {
    let call = json!({"wasm": {"execute": {"contract_addr": contract, "msg": base64(message), "funds": []}}});
    json!({"propose": {"title": "Hello", "description": "-", "messages": [call]}})
}

#[test]
fn a_proposal_can_be_read_rehearsed_voted_on_and_vetoed() {
    let (mars, chain) = start();
    mars.run("tx staking stake 100000000XMS --from voter");
    fs::write(mars.path("keeper.toml"), KEEPER).unwrap();
    let voter = Sender::new(&mars, "voter");
    let (usdm, dao) = (voter.contract("usdm"), voter.contract("governance"));
    let messages = [
        (usdm, raw_values(IN_A_PROPOSAL)),
        (usdm, in_arrays("", IN_A_PROPOSAL / 2)),
        (usdm, format!(r#"{{"burn":{{"amount":"1","x":{}}}}}"#, in_arrays("", IN_A_PROPOSAL / 2 - 20))),
        (usdm, arrays_in_base64(IN_A_PROPOSAL)),
        (usdm, hooks(usdm, IN_A_PROPOSAL)),
        (dao, layered(IN_A_PROPOSAL, |inner| proposal(dao, inner).to_string())),
    ];
    for (id, (contract, message)) in (1..).zip(messages) {
        voter.send(&[voter.execute("governance", &proposal(contract, &message))]);
        mars.run("dev mine 2 --step 1s");
        let shown = mars.text(&format!("query gov proposal {id}"));
        assert!(shown.contains("cannot be decoded"), "{shown}");
        mars.run(&format!("tx gov vote {id} no --from voter"));
        mars.run("tx pause-all --from guardian --dry-run");
        let metrics = Service::start(&mars.home, &["keeper", "run", "burn"]).metrics();
        assert!(metrics.contains(&format!(r#"about="{id} active""#)), "{metrics}");
        // Only a rehearsal searches base64 for addresses. The others would add nothing but time.
        if id == 4 {
            let rehearsal = mars.home.exits(10, &["query", "gov", "rehearse", "4"]);
            assert!(text(&rehearsal.get_output().stdout).contains("the proposal cannot execute"));
        }
        mars.run(&format!("tx gov veto {id} --reason unreadable --from guardian"));
    }
    chain.stop();
}

#[test]
fn a_transfer_is_listed_in_its_recipients_statement_and_history() {
    let (mars, chain) = start();
    mars.run("tx token from-coins 1USDM --from minter");
    let minter = Sender::new(&mars, "minter");
    let usdm = minter.contract("usdm");
    let extras = [raw_values(IN_A_TRANSACTION), arrays_in_base64(IN_A_TRANSACTION), in_arrays("", 120)];
    for extra in &extras {
        let msg = format!(r#"{{"transfer":{{"recipient":"{TRADER}","amount":"1","x":{extra}}}}}"#).into();
        let call = MsgExecuteContract { sender: MINTER.into(), contract: usdm.into(), msg, funds: vec![] };
        let txhash = minter.send(&[Any::from_msg(&call).unwrap()]).txhash;
        assert_eq!(mars.run(&format!("query tx {txhash}"))["code"], 0);
        assert!(mars.text(&format!("query tx {txhash}")).contains("success"));
    }

    let statement = mars.run("query statement trader");
    let rows = statement["rows"].as_array().unwrap().iter().filter(|row| row["counterparty"] == MINTER);
    let listed: Vec<Value> = rows.map(|row| json!([row["kind"], row["amount"]])).collect();
    assert_eq!(listed, vec![json!(["transfer", "1"]); extras.len()]);
    let found = mars.text(&format!("query txs --query wasm.to='{TRADER}'"));
    assert!(found.matches("MsgExecuteContract").count() >= extras.len(), "{found}");
    chain.stop();
}

#[test]
fn a_memo_is_shown_as_text() {
    let (mars, chain) = start();
    let note = "[".repeat(256);
    mars.run(&format!("tx token send trader 1USDM --from minter --note {note}"));
    let statement = mars.run("query statement trader");
    assert_eq!(statement["rows"].as_array().unwrap().last().unwrap()["memo"], note);

    // The embedded chain has no IBC, but a cosigner reads such a transfer before signing it.
    for memo in [raw_values(32_000), in_arrays("", 16_000)] {
        let transfer = json!({"@type": "/ibc.applications.transfer.v1.MsgTransfer", "source_port": "transfer",
            "source_channel": "channel-0", "token": {"denom": "uusdc", "amount": "1"}, "sender": MINTER,
            "receiver": TRADER, "timeout_height": {}, "timeout_timestamp": "1", "memo": memo});
        fs::write(mars.path("tx.json"), json!({"body": {"messages": [transfer]}}).to_string()).unwrap();
        let shown = mars.text("tx show tx.json");
        assert!(shown.contains("with the memo") && shown.contains("[[[["), "{shown}");
    }
    chain.stop();
}

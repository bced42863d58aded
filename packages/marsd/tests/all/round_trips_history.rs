//! How often the diagnostics, and the commands that read history, wait for a distant node.

use std::collections::BTreeSet;

use cosmwasm_std::Binary;
use mars_client::Mars;
use mars_client::chain::Chain;
use mars_client::payroll::History;
use mars_client::proto::cosmwasm::wasm::v1::{
    QuerySmartContractStateRequest, QuerySmartContractStateResponse,
};
use prost::Message;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use crate::bench::MINTER;
use crate::protocol::Protocol;
use crate::proxy::{self, Traffic};
use crate::sender::Sender;
use crate::statement::{deployed, pay_usdc, payee};

/// Returns the traffic of a command, whose result must not depend on the distance.
fn assert_trips(mars: &Protocol, node: &str, aim: usize, command: &str) -> Traffic {
    let near = mars.run(command);
    Traffic::of(node, aim, |far| assert_eq!(mars.run(&format!("{command} --node {far}")), near))
}

fn count(traffic: &Traffic, method: &str) -> usize {
    traffic.calls().filter(|call| call["method"] == method).count()
}

#[test]
fn doctor_runs_its_checks_together() {
    let (mars, chain) = deployed();
    let checks = |node: &str| {
        let output = mars.home.command(&["doctor", "--output", "json", "--node", node]).output().unwrap();
        let found: Value = serde_json::from_slice(&output.stdout).unwrap();
        let checks = found["checks"].as_array().unwrap().iter().filter(|it| it["check"] != "CORS of RPC");
        checks.map(|it| (it["check"].as_str().unwrap().to_string(), it["ok"] == true)).collect::<Vec<_>>()
    };
    let near = checks(&chain.rpc);
    let places =
        ["RPC", "REST", "fee coin", "checksums", "owners", "backing", "pauses", "invariants of swap"]
            .map(|name| near.iter().position(|(found, _)| found == name).unwrap());
    assert!(places.is_sorted(), "{near:?}");
    Traffic::of(&chain.rpc, 20, |far| assert_eq!(checks(far), near));
    chain.stop();
}

#[test]
fn an_accounts_transactions_are_read_together() {
    let (mars, chain) = deployed();
    let sender = Sender::new(&mars, "minter");
    for amount in 1..=100 {
        sender.send(&[pay_usdc(&sender, amount)]);
    }
    assert_trips(&mars, &chain.rpc, 3, &format!("query txs --query transfer.recipient='{}'", payee()));

    mars.run("dev automine off");
    for block in 0..3 {
        (1..=140).for_each(|amount| sender.broadcast(pay_usdc(&sender, block * 1_000 + amount)));
        mars.run("dev mine");
    }
    mars.run("dev automine on");
    mars.run("tx bank send trader 1USDC --note June --from minter");
    Traffic::of(&chain.rpc, 7, |far| {
        let far = Mars::new(Chain::new(far).unwrap().remembering(), mars.network());
        let history = Runtime::new().unwrap().block_on(History::read(&far, MINTER, MINTER)).unwrap();
        assert!(history.require_new("june").is_err() && history.payees.unwrap().contains(&payee()));
    });
    chain.stop();
}

#[test]
fn a_months_statement_reads_only_that_month() {
    let (mars, chain) = deployed();
    let sender = Sender::new(&mars, "minter");
    let mut heights = Vec::new();
    for month in ["01", "02", "03"] {
        mars.run(&format!("dev time set 2101-{month}-01T00:00:00Z"));
        heights.push(Vec::from_iter((1..=30).map(|amount| sender.send(&[pay_usdc(&sender, amount)]).height)));
        mars.run("dev mine 250 --step 2h");
    }
    let command = format!("query statement {} --period 2101-02", payee());
    assert_eq!(mars.run(&command)["rows"].as_array().unwrap().len(), 30);
    let traffic = assert_trips(&mars, &chain.rpc, 12, &command);
    let searches = traffic.calls().filter_map(|call| call["params"]["query"].as_str());
    let ranges: BTreeSet<_> = searches.filter_map(|query| Some(query.split_once(" AND ")?.1)).collect();
    let (first, last) = (heights[1][0], heights[2][0] - 1);
    let month = ["block", "tx"].map(|kind| format!("{kind}.height>={first} AND {kind}.height<={last}"));
    assert_eq!(json!(ranges), json!(month));
    chain.stop();
}

#[test]
fn the_blocks_are_read_once_for_all_versions_of_a_missing_transaction() {
    let (mars, chain) = deployed();
    mars.run("dev mine 300");
    let sender = Sender::new(&mars, "minter");
    (1..=100).for_each(|amount| drop(sender.send(&[pay_usdc(&sender, amount)])));
    mars.run("dev mine 300");
    let [first, second] = ["A", "B"].map(|digit| digit.repeat(64));
    let traffic = Traffic::of(&chain.rpc, 10, |far| {
        let error = mars.home.error(5, &["query", "tx", &first, &second, "--node", far]);
        assert!(error["message"].as_str().unwrap().contains("is not in blocks"), "{error}");
    });
    assert_eq!([count(&traffic, "blockchain"), count(&traffic, "block")], [25, 100]);
    let samples =
        traffic.requests.iter().filter(|it| it.calls.iter().any(|call| call["method"] == "abci_query"));
    assert_eq!(samples.count(), 4, "one address can stand for several nodes");
    chain.stop();
}

#[test]
fn the_pages_of_a_shops_payments_are_read_together() {
    let (mars, chain) = deployed();
    mars.run("tx payments open Cafe --till minter --from minter");
    // A shop with 450 payments, of which the last came after they were counted.
    let shop = |lost: u64| {
        proxy::start(&chain.rpc, move |call, mut reply| {
            let request = hex::decode(call["params"]["data"].as_str().unwrap_or_default()).unwrap();
            let request = QuerySmartContractStateRequest::decode(&*request).unwrap_or_default();
            let query: Value = serde_json::from_slice(&request.query_data).unwrap_or_default();
            let Some(Value::String(value)) = reply.pointer_mut("/result/response/value") else {
                return Some(reply);
            };
            let mut answer = Value::Null;
            if query.get("merchant").is_some() {
                let response = QuerySmartContractStateResponse::decode(&*Binary::from_base64(value).unwrap());
                answer = serde_json::from_slice(&response.unwrap().data).unwrap();
                answer["payments"] = json!(449);
            } else if let Some(start) = query["payments"]["start_after"].as_u64() {
                let page = (start + 1..=450).filter(|number| *number != lost).take(100).map(|number| {
                    json!({"payment": number, "invoice": number.to_string(), "payer": MINTER, "refund_to": MINTER,
                        "usdm": "1", "fee": "0", "refunded": "0", "asset": {"native": "uusdc"}, "amount": "1", "time": 1})
                });
                answer = json!({"payments": Vec::from_iter(page)});
            }
            if !answer.is_null() {
                let response = QuerySmartContractStateResponse { data: answer.to_string().into() };
                *value = Binary::from(response.encode_to_vec()).to_base64();
            }
            Some(reply)
        })
    };
    let command = |node: &str| format!("query payments statement 1 --period 1970 --node {node}");
    Traffic::of(&shop(0), 5, |far| assert_eq!(mars.run(&command(far))["totals"]["paid"], "450"));
    let error = mars.home.error(4, &command(&shop(200)).split(' ').collect::<Vec<_>>());
    assert!(error["message"].as_str().unwrap().contains("left out payment 200"), "{error}");
    chain.stop();
}

//! `query statement`, and the other queries of history.

use std::fs;

use mars_client::proto::cosmos::base::v1beta1::Coin;
use mars_client::tx::message;
use mars_client::{AccountId, Any};
use serde_json::{Value, json};

use crate::bench::{Home, MINTER, TRADER, text};
use crate::protocol::{Protocol, units};
use crate::proxy;
use crate::sender::Sender;
use crate::start::{Running, http};

pub fn payee() -> String {
    AccountId::new("mars", &[7; 20]).unwrap().to_string()
}

pub fn deployed() -> (Protocol, Running) {
    let home = Home::deployed();
    let chain = Running::with(&home, &[]);
    let mars = Protocol { home };
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
    (mars, chain)
}

fn signed(amount: &Value) -> i128 {
    amount.as_str().unwrap().parse().unwrap()
}

/// Checks every running balance and total of a statement, and returns its closing balance of each asset.
pub fn closing_balances(statement: &Value) -> Vec<(String, i128)> {
    let rows = statement["rows"].as_array().unwrap();
    assert!(rows.is_sorted_by_key(|row| row["height"].as_u64()));
    let closing = |balance: &Value| {
        let mut sum = signed(&balance["opening"]);
        for row in rows.iter().filter(|row| row["asset"] == balance["asset"]) {
            sum += signed(&row["amount"]);
            assert!(sum >= 0 && signed(&row["balance"]) == sum, "{row}");
        }
        assert_eq!(sum, signed(&balance["closing"]), "{balance}");
        assert_eq!(
            signed(&balance["opening"]) + signed(&balance["received"]) - signed(&balance["sent"]),
            sum
        );
        (balance["asset"].as_str().unwrap().to_string(), sum)
    };
    statement["balances"].as_array().unwrap().iter().map(closing).collect()
}

/// Kind, counterparty, asset and amount of each row.
fn summary(statement: &Value) -> Vec<String> {
    let line = |row: &Value| {
        let other = [&row["counterparty_name"], &row["counterparty"]].into_iter().find_map(Value::as_str);
        let amount = if row["kind"] == "fee" { "" } else { row["amount"].as_str().unwrap() };
        let [kind, asset] = [&row["kind"], &row["asset"]].map(|it| it.as_str().unwrap());
        format!("{kind} {} {asset} {amount}", other.unwrap_or("-")).trim().to_string()
    };
    statement["rows"].as_array().unwrap().iter().map(line).collect()
}

fn refusal(mars: &Protocol, line: &str) -> String {
    mars.home.error(5, &line.split(' ').collect::<Vec<_>>())["message"].as_str().unwrap().into()
}

pub fn pay_usdc(sender: &Sender, amount: u32) -> Any {
    message::bank_send(
        &sender.address,
        &payee(),
        vec![Coin { denom: "uusdc".into(), amount: amount.to_string() }],
    )
}

/// The command for the trader's statement, from a node whose replies are edited.
fn through(chain: &Running, edit: impl Fn(&Value, &mut Value) + Send + 'static) -> String {
    let node = proxy::start(&chain.rpc, move |call, mut reply| {
        edit(call, &mut reply);
        Some(reply)
    });
    format!("query statement trader --node {node}")
}

pub fn node_error(call: &Value, data: &str) -> Value {
    json!({"jsonrpc": "2.0", "id": call["id"], "error": {"code": -32603, "message": "Internal error", "data": data}})
}

#[test]
fn a_month_closes_alike_with_and_without_its_states() {
    let (mars, chain) = deployed();
    // So that the fees leave the other figures round.
    mars.home.edit_network(|network| {
        network["fees"]["fee_tokens"].as_array_mut().unwrap().retain(|it| it["denom"] == "umars");
    });
    let minted = mars.run("tx treasury mint 100USDC --from minter");
    mars.run("dev time set 2101-01-01T06:00:00Z");
    let paid = mars.run("tx token send trader 7.5USDM --note =1+2 --from minter");
    mars.run("tx token from-coins 20USDM --from minter");
    mars.run("tx token to-coins 5USDM --from minter");
    mars.run("tx bank send minter 3USDC --note 00123 --from trader");
    let call = json!({"transfer": {"recipient": TRADER, "amount": "999999999999"}}).to_string();
    mars.home.exits(7, &["tx", "wasm", "execute", "usdm", &call, "--gas", "300000", "--from", "minter"]);
    // This is still January in Mexico.
    mars.run("dev time set 2101-02-01T05:59:00Z");
    mars.run("tx bank send trader 1USDC --from minter");
    mars.run("dev time set 2101-02-01T06:00:00Z");
    mars.run("tx bank send trader 2USDC --from minter");

    let january = "query statement minter --period 2101-01 --time-zone America/Mexico_City";
    let statement = mars.run(january);
    let fee = "fee fee_collector MARS";
    assert_eq!(
        summary(&statement),
        [
            fee,
            &format!("transfer {TRADER} USDM -7500000"),
            fee,
            fee,
            &format!("transfer {TRADER} USDC 3000000"),
            fee,
            fee,
            &format!("transfer {TRADER} USDC -1000000"),
        ]
    );
    let (fee, payment) = (&statement["rows"][0], &statement["rows"][1]);
    assert_eq!(signed(&fee["amount"]), -signed(&paid["fee"][0]["amount"]));
    assert_eq!((&payment["txhash"], &payment["memo"]), (&paid["txhash"], &json!("=1+2")));
    assert_eq!((&payment["time"], &statement["status"]), (&json!("2101-01-01 00:00:00"), &json!("closed")));
    assert!(closing_balances(&statement).contains(&("USDM".into(), 92_500_000)));

    let csv = mars.text(&format!("{january} --excel --asset USDM --asset uusdc"));
    for part in ["2101-01-01,,opening,,,,USDM,,100,,\n", ",,'=1+2,USDM,-7.5,92.5,", ",,'00123,USDC,3,"] {
        assert!(csv.contains(part) && !csv.contains("MARS"), "{part}: {csv}");
    }
    let shown = mars.text(january);
    assert!(shown.contains(" -7.5 ") && shown.contains("\"=1+2\"") && !shown.contains("warning"), "{shown}");

    mars.run("dev mine 1001");
    assert!(refusal(&mars, "query bank balances minter --height 5").contains("failed to load state"));
    assert_eq!(mars.run(january), statement);

    let whole = mars.run("query statement minter");
    closing_balances(&whole);
    let lines = summary(&whole);
    assert!(lines[0].starts_with("genesis - ") && whole["rows"][0]["txhash"].is_null(), "{lines:?}");
    let of_mint = ["treasury.mint treasury USDC -100000000", "treasury.mint - USDM 100000000"];
    assert!(lines.windows(2).any(|pair| pair == of_mint), "{lines:?}");
    let time =
        &whole["rows"].as_array().unwrap().iter().find(|row| row["txhash"] == minted["txhash"]).unwrap();
    assert_eq!(
        mars.run(&format!("query tx {}", minted["txhash"].as_str().unwrap()))["timestamp"],
        time["time_utc"]
    );
    assert!(mars.text("query statement minter --period 2101-02").contains("the period is not over"));
    assert_eq!(mars.run("query statement minter --period 2001")["rows"], json!([]));
    assert_eq!(mars.run("query statement minter --period 9999")["rows"], json!([]));
    chain.stop();
}

#[test]
fn a_statement_that_may_be_incomplete_is_not_printed() {
    let (mars, chain) = deployed();
    let hash = mars.run("tx bank send trader 1USDC --from minter")["txhash"].clone();
    let genesis = http("GET", &format!("{}/genesis", chain.rpc), "");
    let genesis: Value = serde_json::from_str(genesis.split_once("\r\n\r\n").unwrap().1).unwrap();
    fs::write(mars.path("genesis.json"), genesis["result"]["genesis"].to_string()).unwrap();
    let failing = |method: &'static str, data: &'static str| {
        through(&chain, move |call, reply| {
            if call["method"] == method {
                *reply = node_error(call, data);
            }
        })
    };

    let pruned = through(&chain, |call, reply| {
        if call["method"] == "status" {
            reply["result"]["sync_info"]["earliest_block_height"] = json!("3");
        }
    });
    assert!(refusal(&mars, &pruned).contains("nor the blocks before 3"));
    let no_index = failing("tx_search", "transaction indexing is disabled");
    assert!(refusal(&mars, &no_index).contains("use a node with an index"));
    let gap = through(&chain, move |call, reply| {
        if call["params"]["query"].as_str().is_some_and(|query| query.starts_with("coin_"))
            && let Some(txs) = reply["result"]["txs"].as_array_mut()
        {
            txs.retain(|tx| tx["hash"] != hash);
            reply["result"]["total_count"] = json!(txs.len().to_string());
        }
    });
    assert!(refusal(&mars, &gap).contains(" USDC, but it held "));
    let proxied = failing("genesis_chunked", "not served");
    assert!(refusal(&mars, &proxied).contains("give its file"));
    assert_eq!(mars.run(&format!("{proxied} --genesis genesis.json")), mars.run("query statement trader"));

    mars.run("dev set-balance trader 5BUSD");
    assert!(refusal(&mars, "query statement trader").contains(" BUSD, but it held 5 after block"));
    mars.run("query statement trader --asset USDC");
    chain.stop();
}

#[test]
fn crowded_blocks_and_relisted_transactions_are_read_whole() {
    let (mars, chain) = deployed();
    let sender = Sender::new(&mars, "minter");
    let hashes: Vec<String> =
        (1..=120).map(|amount| sender.send(&[pay_usdc(&sender, amount)]).txhash).collect();
    mars.run("dev automine off");
    (121..=230).for_each(|amount| sender.broadcast(pay_usdc(&sender, amount)));
    mars.run("dev mine");
    let command = format!("query statement {}", payee());
    let statement = mars.run(&command);
    let amounts = statement["rows"].as_array().unwrap().iter().map(|row| units(&row["amount"]));
    assert_eq!(amounts.collect::<Vec<_>>(), (1..=230).collect::<Vec<_>>());

    // As CometBFT answers once a later block has listed a paid transaction again.
    let relisted = hashes[6].clone();
    let node = proxy::start(&chain.rpc, move |call, mut reply| {
        if call["method"] == "tx_search"
            && let Some(txs) = reply["result"]["txs"].as_array_mut()
            && let Some(index) = txs.iter().position(|tx| tx["hash"] == *relisted)
        {
            let mut copy = txs.remove(index);
            copy["height"] = json!("999");
            copy["tx_result"] = json!({"code": 32, "gas_used": "0", "gas_wanted": "0", "events": []});
            txs.push(copy);
        }
        Some(reply)
    });
    assert_eq!(mars.run(&format!("{command} --node {node}")), statement);

    // As if an attacker's transactions made every page of more than seven too large to arrive.
    let node = proxy::start(&chain.rpc, |_, reply| match reply["result"]["txs"].as_array() {
        Some(txs) if txs.len() > 7 => Some(json!("cut off")),
        _ => Some(reply),
    });
    assert_eq!(mars.run(&format!("{command} --node {node}")), statement);

    let search = format!("query txs --query transfer.recipient='{}'", payee());
    let page = mars.run(&format!("{search} --limit 50 --page 2"));
    assert_eq!([&page["total_count"], &page["page_total"], &page["count"]], ["230", "5", "50"]);
    assert_eq!(page["txs"][0], mars.run(&format!("query tx {}", hashes[50])));
    for flags in ["", " --limit 45 --page 6", " --limit 97 --page 2 --order-by desc"] {
        let command = format!("{search}{flags}");
        assert_eq!(mars.run(&format!("{command} --node {node}")), mars.run(&command), "in parts: {flags}");
    }
    assert!(mars.text(&format!("{search} --order_by desc")).contains("Page 1 of 3, with 230 transactions"));
    for (arguments, reason) in [
        (format!("{search} --page 4"), "page should be"),
        ("query txs --query sender".into(), "write it like"),
    ] {
        let error = mars.home.error(2, &arguments.split(' ').collect::<Vec<_>>());
        assert!(error["message"].as_str().unwrap().contains(reason), "{error}");
    }
    chain.stop();
}

#[test]
fn a_new_transaction_does_not_shift_a_page_that_is_read_in_parts() {
    let (mars, chain) = deployed();
    let sender = Sender::new(&mars, "minter");
    (1..=25).for_each(|amount| drop(sender.send(&[pay_usdc(&sender, amount)])));
    let command = format!("query txs --query transfer.recipient='{}' --limit 12 --order-by desc", payee());
    let whole = mars.run(&command);
    let node = proxy::start(&chain.rpc, move |_, reply| match reply["result"]["txs"].as_array() {
        Some(txs) if txs.len() > 2 => Some(json!("cut off")),
        Some(_) => {
            sender.send(&[pay_usdc(&sender, 99)]);
            Some(reply)
        }
        None => Some(reply),
    });
    assert_eq!(mars.run(&format!("{command} --node {node}")), whole);
    chain.stop();
}

#[test]
fn only_a_pruned_block_has_no_time() {
    let (mars, chain) = deployed();
    let sender = Sender::new(&mars, "minter");
    let heights = [1, 2].map(|amount| sender.send(&[pay_usdc(&sender, amount)]).height);
    let command = format!("query txs --query transfer.recipient='{}'", payee());
    let without = |height: u64, mut replies: usize| {
        let node = proxy::start(&chain.rpc, move |_, mut reply| {
            if let Some(Value::Array(metas)) =
                reply.pointer_mut("/result/block_metas").filter(|_| replies > 0)
            {
                metas.retain(|meta| meta["header"]["height"] != *height.to_string());
                replies -= 1;
            }
            Some(reply)
        });
        mars.run(&format!("{command} --node {node}"))
    };
    let mut whole = mars.run(&command);
    assert_eq!(without(heights[1], 5), whole, "a node that lags is waited for");
    whole["txs"][0]["timestamp"] = Value::Null;
    assert_eq!(without(heights[0], usize::MAX), whole);

    let failing = proxy::start(&chain.rpc, |call, reply| {
        Some(if call["method"] == "blockchain" { node_error(call, "out of order") } else { reply })
    });
    mars.home.exits(4, &format!("{command} --node {failing}").split(' ').collect::<Vec<_>>());
    chain.stop();
}

#[test]
fn an_executed_proposal_shows_its_transaction_and_payments() {
    let (mars, chain) = deployed();
    mars.run("tx staking stake 100000000XMS --from voter");
    mars.run("tx bank send governance 9USDC --from minter");
    let send = json!({"bank": {"send": {"to_address": MINTER, "amount": [{"denom": "uusdc", "amount": "4000000"}]}}});
    let sender = Sender::new(&mars, "voter");
    let proposal = json!({"propose": {"title": "Pay", "description": "A bill", "messages": [send]}});
    sender.send(&[sender.execute("governance", &proposal)]);
    let ids = |status: &str| {
        mars.run(&format!("query gov proposals --status {status}"))["proposals"].as_array().unwrap().len()
    };
    mars.run("dev mine 2 --step 1s");
    assert_eq!([ids("voting-period"), ids("active,ready"), ids("passed")], [1, 1, 0]);
    let again = format!(
        "title = 'Again'\ndescription = 'A bill'\n[[messages]]\nsend = {{ to = '{MINTER}', amount = '4USDC' }}"
    );
    fs::write(mars.path("again.toml"), again).unwrap();
    mars.run("tx gov vote 1 for --from voter");
    mars.run("dev time increase 15s");
    mars.run("tx gov queue 1 --from voter");
    let warnings = &mars.run("tx gov propose again.toml --from voter --dry-run")["expected"]["warnings"];
    assert_eq!(warnings, &json!(["proposal 1 is open too, and makes the same payments"]));
    mars.run("dev time increase 20s");
    let tx = sender
        .send(&[pay_usdc(&sender, 1), sender.execute("governance", &json!({"execute": {"proposal": 1}}))]);
    assert_eq!([ids("active"), ids("executed"), ids("PROPOSAL_STATUS_PASSED")], [0, 1, 1]);
    let wrong = mars.home.exits(2, &["query", "gov", "proposals", "--status", "done"]);
    assert!(text(&wrong.get_output().stderr).contains("expected one of pending, active"));

    // As if a third party's contract had made a payment of its own after executing the proposal.
    let node = proxy::start(&chain.rpc, |_, mut reply| {
        if let Some(events) =
            reply.pointer_mut("/result/txs/0/tx_result/events").and_then(Value::as_array_mut)
        {
            let attributes = [("receiver", TRADER), ("amount", "5uusdc"), ("msg_index", "1")];
            let attributes = attributes.map(|(key, value)| json!({"key": key, "value": value}));
            events.push(json!({"type": "coin_received", "attributes": attributes}));
        }
        Some(reply)
    });
    let execution = &mars.run(&format!("query gov proposal 1 --node {node}"))["execution"];
    let paid = json!({"from": sender.contract("governance"), "to": MINTER, "asset": {"native": "uusdc"}, "amount": "4000000"});
    assert_eq!((&execution["txhash"], &execution["payments"]), (&json!(tx.txhash), &json!([paid])));
    let shown = mars.text("query gov proposal 1");
    assert!(
        shown.contains(&tx.txhash) && shown.contains(&format!("governance pays 4 USDC to {MINTER}")),
        "{shown}"
    );
    chain.stop();
}

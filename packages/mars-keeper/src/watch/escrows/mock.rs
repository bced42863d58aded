//! The nodes of both chains, as a case of `tests/vectors/escrows.json` describes them.

use cosmwasm_std::{Binary, HexBinary};
use mars_client::network::{Asset, Network};
use mars_client::proto::prost::encoding::bytes;
use serde_json::{Value, json};
use tokio::net::TcpListener;

pub fn vectors() -> Value {
    serde_json::from_str(include_str!("../../../../../tests/vectors/escrows.json")).unwrap()
}

/// Starts the nodes, and returns a network file that lists them.
pub async fn network(case: &Value) -> Network {
    let mut nodes = vec![];
    for node in case["there"].as_array().unwrap() {
        nodes.push(serve("there", node).await);
    }
    let contract = json!({"address": "c", "code_id": 1, "checksum": ""});
    let issuer = json!({"chain_id": "orbit-1", "bech32_prefix": "cosmos", "apis": {"rpc": nodes}});
    let here = serve("here", &case["here"]).await;
    serde_json::from_value(json!({
        "chain_id": "mars-1", "bech32_prefix": "mars", "apis": {"rpc": [here]},
        "assets": [Asset::native("ibc/AB", "USDC", 6)],
        "mars": {"contracts": {"treasury": contract, "fixed-income": contract}, "chains": [issuer]},
    }))
    .unwrap()
}

async fn serve(side: &str, changes: &Value) -> Value {
    let mut node = vectors()[side].take();
    node.as_object_mut().unwrap().extend(changes.as_object().cloned().unwrap_or_default());
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let router = axum::Router::new().fallback(move |body: String| {
        let (node, request) = (node.clone(), serde_json::from_str::<Value>(&body).unwrap());
        async move {
            match node["fault"].as_str() {
                Some("hangs") => std::future::pending().await,
                Some("garbage") => "<html>".to_string(),
                _ => reply(&node, &request).to_string(),
            }
        }
    });
    tokio::spawn(axum::serve(listener, router).into_future());
    json!({"address": address})
}

fn reply(node: &Value, request: &Value) -> Value {
    match request.as_array() {
        Some(batch) => batch.iter().map(|call| reply(node, call)).collect(),
        None => json!({"jsonrpc": "2.0", "id": request["id"], "result": respond(node, request)}),
    }
}

fn respond(node: &Value, request: &Value) -> Value {
    let pace = node["pace"].as_u64().unwrap();
    let latest = node["time"].as_u64().unwrap() / pace;
    let param = |name: &str| request["params"][name].as_str().unwrap_or_default();
    let height = |name: &str| param(name).parse().ok().filter(|height| *height > 0).unwrap_or(latest);
    let time = |height: u64| {
        let ms = height * pace;
        format!("2026-01-01T00:{:02}:{:02}.{:03}Z", ms / 60_000, ms / 1_000 % 60, ms % 1_000)
    };
    match request["method"].as_str().unwrap() {
        "status" => json!({
            "node_info": {"network": node["chain_id"], "moniker": "", "version": "0.38.0"},
            "sync_info": {"latest_block_height": latest.to_string(), "latest_block_time": time(latest), "catching_up": false},
        }),
        "blockchain" => {
            let meta = |height: u64| json!({"num_txs": "0", "header": {"height": height.to_string(), "time": time(height)}});
            json!({"block_metas": (1..=height("maxHeight")).rev().take(20).map(meta).collect::<Vec<_>>()})
        }
        _ if param("path").ends_with("/Simulate") => json!({"response": simulate(node, param("data"))}),
        _ => {
            let (height, data) = (height("height"), HexBinary::from_hex(param("data")).unwrap());
            let name = param("path").rsplit('/').next().unwrap();
            let response = match query(node, name, &String::from_utf8_lossy(&data), (height + 1) * pace) {
                Some(value) => json!({"height": height.to_string(), "value": Binary::new(field(1, value))}),
                None => json!({"code": 6, "log": "unknown query path"}),
            };
            json!({"response": response})
        }
    }
}

/// Accepts only the transaction that `injectived` 1.20.1 was seen to simulate without a key.
fn simulate(node: &Value, request: &str) -> Value {
    let text = |name: &str| node[name].as_str().unwrap();
    let unit = [field(1, text("denom")), field(2, "1")].concat();
    let send = [field(1, text("account")), field(2, text("account")), field(3, unit)].concat();
    let body = field(1, [field(1, "/cosmos.bank.v1beta1.MsgSend"), field(2, send)].concat());
    let direct_without_a_fee = [field(1, field(2, field(1, [8, 1]))), field(2, "")].concat();
    let tx = [field(1, body), field(2, direct_without_a_fee), field(3, "")].concat();
    assert_eq!(HexBinary::from_hex(request).unwrap().to_vec(), field(2, tx));
    match node["refusal"].as_str() {
        Some(name) => json!({"code": 6, "codespace": "sdk", "log": vectors()["refusals"][name]}),
        // It has used 100 gas.
        None => json!({"value": Binary::new(field(1, [16, 100]))}),
    }
}

/// The first field of the response, in the state that a header of this time commits to.
fn query(node: &Value, name: &str, request: &str, time: u64) -> Option<Vec<u8>> {
    let text = |name: &str| node[name].as_str().unwrap();
    let pair = |first: &str, second: &str| [field(1, first), field(2, second)].concat();
    let hop = |hop: &Value| hop.as_str().unwrap().split_once('/').map(|(port, id)| pair(port, id)).unwrap();
    let coin = |name: &str| {
        let step = node[name].as_array()?.iter().rfind(|step| step[0].as_u64().unwrap() <= time)?;
        request.ends_with(text("denom")).then(|| pair(text("denom"), step[1].as_str().unwrap()))
    };
    Some(match name {
        "SupplyOf" => coin("supply")?,
        "Balance" if request.contains(text("account")) => coin("escrow")?,
        "TotalEscrowForDenom" => coin("counter")?,
        "Denom" => {
            let hops = node["trace"].as_array()?.iter().flat_map(|it| field(3, hop(it)));
            field(1, "uusdc").into_iter().chain(hops).collect()
        }
        "Channel" => field(3, hop(&node["other_end"])),
        "ChannelClientState" => field(2, [field(1, text("client")), field(2, field(1, "orbit-1"))].concat()),
        "SmartContractState" => holdings(node, request).to_string().into_bytes(),
        _ => return None,
    })
}

/// The treasury and the lending contract no longer accept the voucher, but hold some unless the node says otherwise.
fn holdings(node: &Value, request: &str) -> Value {
    let (asset, amount) = (json!({"native": node["denom"]}), |name: &str| node[name].as_str().unwrap_or("1"));
    match request.contains("collateral") {
        true => {
            json!({"collateral": [{"asset": asset, "level": "stable", "decimals": 6, "cap": "0", "debt": "0",
            "open": false, "locked": amount("locked")}]})
        }
        false => {
            json!({"assets": [{"asset": asset, "level": "stable", "decimals": 6, "cap": "0", "listed": false,
            "held": amount("held")}]})
        }
    }
}

fn field(tag: u32, value: impl Into<Vec<u8>>) -> Vec<u8> {
    let (value, mut encoded): (Vec<u8>, Vec<u8>) = (value.into(), vec![]);
    bytes::encode(tag, &value, &mut encoded);
    encoded
}

//! Compares the REST server with recorded responses of wasmd's gateway, on a chain with the same
//! transactions.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use mars_conformance::compare::{adopt_json_wording, without_locations};
use mars_node::rest::{self, Options};
use mars_node::{Chain, ClockSource, Genesis, Memory, Mining, Node, Retention, Settings};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use crate::golden;
use crate::http;

/// A node with a recorded chain. It only produces blocks for new transactions.
pub fn recorded_node(stream: &Value) -> (Node, tempfile::TempDir) {
    let genesis: Genesis = serde_json::from_value(stream["genesis"].clone()).unwrap();
    let code = tempfile::tempdir().unwrap();
    let mut chain = Chain::new(genesis, code.path(), Box::new(Memory), Retention::default()).unwrap();
    for step in stream["steps"].as_array().unwrap() {
        let Some(height) = step["height"].as_u64() else { continue };
        while chain.reader().height() + 1 < height {
            let next = chain.reader().time().0 + 1;
            chain.produce_block(vec![], next).unwrap();
        }
        let time = tendermint::Time::parse_from_rfc3339(step["time"].as_str().unwrap()).unwrap();
        let bytes = golden::bytes(&step["tx"]);
        chain.produce_block(vec![bytes], time.unix_timestamp_nanos().try_into().unwrap()).unwrap();
    }
    // The fees of the last transaction are distributed in the next block.
    let next = chain.reader().time().0 + 1;
    chain.produce_block(vec![], next).unwrap();
    let settings = Settings { mining: Mining::Auto, clock: ClockSource::System, ..Settings::default() };
    (Node::start(chain, settings).unwrap(), code)
}

/// A running server, which is stopped when this is dropped.
struct Open {
    url: String,
    node: Node,
    stop: CancellationToken,
    served: Option<JoinHandle<std::io::Result<()>>>,
    _code: tempfile::TempDir,
}

impl Open {
    /// Waits until the server is closed.
    async fn close(mut self) {
        self.stop.cancel();
        self.served.take().unwrap().await.unwrap().unwrap();
    }
}

impl Drop for Open {
    fn drop(&mut self) {
        self.stop.cancel();
        self.node.stop();
    }
}

async fn open(options: Options) -> Open {
    let (node, code) =
        tokio::task::spawn_blocking(|| recorded_node(&golden::json("rest-stream.json"))).await.unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let stop = CancellationToken::new();
    let served = Some(tokio::spawn(rest::serve(listener.into(), node.clone(), options, stop.clone())));
    Open { url, node, stop, served, _code: code }
}

/// Fields whose values differ between chains.
const CHAIN_SPECIFIC: &[&str] = &[
    "app_hash",
    "block_height",
    "build_deps",
    "go_version",
    "hash",
    "height",
    "last_commit_hash",
    "last_results_hash",
    "listen_addr",
    "moniker",
    "name",
    "next_validators_hash",
    "default_node_id",
    "proposer_address",
    "rpc_address",
    "signature",
    "time",
    "timestamp",
    "validator_address",
    "validator_hash",
    "validators_hash",
    "version",
    "build_tags",
    "channels",
];

/// Whether the values of a field differ between chains.
fn is_chain_specific(path: &str, name: &str) -> bool {
    let of_the_node = path.starts_with("/cosmos/base/");
    match name {
        "build_deps" | "build_tags" | "channels" | "moniker" | "name" | "version" => of_the_node,
        "address" | "key" => path.contains("/validatorsets/"),
        // The key contains a block height.
        "next_key" => path.starts_with("/cosmwasm/wasm/v1/code/1/contracts?"),
        name => CHAIN_SPECIFIC.contains(&name),
    }
}

fn mask(path: &str, value: &mut Value) {
    /// The recorded contract returns its environment: `{"block":{"height"`.
    fn is_environment(data: &str) -> bool {
        let bytes = hex::decode(data).or_else(|_| STANDARD.decode(data)).unwrap_or_default();
        String::from_utf8_lossy(&bytes).contains("{\"block\":{\"height\"")
    }
    match value {
        Value::Object(fields) => {
            for (name, value) in fields.iter_mut() {
                let environment = name == "data" && value.as_str().is_some_and(is_environment);
                match value {
                    Value::Null => {}
                    value if environment || is_chain_specific(path, name) => *value = json!("…"),
                    Value::String(text) if name == "message" || name == "raw_log" => {
                        *text = without_locations(text);
                        if let Some((before, _)) = text.clone().split_once("the current height ") {
                            *text = before.to_owned();
                        }
                    }
                    value => mask(path, value),
                }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| mask(path, item)),
        _ => {}
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn responses_match_the_gateway() {
    let server = open(Options::default()).await;
    let client = http::client();
    let mut differences = Vec::new();
    for case in golden::json("rest.json").as_array().unwrap() {
        let request = &case["request"];
        let path = request["path"].as_str().unwrap();
        let body = request["body"].as_str();
        let url = format!("{}{path}", server.url);
        let mut asked = match body {
            Some(body) => client.post(url).body(body.to_owned()),
            None => client.get(url),
        };
        for (name, value) in request["headers"].as_object().into_iter().flatten() {
            asked = asked.header(name, value.as_str().unwrap());
        }
        let answer = asked.send().await.unwrap();
        assert_eq!(answer.headers()["content-type"], "application/json", "{path}");
        let status = answer.status().as_u16();
        let text = answer.text().await.unwrap();
        let mut ours: Value = serde_json::from_str(&text).unwrap_or_else(|_| panic!("{path}: {text}"));
        let mut theirs = case["answer"].clone();
        mask(path, &mut ours);
        mask(path, &mut theirs);
        adopt_json_wording(&theirs, &mut ours);
        if json!(status) != case["status"] || ours != theirs {
            differences.push(format!(
                "{request}\n  wasmd: {} {}\n  ours:  {status} {}",
                case["status"],
                excerpt(&theirs, &ours),
                excerpt(&ours, &theirs)
            ));
        }
    }
    assert!(differences.is_empty(), "{} differences\n{}", differences.len(), differences.join("\n"));
}

/// An excerpt of `value` around the first difference to `other`.
fn excerpt(value: &Value, other: &Value) -> String {
    let (text, other) = (value.to_string(), other.to_string());
    let same = text.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count();
    text.chars().skip(same.saturating_sub(60)).take(300).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn fields_have_the_order_of_the_gateway() {
    let server = open(Options::default()).await;
    let path = "/cosmos/auth/v1beta1/accounts/mars1qpfeuun0k8fu7quw3vst0g9g9344w6phrxt99d";
    let text = http::get(format!("{}{path}", server.url)).await.unwrap().text().await.unwrap();
    let start = "{\"account\":{\"@type\":\"/cosmos.auth.v1beta1.BaseAccount\",\"address\":\"mars1qpfeuun0k8fu7quw3vs\
                 t0g9g9344w6phrxt99d\",\"pub_key\":{\"@type\":\"/cosmos.crypto.secp256k1.PubKey\",\"key\":\"";
    assert!(text.starts_with(start), "{text}");
    assert!(text.ends_with("\"},\"account_number\":\"1\",\"sequence\":\"140\"}}"), "{text}");
}

#[tokio::test(flavor = "multi_thread")]
async fn headers_have_the_height_and_cors() {
    let server = open(Options::default()).await;
    let client = http::client();
    let url = format!("{}/cosmos/bank/v1beta1/supply/by_denom?denom=umars", server.url);
    let asked =
        client.get(&url).header("x-cosmos-block-height", "30").header("origin", "http://app.localhost");
    let answer = asked.send().await.unwrap();
    assert_eq!(answer.headers()["access-control-allow-origin"], "*");
    assert_eq!(answer.headers()["grpc-metadata-x-cosmos-block-height"], "30");
    assert_eq!(answer.headers()["x-cosmos-block-height"], "30");
    let latest = client.get(&url).send().await.unwrap();
    assert_eq!(
        latest.headers()["grpc-metadata-x-cosmos-block-height"],
        server.node.reader().height().to_string()
    );

    let preflight = client
        .request(reqwest::Method::OPTIONS, &url)
        .header("origin", "http://app.localhost")
        .header("access-control-request-method", "POST")
        .header("access-control-request-headers", "content-type,x-cosmos-block-height")
        .send()
        .await
        .unwrap();
    assert_eq!(preflight.status(), 200);
    assert_eq!(preflight.headers()["access-control-allow-origin"], "*");
    assert_eq!(preflight.headers()["access-control-allow-headers"], "content-type,x-cosmos-block-height");
}

#[tokio::test(flavor = "multi_thread")]
async fn missing_features_return_501() {
    let server = open(Options::default()).await;
    for path in ["/cosmos/epochs/v1beta1/epochs", "/ibc/core/client/v2/config/07-tendermint-0"] {
        let answer = http::get(format!("{}{path}", server.url)).await.unwrap();
        assert_eq!(answer.status(), 501, "{path}");
        let body: Value = serde_json::from_str(&answer.text().await.unwrap()).unwrap();
        assert_eq!((&body["code"], &body["details"]), (&json!(12), &json!([])), "{path}");
        assert!(body["message"].as_str().unwrap().ends_with("is not served by this node"), "{path}: {body}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_amino_conversions_return_501() {
    let server = open(Options::default()).await;
    for (path, body, method) in [
        ("encode", r#"{"amino_json":"{}"}"#, "TxEncodeAmino"),
        ("decode", r#"{"amino_binary":"KCgWqQ=="}"#, "TxDecodeAmino"),
    ] {
        let url = format!("{}/cosmos/tx/v1beta1/{path}/amino", server.url);
        let answer = http::client().post(url).body(body).send().await.unwrap();
        assert_eq!(answer.status(), 501, "{path}");
        let message = format!("method /cosmos.tx.v1beta1.Service/{method} is not served by this node");
        let body: Value = serde_json::from_str(&answer.text().await.unwrap()).unwrap();
        assert_eq!(body, json!({ "code": 12, "message": message, "details": [] }));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn oversized_bodies_are_rejected() {
    let server = open(Options { body_bytes: 100, ..Options::default() }).await;
    let client = http::client();
    let url = format!("{}/cosmos/tx/v1beta1/txs", server.url);
    for (length, status) in [(100, 400), (101, 400)] {
        let answer = client.post(&url).body(" ".repeat(length)).send().await.unwrap();
        assert_eq!(answer.status(), status);
        let text = answer.text().await.unwrap();
        let expected = if length > 100 { "http: request body too large" } else { "invalid empty tx" };
        assert!(text.contains(expected), "{text}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_closed_server_refuses_connections() {
    let server = open(Options::default()).await;
    let url = format!("{}/cosmos/bank/v1beta1/params", server.url);
    assert_eq!(http::get(&url).await.unwrap().status(), 200);
    server.close().await;
    assert!(http::get(&url).await.is_err());
}

//! Invalid requests to every server: the responses are the same as those of wasmd in
//! `tests/golden/bad-input.json`, except for the wording of syntax errors in JSON, and the node continues to work.

use serde_json::{Value, json};

use crate::golden;
use crate::rest::recorded_node;
use crate::rpc::compare_shapes;
use crate::servers::{Limits, Servers};
use mars_conformance::ask::Addresses;
use mars_conformance::compare::{adopt_json_wording, without_locations};

/// Cases with a different response than wasmd, by reason.
const DIFFERENT: &[(&str, &[&str])] = &[
    (
        "invalid HTTP is rejected by the HTTP library, without a text and always with the same status",
        &[
            "rpc: no HTTP",
            "rpc: bytes that are no text",
            "rpc: another version of HTTP",
            "rpc: no version of HTTP",
            "rpc: a header without colon",
            "rpc: a header with a space in its name",
            "rpc: a header of 2 MB",
            "rpc: a length that is no number",
            "rpc: a negative length",
            "rpc: two lengths",
            "rpc: a chunk that is none",
            "rpc: an encoding that is none",
            "rpc: a space in a path",
            "rest: no HTTP",
            "rest: another version of HTTP",
            "rest: a length that is no number",
            "rest: a header of 2 MB",
        ],
    ),
    (
        "OPTIONS requests are always answered as CORS preflights",
        &["rpc: OPTIONS of a call", "rpc: OPTIONS of a URI"],
    ),
    (
        "invalid UTF-8 is rejected during decoding",
        &[
            "rpc: bytes that are no UTF-8",
            "websocket: a text that is no UTF-8",
            "grpc: a text that is no UTF-8",
        ],
    ),
    (
        "Go has a different error text for each kind of invalid time",
        &["rpc: a query with a date that is none", "rpc: a query with a time that is none"],
    ),
    ("there is no evidence with a single validator", &["rpc: evidence of nothing"]),
    (
        "the node includes a reason when it closes a connection",
        &["websocket: a frame of 2^63 bytes", "websocket: an end of one byte"],
    ),
    (
        "protobuf does not distinguish missing and empty bytes, but the gateway of wasmd does not use protobuf here",
        &["rest: bytes of nothing for txs", "rest: broadcast of no bytes"],
    ),
    ("wasmd panics", &["rest: a message with an unknown field for encode"]),
    (
        "messages of missing modules are rejected before other checks",
        &[
            "rpc: broadcast of a message without handler",
            "rpc: check of a message without handler",
            "rest: broadcast of a message without handler",
            "rest: simulation of a message without handler",
        ],
    ),
];

/// Texts before the height of the chain.
const HEIGHT_PREFIXES: [&str; 5] =
    ["current blockchain height ", "current height ", "max height ", "block height: ", "latest height: "];

/// Removes values that differ between chains.
fn normalize(value: &Value) -> Value {
    match value {
        Value::String(text) => {
            let text = without_locations(text);
            let heights = HEIGHT_PREFIXES.iter().fold(text, |text, before| match text.split_once(before) {
                Some((start, rest)) => {
                    format!("{start}{before}…{}", rest.trim_start_matches(|c: char| c.is_ascii_digit()))
                }
                None => text,
            });
            json!(heights)
        }
        Value::Array(items) => items.iter().map(normalize).collect(),
        Value::Object(fields) => {
            let field = |(name, value): (&String, &Value)| match name.as_str() {
                "height" | "block_height" if value != "0" => (name.clone(), json!("…")),
                _ => (name.clone(), normalize(value)),
            };
            Value::Object(fields.iter().map(field).collect())
        }
        other => other.clone(),
    }
}

/// Whether a response contains chain data, such as a block. Then only its structure is compared.
fn has_chain_data(answer: &Value) -> bool {
    let result = &answer["body"]["result"];
    result.is_object() && result.get("code").is_none() && result.get("response").is_none()
        || answer["body"]["validators"].is_array()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn errors_match_wasmd_and_the_node_continues() {
    let recorded = golden::json("bad-input.json");
    let stream = recorded.clone();
    let (node, code) = tokio::task::spawn_blocking(move || recorded_node(&stream)).await.unwrap();
    let servers = Servers::of(node, Limits::default(), Some(code)).await;
    let addresses =
        Addresses { rpc: servers.rpc.clone(), rest: servers.rest.clone(), grpc: servers.grpc.clone() };
    let mut differences = Vec::new();
    let cases = recorded["cases"].as_array().unwrap();
    for case in cases {
        let name = case["name"].as_str().unwrap();
        let theirs = normalize(&case["answer"]);
        let mut ours = normalize(&addresses.send(&case["request"]).await);
        let listed = DIFFERENT.iter().any(|(_, names)| names.contains(&name));
        for body in ["/body", "/messages/0"] {
            if !listed && let (Some(theirs), Some(ours)) = (theirs.pointer(body), ours.pointer_mut(body)) {
                adopt_json_wording(theirs, ours);
            }
        }
        if listed {
            assert_ne!(ours, theirs, "{name} now has the same response as wasmd");
        } else if has_chain_data(&theirs) && has_chain_data(&ours) {
            compare_shapes(name, &theirs, &ours, &mut differences);
        } else if ours != theirs {
            differences.push(format!("{name}\n  wasmd: {theirs}\n  ours:  {ours}"));
        }
        require_alive(&addresses).await;
    }
    assert!(differences.is_empty(), "{} differences\n{}", differences.len(), differences.join("\n"));
    servers.close().await;
}

/// Every server still answers.
async fn require_alive(addresses: &Addresses) {
    for (request, field, expected) in [
        (json!({ "transport": "rpc", "send": ["GET /health HTTP/1.0\r\n\r\n"] }), "status", 200),
        (
            json!({ "transport": "rest", "send": ["GET /cosmos/bank/v1beta1/params HTTP/1.0\r\n\r\n"] }),
            "status",
            200,
        ),
        (
            json!({ "transport": "grpc", "call": "/cosmos.bank.v1beta1.Query/Params", "message": [] }),
            "status",
            0,
        ),
    ] {
        let answer = addresses.send(&request).await;
        assert_eq!(answer[field], expected, "{answer}");
    }
}

//! Malicious requests get an exact error, and the node continues to work.

use std::io::Write;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::write::GzEncoder;
use mars_node::proto::any;
use mars_node::proto::cosmos::authz::v1beta1::MsgExec;
use mars_node::proto::cosmos::bank::v1beta1::MsgSend;
use mars_node::proto::wasm::{MsgExecuteContract, MsgInstantiateContract};
use mars_node::{Mining, Settings, TxResult, grpc, rest, rpc, wasm};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tonic::transport::Channel;

use crate::hang::{before_read_timeout, eventually};
use crate::http;
use crate::sender::Sender;
use crate::servers::{CHAIN, Limits, Servers};

/// Checks that all servers still work.
async fn require_alive(servers: &Servers) {
    let answer = http::get(format!("http://{}/health", servers.rpc)).await.unwrap();
    assert_eq!(answer.status(), 200);
    let answer = http::get(format!("http://{}/cosmos/bank/v1beta1/params", servers.rest)).await.unwrap();
    assert_eq!(answer.status(), 200);
    let channel = Channel::from_shared(format!("http://{}", servers.grpc)).unwrap().connect().await.unwrap();
    crate::grpc::raw(&channel, "/cosmos.bank.v1beta1.Query/Params", vec![]).await.unwrap();
}

async fn rest(servers: &Servers, path: &str) -> (u16, Value) {
    let response = http::get(format!("http://{}{path}", servers.rest)).await.unwrap();
    (response.status().as_u16(), response.json().await.unwrap())
}

async fn post(url: String, body: Vec<u8>) -> (u16, Value) {
    let response = http::client().post(url).body(body).send().await.unwrap();
    let status = response.status().as_u16();
    let text = response.text().await.unwrap();
    (status, serde_json::from_str(&text).unwrap_or(Value::String(text)))
}

fn smart(contract: &str, msg: &Value) -> String {
    let msg = STANDARD.encode(msg.to_string()).replace('+', "%2B").replace('/', "%2F");
    format!("/cosmwasm/wasm/v1/contract/{contract}/smart/{msg}")
}

/// Sends a raw request.
async fn raw_request(address: &str, request: &str) -> String {
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(request.as_bytes()).await.unwrap();
    let mut answer = String::new();
    stream.read_to_string(&mut answer).await.unwrap();
    answer
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn uris_may_contain_unescaped_quotes_and_angle_brackets() {
    let servers = Servers::open(Settings::default()).await;
    let search = "GET /tx_search?query=\"tx.height>0\"&per_page=\"1\" HTTP/1.0\r\n\r\n";
    let answer = raw_request(&servers.rpc, search).await;
    assert!(answer.starts_with("HTTP/1.0 200 OK") && answer.contains("\"total_count\":\"0\""), "{answer}");
    let search = "GET /cosmos/tx/v1beta1/txs?query=tx.height>0 HTTP/1.0\r\n\r\n";
    let answer = raw_request(&servers.rest, search).await;
    assert!(answer.starts_with("HTTP/1.0 200 OK") && answer.contains("\"total\":\"0\""), "{answer}");
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn long_urls_arrive_whole_in_any_request_of_a_connection() {
    let servers = Servers::open(Settings::default()).await;
    for length in (59_975..59_990).chain([70_000, 1_000_000]) {
        let long = "a".repeat(length);
        let ask = async |address: &str, target: String| {
            let first = "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n{}";
            raw_request(address, &format!("{first}GET {target} HTTP/1.0\r\n\r\n")).await
        };
        let answer = ask(&servers.rpc, format!("/block?x={long}&height=%37%37")).await;
        assert!(answer.contains("height 77 must be less"), "{length}: {answer}");
        let answer = ask(&servers.rest, format!("/cosmos/nft/v1beta1/classes/{long}%21?x=1")).await;
        assert!(answer.contains(&format!("not found class: {long}!")), "{length}");
    }
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn contracts_with_excessive_resource_usage_are_stopped() {
    let servers = Servers::open(Settings::default()).await;
    let mut attacker = Sender::new(CHAIN);
    let contract = servers.deploy_probe(&mut attacker).await;
    let deep = json!({ "recurse": { "contract": contract, "depth": 40 } });
    for (msg, status, code, text) in [
        (
            json!({ "spin": {} }),
            500,
            2,
            "codespace sdk code 11: out of gas: out of gas in location: Wasm engine function execution",
        ),
        (json!({ "grow": {} }), 500, 2, "codespace wasm code 29: wasmvm error: Error calling the VM"),
        (deep.clone(), 500, 2, "codespace: wasm, code: 27: query wasm contract failed"),
        (json!({ "panic": { "text": "on purpose" } }), 500, 2, "on purpose"),
        (
            json!({ "walk": { "start": null, "end": null, "descending": false, "limit": u32::MAX } }),
            200,
            0,
            "",
        ),
    ] {
        let (found, answer) = rest(&servers, &smart(&contract, &msg)).await;
        if status == 200 {
            assert_eq!(found, 200, "{answer}");
            continue;
        }
        assert_eq!((found, &answer["code"]), (status, &json!(code)), "{msg}: {answer}");
        assert!(answer["message"].as_str().unwrap().contains(text), "{msg}: {answer}");
    }

    // The same in transactions: the attacker pays for the gas, and all changes are reverted.
    let spin = |attacker: &mut Sender, msg: Value, gas: u64| {
        let msg = MsgExecuteContract {
            sender: attacker.address(),
            contract: contract.clone(),
            msg: msg.to_string().into_bytes(),
            funds: vec![],
        };
        attacker.sign_with(vec![any(&msg)], gas)
    };
    for (msg, gas, codespace, code) in [
        (json!({ "spin": {} }), 1_000_000, "sdk", 11),
        (json!({ "grow": {} }), 50_000_000, "wasm", 29),
        (deep, 50_000_000, "wasm", 5),
        (json!({ "write": { "key": "YQ==", "value": "YQ==", "count": u32::MAX } }), 2_000_000, "sdk", 11),
    ] {
        let sent = servers.node.broadcast(spin(&mut attacker, msg.clone(), gas)).await.unwrap();
        let included = sent.included.unwrap_or_else(|| panic!("{:?}", sent.check));
        let TxResult { code: found, codespace: space, log, .. } = included.result().unwrap();
        assert_eq!((space.as_str(), *found), (codespace, code), "{msg}: {log}");
    }

    // Simulations are free and need no signature, and this chain has no block gas limit.
    let write = json!({ "write": { "key": "YQ==", "value": "YQ==", "count": u32::MAX } });
    let tx = attacker.execute(&contract, write.to_string().into_bytes());
    let body = json!({ "tx_bytes": STANDARD.encode(tx) }).to_string().into_bytes();
    let (status, answer) = post(format!("http://{}/cosmos/tx/v1beta1/simulate", servers.rest), body).await;
    let text = answer["message"].as_str().unwrap();
    assert_eq!((status, &answer["code"]), (500, &json!(2)), "{answer}");
    assert!(text.contains("out of gas in location: ") && text.contains("gasUsed: 5000"), "{answer}");
    assert!(text.contains("gasWanted: 18446744073709551615"), "as in wasmd without a limit: {answer}");
    require_alive(&servers).await;
    servers.close().await;
}

/// A contract that calls itself in every call.
fn endless(contract: &str) -> Vec<u8> {
    let answer = format!(
        r#"{{"ok":{{"messages":[{{"id":0,"msg":{{"wasm":{{"execute":{{"contract_addr":"{contract}","msg":"e30=","funds":[]}}}}}},"gas_limit":null,"reply_on":"never","payload":""}}],"attributes":[],"events":[],"data":null}}}}"#
    );
    let quiet = r#"{"ok":{"messages":[],"attributes":[],"events":[],"data":null}}"#;
    let escape = |text: &str| text.replace('\\', "\\\\").replace('"', "\\\"");
    let region = |at: usize, length: usize| -> String {
        let words = [at, length, length].map(|word| u32::try_from(word).unwrap().to_le_bytes());
        words.concat().iter().map(|byte| format!("\\{byte:02x}")).collect()
    };
    let text = format!(
        r#"(module (memory (export "memory") 1)
            (data (i32.const 0) "{}") (data (i32.const 16) "{}")
            (data (i32.const 64) "{}") (data (i32.const 2048) "{}")
            (global $next (mut i32) (i32.const 4096))
            (func (export "interface_version_8"))
            (func (export "allocate") (param $size i32) (result i32) (local $region i32)
                (local.set $region (global.get $next))
                (i32.store (local.get $region) (i32.add (local.get $region) (i32.const 12)))
                (i32.store offset=4 (local.get $region) (local.get $size))
                (global.set $next (i32.add (local.get $region) (i32.add (i32.const 12) (local.get $size))))
                (local.get $region))
            (func (export "deallocate") (param i32))
            (func (export "instantiate") (param i32 i32 i32) (result i32) i32.const 16)
            (func (export "execute") (param i32 i32 i32) (result i32) i32.const 0))"#,
        region(64, answer.len()),
        region(2048, quiet.len()),
        escape(&answer),
        escape(quiet),
    );
    wat::parse_str(text).unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn infinite_recursion_is_stopped() {
    let servers = Servers::open(Settings::default()).await;
    let mut attacker = Sender::new(CHAIN);
    let contract = mars_node::address::encode("mars", &wasm::classic(1, 1));
    servers.include(attacker.store(endless(&contract))).await;
    let msg = MsgInstantiateContract {
        sender: attacker.address(),
        admin: String::new(),
        code_id: 1,
        label: "endless".to_owned(),
        msg: b"{}".to_vec(),
        funds: vec![],
    };
    let made = servers.include(attacker.sign(vec![any(&msg)])).await;
    assert_eq!(crate::sender::contract_of(&made.block), contract);
    let call = MsgExecuteContract {
        sender: attacker.address(),
        contract: contract.clone(),
        msg: b"{}".to_vec(),
        funds: vec![],
    };
    let sent = servers.node.broadcast(attacker.sign_with(vec![any(&call)], 1_000_000_000)).await.unwrap();
    let included = sent.included.unwrap_or_else(|| panic!("{:?}", sent.check));
    let result = included.result().unwrap();
    assert_eq!((result.codespace.as_str(), result.code), ("wasm", 30), "{}", result.log);
    assert!(result.log.contains("max call depth exceeded"), "{}", result.log);
    require_alive(&servers).await;
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn decompression_bombs_are_rejected() {
    let servers = Servers::open(Settings::default()).await;
    let mut attacker = Sender::new(CHAIN);
    let mut bomb = GzEncoder::new(Vec::new(), Compression::fast());
    let zeros = vec![0; 1 << 20];
    (0..3).for_each(|_| bomb.write_all(&zeros).unwrap());
    let sent = servers.node.broadcast(attacker.store(bomb.finish().unwrap())).await.unwrap();
    let included = sent.included.unwrap_or_else(|| panic!("{:?}", sent.check));
    let result = included.result().unwrap();
    assert_eq!((result.codespace.as_str(), result.code), ("wasm", 2), "{}", result.log);
    assert!(
        result.log.contains("uncompress wasm archive: max 819200 bytes: exceeds limit"),
        "{}",
        result.log
    );
    require_alive(&servers).await;
    servers.close().await;
}

/// A protobuf field with bytes or a message.
fn field(number: u32, value: &[u8]) -> Vec<u8> {
    let mut encoded = vec![];
    prost::encoding::bytes::encode(number, &value.to_vec(), &mut encoded);
    encoded
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn deeply_nested_transactions_are_rejected() {
    let servers = Servers::open(Settings::default()).await;
    let nested = |wrap: &dyn Fn(&[u8]) -> Vec<u8>| (0..9_000).fold(vec![], |inner, _| wrap(&inner));
    let packed = |type_url: &str, value: &[u8]| [field(1, type_url.as_bytes()), field(2, value)].concat();
    let execs = nested(&|message| packed("/cosmos.authz.v1beta1.MsgExec", &field(2, message)));
    let keys = nested(&|key| packed("/cosmos.crypto.multisig.LegacyAminoPubKey", &field(2, key)));
    let modes = nested(&|mode| field(2, &field(2, mode)));
    // The start and the end of a group in field 1030, which a node may ignore.
    let groups = [[0xb3, 0x40].repeat(9_000), [0xb4, 0x40].repeat(9_000)].concat();
    for (tx, reason) in [
        (field(1, &field(1, &execs)), "recursion limit reached"),
        (field(2, &field(1, &field(1, &keys))), "recursion limit reached"),
        (field(2, &field(1, &field(2, &modes))), "recursion limit reached"),
        (field(1, &groups), "unexpected EOF"),
    ] {
        let (code, log) = servers.outcome(tx).await;
        assert!(code == 2 && log.contains(reason), "{code} {log}");
    }

    // A contract needs no grant to act for itself.
    let mut attacker = Sender::new(CHAIN);
    let contract = servers.deploy_probe(&mut attacker).await;
    let exec = |msgs| any(&MsgExec { grantee: contract.clone(), msgs });
    let deep = (0..2_000).fold(exec(vec![]), |inner, _| exec(vec![inner]));
    let msg = json!({"any": {"type_url": deep.type_url, "value": STANDARD.encode(deep.value)}});
    let sent = json!({"id": 0, "payload": "", "msg": msg, "gas_limit": null, "reply_on": "never"});
    let answer = json!({"answer": {"messages": [sent], "attributes": [], "data": null}});
    let (_, log) = servers.outcome(attacker.execute(&contract, answer.to_string().into())).await;
    assert!(log.contains("Cannot unpack proto message"), "{log}");
    require_alive(&servers).await;
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn huge_and_deeply_nested_requests_are_rejected() {
    let limits = Limits {
        rest: rest::Options { body_bytes: 100_000, ..rest::Options::default() },
        rpc: rpc::Options { body_bytes: 500_000, ..rpc::Options::default() },
        ..Limits::default()
    };
    let servers = Servers::limited(Settings::default(), limits).await;
    let mut attacker = Sender::new(CHAIN);
    let contract = servers.deploy_probe(&mut attacker).await;

    // Oversized bodies and deeply nested JSON.
    let simulate = format!("http://{}/cosmos/tx/v1beta1/simulate", servers.rest);
    let (status, answer) = post(simulate.clone(), vec![b' '; 100_001]).await;
    let too_large = "error reading request body: http: request body too large";
    assert_eq!((status, &answer["error"]["data"]), (400, &json!(too_large)));
    let deep = format!("{{\"tx\":{}0{}", "{\"body\":".repeat(10_000), "}".repeat(10_001));
    let (status, answer) = post(simulate, deep.into_bytes()).await;
    assert_eq!((status, &answer["message"]), (400, &json!("exceeded max depth")));
    let rpc = format!("http://{}/", servers.rpc);
    let (status, answer) = post(rpc.clone(), vec![b'['; 400_000]).await;
    assert_eq!((status, &answer["error"]["code"]), (500, &json!(-32_700)), "{answer}");

    // A batch of 10,000 requests.
    let batch = vec![r#"{"id":1,"method":"status"}"#; 10_000].join(",");
    let (status, answer) = post(rpc.clone(), format!("[{batch}]").into_bytes()).await;
    let text = "batch request exceeds maximum (20) allowed number of requests";
    assert_eq!((status, &answer["error"]["data"]), (200, &json!(text)));

    // Huge page sizes are limited.
    let search = |params: Value| json!({ "id": 1, "method": "tx_search", "params": params }).to_string();
    let giant = json!({ "query": "tx.height > 0", "per_page": "1000000000" });
    let (_, answer) = post(rpc.clone(), search(giant).into_bytes()).await;
    assert_eq!(answer["result"]["total_count"], "2");
    let long = json!({ "query": format!("a.b='{}'", "x".repeat(600)) });
    let (_, answer) = post(rpc, search(long).into_bytes()).await;
    assert_eq!(answer["error"]["data"], "maximum query length exceeded");
    for path in [
        "/cosmos/bank/v1beta1/supply?pagination.limit=1000000000".to_owned(),
        format!("/cosmwasm/wasm/v1/contract/{contract}/state?pagination.limit=18446744073709551615"),
        "/cosmos/auth/v1beta1/accounts?pagination.limit=1000000000&pagination.offset=18446744073709551615"
            .to_owned(),
    ] {
        let (status, answer) = rest(&servers, &path).await;
        assert_eq!(status, 200, "{path}: {answer}");
    }
    let path = "/cosmos/tx/v1beta1/txs?query=tx.height%3E0&limit=1000000000&page=1000000000";
    let (status, answer) = rest(&servers, path).await;
    let text = "failed to search for txs: page should be within [1, 1] range, given 1000000000";
    assert_eq!((status, &answer["message"]), (500, &json!(text)));
    let nested = |depth: usize| [b"{\"a\":".repeat(depth), vec![b'1'], vec![b'}'; depth]].concat();
    let sent = servers.node.broadcast(attacker.execute(&contract, nested(10_001))).await.unwrap();
    let text = "payload msg: invalid";
    assert_eq!((sent.check.code, sent.check.codespace.as_str(), sent.check.log.as_str()), (14, "wasm", text));
    // This depth is passed to the contract, which has its own limit.
    attacker.sequence -= 1;
    let sent = servers.node.broadcast(attacker.execute(&contract, nested(10_000))).await.unwrap();
    let included = sent.included.unwrap_or_else(|| panic!("{:?}", sent.check));
    let result = included.result().unwrap();
    assert_eq!((result.code, result.codespace.as_str()), (5, "wasm"), "{}", result.log);

    // Huge headers and paths.
    for (name, length, status) in [("x-long", 4 << 20, "431"), ("", 4 << 20, "431")] {
        let mut stream = TcpStream::connect(&servers.rest).await.unwrap();
        let head = match name {
            "" => format!("GET /{} HTTP/1.1\r\n\r\n", "a".repeat(length)),
            name => format!("GET / HTTP/1.1\r\n{name}: {}\r\n\r\n", "a".repeat(length)),
        };
        // The error may arrive before everything is written.
        let _ = stream.write_all(head.as_bytes()).await;
        let mut answer = vec![0; 12];
        if stream.read_exact(&mut answer).await.is_ok() {
            assert_eq!(String::from_utf8_lossy(&answer[9..]), status);
        }
    }
    require_alive(&servers).await;
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_mempool_is_limited() {
    let settings = Settings { mining: Mining::Manual, mempool: 50, ..Settings::default() };
    let servers = Servers::open(settings).await;
    let (mut attacker, mut minter) = (Sender::new(CHAIN), Sender::numbered(CHAIN, 1));
    for _ in 0..50 {
        assert_eq!(servers.node.broadcast(attacker.send(1)).await.unwrap().check.code, 0);
    }
    let refused = servers.node.broadcast(minter.send(1)).await.unwrap().check;
    assert_eq!((refused.code, refused.log.as_str()), (20, "number of txs 50 (max: 50): mempool is full"));
    assert_eq!(servers.node.mine(1, None).await.unwrap()[0].txs.len(), 50);
    minter.sequence = 0;
    assert_eq!(servers.node.broadcast(minter.send(1)).await.unwrap().check.code, 0);

    // A message with 1,000 coins that do not exist.
    let coins = |count: usize| {
        let coin = |index| mars_node::proto::cosmos::base::v1beta1::Coin {
            denom: format!("coin{index:04}"),
            amount: "1".to_owned(),
        };
        (0..count).map(coin).collect::<Vec<_>>()
    };
    let (from_address, to_address) = (minter.address(), attacker.address());
    let many = MsgSend { from_address, to_address, amount: coins(1_000) };
    let sent = servers.node.broadcast(minter.sign(vec![any(&many)])).await.unwrap();
    assert_eq!(sent.check.code, 0);
    let block = servers.node.mine(1, None).await.unwrap().remove(0);
    assert_eq!((block.results[1].codespace.as_str(), block.results[1].code), ("sdk", 5));
    require_alive(&servers).await;
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn excess_connections_get_an_error_in_the_protocol_of_the_server() {
    let limits = Limits {
        rpc: rpc::Options { connections: 3, read_timeout: Duration::from_secs(2), ..rpc::Options::default() },
        rest: rest::Options {
            connections: 3,
            read_timeout: Duration::from_secs(2),
            ..rest::Options::default()
        },
        grpc: grpc::Options {
            connections: 3,
            read_timeout: Duration::from_secs(2),
            ..grpc::Options::default()
        },
    };
    let servers = Servers::limited(Settings::default(), limits).await;
    // Open idle connections to each server.
    let mut silent = Vec::new();
    for address in [&servers.rpc, &servers.rest, &servers.grpc] {
        for _ in 0..3 {
            silent.push(TcpStream::connect(address).await.unwrap());
        }
        // Connections are accepted in order, so the next one exceeds the limit.
        let mut late = TcpStream::connect(address).await.unwrap();
        let first: &[u8] = if *address == servers.grpc {
            b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
        } else {
            b"GET /health HTTP/1.1\r\n\r\n"
        };
        late.write_all(first).await.unwrap();
        let mut answer = Vec::new();
        eventually(late.read_to_end(&mut answer)).await.unwrap();
        let text = String::from_utf8_lossy(&answer);
        if *address == servers.grpc {
            // A SETTINGS frame, and a GOAWAY frame with the reason.
            assert_eq!(answer[..9], [0, 0, 0, 4, 0, 0, 0, 0, 0]);
            assert_eq!((answer[12], &answer[22..26]), (7, &[0, 0, 0, 0xb][..]));
        } else {
            assert!(text.starts_with("HTTP/1.1 503 Service Unavailable\r\n"), "{text}");
        }
        assert!(text.trim_end().ends_with("the server has reached its limit of 3 connections"), "{text}");
    }
    // Idle connections time out.
    for mut stream in silent {
        let mut rest = Vec::new();
        let _ = before_read_timeout(stream.read_to_end(&mut rest)).await;
    }
    require_alive(&servers).await;
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn hundreds_of_connections_can_be_opened() {
    let servers = Servers::open(Settings::default()).await;
    for _ in 0..3 {
        let mut sockets = Vec::new();
        for address in [&servers.rpc, &servers.rest, &servers.grpc] {
            for _ in 0..200 {
                sockets.push(TcpStream::connect(address).await.unwrap());
            }
        }
        require_alive(&servers).await;
    }
    servers.close().await;
}

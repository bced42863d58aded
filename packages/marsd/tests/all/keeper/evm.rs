//! A mock of an EVM node, with one Hyperlane token and a block every second.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant, UNIX_EPOCH};

use axum::Router;
use axum::extract::State;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::runtime::{Builder, Runtime};

pub const DOMAIN: u32 = 1;
pub const HOME_DOMAIN: u32 = 7_001;
pub const TOKEN: u8 = 0xaa;
pub const API_KEY: &str = "k3y-of-the-provider";
const MAILBOX: u8 = 0xcc;
const DISPATCH: &str = "0x769f711d20c679153d382254f59892613b58a97cc876b249134ac25c80f9c814";

#[derive(Clone, Copy)]
pub enum Fault {
    WrongChain,
    EchoesKey,
    Oversized,
    Hangs,
    /// Serves the logs of five blocks at once.
    ShortLogs,
    /// Status 429, after so many requests without a break of half a second.
    Throttles(usize),
}

struct Chain {
    genesis: u64,
    supply: u64,
    /// The token's messages in hex, all in block 1.
    burns: Vec<String>,
    fault: Mutex<Option<Fault>>,
    /// The times of the requests since the last break.
    burst: Mutex<Vec<Instant>>,
}

pub struct Node {
    pub url: String,
    chain: Arc<Chain>,
    _runtime: Runtime,
}

impl Node {
    pub fn start(supply: u64, burns: Vec<String>) -> Self {
        let chain = Arc::new(Chain {
            genesis: now() - 5_000,
            supply,
            burns,
            fault: Mutex::default(),
            burst: Mutex::default(),
        });
        let (url, runtime) = serve(Router::new().fallback(respond).with_state(chain.clone()));
        Self { url, chain, _runtime: runtime }
    }

    pub fn set_fault(&self, fault: Option<Fault>) {
        *self.chain.fault.lock().unwrap() = fault;
    }
}

/// Returns the server's URL. It runs until the runtime is dropped.
pub fn serve(router: Router) -> (String, Runtime) {
    let runtime = Builder::new_multi_thread().worker_threads(1).enable_all().build().unwrap();
    let listener = runtime.block_on(TcpListener::bind("127.0.0.1:0")).unwrap();
    let url = format!("http://{}/{API_KEY}", listener.local_addr().unwrap());
    runtime.spawn(async { axum::serve(listener, router).await });
    (url, runtime)
}

async fn respond(State(chain): State<Arc<Chain>>, request: String) -> Response {
    let fault = *chain.fault.lock().unwrap();
    let request: Value = serde_json::from_str(&request).unwrap();
    let (is_logs, filter) = (request["method"] == "eth_getLogs", &request["params"][0]);
    let burst = chain.count_request();
    match fault {
        Some(Fault::ShortLogs)
            if is_logs && quantity(&filter["toBlock"]) - quantity(&filter["fromBlock"]) >= 5 =>
        {
            json!({"error": {"code": -32_602}})
        }
        Some(Fault::Throttles(max)) if burst > max => {
            return (StatusCode::TOO_MANY_REQUESTS, [("retry-after", "2")]).into_response();
        }
        None | Some(Fault::ShortLogs | Fault::Throttles(_)) => json!({"result": chain.result(&request)}),
        Some(Fault::WrongChain) => json!({"result": word(56_u8)}),
        Some(Fault::EchoesKey) => json!({"error": {"code": -32_001, "message": API_KEY}}),
        Some(Fault::Oversized) => return " ".repeat(5 << 20).into_response(),
        Some(Fault::Hangs) => std::future::pending().await,
    }
    .to_string()
    .into_response()
}

impl Chain {
    fn count_request(&self) -> usize {
        let mut burst = self.burst.lock().unwrap();
        if burst.last().is_some_and(|last| last.elapsed() > Duration::from_millis(500)) {
            burst.clear();
        }
        burst.push(Instant::now());
        burst.len()
    }

    fn result(&self, request: &Value) -> Value {
        let argument = &request["params"][0];
        match (request["method"].as_str().unwrap(), argument["data"].as_str()) {
            ("eth_call", Some("0x18160ddd")) => word(self.supply),
            ("eth_call", Some("0x8d3638f4")) => word(DOMAIN),
            ("eth_call", Some("0xd5438eae")) => word(MAILBOX),
            ("eth_getBlockByNumber", _) => {
                let number = match argument.as_str().unwrap() {
                    "latest" => now() - self.genesis,
                    _ => quantity(argument),
                };
                let time = self.genesis + number;
                json!({"number": format!("{number:#x}"), "timestamp": format!("{time:#x}"), "hash": word(number)})
            }
            // It ignores the filter, which the keeper must tolerate.
            ("eth_getLogs", _) => self.burns.iter().map(|message| dispatch(message)).collect(),
            other => panic!("unexpected request: {other:?}"),
        }
    }
}

fn dispatch(message: &str) -> Value {
    json!({
        "address": format!("0x{MAILBOX:040x}"),
        "topics": [DISPATCH, word(TOKEN), word(HOME_DOMAIN), format!("0x{}", &message[90..154])],
        "data": format!("0x{:064x}{:064x}{message:0<320}", 32, message.len() / 2),
        "blockNumber": "0x1",
    })
}

fn quantity(hex: &Value) -> u64 {
    u64::from_str_radix(&hex.as_str().unwrap()[2..], 16).unwrap()
}

fn word(number: impl Into<u64>) -> Value {
    format!("0x{:064x}", number.into()).into()
}

pub fn now() -> u64 {
    UNIX_EPOCH.elapsed().unwrap().as_secs()
}

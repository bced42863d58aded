use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use futures_util::{join, try_join};
use serde_json::{Value, json};

use super::together;
use crate::chain::Chain;
use crate::{Error, Result};

/// A node whose query `/echo` returns its request, behind a gateway.
struct Node {
    chain: Chain,
    requests: Arc<Mutex<Vec<Vec<Value>>>>,
}

impl Node {
    /// `gateway` gets the calls of a request and the node's responses, and returns the HTTP status and body.
    fn behind(gateway: impl Fn(&[Value], Vec<Value>) -> (u16, String) + Send + 'static) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let chain = Chain::new(&format!("http://{}", listener.local_addr().unwrap())).unwrap();
        let requests = Arc::new(Mutex::new(vec![]));
        let seen = requests.clone();
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let Some(calls) = read(&stream) else { continue };
                seen.lock().unwrap().push(calls.clone());
                let (status, body) = gateway(&calls, calls.iter().rev().map(respond).collect());
                let _ = write!(stream, "HTTP/1.0 {status} Status\r\n\r\n{body}");
            }
        });
        Self { chain, requests }
    }

    fn plain() -> Self {
        Self::behind(|_, responses| pass(responses))
    }

    /// The number of echoes in each request that had any, from the largest.
    fn batches(&self) -> Vec<usize> {
        let echoes = |calls: &Vec<Value>| calls.iter().filter(|call| is_echo(call)).count();
        let mut sizes = Vec::from_iter(self.requests.lock().unwrap().drain(..).map(|calls| echoes(&calls)));
        sizes.retain(|size| *size > 0);
        sizes.sort_by(|left, right| right.cmp(left));
        sizes
    }

    async fn assert_echoes(&self, count: u64) {
        let numbers = together((1..=count).map(|number| echo(&self.chain, number))).await.unwrap();
        assert_eq!(numbers, Vec::from_iter(1..=count));
    }
}

fn read(stream: &TcpStream) -> Option<Vec<Value>> {
    let mut reader = BufReader::new(stream);
    let head = reader.by_ref().lines().map_while(Result::ok).take_while(|line| !line.is_empty());
    let length = head.filter_map(|line| line.strip_prefix("content-length: ")?.parse().ok()).last()?;
    match serde_json::from_reader(reader.take(length)).ok()? {
        Value::Array(calls) => Some(calls),
        call => Some(vec![call]),
    }
}

fn is_echo(call: &Value) -> bool {
    call["params"]["path"] == "/echo"
}

fn respond(call: &Value) -> Value {
    let data = hex::decode(call["params"]["data"].as_str().unwrap_or_default()).unwrap();
    let value = BASE64_STANDARD.encode(if is_echo(call) { data } else { vec![] });
    json!({"id": call["id"], "result": {"code": 0, "response": {"value": value, "height": "7"}}})
}

fn pass(responses: Vec<Value>) -> (u16, String) {
    (200, if let [only] = &responses[..] { only.to_string() } else { json!(responses).to_string() })
}

async fn echo(chain: &Chain, number: u64) -> Result<u64> {
    chain.query("/echo", &number).await
}

#[tokio::test]
async fn reads_that_are_awaited_together_share_requests() {
    let node = Node::plain();
    node.assert_echoes(45).await;
    assert_eq!(node.batches(), [20, 20, 5]);
    let list = |first| together((first..first + 3).map(|number| echo(&node.chain, number)));
    assert_eq!(try_join!(echo(&node.chain, 1), list(2), list(5)).unwrap(), (1, vec![2, 3, 4], vec![5, 6, 7]));
    assert_eq!(node.batches(), [7]);
}

#[tokio::test]
async fn a_simulation_travels_alone() {
    let node = Node::plain();
    let simulations = together((1..=3).map(|byte| node.chain.simulate(vec![byte])));
    try_join!(simulations, echo(&node.chain, 1), echo(&node.chain, 2)).unwrap();
    let requests = node.requests.lock().unwrap();
    let simulating = requests.iter().filter(|calls| json!(calls).to_string().contains("Simulate"));
    assert_eq!(Vec::from_iter(simulating.map(Vec::len)), [1, 1, 1]);
}

#[tokio::test]
async fn batches_shrink_to_what_a_node_takes() {
    let error = r#"{"id": null, "error": {"code": -32600, "message": "Invalid Request"}}"#;
    for (most, size, status, refusal) in [
        (10, 10, 400, error.to_string()),
        (5, 1, 500, error.into()),
        (1, 1, 200, error.into()),
        (1, 1, 200, format!("[{error}]")),
        (1, 1, 403, "no batches".into()),
    ] {
        let node = Node::behind(move |calls, responses| match calls.len() > most {
            true => (status, refusal.clone()),
            false => pass(responses),
        });
        node.assert_echoes(40).await;
        node.batches();
        node.assert_echoes(40).await;
        assert_eq!(node.batches(), vec![size; 40 / size], "{most} {status}");
    }
}

#[tokio::test]
async fn the_calls_of_a_lost_batch_are_repeated_alone() {
    let node = Node::behind(|calls, all| if calls.len() > 1 { (502, String::new()) } else { pass(all) });
    node.assert_echoes(3).await;
    assert_eq!(node.batches(), [3, 1, 1, 1]);
}

#[tokio::test]
async fn a_throttled_batch_does_not_become_a_request_for_each_call() {
    let was_throttled = AtomicBool::new(false);
    let node = Node::behind(move |calls, responses| {
        let throttles = calls.len() > 1 && !was_throttled.swap(true, Ordering::Relaxed);
        if throttles { (429, String::new()) } else { pass(responses) }
    });
    node.assert_echoes(10).await;
    let batches = node.batches();
    assert!(batches[0] == 10 && batches[1] > 1, "{batches:?}");
}

#[tokio::test]
async fn a_gateway_that_never_passes_a_whole_batch_gets_its_calls_alone() {
    for (status, refused, code) in [(429, 0, 0), (200, 8, -32_000), (200, 1, -32_603), (200, 1, -32_005)] {
        let node = Node::behind(move |calls, mut responses| {
            if calls.len() == 1 {
                return pass(responses);
            }
            for response in responses.iter_mut().take(refused) {
                *response =
                    json!({"id": response["id"], "error": {"code": code, "message": "not in a batch"}});
            }
            (status, json!(responses).to_string())
        });
        node.assert_echoes(8).await;
    }
}

#[tokio::test]
async fn an_error_belongs_to_its_own_call() {
    let node = Node::behind(|calls, mut responses| {
        for (call, response) in calls.iter().rev().zip(&mut responses) {
            if call["params"]["data"] == "0802" {
                *response = json!({"id": call["id"], "error": {"code": -32603, "message": "out of order"}});
            }
        }
        pass(responses)
    });
    let chain = node.chain.remembering();
    let (one, two, three) = join!(echo(&chain, 1), echo(&chain, 2), echo(&chain, 3));
    assert_eq!((one.unwrap(), three.unwrap()), (1, 3));
    assert!(matches!(two, Err(Error::Protocol { reason, .. }) if reason == "out of order"));
    node.batches();
    echo(&chain, 2).await.unwrap_err();
    assert!(!node.batches().is_empty(), "an error was remembered");
}

#[tokio::test]
async fn the_first_answer_is_not_taken_from_a_node_that_lags() {
    let has_lagged = AtomicBool::new(false);
    let node = Node::behind(move |calls, mut responses| {
        if is_echo(&calls[0]) && !has_lagged.swap(true, Ordering::Relaxed) {
            responses[0]["result"]["response"] = json!({"value": "", "height": "6"});
        }
        pass(responses)
    });
    assert_eq!(echo(&node.chain.remembering(), 5).await.unwrap(), 5);
    assert_eq!(node.batches(), [1, 1]);
}

#[tokio::test]
async fn answers_are_remembered_until_time_passes_or_a_transaction_is_sent() {
    let node = Node::plain();
    let chain = node.chain.remembering();
    let asked = async |chain: &Chain| {
        try_join!(echo(chain, 1), echo(chain, 1)).unwrap();
        echo(chain, 1).await.unwrap();
        node.batches().iter().sum::<usize>()
    };
    assert_eq!([asked(&chain).await, asked(&chain.clone()).await, asked(&node.chain).await], [1, 0, 3]);
    assert_eq!(asked(&chain.clone().at(Some(7))).await, 1);
    chain.forget();
    assert_eq!(asked(&chain).await, 1);
    chain.clone().broadcast(vec![1]).await.unwrap();
    assert_eq!([asked(&chain).await, asked(&chain.remembering()).await], [3, 1]);
}

//! JSON-RPC over persistent connections. It does as little as possible, because it shares the machine with
//! the chain.

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};

use serde::Deserialize;
use serde_json::{Value, json};

pub struct Connection(TcpStream);

/// The JSON of a call.
pub fn call(method: &str, params: &Value) -> String {
    json!({ "jsonrpc": "2.0", "id": 1, "method": method, "params": params }).to_string()
}

#[derive(Deserialize)]
struct Answer {
    result: Option<Sent>,
    error: Option<Value>,
}

#[derive(Deserialize)]
struct Sent {
    code: u32,
}

/// Counts the transactions of a batch that were accepted. Once the mempool is full, the rest of the batch is
/// rejected.
pub fn accepted(answer: &str) -> usize {
    // A single response is not in brackets.
    let list = if answer.starts_with('[') { answer.to_owned() } else { format!("[{answer}]") };
    let answers: Vec<Answer> = serde_json::from_str(&list).unwrap();
    let is_accepted = |answer: &&Answer| answer.result.as_ref().is_some_and(|sent| sent.code == 0);
    let accepted = answers.iter().take_while(is_accepted).count();
    if let Some(refused) = answers.get(accepted) {
        let reason = refused.error.as_ref().map(Value::to_string).unwrap_or_default();
        assert!(reason.contains("mempool is full"), "{answer}");
    }
    accepted
}

impl Connection {
    pub fn open(address: SocketAddr) -> Self {
        let stream = TcpStream::connect(address).unwrap();
        stream.set_nodelay(true).unwrap();
        Self(stream)
    }

    /// Posts a call or a batch and returns the response.
    pub fn ask(&mut self, body: &str) -> String {
        let head = "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length:";
        self.0.write_all(format!("{head} {}\r\n\r\n{body}", body.len()).as_bytes()).unwrap();
        let mut answer = Vec::with_capacity(1_024);
        let mut part = [0; 16_384];
        loop {
            let length = self.0.read(&mut part).unwrap();
            assert!(length > 0, "the connection was closed: {}", String::from_utf8_lossy(&answer));
            answer.extend_from_slice(&part[..length]);
            if let Some(body) = complete_body(&answer) {
                return body;
            }
        }
    }

    /// Calls a method and returns its result.
    pub fn call(&mut self, method: &str, params: &Value) -> Value {
        let answer: Value = serde_json::from_str(&self.ask(&call(method, params))).unwrap();
        assert!(answer["error"].is_null(), "{method}: {}", answer["error"]);
        answer["result"].clone()
    }
}

/// The body, if the response is complete.
fn complete_body(answer: &[u8]) -> Option<String> {
    let head = answer.windows(4).position(|end| end == b"\r\n\r\n")? + 4;
    let headers = std::str::from_utf8(&answer[..head]).unwrap().to_ascii_lowercase();
    let length = headers.lines().find_map(|line| line.strip_prefix("content-length:"));
    let length: usize = length.unwrap_or_else(|| panic!("no length: {headers}")).trim().parse().unwrap();
    let body = answer.get(head..head + length)?;
    Some(String::from_utf8(body.to_vec()).unwrap())
}

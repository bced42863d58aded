//! Proxies of a node: one changes or withholds its replies, and one counts what a client waits for.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use serde_json::Value;

use crate::start::http;

/// Requests that a client makes within this time of each other count as one round trip.
const DELAY: Duration = Duration::from_millis(100);
/// A busy machine can hold a request back for longer than that, which only ever adds round trips.
const RUNS: usize = 3;

/// Returns its address. `edit` gets each call with the node's reply, and returns none to leave its request unanswered.
pub fn start(node: &str, mut edit: impl FnMut(&Value, Value) -> Option<Value> + Send + 'static) -> String {
    let mut unanswered = vec![];
    listen(node, move |stream, request, node| {
        let edited = match (&request, forward(node, &request)) {
            (Value::Array(calls), Value::Array(replies)) => {
                calls.iter().zip(replies).map(|(call, reply)| edit(call, reply)).collect()
            }
            (call, reply) => edit(call, reply),
        };
        match edited {
            Some(reply) => answer(&stream, &reply),
            None => unanswered.push(stream),
        }
    })
}

/// One HTTP request.
#[derive(Debug)]
pub struct Request {
    pub calls: Vec<Value>,
    /// One more than the highest among the requests that had been answered when this one was made.
    pub trip: usize,
}

/// The requests of a client before its first broadcast.
#[derive(Debug, Default)]
pub struct Traffic {
    pub requests: Vec<Request>,
    answered: usize,
    has_broadcast: bool,
}

impl Traffic {
    /// Gives `client` the address of a distant node. It runs again if it takes more than `aim` round trips.
    pub fn of(node: &str, aim: usize, mut client: impl FnMut(&str)) -> Self {
        let mut runs = std::iter::repeat_with(|| Self::measure(node, &mut client)).take(RUNS);
        let mut trips = vec![];
        let within = runs.find(|traffic| {
            trips.push((traffic.trips(), traffic.requests.len()));
            traffic.trips() <= aim
        });
        within.unwrap_or_else(|| panic!("the aim is {aim}, but (round trips, requests) were {trips:?}"))
    }

    fn measure(node: &str, client: impl FnOnce(&str)) -> Self {
        let traffic = Arc::new(Mutex::new(Self::default()));
        let seen = traffic.clone();
        client(&listen(node, move |stream, request, node| {
            let (trip, seen, node) = (seen.lock().unwrap().count(&request), seen.clone(), node.to_string());
            thread::spawn(move || {
                let reply = forward(&node, &request);
                thread::sleep(DELAY);
                let mut seen = seen.lock().unwrap();
                seen.answered = seen.answered.max(trip);
                drop(seen);
                answer(&stream, &reply);
            });
        }));
        std::mem::take(&mut traffic.lock().unwrap())
    }

    fn count(&mut self, request: &Value) -> usize {
        let (calls, trip) = (request.as_array().cloned().unwrap_or(vec![request.clone()]), self.answered + 1);
        self.has_broadcast |= request["method"] == "broadcast_tx_sync";
        if !self.has_broadcast {
            self.requests.push(Request { calls, trip });
        }
        trip
    }

    pub fn trips(&self) -> usize {
        self.requests.iter().map(|request| request.trip).max().unwrap_or(0)
    }

    pub fn calls(&self) -> impl Iterator<Item = &Value> {
        self.requests.iter().flat_map(|request| &request.calls)
    }

    pub fn simulations(&self) -> usize {
        self.calls().filter(|call| call["params"]["path"] == "/cosmos.tx.v1beta1.Service/Simulate").count()
    }
}

/// `serve` gets each connection with its request, and the node's URL.
fn listen(node: &str, mut serve: impl FnMut(TcpStream, Value, &str) + Send + 'static) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let (address, node) = (listener.local_addr().unwrap(), format!("{}/", node.trim_end_matches('/')));
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            if let Some(request) = read(&stream) {
                serve(stream, request, &node);
            }
        }
    });
    format!("http://{address}")
}

fn forward(node: &str, request: &Value) -> Value {
    let response = http("POST", node, &request.to_string());
    serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap()
}

fn answer(mut stream: &TcpStream, reply: &Value) {
    drop(stream.write_all(format!("HTTP/1.0 200 OK\r\n\r\n{reply}").as_bytes()));
}

fn read(stream: &TcpStream) -> Option<Value> {
    let mut reader = BufReader::new(stream);
    let head = reader.by_ref().lines().map_while(Result::ok).take_while(|line| !line.is_empty());
    let length =
        head.filter_map(|line| line.to_lowercase().strip_prefix("content-length: ")?.parse().ok()).last()?;
    serde_json::from_reader(reader.take(length)).ok()
}

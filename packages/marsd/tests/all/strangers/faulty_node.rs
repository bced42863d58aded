//! A proxy of a node that never answers a search, and runs out of gas in every query of invariants.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread;

use mars_client::network::Network;
use serde_json::{Value, json};

use crate::start::http;

/// Returns its address, and the number of searches so far.
pub fn start(network: &Network) -> (String, Arc<AtomicU32>) {
    let (listener, searches) = (TcpListener::bind("127.0.0.1:0").unwrap(), Arc::new(AtomicU32::new(0)));
    let started = (format!("http://{}", listener.local_addr().unwrap()), searches.clone());
    let node = format!("{}/", network.rpc().unwrap().trim_end_matches('/'));
    thread::spawn(move || {
        let mut unanswered = vec![];
        for mut stream in listener.incoming().flatten() {
            let Some(call) = read(&stream) else { continue };
            if call["method"] == "tx_search" {
                searches.fetch_add(1, Ordering::Relaxed);
                unanswered.push(stream);
                continue;
            }
            let response = http("POST", &node, &call.to_string());
            let mut reply: Value = serde_json::from_str(response.split_once("\r\n\r\n").unwrap().1).unwrap();
            if call["params"]["data"].to_string().contains(&hex::encode("invariants")) {
                reply["result"]["response"]["code"] = json!(11);
                reply["result"]["response"]["codespace"] = json!("sdk");
            }
            stream.write_all(format!("HTTP/1.0 200 OK\r\n\r\n{reply}").as_bytes()).ok();
        }
    });
    started
}

fn read(stream: &TcpStream) -> Option<Value> {
    let mut reader = BufReader::new(stream);
    let head = reader.by_ref().lines().map_while(Result::ok).take_while(|line| !line.is_empty());
    let length =
        head.filter_map(|line| line.to_lowercase().strip_prefix("content-length: ")?.parse().ok()).last()?;
    serde_json::from_reader(reader.take(length)).ok()
}

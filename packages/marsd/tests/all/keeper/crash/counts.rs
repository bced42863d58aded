//! Counts what a keeper asks of its node.

use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::{io, thread};

use crate::proxy;

#[derive(Clone, Copy, Debug, Default)]
pub struct Counts {
    /// HTTP requests, so a batch is one.
    pub requests: usize,
    pub pages_of_loans: usize,
    pub loan_quotes: usize,
    pub sale_quotes: usize,
    pub simulations: usize,
    pub transactions: usize,
}

/// Returns the address of a proxy of `node`, and a function that reads its counts.
pub fn counting(node: &str) -> (String, impl Fn() -> Counts + use<>) {
    let all = Arc::new(Mutex::new(Counts::default()));
    let (of_calls, of_requests) = (all.clone(), all.clone());
    let proxy = proxy::start(node, move |call, reply| {
        let data = hex::decode(call["params"]["data"].as_str().unwrap_or_default()).unwrap();
        let asks = |query| usize::from(String::from_utf8_lossy(&data).contains(&format!("{{\"{query}\":")));
        let mut counts = of_calls.lock().unwrap();
        counts.pages_of_loans += asks("loans");
        counts.loan_quotes += asks("simulate_liquidate");
        counts.sale_quotes += asks("simulate_mint") + asks("simulate_swap");
        counts.simulations += usize::from(call["params"]["path"] == "/cosmos.tx.v1beta1.Service/Simulate");
        counts.transactions += usize::from(call["method"] == "broadcast_tx_sync");
        Some(reply)
    });
    // That proxy closes each connection after one request.
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    thread::spawn(move || {
        for client in listener.incoming().flatten() {
            of_requests.lock().unwrap().requests += 1;
            let server = TcpStream::connect(proxy.trim_start_matches("http://")).unwrap();
            relay(&client, &server);
            relay(&server, &client);
        }
    });
    (address, move || *all.lock().unwrap())
}

fn relay(from: &TcpStream, to: &TcpStream) {
    let [mut from, mut to] = [from, to].map(|stream| stream.try_clone().unwrap());
    thread::spawn(move || io::copy(&mut from, &mut to).and_then(|_| to.shutdown(Shutdown::Write)));
}

//! Compares the node with a running wasmd.
//!
//! `stream PORT SECRET FILE` sends signed transactions to wasmd, and records the results in a golden file for
//! the tests of the node. SECRET is the validator's private key in hex. The chain must decide proposals
//! within seconds, like the one started by `tests/golden/record`.
//!
//! `bad-input PORT SECRET FILE` records the responses to invalid requests to every server.
//!
//! `follow PORT` replays all blocks of any chain, and prints the differences.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::indexing_slicing)]

mod ante;
mod authority;
mod bad_input;
mod bank;
mod blocks;
mod contracts;
mod follow;
mod grants;
mod machine;
mod malformed;
mod multisig;
mod queries;
mod recorder;
mod replies;
mod state;
mod vesting;

use std::fmt::Write;
use std::io::Read;

use mars_conformance::ask::Addresses;
use recorder::Recorder;
use serde_json::{Value, json};

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
    match arguments.iter().map(String::as_str).collect::<Vec<_>>().as_slice() {
        ["stream", port, secret, file] => {
            let r = &mut Recorder::new(port.parse().unwrap(), root);
            record(r, root, &hex::decode(secret).unwrap());
            let (times, state) = (json!(r.times()).to_string(), lines(&state::record(r)));
            write(r, file, &[("times", times), ("steps", lines(&r.steps)), ("state", state)]);
            eprintln!("{} steps in {file}", r.steps.len());
        }
        ["bad-input", port, _, file] => {
            let r = &mut Recorder::new(port.parse().unwrap(), root);
            let (packed, _) = probe(r, root);
            let cases = bad_input::record(r, &packed);
            write(r, file, &[("steps", lines(&r.steps)), ("cases", lines(&cases))]);
            eprintln!("{} cases in {file}", cases.len());
        }
        ["follow", port] => {
            let (compared, differences) = follow::follow(&Recorder::new(port.parse().unwrap(), root));
            differences.none();
            assert!(compared > 0, "the chain has no transactions");
            eprintln!("{compared} transactions and the state match wasmd");
        }
        _ => panic!("usage: conformance stream|bad-input PORT SECRET FILE | follow PORT"),
    }
}

/// The servers of the chain whose RPC is at `port`, with the port offset of `scripts/localnet`.
fn addresses(port: u16) -> Addresses {
    let at = |usual: u16| format!("127.0.0.1:{}", port - 26_657 + usual);
    Addresses { rpc: at(26_657), rest: at(1_317), grpc: at(9_090) }
}

/// The probe contract, compressed and uncompressed.
fn probe(r: &mut Recorder, root: &str) -> (Vec<u8>, Vec<u8>) {
    let packed = std::fs::read(format!("{root}/tests/node/tests/golden/probe.wasm.gz")).unwrap();
    let mut plain = Vec::new();
    flate2::read::GzDecoder::new(packed.as_slice()).read_to_end(&mut plain).unwrap();
    r.files = vec![("probe.wasm.gz", packed.clone()), ("probe.wasm", plain.clone())];
    (packed, plain)
}

fn record(r: &mut Recorder, root: &str, secret: &[u8]) {
    let (packed, plain) = probe(r, root);
    bank::record(r);
    ante::record(r);
    malformed::record(r);
    let probes = contracts::record(r, &packed, &plain);
    replies::record(r, &probes);
    machine::record(r, &probes);
    queries::record(r, &probes);
    grants::record(r, &probes, &packed, &plain);
    multisig::record(r, &probes);
    vesting::record(r, &probes);
    vesting::record_replacement(r, &plain);
    blocks::record(r, &probes);
    authority::record(r, &probes, &packed, secret);
}

/// Writes each item on its own line, for readable diffs.
fn lines(items: &[Value]) -> String {
    let lines: Vec<String> = items.iter().map(Value::to_string).collect();
    format!("[\n{}]", lines.join(",\n"))
}

/// Writes the genesis of the chain and the recorded parts.
fn write(r: &Recorder, file: &str, parts: &[(&str, String)]) {
    let mut text = format!("{{\"genesis\":{}", json!(r.our_genesis()));
    for (name, part) in parts {
        write!(text, ",\n\"{name}\":{part}").unwrap();
    }
    std::fs::write(file, text + "}\n").unwrap();
}

//! Contracts that accept every call and migration, and give the same response to every query.

use std::fs;

use cosmwasm_std::to_json_binary;
use serde_json::{Value, json};

use crate::bench::Home;

/// A `Region` at `at` that points to `text`, which follows it.
fn region(at: u32, text: &str) -> String {
    let length = u32::try_from(text.len()).unwrap();
    let bytes = [at + 12, length, length].into_iter().flat_map(u32::to_le_bytes).chain(text.bytes());
    let escaped: Vec<String> = bytes.map(|byte| format!("\\{byte:02x}")).collect();
    format!(r#"(data (i32.const {at}) "{}")"#, escaped.concat())
}

fn wasm(response: &Value) -> Vec<u8> {
    let done = region(16, r#"{"ok":{"messages":[],"attributes":[],"events":[]}}"#);
    let response = region(256, &json!({"ok": to_json_binary(response).unwrap()}).to_string());
    // The contract never reads its arguments, so they all share one buffer.
    let text = format!(
        r#"(module (memory (export "memory") 2) {done} {response}
            (func (export "interface_version_8"))
            (func (export "allocate") (param i32) (result i32)
                (i32.store (i32.const 4) (i32.const 65536))
                (i32.store (i32.const 8) (local.get 0))
                (i32.store (i32.const 12) (i32.const 0))
                (i32.const 4))
            (func (export "deallocate") (param i32))
            (func (export "instantiate") (param i32 i32 i32) (result i32) (i32.const 16))
            (func (export "execute") (param i32 i32 i32) (result i32) (i32.const 16))
            (func (export "migrate") (param i32 i32) (result i32) (i32.const 16))
            (func (export "query") (param i32 i32) (result i32) (i32.const 256)))"#
    );
    wat::parse_str(text).unwrap()
}

/// Sends a wasm transaction as the minter and returns its receipt.
pub fn send(home: &Home, arguments: &[&str]) -> Value {
    home.result(&[&["tx", "wasm"], arguments, &["--from", "minter", "--yes"]].concat())["receipt"].clone()
}

/// Stores the code of a contract with this response. Returns its checksum.
pub fn store(home: &Home, response: &Value) -> Value {
    let file = home.folder.path().join("stub.wasm");
    fs::write(&file, wasm(response)).unwrap();
    send(home, &["store", file.to_str().unwrap()])["checksum"].clone()
}

/// Instantiates a code with the minter as admin. Returns the address.
pub fn instantiate(home: &Home, code_id: &str) -> String {
    let receipt = send(home, &["instantiate", code_id, "{}", "--label", "stub", "--admin", "minter"]);
    receipt["contract"].as_str().unwrap().into()
}

//! A mock of a Solana node, with the first bytes of accounts that Hyperlane's programs wrote in
//! `hyperlane/run dev --chains solana`. The token's supply is 60 USDM.

use axum::Router;
use cosmwasm_std::to_base64;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use super::evm::{now, serve};

pub const DOMAIN: u32 = 31_339;
pub const ROUTER: &str = "9yu9Fsf9SDQrmDakQZGLkhqpCseAERw555o2enqJrsqT";
pub const MAILBOX: &str = "3BmqLqb5WsJwCoR1uzwsHUjeucfpDJyWMgQhP7Z5rsvP";
pub const MINT: &str = "FSxujfPihEDt2zFHyEJL3HLyjT8NfyP6nDyZCc2jWCeD";
pub const TOKEN_STATE: &str = "37sS9aWcqG594uzfffpeVCBLpbBGYGNrQvooNwbgk4eC";
const OUTBOX: &str = "HCmR61DF3iQqY5a1p5QWeYowPjgX4LjDW7tJ3yXoY9m2";

pub fn start() -> (String, Runtime) {
    serve(Router::new().fallback(async |request: String| {
        let request: Value = serde_json::from_str(&request).unwrap();
        let accounts: Value = request["params"][0].as_array().unwrap().iter().map(account).collect();
        json!({"result": {"context": {"slot": 1}, "value": accounts}}).to_string()
    }))
}

fn account(address: &Value) -> Value {
    let data = match address.as_str().unwrap() {
        MINT => "AQAAANaqWp2ibVAOK6ip7vJ4whUIYCPrBYxwFBj9+QiWILACAIeTAwAAAAAGAQAA",
        TOKEN_STATE => "Af8geeAVReQByuA17eC/9eV/XDv8/bVS4GolUD40Ubm9iLUGLO8Sos4k4M4PwEE2",
        OUTBOX => "AWt6AAD9AfBqdxQOJwD3H5EOuCAoYtulmKUlfnW834yc4h8PM21ElHjCdwqrkOal",
        "SysvarC1ock11111111111111111111111111111111" => {
            &to_base64([0, 0, 0, 0, now()].map(u64::to_le_bytes).concat())
        }
        _ => return Value::Null,
    };
    json!({"data": [data, "base64"]})
}

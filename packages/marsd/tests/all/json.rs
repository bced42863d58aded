//! Numbers in JSON have no thousands separators, although the same numbers in text do.

use mars_client::network::Asset;
use serde_json::{Value, json};

use crate::bench::{Home, text};
use crate::start::Running;
use crate::stub;

/// A chain on which one contract with this response stands in for the tokens, the oracle and the treasury.
fn responding(response: &Value) -> (Home, Running) {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory"]);
    let checksum = stub::store(&home, response);
    let address = stub::instantiate(&home, "1");
    home.edit_network(|network| {
        network["assets"].as_array_mut().unwrap().push(json!(Asset::cw20(&address, "USDM", 6)));
        for name in ["usdm", "xms", "oracle", "treasury"] {
            network["mars"]["contracts"][name] =
                json!({"address": address, "code_id": 1, "checksum": checksum});
        }
    });
    (home, chain)
}

#[test]
fn display_of_a_token_balance() {
    let (home, chain) = responding(&json!({"balance": "1265940500000"}));
    let query = ["query", "token", "balance", "minter", "USDM"];
    assert_eq!(home.result(&query), json!({"balance": "1265940500000", "display": "1265940.5 USDM"}));
    assert_eq!(text(&home.exits(0, &query).get_output().stdout), "1,265,940.5 USDM\n");
    chain.stop();
}

#[test]
fn prices_that_doctor_found() {
    let price = json!({"band": {"low": "60000", "high": "60001"}, "median": "60000.5", "age": 3});
    let (home, chain) = responding(
        &json!({"assets": [], "sources": [], "prices": [{"asset": {"native": "sats"}, "price": price}]}),
    );
    let assert = home.exits(10, &["doctor", "--output", "json"]);
    let found: Value = serde_json::from_slice(&assert.get_output().stdout).unwrap();
    let expected = json!({"check": "price of BTC", "ok": true, "found": "60000.5 USD, 3 seconds old"});
    assert!(found["checks"].as_array().unwrap().contains(&expected), "{found}");
    chain.stop();
}

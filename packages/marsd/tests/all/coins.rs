//! Conversions that need no deployed protocol. tests/e2e/wallet.test.ts has the others.

use serde_json::{Value, json};

use crate::bench::Home;

fn home(convert: bool) -> Home {
    let home = Home::with_network();
    home.edit_network(|network| {
        network["mars"]["coins"] = json!({"usdm": "uusdm"});
        network["mars"]["convert"] = convert.into();
        let fees = network["fees"]["fee_tokens"].as_array_mut().unwrap();
        fees.push(json!({"denom": "uusdm", "average_gas_price": 0.02}));
    });
    home
}

fn offline(line: &str) -> Vec<&str> {
    line.split(' ').chain(["--from", "minter", "--generate-only", "--gas", "500000"]).collect()
}

fn messages(tx: &Value) -> &[Value] {
    tx["body"]["messages"].as_array().unwrap()
}

#[test]
fn without_a_node_a_payment_is_valid_for_any_split_of_the_balance() {
    let tx = home(true).result(&offline("tx token send trader 5USDM"));
    let [convert, send] = messages(&tx) else { panic!("{tx}") };
    assert_eq!(convert["msg"], json!({"to_coins": {"amount": null, "recipient": null}}));
    assert_eq!(send["amount"], json!([{"denom": "uusdm", "amount": "5000000"}]));
    assert_eq!(tx["auth_info"]["fee"]["amount"], json!([{"denom": "uusdm", "amount": "10000"}]));
}

#[test]
fn a_network_that_does_not_convert_gets_the_transactions_of_one_without_coins() {
    let line = offline("tx token send trader 5USDM");
    assert_eq!(home(false).result(&line), Home::with_network().result(&line));
}

#[test]
fn a_requested_conversion_is_not_undone() {
    let tx = home(true).result(&offline("tx token from-coins 5USDM"));
    assert_eq!(messages(&tx).len(), 1);
}

#[test]
fn mistakes_are_named() {
    let home = home(true);
    for (line, named) in [
        ("tx token send trader maxUSDM", "--gas auto"),
        ("tx token to-coins XMS", "mars.coins"),
        ("tx bank send trader 5XMS", "cw20 token"),
        ("tx delegator claim treasury", "not a delegator"),
    ] {
        let error = home.error(2, &offline(line));
        assert!(error["message"].as_str().unwrap().contains(named), "{line}: {error}");
    }
}

#[test]
fn the_dao_gets_coins_only_on_request() {
    let home = home(true);
    home.exits(6, &offline("tx token to-coins 5USDM --recipient governance"));
    home.exits(0, &offline("tx token to-coins 5USDM --recipient governance --gift"));
}

//! Gas prices in the wrong unit, and the fee in receipts.

use serde_json::json;

use crate::bench::{Home, text};
use crate::start::Running;

const SEND: [&str; 9] = ["tx", "bank", "send", "trader", "1MARS", "--from", "minter", "--gas", "200000"];

fn unsigned<'a>(flags: &[&'a str]) -> Vec<&'a str> {
    [&SEND[..], &["--generate-only"], flags].concat()
}

fn assert_refused(home: &Home, code: i32, arguments: &[&str], reason: &str) {
    let error = home.error(code, arguments);
    assert!(error["message"].as_str().unwrap().contains(reason), "{error}");
}

#[test]
fn a_typed_price_in_the_wrong_unit_is_refused_and_a_high_one_is_not() {
    let home = Home::with_network();
    for (price, reason) in [
        ("0.025MARS", "25000umars for each unit of gas, and the limit is 250umars; did you mean 0.025umars?"),
        ("0.001mars", "did you mean 0.001umars?"),
        ("5000umars", "is it meant as the whole fee?"),
        ("0.002USDC", "the limit is 100uusdc"),
    ] {
        assert_refused(&home, 2, &unsigned(&["--gas-prices", price]), reason);
    }
    for (flag, value, fee) in [
        ("--gas-prices", "250umars", "50000000"),
        ("--gas-prices", "0.000000025MARS", "5000"),
        ("--fees", "5000MARS", "5000000000"),
    ] {
        assert_eq!(home.result(&unsigned(&[flag, value]))["auth_info"]["fee"]["amount"][0]["amount"], fee);
    }
}

#[test]
fn a_listed_price_in_the_wrong_unit_is_refused_and_a_flag_overrides_it() {
    let home = Home::with_network();
    home.edit_network(|network| network["fees"]["fee_tokens"][0]["average_gas_price"] = json!(25_000));
    assert_refused(&home, 3, &unsigned(&[]), "umars is 25000, and the limit is 5000");
    home.exits(0, &unsigned(&["--gas-prices", "0.025umars"]));
}

#[test]
fn a_keeper_takes_its_gas_price_in_base_units() {
    let home = Home::with_network();
    let file = "[chain]\nkey = 'minter'\nmax_gas_price = '0.1MARS'\nmax_daily_spend = '5MARS'\n";
    std::fs::write(home.folder.path().join("keeper.toml"), file).unwrap();
    assert_refused(&home, 3, &["keeper", "check"], "must be in the base unit, umars");
}

#[test]
fn receipts_show_the_fee() {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory"]);
    let send = [&SEND[..], &["--gas-prices", "2umars"]].concat();
    let shown = text(&home.exits(0, &send).get_output().stdout);
    assert!(shown.lines().any(|row| row.contains(" fee ") && row.contains(" 0.4 MARS ")), "{shown}");
    let sent = home.result(&send);
    assert_eq!(sent["fee"], json!([{"denom": "umars", "amount": "400000"}]));
    assert_eq!(home.result(&["query", "tx", sent["txhash"].as_str().unwrap()])["fee"], sent["fee"]);
    chain.stop();
}

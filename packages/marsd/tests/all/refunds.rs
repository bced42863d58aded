//! The keeper's refunds from the gateway's outboxes.

use std::fs;

use serde_json::json;

use crate::bench::{Home, TRADER};
use crate::start::Running;
use crate::stub;

#[test]
fn worthless_coins_do_not_hide_a_refund() {
    let home = Home::empty();
    let chain = Running::with(&home, &["--memory"]);
    stub::store(&home, &json!({}));
    let outbox = stub::instantiate(&home, "1");
    let outboxes = json!({"outboxes": [{"owner": TRADER, "address": outbox, "exists": true}]});
    let checksum = stub::store(&home, &outboxes);
    let gateway = json!({"address": stub::instantiate(&home, "2"), "code_id": 2, "checksum": checksum});
    home.edit_network(|network| network["mars"]["contracts"]["gateway"] = gateway);
    let config = home.folder.path().join("keeper.toml");
    let settings = "[chain]\nkey = \"keeper\"\nmax_gas_price = \"0.1umars\"\nmax_daily_spend = \"50MARS\"\n";
    fs::write(&config, settings).unwrap();

    // These sort before uusdc, and the last round has more than a page of them.
    for worthless in [1, 50] {
        let junk: Vec<String> = (0..worthless).map(|number| format!("900000junk{number}")).collect();
        home.result(&["dev", "set-balance", &outbox, &format!("2USDC,{}", junk.join(","))]);
        let calls = home.result(&["keeper", "once", "refund", "--config", config.to_str().unwrap()]);
        let reasons: Vec<_> = calls.as_array().unwrap().iter().map(|call| &call["why"]).collect();
        assert_eq!(reasons, [&json!(format!("2000000 uusdc are in the outbox of {TRADER}"))]);
    }
    chain.stop();
}

//! Lists that are longer than a contract's page.

use std::collections::BTreeSet;

use mars_client::AccountId;
use serde_json::{Value, json};

use crate::bench::Home;
use crate::protocol::Protocol;
use crate::start::Running;

#[test]
fn a_list_is_complete_or_says_that_there_is_more() {
    let home = Home::deployed();
    let chain = Running::with(&home, &["--step", "100ms"]);
    let mars = Protocol { home };
    // The feeders have just reported.
    mars.run("dev time increase 2s");
    mars.run("dev mine");
    mars.feed("USDC=1 BUSD=1 BTC=60000 XMS=0.25");
    mars.run("tx treasury mint 200000USDC --from minter");

    mars.run("keys add till");
    mars.run("tx payments open Cafe --till till --from staker");
    for order in 0..103 {
        let link = mars.text(&format!("invoice 1USDM --merchant 1 --id order-{order} --till till --quiet"));
        mars.run(&format!("tx payments pay {} --from minter", link.trim()));
    }
    assert_lists(&mars, "query payments list 1", ["payments", "payment"], 103);

    for number in 0..33 {
        let account = AccountId::new("mars", &[number; 20]).unwrap();
        mars.run(&format!("tx token increase-allowance {account} 1USDM --from minter"));
        let usdm = if number == 0 { 100_000 } else { 1_000 };
        mars.run(&format!("tx treasury redeem {usdm}USDM --queue --from minter"));
    }
    assert_lists(&mars, "query token allowances minter USDM", ["allowances", "spender"], 33);
    assert_lists(&mars, "query treasury claims", ["claims", "id"], 33);

    for staker in ["staker", "voter", "trader"] {
        mars.run(&format!("tx staking stake 1000XMS --from {staker}"));
    }
    assert_lists(&mars, "query staking stakers", ["stakers", "address"], 3);

    let second_pool = mars.run("query swap pauses --start-after 1 --limit 1");
    let switches: Value =
        second_pool["pauses"].as_array().unwrap().iter().map(|entry| entry["switch"].clone()).collect();
    assert_eq!(switches, json!([{"swap": 2}, {"provide": 2}]));
    assert_eq!(second_pool["more"], true);
    chain.stop();
}

/// Asserts that `command` lists `count` entries in `field`, and can be cut and continued at any entry's `key`.
fn assert_lists(mars: &Protocol, command: &str, [field, key]: [&str; 2], count: usize) {
    let whole = mars.run(command);
    let all = whole[field].as_array().unwrap();
    let keys: Vec<_> = all.iter().map(|entry| entry[key].to_string().replace('"', "")).collect();
    assert_eq!([all.len(), BTreeSet::from_iter(&keys).len()], [count; 2], "{command}");
    assert_eq!(whole, json!({field: all}));
    assert_eq!(mars.run(&format!("{command} --limit {count}")), whole);
    assert!(!mars.text(command).contains("--limit"));

    for limit in [1, count - 1] {
        let cut = format!("{command} --limit {limit}");
        assert_eq!(mars.run(&cut), json!({field: all[..limit], "more": true}));
        assert!(mars.text(&cut).contains("There are more entries. Raise --limit"));
        let rest = mars.run(&format!("{command} --start-after {}", keys[limit - 1]));
        assert_eq!(rest, json!({field: all[limit..]}));
    }
}

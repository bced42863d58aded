//! Lists that are longer than a contract's page.

use std::collections::BTreeSet;

use mars_client::AccountId;
use mars_client::keyring::{Backend, Keyring};
use mars_types::payments::Invoice;
use serde_json::{Value, json};

use crate::bench::Home;
use crate::protocol::Protocol;
use crate::sender::Sender;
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
    mars.run("tx token from-coins 200000USDM --from minter");

    mars.run("keys add till");
    mars.run("tx payments open Cafe --till till --from staker");
    let minter = Sender::new(&mars, "minter");
    let till = Keyring::new(&mars.path("."), Backend::Test).open("till", None).unwrap();
    let pay = |order| {
        let (id, expiry) = (format!("order-{order}"), u32::MAX.into());
        let invoice = Invoice { merchant: 1, id, usdm: 1_000_000_u128.into(), expiry };
        let signed = invoice.signed_text(&minter.network.chain_id, minter.contract("payments"));
        let signature = hex::encode(till.sign(signed.as_bytes()));
        let hook = json!({"pay": {"invoice": invoice, "signature": signature, "deadline": expiry}});
        minter.pay_usdm("payments", 1, &hook)
    };
    for batch in Vec::from_iter((0..103).map(pay)).chunks(50) {
        minter.send(batch);
    }
    assert_lists(&mars, "query payments list 1", ["payments", "payment"], 103);

    let allow = |number| {
        let spender = AccountId::new("mars", &[number; 20]).unwrap().to_string();
        minter.execute("usdm", &json!({"increase_allowance": {"spender": spender, "amount": "1000000"}}))
    };
    minter.send(&Vec::from_iter((0..33).map(allow)));
    minter.send(&[minter.redeem(100_000)]);
    minter.send(&vec![minter.redeem(1_000); 32]);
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

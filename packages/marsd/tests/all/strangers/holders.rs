//! Invariants that read more holders or claims than one query has gas for.

use cosmwasm_std::to_json_binary;
use mars_client::AccountId;
use mars_client::chain::Chain;
use mars_client::protocol::invariants;
use serde_json::json;
use tokio::runtime::Runtime;

use super::{faulty_node, start};
use crate::bench::text;
use crate::keeper::service::Service;
use crate::protocol::Protocol;
use crate::sender::Sender;

fn watch(mars: &Protocol, more: &[&str]) -> Service {
    let usual = ["keeper", "watch", "--max-block-age", "36500d", "--metrics", "127.0.0.1:0"];
    Service::start(&mars.home, &[usual.as_slice(), more].concat())
}

/// Waits for a metric, and returns the labels of the alerts about invariants.
fn alerts_at(watcher: &Service, metric: &str) -> Vec<String> {
    let metrics = watcher.until(metric, || Some(watcher.metrics()).filter(|all| all.contains(metric)));
    let alerts =
        metrics.lines().filter_map(|line| line.strip_prefix("mars_keeper_alert{")?.strip_suffix("} 1"));
    alerts.filter(|labels| labels.contains("invariant")).map(Into::into).collect()
}

#[test]
fn a_query_without_enough_gas_alerts_and_the_backing_is_still_checked() {
    let (mars, chain) = start();
    let (network, runtime) = (mars.network(), Runtime::new().unwrap());
    mars.run("tx treasury redeem 50000USDM --queue --from minter");
    let check = |node: &str, name| {
        runtime
            .block_on(invariants::bounded(
                &mars_client::Mars::new(Chain::new(node).unwrap(), network.clone()),
                name,
            ))
            .unwrap()
    };
    let (faulty, _) = faulty_node::start(&network);
    let watcher = watch(&mars, &["--node", &faulty]);
    for name in ["usdm", "xms", "treasury"] {
        let (all, part) = (check(network.rpc().unwrap(), name), check(&faulty, name));
        assert!(all.scope.is_none() && part.scope.is_some() && !part.invariants.is_empty(), "{name}");
        assert_eq!([all.omits_some, part.omits_some], [false, true], "{name}");
        for law in &all.invariants {
            let is_of_money =
                ["held", "backed", "minted", "accounted"].iter().any(|word| law.name.contains(word));
            assert_eq!(part.invariants.contains(law), is_of_money, "{law:?}");
        }
        let reason = watcher.logs(&format!("alert: unanswered invariants of {name}: only partly checked"));
        assert!(reason.contains("ran out of gas"), "{reason}");
    }

    let doctor = mars.home.exits(10, &["doctor", "--node", &faulty]);
    let (rows, warnings) = (text(&doctor.get_output().stdout), text(&doctor.get_output().stderr));
    let row = rows.lines().find(|row| row.contains("invariants of usdm")).unwrap();
    assert!(row.contains("PROBLEM") && row.contains("with fewer than 1000 holders"), "{row}");
    assert!(warnings.contains("not checked in the treasury: the claims"), "{warnings}");
    chain.stop();
}

#[test]
fn many_holders_neither_raise_nor_end_an_alert() {
    let (mars, chain) = start();
    let trader = Sender::new(&mars, "trader");
    let set_balance = |holder: &str, amount: &str| {
        let (key, value) = (hex::encode(format!("\0\x07balance{holder}")), to_json_binary(amount).unwrap());
        mars.run(&format!("dev set-state usdm {key} {value}"));
        mars.run("dev mine");
    };
    set_balance(&trader.address, "10000");
    watch(&mars, &[]).logs("alert: invariant usdm balances_are_the_supply");

    for batch in 0..100 {
        let transfer = |number| {
            let recipient = AccountId::new("mars", &[[batch; 16], [number; 16]].concat()).unwrap();
            let msg = json!({"transfer": {"recipient": recipient.to_string(), "amount": "1"}});
            trader.execute("usdm", &msg)
        };
        trader.send(&Vec::from_iter((0..100).map(transfer)));
    }
    let found = "1 invariant holds for the bank coins; not checked: balances_are_the_supply, because the holders \
                 are too many to add up";
    let check = "invariants of usdm";
    assert_eq!(mars.doctor_check(check), json!({"check": check, "ok": true, "found": found}));

    // Another command line has no record of the alert.
    let other = || watch(&mars, &["--alert", "cat"]);
    assert_eq!(alerts_at(&other(), r#"invariants_complete{contract="usdm"} 0"#), [""; 0]);
    assert_eq!(
        alerts_at(&watch(&mars, &[]), "broken_invariants 1"),
        [r#"about="usdm balances_are_the_supply",kind="invariant""#]
    );

    set_balance(trader.contract("usdm"), "1");
    other().logs("alert: invariant usdm coins_are_backed");
    assert_eq!(mars.doctor_check(check)["found"], "broken: coins_are_backed");
    chain.stop();
}

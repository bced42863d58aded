//! The Mars collection, as `issue_collection` in `tests/stored/record` left it on the chain of the last release.

use std::fs;

use serde_json::Value;

use super::upgrade::{assert_nothing_is_left, use_deployment_of};
use super::{LAST, open, stored};
use crate::protocol::{Protocol, units};

const ONE: u128 = 1_000_000;

#[test]
fn the_collection_of_the_last_release_can_be_used() {
    let (home, chain) = open(LAST);
    use_collection(&Protocol::new(home));
    chain.stop();
}

#[test]
fn the_collection_of_the_last_release_survives_the_upgrade() {
    let (home, chain) = open(LAST);
    let mars = Protocol::new(home);
    let collection = || -> Vec<Value> {
        let drops = (2..=8).map(|id| format!("drop {id}"));
        let tokens = (2..=5).map(|id| format!("token {id}"));
        drops.chain(tokens).map(|query| mars.run(&format!("query membership {query}"))).collect()
    };
    let code = || mars.run("query wasm contract membership")["contract_info"]["code_id"].clone();
    let (before, old_code) = (collection(), code());

    use_deployment_of(&mars, LAST);
    mars.run("deploy deploy/local.toml --proposal upgrade.toml");
    mars.enact("upgrade.toml");
    assert_nothing_is_left(&mars, "local");
    assert_ne!(code(), old_code);
    assert_eq!(collection(), before);
    use_collection(&mars);
    chain.stop();
}

fn use_collection(mars: &Protocol) {
    let listed = mars.text("query membership drops");
    let listed = listed.split_whitespace().collect::<Vec<_>>().join(" ");
    for row in [
        "2 Boarding Pass 1 of 1000",
        "3 Captain 1 of 100",
        "4 Spacecraft 1 of 100",
        "5 Oxygen Cylinder 0 of 500",
        "6 Towel 1 of 2000",
        "7 Speaker 0 of 1000",
        "8 Skateboard 0 of 250",
    ] {
        assert!(listed.contains(row), "{row}: {listed}");
    }
    let refuses = |line: &str, reason: &str| {
        let error = mars.home.error(6, &line.split(' ').collect::<Vec<_>>()).to_string();
        assert!(error.contains(reason), "{line}: {error}");
    };

    // The published list admits each contributor once.
    let list = mars.path("crew.json");
    fs::copy(stored(LAST).join("collection/drop-2.json"), &list).unwrap();
    let mint = format!("tx membership mint 2 --list {}", list.display());
    let pass = &mars.run(&format!("{mint} --from voter"))["receipt"];
    assert_eq!([&pass["token_id"], &pass["number"]], ["6", "2"]);
    refuses(&format!("{mint} --from staker"), "drop_limit");
    mars.run("tx membership wear 3 --from staker");
    assert_eq!(mars.run("query membership worn staker")["boost"], 1000);

    let balance = |token| units(&mars.run(&format!("query token balance trader {token}"))["balance"]);
    let (usdm, xms) = (balance("USDM"), balance("XMS"));
    mars.run("tx membership mint 6 --from trader");
    mars.run("tx membership claim-reward 4 --from trader");
    assert_eq!([balance("USDM"), balance("XMS")], [usdm - 5 * ONE, xms + 100 * ONE]);
    // The first Towel has had its reward, and the second was bought too late for one.
    for towel in [5, 7] {
        refuses(&format!("tx membership claim-reward {towel} --from trader"), "duplicate");
    }
    assert_eq!(mars.run("query membership invariants")["hold"], true);
}

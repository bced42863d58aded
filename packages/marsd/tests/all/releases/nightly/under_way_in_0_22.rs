//! An upgrade from 0.22.0 keeps what is under way, and the new rules then apply.

use serde_json::{Value, json};

use crate::production::bad_days::as_dao;
use crate::protocol::Protocol;
use crate::rehearsal::call;
use crate::releases::open;
use crate::releases::upgrade::{LATE, migrate_all};

const RELEASE: &str = "0.22.0";
const PRICES: &str = "USDC=1 BUSD=1 BTC=60000 XMS=0.25";
const DEPOSIT: &str = "tx swap provide 4 0.001BTC,60USDC --from trader";

#[test]
fn an_open_sale_a_late_loan_a_paused_pool_and_open_proposals_outlast_the_upgrade() {
    let (home, chain) = open(RELEASE);
    let mars = Protocol::new(home);
    mars.run("dev set-balance governance 1000MARS");
    mars.run("dev time increase 50d");
    mars.feed(PRICES);
    mars.run(r#"tx wasm execute swap {"pause":{"switch":{"swap":4}}} --from guardian"#);
    mars.run(&format!("{DEPOSIT} --dry-run"));
    let proposals = open_proposals(&mars);
    let state = || {
        let terms = proposals.each_ref().map(|id| {
            let proposal = mars.run(&format!("query gov proposal {id}"));
            ["status", "heavy", "quorum", "ends", "expires", "circulating"].map(|key| proposal[key].clone())
        });
        let loan = mars.run(&format!("query notes loans {LATE}"))["loans"][0]["loan"].clone();
        (terms, loan, mars.run("query sale event"), mars.run("query swap pauses"))
    };
    let before = state();
    assert_eq!([&before.1["collateral"], &before.2["status"]], ["10000000", "open"]);

    migrate_all(&mars, RELEASE);

    assert_eq!(state(), before);
    let refusal = mars.home.error(6, &DEPOSIT.split(' ').collect::<Vec<_>>());
    assert_eq!(refusal["code"], "paused", "{refusal}");
    mars.feed(PRICES);
    mars.run(&format!("tx notes liquidate {LATE} BTC 1100USDM --borrower trader --from minter"));
    assert_eq!(mars.run(&format!("query notes date {LATE}"))["debt"], "0");

    // Its buyers paid under the old terms, which no pause changes.
    mars.run("tx treasury pause USDC --from guardian");
    mars.run(r#"tx wasm execute sale {"finish":{}} --from trader"#);
    mars.run("tx sale claim --from trader");

    let [light, heavy] = proposals;
    let new = propose(&mars, "pause.switch = 'mint'", "voter");
    assert_eq!(outcomes_of_a_tie(&mars, [light, heavy, new]), ["succeeded", "defeated", "defeated"]);
    chain.stop();
}

fn set_voting_period(mars: &Protocol, seconds: u64) {
    let mut params = mars.run("query gov config")["params"].clone();
    params["voting"] = seconds.into();
    as_dao(mars, "governance", &json!({"update_params": {"params": params}}));
}

/// Proposes a message to the treasury, and returns the proposal's id.
fn propose(mars: &Protocol, message: &str, from: &str) -> String {
    mars.draft(&call("treasury", message));
    mars.run(&format!("tx gov propose p.toml --from {from}"))["receipt"]["proposal"].as_str().unwrap().into()
}

/// A light and a heavy one, whose votes last longer than the upgrade.
fn open_proposals(mars: &Protocol) -> [String; 2] {
    mars.run("tx staking stake 100000000XMS --from deployer");
    for proposer in ["staker", "minter"] {
        mars.run(&format!("tx staking stake 2500000XMS --from {proposer}"));
    }
    set_voting_period(mars, 3_600);
    let ids =
        [propose(mars, "pause.switch = 'mint'", "staker"), propose(mars, "declare_recovery = {}", "minter")];
    set_voting_period(mars, 12);
    ids
}

/// The newest proposal comes last, but its vote is the shortest.
fn outcomes_of_a_tie(mars: &Protocol, ids: [String; 3]) -> [Value; 3] {
    mars.run("dev mine 2");
    for id in ids.iter().rev() {
        mars.run(&format!("tx gov vote {id} for --from voter"));
        mars.run(&format!("tx gov vote {id} against --from deployer"));
    }
    mars.run("dev mine 2 --step 1h");
    ids.map(|id| mars.run(&format!("query gov proposal {id}"))["status"].clone())
}

//! The keeper and the redemption queue. This scenario runs among the bad days.

use mars_client::chain::Chain;
use mars_client::protocol::queue::{Standstill, Waiting};
use serde_json::json;
use tokio::runtime::Runtime;

use super::bad_days::{assert_says, pass};
use crate::protocol::{Protocol, units};
use crate::sender::Sender;

pub fn cancelled_claims_do_not_stop_the_keeper(mars: &Protocol) {
    let queue = || mars.run("query treasury queue");
    let redeem = |usdm: u32| mars.run(&format!("tx treasury redeem {usdm}USDM --queue --from minter"));
    let settle = || {
        let before = units(&queue()["waiting"]);
        mars.run("keeper once settle");
        (before - units(&queue()["waiting"])) / 1_000_000
    };
    pass(mars, "3m", 60_000);
    let first = queue()["next"].as_u64().unwrap();
    redeem(26_000);
    let minter = Sender::new(mars, "minter");
    for _ in 0..2 {
        minter.send(&vec![minter.redeem(10); 31]);
    }
    redeem(5_000);
    // One small claim stays, between two pages of gaps.
    let cancel = |id| minter.execute("treasury", &json!({"cancel": {"id": id}}));
    minter.send(&Vec::from_iter((first..first + 31).map(cancel)));
    minter.send(&Vec::from_iter((first + 32..=first + 62).map(cancel)));
    pass(mars, "1s", 60_000);
    assert_eq!(mars.doctor_check("redemption queue")["found"], "no payment is overdue");

    pass(mars, "1h", 60_000);
    let check = mars.doctor_check("redemption queue");
    assert!(check["ok"] == true && check["found"].to_string().contains("warning: 5010 USDM wait"), "{check}");

    let (network, runtime) = (mars.network(), Runtime::new().unwrap());
    let (chain, mut standstill) = (Chain::new(network.rpc().unwrap()).unwrap(), Standstill::default());
    let mut fourth_round = || {
        let waiting =
            runtime.block_on(Waiting::query(&chain, &network.contract("treasury").unwrap().address));
        let (waiting, now) = (waiting.unwrap(), runtime.block_on(chain.block_time()).unwrap());
        let [early @ .., last] = [(); 4].map(|()| standstill.observe(waiting.as_ref(), now));
        assert_eq!(early, [None, None, None]);
        last.unwrap()
    };
    assert!(fourth_round().contains("ahead: 31"));
    // Any progress restarts the count.
    mars.run("tx treasury settle --limit 1 --from minter");
    assert!(fourth_round().contains("ahead: 30"));
    assert_says(mars, "keeper once settle", "30 cancelled claims hold up the queue");
    assert!(settle() > 1_000);
    assert_eq!(mars.doctor_check("redemption queue")["found"], "no payment is overdue");

    pass(mars, "1m", 60_000);
    assert_eq!(settle(), 0, "a minute's budget is not worth a fee");
    pass(mars, "5m", 60_000);
    assert!(settle() >= 100);
}

//! The keeper and the redemption queue. This scenario runs among the bad days.

use super::bad_days::{assert_says, pass};
use crate::keeper::service::Service;
use crate::protocol::{Protocol, units};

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
    for _ in 0..62 {
        redeem(10);
    }
    redeem(5_000);
    // One small claim stays, between two pages of gaps.
    for id in (first..=first + 62).filter(|id| *id != first + 31) {
        mars.run(&format!("tx treasury cancel {id} --from minter"));
    }
    pass(mars, "1s", 60_000);
    assert_eq!(mars.doctor_check("redemption queue")["ok"], true);

    pass(mars, "1h", 60_000);
    assert_eq!(mars.doctor_check("redemption queue")["ok"], false);
    let alert = Service::start(&mars.home, &["keeper", "run", "guard"]).logs("alert: queue treasury");
    assert!(alert.contains("5010 USDM wait") && alert.contains("ahead: 31"), "{alert}");
    assert_says(mars, "keeper once settle", "31 cancelled claims hold up the queue");
    assert!(settle() > 1_000);
    assert_eq!(mars.doctor_check("redemption queue")["ok"], true);

    pass(mars, "1m", 60_000);
    assert_eq!(settle(), 0, "a minute's budget is not worth a fee");
    pass(mars, "5m", 60_000);
    assert!(settle() >= 100);
}

//! Unclaimed XMS returns to the owner, with or without vesting.

use mars_testing::Actor::{Attacker, Owner, Trader};
use mars_testing::{attribute, event, refused, Mars};
use mars_types::airdrop::ExecuteMsg;
use mars_types::vesting::Schedule;
use mars_types::RefusalCode;

use super::{list, DAY, ONE};

#[test]
fn anyone_can_sweep_an_expired_campaign_to_the_owner() {
    let mut mars = Mars::deploy();
    let (june, july) = (list(&mars, "june"), list(&mars, "july"));
    let schedule = Schedule::linear(mars.now(), 100 * DAY);
    mars.open_drop(&june, june.sum(), None).unwrap();
    mars.open_drop(&july, july.sum(), Some(schedule)).unwrap();
    mars.claim_drop(&june, 1).unwrap();
    mars.claim_drop(&july, 1).unwrap();
    let sweep = |label: &str| ExecuteMsg::Sweep { label: label.into() };
    let end = mars.campaign("june").end;
    refused(
        mars.tell_airdrop(Attacker, &sweep("june")),
        RefusalCode::Window,
        mars.now(),
        format!("from {end}"),
    );
    mars.advance(60 * DAY);
    for label in ["june", "july"] {
        let before = mars.xms_of(Owner);
        let response = mars.tell_airdrop(Attacker, &sweep(label)).unwrap();
        assert_eq!(attribute(event(&response, "mars_swept"), "amount"), "13000000");
        assert_eq!(mars.xms_of(Owner), before + 13 * ONE);
        refused(mars.tell_airdrop(Attacker, &sweep(label)), RefusalCode::TooSmall, 0, "more");
    }
    // Recipients who claimed in time keep their vesting grants.
    mars.advance(40 * DAY);
    assert_eq!(mars.claim_vested(Trader).unwrap(), 2 * ONE);
    mars.assert_invariants();
}

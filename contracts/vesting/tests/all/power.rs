//! Voting power by height. All unclaimed XMS counts, vested or not.

use mars_testing::Actor::{Minter, Trader};
use mars_testing::Mars;
use mars_types::vesting::ExecuteMsg;

use super::{grant, linear, DAY, ONE};

#[test]
fn power_changes_by_calls_alone() {
    let mut mars = Mars::deploy();
    let schedule = linear(&mars, 10);
    grant(&mut mars, Minter, 10 * ONE, schedule);
    let granted = mars.height();
    mars.advance(5 * DAY);
    assert_eq!(mars.vesting_power_at(Minter, mars.height()), 10 * ONE, "released and still here");
    assert_eq!(mars.claim_vested(Minter).unwrap(), 5 * ONE);
    let claimed = mars.height();
    mars.advance(5);
    mars.tell_vesting(Minter, &ExecuteMsg::Delegate { to: Some(Trader.addr().into_string()) }).unwrap();
    let lent = mars.height();
    let at = |height| (mars.vesting_power_at(Minter, height), mars.vesting_power_at(Trader, height));
    assert_eq!(at(granted - 1), (0, 0));
    assert_eq!([granted, claimed - 1].map(at), [(10 * ONE, 0); 2]);
    assert_eq!([claimed, lent - 1].map(at), [(5 * ONE, 0); 2]);
    assert_eq!(at(lent), (0, 5 * ONE));
    assert_eq!(
        [granted, claimed, lent].map(|height| mars.vesting_total_at(height)),
        [10 * ONE, 5 * ONE, 5 * ONE]
    );
    mars.assert_invariants();
}

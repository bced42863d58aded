//! Attack: deposit and withdraw within a block for a share of the rewards.

use mars_testing::Actor::{Owner, Trader};
use mars_testing::{refused, XMS_USDC};
use mars_types::RefusalCode;

use super::{funded, DAY, ONE};

#[test]
fn rewards_accrue_per_second() {
    let mut mars = funded();
    mars.deposit_lp(Owner, XMS_USDC, ONE).unwrap();
    mars.advance(DAY);
    let all = mars.lp_of(Trader, XMS_USDC);
    mars.deposit_lp(Trader, XMS_USDC, all).unwrap();
    refused(mars.harvest(Trader, &[XMS_USDC]), RefusalCode::TooSmall, 0, "more");
    mars.withdraw_lp(Trader, XMS_USDC, all).unwrap();
    assert_eq!(mars.farmed(Trader, XMS_USDC).owed.u128(), 0);
    assert_eq!(mars.farmed(Owner, XMS_USDC).owed.u128(), 14_400 * ONE);
    mars.assert_invariants();
}

//! Attack: a new rate or new weights apply retroactively.

use mars_testing::Actor::{Owner, Trader};
use mars_testing::{USDM_USDC, XMS_USDC};
use mars_types::incentives::{ExecuteMsg, Params, Purpose};

use super::{funded, DAY, ONE};

#[test]
fn every_pool_is_settled_before_a_change() {
    let mut mars = funded();
    mars.deposit_lp(Trader, XMS_USDC, ONE).unwrap();
    mars.advance(10 * DAY);
    let earned = mars.farmed(Trader, XMS_USDC).owed;
    assert_eq!(earned.u128(), 144_000 * ONE);
    let params = Params { rate: (100_000 * ONE).into(), ..Params::default() };
    mars.tell_incentives(Owner, &ExecuteMsg::UpdateParams { params }).unwrap();
    assert_eq!(mars.farmed(Trader, XMS_USDC).owed, earned);
    mars.set_farms(&[(XMS_USDC, 10_000), (USDM_USDC, 0)]).unwrap();
    assert_eq!(mars.farmed(Trader, XMS_USDC).owed, earned);
    mars.fund_rewards(Owner, Purpose::Mining, 1_000_000 * ONE).unwrap();
    assert_eq!(mars.farmed(Trader, XMS_USDC).owed, earned);
    mars.advance(1);
    let second = mars.farmed(Trader, XMS_USDC).owed - earned;
    assert_eq!(second.u128(), 100_000 * ONE / 86_400);
    mars.assert_invariants();
}

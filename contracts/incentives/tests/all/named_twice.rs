//! Attack: claim a pool or a day many times in one message, or in several.

use mars_testing::Actor::Trader;
use mars_testing::{refused, XMS_USDC};
use mars_types::RefusalCode;

use super::trades::traded;
use super::{funded, DAY, ONE};

#[test]
fn a_pool_is_harvested_once() {
    let mut mars = funded();
    mars.deposit_lp(Trader, XMS_USDC, ONE).unwrap();
    mars.advance(DAY);
    refused(mars.harvest(Trader, &[XMS_USDC, XMS_USDC]), RefusalCode::Duplicate, XMS_USDC, "once");
}

#[test]
fn a_day_is_claimed_once() {
    let (mut mars, day) = traded(&[(Trader, 1_000_000)]);
    refused(mars.claim_trades(Trader, &[day, day]), RefusalCode::Duplicate, day, "once");
    mars.claim_trades(Trader, &[day]).unwrap();
    refused(mars.claim_trades(Trader, &[day]), RefusalCode::Claimed, day, "once");
    mars.assert_invariants();
}

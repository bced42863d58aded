//! Attack: when rewards run out, the last claimant gets nothing.

use mars_testing::Actor::{Owner, Trader};
use mars_testing::{refused, USDM_USDC, XMS_USDC};
use mars_types::RefusalCode;

use super::{funded, DAY, ONE};

#[test]
fn rewards_stay_funded_after_the_stream_ends() {
    let mut mars = funded();
    for who in [Owner, Trader] {
        mars.deposit_lp(who, XMS_USDC, 3 * ONE).unwrap();
        mars.deposit_lp(who, USDM_USDC, ONE).unwrap();
    }
    mars.advance(200 * DAY);
    mars.harvest(Owner, &[XMS_USDC]).unwrap();
    mars.advance(1_000 * DAY);
    assert_eq!(mars.non_circulating(&mars.incentives), 0);
    mars.harvest(Owner, &[XMS_USDC, USDM_USDC]).unwrap();
    let last = mars.harvest(Trader, &[XMS_USDC, USDM_USDC]).unwrap();
    assert!(5_256_000 * ONE - last <= 2, "half of all, but for what floors keep: {last}");
    mars.advance(DAY);
    refused(mars.harvest(Trader, &[XMS_USDC]), RefusalCode::TooSmall, 0, "more");
    assert!(mars.xms_of(&mars.incentives) <= 4);
    mars.assert_invariants();
}

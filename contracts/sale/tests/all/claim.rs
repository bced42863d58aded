//! Buyers' claims.

use mars_testing::refused;
use mars_testing::Actor::{Minter, Stranger, Trader};
use mars_types::sale::Part;
use mars_types::RefusalCode;

use super::{open, until_end, DAY, ONE};

#[test]
fn all_of_a_payment_is_used_and_the_xms_released_over_180_days() {
    let mut mars = open();
    mars.buy(Trader, 5_000 * ONE).unwrap();
    mars.buy(Minter, 668_247_570_000 - 5_000 * ONE).unwrap();
    refused(mars.claim_sale(Trader, None), RefusalCode::WrongStatus, "open", "finished or cancelled");
    until_end(&mut mars);
    mars.finish_sale(Stranger).unwrap();
    // Vesting starts at the end of the sale, whenever it is finished or claimed.
    mars.advance(30 * DAY);
    let claim = mars.claim_sale(Trader, None).unwrap();
    assert_eq!((claim.refund.u128(), claim.vesting.u128()), (0, 114_564_180_158));
    mars.advance(60 * DAY);
    assert_eq!(mars.claim_vested(Trader).unwrap(), 57_282_090_079);
    mars.advance(90 * DAY);
    assert_eq!(mars.claim_vested(Trader).unwrap(), 57_282_090_079);
    mars.assert_invariants();
}

#[test]
fn the_unused_payment_is_refunded() {
    let mut mars = open();
    mars.buy(Trader, 5_000 * ONE).unwrap();
    mars.buy(Minter, 995_000 * ONE).unwrap();
    until_end(&mut mars);
    mars.finish_sale(Stranger).unwrap();
    let refund = mars.claim_sale(Trader, Some(Part::Refund)).unwrap().refund.u128();
    assert_eq!((refund, 5_000 * ONE - refund), (1_451_086_700, 3_548_913_300));
    refused(mars.claim_sale(Trader, Some(Part::Refund)), RefusalCode::Claimed, "refund", "once");
    assert_eq!(mars.claim_sale(Trader, None).unwrap().vesting.u128(), 78_864_740_000);
    refused(mars.claim_sale(Trader, None), RefusalCode::Claimed, "refund, xms", "once");
    refused(mars.claim_sale(Stranger, None), RefusalCode::NotFound, Stranger.addr(), "a depositor");
    mars.claim_sale(Minter, None).unwrap();
    mars.assert_invariants();
}

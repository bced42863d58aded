//! Attack: bypass the per-address cap with many addresses. This cannot be prevented without identity
//! checks, but every address gets the same price and fill ratio.

use mars_testing::Actor::{Attacker, Minter, Stranger};
use mars_testing::{refused, Mars};
use mars_types::RefusalCode;

use super::{until_end, ONE};

#[test]
fn the_cap_is_per_address_and_splitting_does_not_change_the_fill() {
    let mut mars = Mars::deploy();
    mars.new_sale(mars.sale_terms()).unwrap();
    mars.buy(Attacker, 4_000 * ONE).unwrap();
    refused(mars.buy(Attacker, 1_000 * ONE + 1), RefusalCode::AccountCap, 5_000 * ONE + 1, 5_000 * ONE);
    mars.buy(Attacker, 1_000 * ONE).unwrap();
    // There is no transferable receipt with which to bypass the cap.
    mars.buy(Minter, 5_000 * ONE).unwrap();
    until_end(&mut mars);
    mars.finish_sale(Stranger).unwrap();
    let bought = [Attacker, Minter].map(|who| mars.claim_sale(who, None).unwrap().vesting.u128());
    assert_eq!(bought[0], bought[1]);
    assert_eq!(bought[0], 122_222_222_222);
}

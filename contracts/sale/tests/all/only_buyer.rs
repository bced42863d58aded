//! Attack: be the only buyer, to collect half of the unsold XMS as a bonus.

use mars_testing::Actor::{Attacker, Stranger};

use super::{open, until_end, ONE};

#[test]
fn the_bonus_is_capped_at_ten_percent() {
    let mut mars = open();
    mars.buy(Attacker, 5_000 * ONE).unwrap();
    until_end(&mut mars);
    mars.finish_sale(Stranger).unwrap();
    // Half of the unsold would have been 7.8 M XMS.
    assert_eq!(mars.claim_sale(Attacker, None).unwrap().vesting.u128(), 122_222_222_222);
}

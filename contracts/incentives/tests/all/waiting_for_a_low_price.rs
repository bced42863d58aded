//! Attacks: taking a quiet day's whole budget with one small trade, and delaying the
//! first claim until XMS is cheap.

use mars_testing::Actor::Trader;
use mars_testing::Token;

use super::trades::traded;
use super::ONE;

#[test]
fn a_quiet_day_earns_no_more_than_half_of_its_fees() {
    let (mut mars, day) = traded(&[(Trader, 1_000)]);
    // A tenth of a cent.
    assert_eq!(mars.claim_trades(Trader, &[day]).unwrap(), 2_000);
}

#[test]
fn the_highest_price_counts() {
    let (mut mars, day) = traded(&[(Trader, 1_000 * ONE)]);
    mars.set_band(Token::Xms, ["0.245", "0.25", "0.25"]);
    assert_eq!(
        mars.claim_trades(Trader, &[day]).unwrap(),
        2_000 * ONE,
        "500 dollars at the high of the band"
    );
}

//! Attack: launch at the worst price of the stablecoin within the launch window.

use mars_testing::Actor::{Attacker, Minter};
use mars_testing::{refused, Token};
use mars_types::RefusalCode;

use super::{fresh, until_end, HOUR, MILLION};

#[test]
fn the_first_two_hours_require_a_price_near_par() {
    let mut mars = fresh("10");
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    until_end(&mut mars);
    mars.set_price(Token::Usdc, "0.998");
    refused(mars.launch(Attacker), RefusalCode::LaunchTerms, "0.998", "0.999");
    mars.advance_fresh(HOUR);
    refused(mars.launch(Attacker), RefusalCode::LaunchTerms, "0.998", "0.999");
    // In the last hour, any price that passes the normal peg check is accepted.
    mars.advance_fresh(HOUR);
    let before = mars.snapshot();
    mars.set_price(Token::Usdc, "0.994");
    assert_eq!(mars.launch(Attacker).unwrap_err().code, RefusalCode::BelowStableGate);
    mars.restore(&before);
    assert_eq!(mars.launch(Attacker).unwrap().usdm.u128(), 9_980_000_000_000);
    mars.assert_invariants();
}

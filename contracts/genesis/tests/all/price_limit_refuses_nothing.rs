//! Attack: deposit enough to push the opening price past its limit. If that failed the launch,
//! blocking a 2 M launch would cost only $58 in interest. Without a limit, deposits could inflate the XMS
//! price arbitrarily.

use mars_testing::Actor::{Attacker, Minter, Stranger};
use mars_testing::Token;

use super::{fresh, until_end, MILLION, ONE};

#[test]
fn a_flood_of_deposits_fills_up_to_the_limit() {
    let mut mars = fresh("0.135");
    mars.deposit_genesis(Minter, Token::Usdc, 2 * MILLION).unwrap();
    let end = mars.genesis_event().end;
    mars.advance(end - 1 - mars.now());
    mars.deposit_genesis(Attacker, Token::Usdc, 900 * MILLION).unwrap();
    until_end(&mut mars);
    let receipt = mars.launch(Stranger).unwrap();
    assert_eq!(receipt.accepted.u128(), 2_070_000 * ONE);
    assert_eq!(receipt.open_price.unwrap().to_string(), "0.135");
    mars.assert_invariants();
}

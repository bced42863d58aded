//! Attack: a whale deposits in the last block for most of the bonus, and claims its refund in the
//! next.

use mars_testing::Actor::{Attacker, Minter, Stranger};
use mars_testing::Token;

use super::{fresh, until_end, MILLION, ONE};

#[test]
fn a_last_second_deposit_earns_almost_no_bonus() {
    let mut mars = fresh("10");
    mars.deposit_genesis(Minter, Token::Usdc, 100 * MILLION).unwrap();
    let end = mars.genesis_event().end;
    mars.advance(end - 1 - mars.now());
    mars.deposit_genesis(Attacker, Token::Usdc, 400 * MILLION).unwrap();
    until_end(&mut mars);
    mars.launch(Stranger).unwrap();
    let whale = mars.claim_genesis(Attacker, None).unwrap();
    let all = (whale.bonus + whale.vesting).u128();
    // By amounts alone it would have had 40 M of the 50 M XMS.
    assert!(all < 2_400 * ONE, "{all}");
    // The whale gets the same pro rata fill as everyone else, paid in USDM.
    assert_eq!(whale.usdm.u128(), 80 * MILLION);
    mars.assert_invariants();
}

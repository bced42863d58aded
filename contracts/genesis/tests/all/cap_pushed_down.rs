//! Seeding or manipulating a pool must not block the launch, which skips any pool that has
//! liquidity.

use mars_testing::Actor::{Attacker, Minter, Owner, Stranger};
use mars_testing::Token;
use mars_types::swap;

use super::{fresh, until_end, MILLION, ONE, USDM_USDC};

#[test]
fn a_dollar_pool_with_liquidity_is_left_alone() {
    let mut mars = fresh("10");
    // An existing USDM holder could seed an unreserved pool at any price.
    let usdm = mars_types::Asset::Cw20(mars.usdm.clone());
    let usdc = mars.asset(Token::Usdc);
    let open = swap::ExecuteMsg::ReservePool { pool: USDM_USDC, opener: None };
    mars.tell_swap(Owner, &open).unwrap();
    mars.restore_feeders(Token::Xms, "0.25");
    mars.mint(Attacker, Token::Usdc, 10_000 * ONE).unwrap();
    mars.remove_price(Token::Xms);
    mars.provide(Attacker, USDM_USDC, &[9_000 * ONE, 1_000 * ONE]).unwrap();
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    until_end(&mut mars);
    let receipt = mars.launch(Stranger).unwrap();
    assert_eq!(receipt.pools.len(), 1, "the market of XMS alone");
    let reserves = mars.reserves(USDM_USDC);
    assert_eq!(reserves, [9_000 * ONE, 1_000 * ONE], "{usdm} {usdc}");
    mars.assert_invariants();
}

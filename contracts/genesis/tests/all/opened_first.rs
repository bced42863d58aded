//! Attack: open the pool of XMS first, at an absurd price, or with dust.

use mars_testing::Actor::{Attacker, Minter, Owner, Stranger};
use mars_testing::{refused, Token};
use mars_types::{swap, RefusalCode};

use super::{fresh, until_end, MILLION, ONE, XMS_USDC};

#[test]
fn only_the_treasury_can_seed_a_reserved_pool() {
    let mut mars = fresh("10");
    let treasury = mars.treasury.clone();
    for amounts in [[2_000, 2_000], [100 * MILLION, ONE]] {
        let opened = mars.provide(Attacker, XMS_USDC, &amounts);
        refused(opened, RefusalCode::Unauthorized, Attacker.addr(), &treasury);
    }
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    until_end(&mut mars);
    mars.launch(Stranger).unwrap();
    // From then on anybody may add to it.
    mars.provide(Attacker, XMS_USDC, &[ONE, ONE]).unwrap();
    mars.assert_invariants();
}

/// Shows why pools are reserved: otherwise an attacker can leave the launch without an empty pool.
#[test]
fn a_pool_that_was_not_reserved_can_be_taken() {
    let mut mars = fresh("10");
    let open = swap::ExecuteMsg::ReservePool { pool: XMS_USDC, opener: None };
    mars.tell_swap(Owner, &open).unwrap();
    mars.provide(Attacker, XMS_USDC, &[2_000, 2_000]).unwrap();
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    until_end(&mut mars);
    refused(mars.launch(Stranger), RefusalCode::LaunchTerms, "native:uusdc", "an empty pool");
}

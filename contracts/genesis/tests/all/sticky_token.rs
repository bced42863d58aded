//! Attacks: a failing token blocks the other parts of a claim, or a donation skews the shares.

use cw_multi_test::Executor;
use mars_testing::Actor::{Attacker, Minter, Stranger};
use mars_testing::Token;
use mars_types::genesis::{ExecuteMsg, Part};

use super::{fresh, until_end, MILLION};

#[test]
fn a_failing_part_does_not_block_the_other_parts() {
    let mut mars = fresh("10");
    mars.deposit_genesis(Minter, Token::Usdc, 200 * MILLION).unwrap();
    until_end(&mut mars);
    mars.launch(Stranger).unwrap();
    // The bonus cannot vest.
    let vesting = mars.vesting.clone();
    mars.break_contract(&vesting);
    let claim = |part| ExecuteMsg::Claim { part };
    let genesis = mars.genesis.clone();
    assert!(mars.app.execute_contract(Minter.addr(), genesis, &claim(None), &[]).is_err());
    for part in [Part::Usdm, Part::Refund] {
        mars.tell_genesis(Minter, &claim(Some(part))).unwrap();
    }
    assert_eq!(mars.usdm_of(Minter), 100 * MILLION);
}

#[test]
fn donations_do_not_change_shares() {
    let mut mars = fresh("10");
    mars.deposit_genesis(Minter, Token::Usdc, 10 * MILLION).unwrap();
    let genesis = mars.genesis.clone();
    let before = mars.genesis_event();
    mars.give(Attacker, &genesis, Token::Usdc, MILLION);
    mars.give(Attacker, &genesis, Token::Xms, MILLION);
    assert_eq!(mars.genesis_event(), before);
    until_end(&mut mars);
    assert_eq!(mars.launch(Stranger).unwrap().accepted.u128(), 10 * MILLION);
    mars.assert_invariants();
}

//! Attack: use a budget while there is almost no USDM, so that it stays that small when the supply has grown.

use mars_testing::Actor::{Attacker, Keeper, Minter};
use mars_testing::Token::Usdc;
use mars_testing::{refused, Mars};
use mars_types::RefusalCode;

use super::{MILLION, ONE, THOUSAND};

fn roomy() -> Mars {
    Mars::builder()
        .params(|params| {
            params.ceiling.floor = (10 * MILLION).into();
            params.mint_limit.floor = (10 * MILLION).into();
        })
        .build()
}

#[test]
fn the_first_usdm_can_be_redeemed_in_the_block_of_its_mint() {
    let mut mars = roomy();
    mars.mint(Minter, Usdc, MILLION).unwrap();
    mars.redeem(Minter, 10 * THOUSAND).unwrap();
    refused(mars.redeem(Minter, ONE), RefusalCode::EpochBudget, ONE, 0);
    assert_eq!(mars.epoch().day_budget.level.u128(), 90 * THOUSAND);
}

#[test]
fn a_tiny_first_mint_wastes_no_redemption_budget() {
    let mut mars = roomy();
    mars.mint(Attacker, Usdc, 100).unwrap();
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    mars.redeem(Attacker, 1).unwrap();
    mars.mint(Minter, Usdc, MILLION).unwrap();
    let epoch = mars.epoch();
    assert_eq!(epoch.epoch_budget.level.u128(), 10 * THOUSAND);
    assert_eq!(epoch.day_budget.level.u128(), 100 * THOUSAND + 9);
    mars.assert_invariants();
}

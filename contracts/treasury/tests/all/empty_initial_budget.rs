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

#[test]
fn a_dust_exit_does_not_close_the_window() {
    let mut mars = roomy();
    mars.mint(Attacker, Usdc, 4).unwrap();
    mars.claim_basket(Attacker, 2).unwrap();
    mars.mint(Minter, Usdc, 4 * MILLION).unwrap();
    assert_eq!(mars.claim_basket(Minter, 2 * MILLION).unwrap().paid[0].amount.u128(), 1_999_000 * ONE);
}

#[test]
fn the_exit_budget_grows_with_the_supply() {
    let mut mars = roomy();
    mars.mint(Minter, Usdc, 400 * THOUSAND).unwrap();
    mars.claim_basket(Minter, 10 * ONE).unwrap();
    mars.mint(Minter, Usdc, 1_600_010 * ONE).unwrap();
    mars.advance_fresh(30 * 86_400);
    assert_eq!(mars.exit_window().left.u128(), MILLION);
}

#[test]
fn a_quiet_day_frees_the_budget_even_if_the_supply_has_collapsed() {
    let mut mars = roomy();
    mars.mint(Minter, Usdc, MILLION).unwrap();
    mars.claim_basket(Minter, 500 * THOUSAND).unwrap();
    let burn = cw20::Cw20ExecuteMsg::Burn { amount: (490 * THOUSAND).into() };
    mars.transact(Minter, vec![mars_testing::message(&mars.usdm, &burn, vec![])]).unwrap();
    assert_eq!(mars.exit_window().left.u128(), 0);
    mars.advance_fresh(86_400);
    assert_eq!(mars.exit_window().left.u128(), 5 * THOUSAND);
}

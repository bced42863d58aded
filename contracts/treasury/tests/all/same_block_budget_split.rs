//! Attack: bypass a limit or fee by splitting one call into many, in one block or over many accounts.

use mars_testing::Actor::{Attacker, Keeper, Minter, Stranger, Trader};
use mars_testing::Token::{Eth, Usdc};
use mars_testing::{refused, Mars, Redeem, Token};
use mars_types::RefusalCode;

use super::{MILLION, ONE, THOUSAND};

/// 1 M USDM, with budgets of 10,000 per epoch and 100,000 per day.
fn a_million_out() -> Mars {
    let mut mars = Mars::deploy();
    mars.mint(Minter, Usdc, MILLION).unwrap();
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    mars
}

#[test]
fn many_redemptions_share_one_budget() {
    let mut mars = a_million_out();
    mars.give_usdm(Minter, Attacker, 300 * THOUSAND);
    mars.give_usdm(Minter, Trader, 300 * THOUSAND);
    for _ in 0..20 {
        for who in [Attacker, Trader] {
            mars.redeem(who, 250 * ONE).unwrap();
        }
    }
    for who in [Attacker, Trader, Minter] {
        refused(mars.redeem(who, 1_000), RefusalCode::EpochBudget, 1_000, 0);
    }
}

#[test]
fn several_messages_in_one_transaction_share_it_too() {
    let mut mars = a_million_out();
    let piece = Redeem::of(2_000 * ONE);
    let six = (0..6).map(|_| mars.redeem_message(&piece)).collect();
    let result = mars.assert_unchanged(|mars| mars.transact(Minter, six));
    refused(result, RefusalCode::EpochBudget, 2_000 * ONE, 0);
    let five = (0..5).map(|_| mars.redeem_message(&piece)).collect();
    mars.transact(Minter, five).unwrap();
    mars.assert_invariants();
}

#[test]
fn a_new_epoch_does_not_give_a_second_budget() {
    let mut mars = a_million_out();
    mars.advance_fresh(179);
    mars.redeem(Minter, 10_000 * ONE).unwrap();
    mars.advance_fresh(1);
    // One second of refill, not a new budget: 9,900 ÷ 180.
    let refill = 54_999_999;
    refused(mars.redeem(Minter, refill + 1), RefusalCode::EpochBudget, refill + 1, refill);
    mars.redeem(Minter, refill).unwrap();
}

#[test]
fn using_every_epoch_budget_is_limited_by_the_daily_one() {
    let mut mars = a_million_out();
    for token in Token::COLLATERAL {
        mars.silence(token);
    }
    let start = mars.now();
    let mut redeemed = 0;
    while mars.now() < start + 86_400 {
        let epoch = mars.epoch();
        let most = epoch.epoch_budget.level.min(epoch.day_budget.level).u128();
        mars.redeem(Minter, most).unwrap();
        redeemed += most;
        mars.next_epoch();
    }
    // One full budget and one refill, while user-owned USDM falls: never more than 20% of the initial amount.
    assert!(redeemed > 150 * THOUSAND && redeemed <= 200 * THOUSAND, "{redeemed}");
    mars.assert_invariants();
}

#[test]
fn poking_in_every_block_does_not_drain_budgets() {
    let mut mars = Mars::deploy();
    // A daily budget of 50,000 uusdm refills 2.89 in five seconds.
    mars.mint(Minter, Usdc, 500_000).unwrap();
    mars.next_epoch();
    mars.redeem(Minter, 5_000).unwrap();
    let spent = mars.epoch().day_budget.level.u128();
    for _ in 0..35 {
        mars.advance(5);
        mars.poke(Attacker).unwrap();
    }
    // 101 are freed, and the size falls by a tenth of that, rounded up.
    assert_eq!(mars.epoch().day_budget.level.u128(), spent + 90);
}

#[test]
fn many_small_redemptions_pay_no_more_than_one() {
    let mut mars = a_million_out();
    let start = mars.snapshot();
    let whole = mars.redeem(Minter, 4_099).unwrap().xms.u128();
    mars.restore(&start);
    let pieces: u128 = (0..100).map(|_| mars.redeem(Minter, 40).unwrap().xms.u128()).sum::<u128>()
        + mars.redeem(Minter, 99).unwrap().xms.u128();
    assert!(pieces <= whole, "{pieces} > {whole}");
}

#[test]
fn many_small_mints_yield_no_more_than_one() {
    let mut mars = a_million_out();
    mars.advance_fresh(86_400);
    let start = mars.snapshot();
    let unit = 700_000_000_000;
    let whole = mars.mint(Attacker, Eth, 50 * unit).unwrap().usdm.u128();
    mars.restore(&start);
    let pieces: u128 = (0..50).map(|_| mars.mint(Attacker, Eth, unit).unwrap().usdm.u128()).sum();
    assert!(pieces <= whole, "{pieces} > {whole}");
    assert_eq!(whole, 104_160);
    mars.assert_invariants();
}

#[test]
fn the_mint_limit_is_shared_by_everyone() {
    let mut mars = Mars::deploy();
    for who in [Minter, Trader, Attacker, Keeper] {
        mars.mint(who, Usdc, 250 * THOUSAND).unwrap();
    }
    for who in [Minter, Attacker] {
        refused(mars.mint(who, Usdc, 1), RefusalCode::MintLimit, 1, 0);
    }
    assert_eq!(mars.usdm_of(Stranger), 0);
}

#[test]
fn redeeming_does_not_refill_the_mint_limit() {
    let mut mars = a_million_out();
    mars.redeem(Minter, 10_000 * ONE).unwrap();
    let level = mars.epoch().mint_limit.level.u128();
    // Only the refill of 180 seconds, nothing for the burned USDM.
    assert_eq!(level, 2_083_333_333);
}

//! Attack: provide liquidity to the XMS pool only for the block that an epoch close observes, which is free,
//! to raise the depth and with it what can be minted. Or withdraw liquidity for that block, so that nobody
//! can redeem.

use mars_testing::Actor::{Attacker, Keeper, Owner};
use mars_testing::Token::Xms;
use mars_testing::{Mars, XMS_USDC};
use mars_types::oracle::{MarketResponse, QueryMsg};

use super::budgets_cut_for_a_block::priced_by_its_pool;
use super::{MILLION, ONE, THOUSAND};

/// The XMS pool has had $200,000 on each side for more than half an hour.
fn shallow_market() -> Mars {
    let mut mars = priced_by_its_pool();
    let lp = mars.lp_of(Owner, XMS_USDC);
    mars.withdraw(Owner, XMS_USDC, lp * 9 / 10).unwrap();
    mars.advance_fresh(1_800);
    for _ in 0..2 {
        mars.next_epoch();
        mars.poke(Keeper).unwrap();
    }
    assert!(mars.epoch().depth.unwrap().u128().abs_diff(200 * THOUSAND) < ONE);
    mars
}

/// Advances to five seconds before the end of the epoch.
fn last_block(mars: &mut Mars) {
    let to_end = 180 - mars.now() % 180;
    mars.advance_fresh(to_end - 5);
}

#[test]
fn liquidity_provided_for_one_block_adds_no_depth() {
    let mut mars = shallow_market();
    let before = mars.epoch();
    for _ in 0..3 {
        last_block(&mut mars);
        mars.provide(Attacker, XMS_USDC, &[4 * MILLION, MILLION]).unwrap();
        mars.next_epoch();
        mars.poke(Attacker).unwrap();
        let lp = mars.lp_of(Attacker, XMS_USDC);
        mars.withdraw(Attacker, XMS_USDC, lp).unwrap();
    }
    let after = mars.epoch();
    // A million for 15 of 1,800 seconds.
    assert!(after.depth.unwrap().u128() < 209 * THOUSAND, "{after:?}");
    assert!(after.raw.unwrap().u128() < before.raw.unwrap().u128() / 20 * 21, "{after:?}");
}

#[test]
fn liquidity_withdrawn_for_one_block_lowers_no_budget() {
    let mut mars = shallow_market();
    let before = mars.epoch();
    assert!(before.day_budget.level.u128().abs_diff(50 * THOUSAND) < ONE);
    last_block(&mut mars);
    let lp = mars.lp_of(Owner, XMS_USDC);
    let withdrawn = mars.withdraw(Owner, XMS_USDC, lp * 7 / 10).unwrap();
    mars.next_epoch();
    mars.poke(Attacker).unwrap();
    let amounts: Vec<u128> = withdrawn.amounts.iter().map(|amount| amount.u128()).collect();
    mars.provide(Owner, XMS_USDC, &amounts).unwrap();
    let after = mars.epoch();
    assert!(after.day_budget.level.u128() * 1_000 > before.day_budget.level.u128() * 995, "{after:?}");
}

#[test]
fn liquidity_that_stays_counts_after_half_an_hour() {
    let mut mars = shallow_market();
    mars.provide(Attacker, XMS_USDC, &[800 * THOUSAND, 200 * THOUSAND]).unwrap();
    for thousands in [300, 400] {
        mars.advance_fresh(900);
        let asset = mars.unchecked(Xms);
        let response: MarketResponse = mars.ask_oracle(&QueryMsg::Market { asset });
        let depth = response.market.unwrap().depth.unwrap().u128();
        assert!(depth.abs_diff(thousands * THOUSAND) < ONE, "{depth}");
    }
}

//! Attack: sell USDM into the treasury's own pool so that more of it counts as treasury-owned, and mint with
//! the room that this makes.

use mars_testing::Actor::{Attacker, Keeper, Minter, Owner};
use mars_testing::Token::{Usdc, Xms};
use mars_testing::{hop, USDM_USDC};
use mars_types::treasury::ExecuteMsg;
use mars_types::{Asset, Refusal, RefusalCode};

use super::positions::with_pools;
use super::{MILLION, ONE, THOUSAND};

#[test]
fn selling_usdm_to_the_treasury_makes_no_room() {
    let mut mars = with_pools();
    mars.give_usdm(Minter, Attacker, 400 * THOUSAND);
    for _ in 0..4 {
        mars.allocate(Keeper, USDM_USDC, 3_700 * ONE).unwrap();
        mars.next_epoch();
    }
    mars.poke(Keeper).unwrap();
    let minted = mars.position(USDM_USDC).position.minted.u128();
    let start = mars.snapshot();
    let mut closed = |sold: u128| {
        mars.restore(&start);
        let (usdm, usdc) = (Asset::Cw20(mars.usdm.clone()), mars.asset(Usdc));
        if sold > 0 {
            mars.swap(Attacker, &usdm, sold, &[hop(USDM_USDC, &usdc)]).unwrap();
        }
        // Neither at this epoch close nor later, when the averages have adjusted.
        let mut seen = vec![];
        for _ in 0..12 {
            mars.next_epoch();
            mars.poke(Keeper).unwrap();
            let (solvency, epoch) = (mars.solvency(), mars.epoch());
            seen.push((epoch.room, solvency.treasury_owned_cap, solvency.treasury_owned_now));
        }
        seen
    };
    let calm = closed(0);
    for sold in [10 * THOUSAND, 200 * THOUSAND, 400 * THOUSAND] {
        for (pushed, calm) in closed(sold).iter().zip(&calm) {
            // Except for rounding, nothing above the minted amount ever counts.
            assert!(
                pushed.0.u128() <= calm.0.u128() + 10,
                "room {} after {sold}, {} without",
                pushed.0,
                calm.0
            );
            assert!(pushed.1.u128() <= minted, "treasury-owned for the cap");
            assert!(pushed.2 > calm.2, "the pool really holds more");
        }
    }
}

#[test]
fn usdm_bought_from_the_treasury_counts_as_user_owned_after_a_withdrawal() {
    let mut mars = with_pools();
    mars.allocate(Keeper, USDM_USDC, 3_700 * ONE).unwrap();
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    let (usdm, usdc) = (Asset::Cw20(mars.usdm.clone()), mars.asset(Usdc));
    mars.swap(Attacker, &usdc, 150 * THOUSAND, &[hop(USDM_USDC, &usdm)]).unwrap();
    let lp = mars.position(USDM_USDC).position.lp;
    let remove = ExecuteMsg::Remove { pool: USDM_USDC, lp, deadline: mars.now() };
    mars.tell_treasury(Owner, &remove).unwrap();
    // The position has nothing minted any more, so all USDM in the pool is user-owned, in this epoch too.
    assert_eq!(mars.position(USDM_USDC).position.minted.u128(), 0);
    assert_eq!(mars.epoch().user_owned.u128(), mars.usdm_supply());
    mars.next_epoch();
    mars.poke(Keeper).unwrap();
    assert_eq!(mars.epoch().user_owned.u128(), mars.usdm_supply());
}

#[test]
fn selling_usdm_to_the_treasury_creates_no_surplus_for_xms_deposits() {
    let mut mars = with_pools();
    mars.register(Xms, MILLION * MILLION).unwrap();
    mars.give_usdm(Minter, Attacker, 400 * THOUSAND);
    for _ in 0..4 {
        mars.allocate(Keeper, USDM_USDC, 3_700 * ONE).unwrap();
        mars.next_epoch();
    }
    let code = |result: Result<_, Refusal>| result.map(drop).unwrap_err().code;
    // There is no surplus for minting with XMS.
    assert_eq!(code(mars.mint(Attacker, Xms, 4_000 * ONE)), RefusalCode::CoverageShort);
    let (usdm, usdc) = (Asset::Cw20(mars.usdm.clone()), mars.asset(Usdc));
    mars.swap(Attacker, &usdm, 400 * THOUSAND, &[hop(USDM_USDC, &usdc)]).unwrap();
    mars.advance_fresh(1);
    assert_eq!(code(mars.mint(Attacker, Xms, 4_000 * ONE)), RefusalCode::CoverageShort);
}

#[test]
fn selling_usdm_to_the_treasury_creates_no_surplus_for_rewards() {
    let mut mars = with_pools();
    mars.give_usdm(Minter, Attacker, 20 * THOUSAND);
    mars.allocate(Keeper, USDM_USDC, 3_700 * ONE).unwrap();
    mars.next_epoch();
    let (usdm, usdc) = (Asset::Cw20(mars.usdm.clone()), mars.asset(Usdc));
    // A small amount, so that the price stays close to the oracle's.
    mars.swap(Attacker, &usdm, 20 * THOUSAND, &[hop(USDM_USDC, &usdc)]).unwrap();
    mars.advance_fresh(1);
    let receipt = mars.allocate(Attacker, USDM_USDC, 3_700 * ONE).unwrap();
    assert_eq!(receipt.reward.u128(), 0);
}

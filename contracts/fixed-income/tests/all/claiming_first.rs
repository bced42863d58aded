//! Attack: claim ahead of other lenders to avoid a shortfall.

use mars_testing::Token::Btc;

use super::world::{btc, World, BTC, DAY, MATURITY, ONE};

/// Payouts to three lenders when about half of 82,000 notes is repaid on time and the rest is liquidated at a
/// loss.
fn paid(order: [&str; 3], claim_early: bool) -> [u128; 3] {
    let mut world = World::with_market();
    world.set_loan("ada", &btc(), BTC, 42_000 * ONE);
    for (who, notes) in [("lender", 14_000), ("bo", 20_000), ("cy", 8_000)] {
        world.set_notes(who, notes * ONE);
    }
    world.set_time(MATURITY);
    world.repay("debtor", &btc(), 40_000 * ONE).unwrap();
    if claim_early {
        for who in order {
            world.claim(who, MATURITY).unwrap();
        }
    }
    world.set_time(MATURITY + 2 * DAY);
    world.mars.jump_price(Btc, "30000");
    world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    for who in order {
        world.claim(who, MATURITY).unwrap();
    }
    world.assert_invariants();
    ["lender", "bo", "cy"].map(|who| world.usdm_of(who))
}

#[test]
fn payouts_do_not_depend_on_claim_order() {
    let payouts = paid(["lender", "bo", "cy"], false);
    assert!(payouts[1] < 20_000 * ONE && payouts[1] > 16_000 * ONE);
    // 14,000 and 20,000 notes, each payment rounded down.
    assert!((payouts[0] * 10 / 7).abs_diff(payouts[1]) <= 2);
    assert_eq!(paid(["cy", "bo", "lender"], false), payouts);
    assert_eq!(paid(["bo", "lender", "cy"], true), payouts);
}

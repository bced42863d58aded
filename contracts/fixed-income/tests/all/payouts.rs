//! Note payouts at maturity.

use mars_fixed_income::state::{Holder, Totals};
use mars_testing::refused;
use mars_types::fixed_income::ExecuteMsg;
use mars_types::RefusalCode;

use super::world::{btc, World, BTC, DAY, MATURITY, ONE};

fn holder(notes: u128, received: u128) -> Holder {
    Holder { notes, units: 0, received }
}

#[test]
fn later_repayments_can_be_claimed_later() {
    let mut market = World::market(MATURITY);
    market.term.paid = 60_000 * ONE;
    assert_eq!(market.owed(&holder(10_000 * ONE, 0)).unwrap(), 6_000 * ONE);
    market.term.paid = 100_050 * ONE;
    assert_eq!(market.owed(&holder(10_000 * ONE, 6_000 * ONE)).unwrap(), 4_005 * ONE);
}

#[test]
fn shares_are_rounded_down() {
    let mut market = World::market(MATURITY);
    (market.term.issued, market.term.paid) = (7, 5);
    assert_eq!(market.owed(&holder(3, 0)).unwrap(), 2);
}

#[test]
fn a_loss_above_the_reserve_is_shared() {
    let mut market = World::market(MATURITY);
    market.term.paid = 97_500 * ONE;
    let mut totals = Totals { reserve: 1_000 * ONE, ..Totals::default() };
    market.write_off(&mut totals, 2_500 * ONE).unwrap();
    assert_eq!(market.owed(&holder(10_000 * ONE, 0)).unwrap(), 9_850 * ONE);
    assert_eq!((market.term.lost, totals.reserve), (1_500 * ONE, 0));
}

/// Once borrowers repay, lenders and providers are paid in full. Only the locked shares and rounding dust
/// remain.
#[test]
fn full_lifecycle_from_initial_deposit_to_final_claim() {
    let mut world = World::new();
    let date = mars_fixed_income::dates::next(world.mars.now())[2];
    world.provide("provider", date, 100_000 * ONE, 0).unwrap();
    world.borrow("ada", date, &btc(), BTC, 40_000 * ONE).unwrap();
    world.lend("bo", date, 10_000 * ONE).unwrap();
    world.provide_usdm("cy", date, 5_000 * ONE).unwrap();
    refused(world.claim("bo", date), RefusalCode::TooEarly, world.mars.now(), date);
    let (notes, to) = ((4_000 * ONE).into(), world.account("di").into_string());
    let msg = ExecuteMsg::Transfer { date, notes, to };
    world.execute("bo", &msg).unwrap();
    world.set_time(date);
    refused(world.execute("bo", &msg), RefusalCode::DateClosed, date, date - 1);
    refused(world.claim("bo", date), RefusalCode::TooSmall, 0, "more");
    world.repay_at("ada", date, &btc(), 40_000 * ONE).unwrap();
    assert_eq!(world.claim("bo", date).unwrap(), 6_000 * ONE);
    assert_eq!(world.claim("di", date).unwrap(), 4_000 * ONE);
    let provided = world.claim("provider", date).unwrap() + world.claim("cy", date).unwrap();
    assert!(provided > 105_000 * ONE, "providers earned something: {provided}");
    let date = world.date(date);
    let left = date.cash + date.paid - date.claimed;
    assert!(left.u128() <= 1_100, "only locked shares and rounding dust may remain: {left}");
    world.assert_invariants();
}

/// The payout is the same whether shares are withdrawn first or burned by the claim.
#[test]
fn a_provider_may_withdraw_first() {
    let paid = |first: bool| {
        let mut world = World::with_market();
        world.set_time(MATURITY + DAY);
        world.repay("debtor", &btc(), 40_000 * ONE).unwrap();
        let before = world.usdm_of("provider");
        if first {
            world.withdraw("provider", MATURITY, 50_000 * ONE).unwrap();
        }
        world.claim("provider", MATURITY).unwrap();
        world.assert_invariants();
        world.usdm_of("provider") - before
    };
    assert!(paid(true).abs_diff(paid(false)) <= 2);
}

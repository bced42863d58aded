//! The reserve: B11, and making losses good.

use mars_fixed_income::state::{Kept, KEPT};
use mars_sandbox::refused;
use mars_types::fixed_income::{Cw20HookMsg, ExecuteMsg, QueryMsg, ReserveResponse};
use mars_types::RefusalCode;

use super::world::{btc, World, BTC, DATE, ONE};

fn fund(world: &mut World, usdm: u128, date: Option<u64>) -> Result<(), mars_types::Refusal> {
    world.send("ada", usdm, &Cw20HookMsg::Fund { date }).map(|_| ())
}

/// The reserve has this much from fees, and the debt is 1,000,000 USDM.
fn earned(usdm: u128) -> World {
    let mut world = World::state_a();
    world.set_loan("bo", &btc(), 100 * BTC, 960_000 * ONE);
    fund(&mut world, usdm * ONE, None).unwrap();
    world.chain.store(&world.contract.clone(), |storage| KEPT.save(storage, &Kept::default()).unwrap());
    world
}

/// Whole USDM that a call sends to the fee collector.
fn collect(world: &mut World) -> u128 {
    let shown = world.ask::<ReserveResponse>(&QueryMsg::Reserve {}).surplus.u128();
    let before = world.usdm_of("collector");
    world.tell("keeper", &ExecuteMsg::Collect {}).unwrap();
    assert_eq!(world.usdm_of("collector") - before, shown);
    world.assert_invariants();
    shown / ONE
}

#[test]
fn b11_fees_above_the_target_go_to_the_fee_collector() {
    assert_eq!([62_000, 40_000].map(|usdm| collect(&mut earned(usdm))), [12_000, 0]);
}

#[test]
fn what_was_funded_stays() {
    let mut world = World::new();
    fund(&mut world, 50_000 * ONE, None).unwrap();
    assert_eq!(collect(&mut world), 0);
    let mut world = earned(1_000);
    fund(&mut world, 80_000 * ONE, None).unwrap();
    assert_eq!(collect(&mut world), 1_000);
}

#[test]
fn the_owner_can_keep_more() {
    let mut world = earned(62_000);
    world.tell("owner", &ExecuteMsg::SetReserveFloor { floor: (60_000 * ONE).into() }).unwrap();
    assert_eq!(collect(&mut world), 2_000);
}

#[test]
fn lenders_who_are_short_are_paid_before_the_fee_collector() {
    let mut world = earned(62_000);
    world.change_term(|term| (term.issued, term.lost) = (term.issued + 3_000 * ONE, 3_000 * ONE));
    assert_eq!(collect(&mut world), 0);
    world.tell("keeper", &ExecuteMsg::Cover { date: DATE }).unwrap();
    assert_eq!((world.date(DATE).lost.u128(), world.date(DATE).paid.u128()), (0, 3_000 * ONE));
    refused(world.tell("keeper", &ExecuteMsg::Cover { date: DATE }), RefusalCode::TooSmall, 0, "more");
    assert_eq!(collect(&mut world), 9_000);
}

#[test]
fn a_loss_is_made_good_and_no_more() {
    let mut world = World::state_a();
    world.set_loan("bo", &btc(), BTC, 42_000 * ONE);
    world.set_price(&btc(), "40000");
    world.liquidate("bo", &btc(), 42_000 * ONE).unwrap();
    let lost = world.date(DATE).lost.u128();
    assert_eq!(world.lend("cy", DATE, ONE).unwrap_err().code, RefusalCode::BadDebt);
    fund(&mut world, lost + ONE, Some(DATE)).unwrap();
    assert_eq!((world.date(DATE).lost.u128(), world.usdm_of("ada")), (0, ONE));
    refused(fund(&mut world, ONE, Some(DATE)), RefusalCode::TooSmall, 0, "more");
    world.lend("cy", DATE, ONE).unwrap();
    world.assert_invariants();
}

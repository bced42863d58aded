//! A message reports each thing that it did, and nothing else.

use cosmwasm_std::{coins, Uint128};
use cw_multi_test::AppResponse;
use mars_fixed_income::dates::next;
use mars_testing::Token::Btc;
use mars_testing::{attribute, event};
use mars_types::fixed_income::{Cw20HookMsg, ExecuteMsg};

use super::world::{btc, World, BTC, MATURITY, NOW, ONE};

/// The protocol's events, in order and without their prefix.
fn kinds(response: &AppResponse) -> Vec<&str> {
    response.events.iter().filter_map(|event| event.ty.strip_prefix("wasm-mars_")).collect()
}

fn amounts<const N: usize>(response: &AppResponse, kind: &str, keys: [&str; N]) -> [u128; N] {
    let event = event(response, &format!("mars_{kind}"));
    keys.map(|key| attribute(event, key).parse().unwrap())
}

#[test]
fn collateral_and_debt_are_reported_separately() {
    let mut world = World::with_market();
    world.give("debtor", &btc(), BTC);
    let borrow = |notes: u128| ExecuteMsg::Borrow {
        date: MATURITY,
        asset: btc().into(),
        notes: notes.into(),
        min_out: Uint128::zero(),
        deadline: NOW,
        recipient: None,
    };
    let deposit = world.execute_with("debtor", &borrow(0), &coins(BTC, "sats")).unwrap();
    assert_eq!(kinds(&deposit), ["collateral_moved"]);
    assert_eq!(amounts(&deposit, "collateral_moved", ["amount", "collateral"]), [BTC, 11 * BTC]);
    let calls = deposit.events.iter().filter(|event| event.ty == "execute").count();
    assert_eq!(calls, 1, "no transfer of zero USDM follows");

    let loan = world.execute("debtor", &borrow(10_000 * ONE)).unwrap();
    assert_eq!(kinds(&loan), ["borrowed"]);
    let expected = [10_000 * ONE, world.usdm_of("debtor"), 50_000 * ONE];
    assert_eq!(amounts(&loan, "borrowed", ["notes", "usdm", "debt"]), expected);
}

#[test]
fn a_deposit_reports_the_maturity_that_it_opens_or_the_notes_that_it_buys() {
    let mut world = World::with_market();
    let mut provide = |date, buy: u128| {
        let hook = Cw20HookMsg::ProvideUpTo {
            date,
            buy: buy.into(),
            max_notes: Uint128::MAX,
            min_units: Uint128::zero(),
            deadline: NOW,
        };
        world.send("ada", 1_000 * ONE, &hook).unwrap()
    };
    let opened = provide(next(NOW)[0], 0);
    assert_eq!(kinds(&opened), ["date_opened", "term_provided"]);
    assert_eq!(amounts(&opened, "date_opened", ["floor", "slope"]), [200, 1_500]);

    let joined = provide(MATURITY, 500 * ONE);
    assert_eq!(kinds(&joined), ["notes_bought", "term_provided"]);
    let [usdm, notes] = amounts(&joined, "term_provided", ["usdm", "notes"]);
    let expected = [500 * ONE, 1_000 * ONE - usdm, 500 * ONE - notes];
    assert_eq!(amounts(&joined, "notes_bought", ["notes", "usdm", "held"]), expected);
}

#[test]
fn a_claim_reports_its_payout_and_any_shares_that_it_burns() {
    let mut world = World::with_market();
    world.set_time(MATURITY);
    let [first, second] = [10_000, 30_000].map(|repaid| {
        world.repay("debtor", &btc(), repaid * ONE).unwrap();
        world.execute("provider", &ExecuteMsg::Claim { date: MATURITY, recipient: None }).unwrap()
    });
    // The 1,000 locked shares keep 600 uusdm and 400 micro-notes.
    let (usdm, notes) = (60_000 * ONE - 600, 40_000 * ONE - 400);
    assert_eq!(kinds(&first), ["term_withdrawn", "notes_paid"]);
    assert_eq!(amounts(&first, "term_withdrawn", ["usdm", "notes", "held"]), [usdm, notes, 0]);
    assert_eq!(kinds(&second), ["notes_paid"]);
    assert_eq!(amounts(&second, "notes_paid", ["usdm", "received"]), [notes * 3 / 4, notes]);
}

#[test]
fn a_liquidation_reports_a_loss_only_if_it_writes_off_debt() {
    let [covered, short] = ["4100", "3075"].map(|price| {
        let mut world = World::with_market();
        world.send("ada", 1_000 * ONE, &Cw20HookMsg::Fund { date: None }).unwrap();
        world.mars.jump_price(Btc, price);
        let hook = Cw20HookMsg::Liquidate {
            date: MATURITY,
            asset: btc().into(),
            borrower: world.account("debtor").into_string(),
            min_taken: Uint128::zero(),
            deadline: u64::MAX,
            recipient: None,
        };
        world.send("liquidator", 40_000 * ONE, &hook).unwrap()
    });
    // After the minimum bonus of 2.5%, the 10 BTC repay all 40,000 USDM, or only 30,000.
    assert_eq!(kinds(&covered), ["liquidated"]);
    assert_eq!(kinds(&short), ["liquidated", "loss"]);
    assert_eq!(
        amounts(&short, "loss", ["notes", "covered", "lost"]),
        [10_000 * ONE, 1_000 * ONE, 9_000 * ONE]
    );
}

#[test]
fn collecting_without_a_surplus_reports_nothing() {
    let response = World::new().execute("keeper", &ExecuteMsg::Collect {}).unwrap();
    assert!(kinds(&response).is_empty(), "{response:?}");
}

//! What a liquidator pays and gets: L04 to L15, and B04 to B06.

use mars_sandbox::refused;
use mars_types::fixed_income::{ExecuteMsg, LiquidateReceipt, QueryMsg, Switch};
use mars_types::{Refusal, RefusalCode, Simulation};

use super::world::{btc, World, BTC, DATE, DAY, ONE};

const DEBT: u128 = 42_000 * ONE;

/// `ada` owes 42,000 against 1 BTC.
fn owing() -> World {
    let mut world = World::state_a();
    world.set_loan("ada", &btc(), BTC, DEBT);
    world
}

/// A liquidation with 100,000 USDM at these prices of BTC and USDM.
fn at(price: &str, usdm: Option<&str>) -> (World, Result<LiquidateReceipt, Refusal>) {
    at_with(price, usdm, 100_000 * ONE)
}

fn at_with(price: &str, usdm: Option<&str>, sent: u128) -> (World, Result<LiquidateReceipt, Refusal>) {
    let mut world = owing();
    world.set_band(&btc(), ["1", price], None);
    if let Some(price) = usdm {
        world.set_price(&world.usdm.clone(), price);
    }
    let receipt = world.liquidate("ada", &btc(), sent);
    world.assert_invariants();
    (world, receipt)
}

/// Paid, taken, written off, and the loan afterwards.
fn numbers(receipt: &LiquidateReceipt) -> [u128; 5] {
    let LiquidateReceipt { paid, taken, written_off, loan, .. } = receipt;
    [paid, taken, written_off, &loan.debt, &loan.collateral].map(|amount| amount.u128())
}

#[test]
fn l04_where_the_line_is() {
    refused(at("52500", None).1, RefusalCode::Healthy, DEBT, DEBT);
    assert_eq!(at("52499.99", None).1.unwrap().most.u128(), 21_000 * ONE);
}

#[test]
fn l05_l06_l07_l08_half_of_a_debt_at_four_prices_of_usdm() {
    let half = 21_000 * ONE;
    let (world, receipt) = at("52000", None);
    assert_eq!(numbers(&receipt.unwrap()), [half, 42_403_846, 0, half, 57_596_154]);
    assert_eq!(
        (world.balance("liquidator", &btc()), world.gain("liquidator")),
        (42_403_846, -21_000_000_000)
    );
    for (usdm, taken) in [("1.04", 44_100_000), ("1.20", 46_644_230), ("0.97", 42_403_846)] {
        let receipt = at("52000", Some(usdm)).1.unwrap();
        assert_eq!((receipt.paid.u128(), receipt.taken.u128()), (half, taken), "USDM at {usdm}");
    }
}

#[test]
fn l09_a_part_is_not_dust() {
    let receipt = at_with("52000", None, 5_000 * ONE).1.unwrap();
    assert_eq!((receipt.paid.u128(), receipt.taken.u128()), (5_000 * ONE, 10_096_153));
    refused(at_with("52000", None, 99 * ONE).1, RefusalCode::TooSmall, 99 * ONE, 100 * ONE);
    refused(at_with("52000", None, 20_999 * ONE).1, RefusalCode::TooSmall, ONE, 100 * ONE);
}

#[test]
fn l10_a_small_debt_is_paid_whole() {
    let mut world = World::state_a();
    world.set_loan("ada", &btc(), 357_143, 150 * ONE);
    world.set_price(&btc(), "52000");
    let receipt = world.liquidate("ada", &btc(), 1_000 * ONE).unwrap();
    assert_eq!((receipt.most.u128(), receipt.loan.debt.u128()), (150 * ONE, 0));
    world.assert_invariants();
}

#[test]
fn l11_l12_l13_collateral_that_does_not_suffice() {
    for (price, paid, written_off) in
        [("43500", DEBT, 0), ("42800", 41_756_097_561, 243_902_439), ("40000", 39_024_390_244, 2_975_609_756)]
    {
        let (world, receipt) = at(price, None);
        assert_eq!(numbers(&receipt.unwrap()), [paid, BTC, written_off, 0, 0]);
        assert_eq!(world.date(DATE).lost.u128(), written_off);
    }
}

#[test]
fn l14_the_reserve_pays_first() {
    let mut world = owing();
    world.send("ada", 1_000 * ONE, &mars_types::fixed_income::Cw20HookMsg::Fund { date: None }).unwrap();
    world.set_price(&btc(), "40000");
    world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    assert_eq!((world.config().reserve.u128(), world.date(DATE).lost.u128()), (0, 1_975_609_756));
    world.assert_invariants();
}

#[test]
fn l15_a_part_of_all_collateral() {
    let receipt = at_with("40000", None, 20_000 * ONE).1.unwrap();
    assert_eq!(numbers(&receipt), [20_000 * ONE, 51_249_999, 0, 22_000 * ONE, 48_750_001]);
}

#[test]
fn b04_a_loan_is_late_after_a_day() {
    let mut world = owing();
    world.set_price(&btc(), "90000");
    world.chain.set_time(DATE + DAY);
    refused(world.liquidate("ada", &btc(), 100_000 * ONE), RefusalCode::Healthy, DEBT, 72_000 * ONE);
    world.chain.set_time(DATE + DAY + 1);
    let receipt = world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    assert_eq!((receipt.most.u128(), receipt.loan.debt.u128()), (DEBT + 487, 0));
    assert_eq!(world.date(DATE).late.u128(), 487);
    world.assert_invariants();
}

#[test]
fn b05_nobody_is_late_or_pays_a_late_fee_during_a_recovery_or_a_day_after_it() {
    let mut world = owing();
    // The debt is at 79 % of the collateral, so two weeks of late fees would take it over the threshold.
    world.set_price(&btc(), "53000");
    world.start_recovery();
    world.chain.set_time(DATE + 70 * DAY);
    refused(world.liquidate("ada", &btc(), 100_000 * ONE), RefusalCode::Healthy, DEBT, 42_400 * ONE);
    assert_eq!(world.loan("ada", DATE, &btc()).late_after, None);
    world.end_recovery(DATE + 69 * DAY);
    refused(world.liquidate("ada", &btc(), 100_000 * ONE), RefusalCode::Healthy, DEBT, 42_400 * ONE);
    world.chain.advance(DAY);
    assert_eq!(world.liquidate("ada", &btc(), 100_000 * ONE).unwrap().most.u128(), 42_042 * ONE);
}

#[test]
fn a_pause_of_trading_postpones_the_grace_period_by_up_to_two_weeks() {
    let mut world = owing();
    let late_after = |world: &World| world.loan("ada", DATE, &btc()).late_after.unwrap();
    let switch = Switch::Trade;
    world.chain.set_time(DATE - DAY);
    world.tell("guardian", &ExecuteMsg::Pause { switch }).unwrap();
    assert_eq!(late_after(&world), DATE + 14 * DAY);
    world.chain.set_time(DATE + 5 * DAY);
    world.tell("owner", &ExecuteMsg::Unpause { switch }).unwrap();
    assert_eq!(late_after(&world), DATE + 6 * DAY);
    refused(world.liquidate("ada", &btc(), 100_000 * ONE), RefusalCode::Healthy, DEBT, 48_000 * ONE);
    world.tell("owner", &ExecuteMsg::Pause { switch }).unwrap();
    assert_eq!(late_after(&world), DATE + 15 * DAY);
}

#[test]
fn late_fees_that_the_collateral_cannot_pay_are_no_loss() {
    let mut world = owing();
    world.set_price(&btc(), "43100");
    world.chain.set_time(DATE + 11 * DAY);
    let receipt = world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    assert_eq!(numbers(&receipt), [42_048_780_488, BTC, 0, 0, 0]);
    world.assert_invariants();
}

#[test]
fn while_there_is_a_price_the_rest_of_a_late_loan_costs_only_its_bonus() {
    let mut world = owing();
    world.chain.set_time(DATE + 2 * DAY);
    world.liquidate("ada", &btc(), (42_042 - 101) * ONE).unwrap();
    for days in [8, 22, 400] {
        world.chain.set_time(DATE + days * DAY);
        let borrower = world.account("ada").into_string();
        let query =
            QueryMsg::SimulateLiquidate { date: DATE, asset: btc().into(), borrower, usdm: DEBT.into() };
        let receipt = world.ask::<Simulation<LiquidateReceipt>>(&query).result().unwrap();
        // A satoshi is worth 600 µUSD.
        assert_eq!(receipt.taken.u128(), receipt.paid.u128() * 105 / 100 / 600, "after {days} days");
    }
}

#[test]
fn a_liquidator_sets_a_minimum() {
    use mars_types::fixed_income::Cw20HookMsg;
    let mut world = owing();
    world.set_price(&btc(), "52000");
    let hook = |min_taken: u128| Cw20HookMsg::Liquidate {
        date: DATE,
        asset: btc().into(),
        borrower: World::new().account("ada").into_string(),
        min_taken: min_taken.into(),
        deadline: u64::MAX,
        recipient: None,
    };
    let usdm = 21_000 * ONE;
    refused(world.send("liquidator", usdm, &hook(42_403_847)), RefusalCode::MinOut, 42_403_846, 42_403_847);
    world.send("liquidator", usdm, &hook(42_403_846)).unwrap();
}

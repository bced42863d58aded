//! Liquidation amounts.

use mars_testing::refused;
use mars_testing::Token::{Btc, Eth};
use mars_types::fixed_income::{ExecuteMsg, LiquidateReceipt, QueryMsg, Switch};
use mars_types::{Refusal, RefusalCode, Simulation};

use super::world::{btc, usdc, World, BTC, DAY, MATURITY, ONE};

const DEBT: u128 = 42_000 * ONE;

/// `ada` owes 42,000 against 1 BTC.
fn with_loan() -> World {
    let mut world = World::with_market();
    world.set_loan("ada", &btc(), BTC, DEBT);
    world
}

/// A liquidation with 100,000 USDM at this high price of BTC. If USDM has a price, in cents, none can be minted.
fn liquidate_at(price: &str, usdm: Option<u128>) -> (World, Result<LiquidateReceipt, Refusal>) {
    liquidate_with(price, usdm, 100_000 * ONE)
}

fn liquidate_with(price: &str, usdm: Option<u128>, sent: u128) -> (World, Result<LiquidateReceipt, Refusal>) {
    let mut world = with_loan();
    world.set_band(Btc, price, [98, 99, 100]);
    if let Some(cents) = usdm {
        world.price_usdm(cents);
        world.leave_mint_room(0);
    }
    let receipt = world.liquidate("ada", &btc(), sent);
    world.assert_invariants();
    (world, receipt)
}

/// Amount paid, collateral seized, debt written off, remaining debt and remaining collateral.
fn amounts(receipt: &LiquidateReceipt) -> [u128; 5] {
    let LiquidateReceipt { paid, taken, written_off, loan, .. } = receipt;
    [paid, taken, written_off, &loan.debt, &loan.collateral].map(|amount| amount.u128())
}

#[test]
fn liquidation_threshold_boundary() {
    // The collateral's value is rounded up to a µUSD, and 80% of that is rounded down.
    for price in ["52500.000001", "52500", "52499.9999991"] {
        refused(liquidate_at(price, None).1, RefusalCode::Healthy, DEBT, DEBT);
    }
    assert_eq!(liquidate_at("52499.999999", None).1.unwrap().most.u128(), 21_000 * ONE);
}

#[test]
fn half_liquidation_at_four_usdm_prices() {
    let half = 21_000 * ONE;
    let (world, receipt) = liquidate_at("52000", None);
    assert_eq!(amounts(&receipt.unwrap()), [half, 42_403_846, 0, half, 57_596_154]);
    assert_eq!(
        (world.balance("liquidator", &btc()), world.gain("liquidator")),
        (42_403_846, -21_000_000_000)
    );
    for (usdm, taken) in [(104, 44_100_000), (120, 46_644_230), (97, 42_403_846)] {
        let receipt = liquidate_at("52000", Some(usdm)).1.unwrap();
        assert_eq!((receipt.paid.u128(), receipt.taken.u128()), (half, taken), "USDM at {usdm} cents");
    }
}

#[test]
fn partial_liquidations_reject_dust() {
    let receipt = liquidate_with("52000", None, 5_000 * ONE).1.unwrap();
    assert_eq!((receipt.paid.u128(), receipt.taken.u128()), (5_000 * ONE, 10_096_153));
    refused(liquidate_with("52000", None, 99 * ONE).1, RefusalCode::TooSmall, 99 * ONE, 100 * ONE);
    refused(liquidate_with("52000", None, 20_999 * ONE).1, RefusalCode::TooSmall, ONE, 100 * ONE);
}

#[test]
fn a_small_loan_is_liquidated_in_full() {
    // Half of the debt is rounded up, and must leave at least 100 USDM.
    for (debt, left) in [(200 * ONE - 1, 0), (200 * ONE + 1, 100 * ONE)] {
        let mut world = World::with_market();
        world.set_loan("ada", &btc(), BTC / 250, debt);
        let receipt = world.liquidate("ada", &btc(), 1_000 * ONE).unwrap();
        assert_eq!((receipt.most.u128(), receipt.loan.debt.u128()), (debt - left, left));
        world.assert_invariants();
    }
}

#[test]
fn a_liquidator_never_takes_more_than_the_collateral() {
    let mut world = World::with_market();
    world.mars.jump_price(Eth, "1000");
    // The debt and its bonus are worth 105,000,010.5 µUSD, and the collateral a quarter of a µUSD less.
    let (eth, collateral, debt) = (world.mars.asset(Eth), 105_000_010_250_000_000, 100_000_010);
    world.set_loan("ada", &eth, collateral, debt);
    assert_eq!(amounts(&world.liquidate("ada", &eth, debt).unwrap()), [debt, collateral, 0, 0, 0]);
}

#[test]
fn insufficient_collateral() {
    for (price, paid, written_off) in [
        // Exactly the debt plus 5%.
        ("44100", DEBT, 0),
        ("43500", DEBT, 0),
        ("42800", 41_756_097_561, 243_902_439),
        ("40000", 39_024_390_244, 2_975_609_756),
    ] {
        let (world, receipt) = liquidate_at(price, None);
        assert_eq!(amounts(&receipt.unwrap()), [paid, BTC, written_off, 0, 0]);
        assert_eq!(world.date(MATURITY).lost.u128(), written_off);
    }
}

#[test]
fn the_reserve_absorbs_losses_first() {
    let mut world = with_loan();
    world.send("ada", 1_000 * ONE, &mars_types::fixed_income::Cw20HookMsg::Fund { date: None }).unwrap();
    world.mars.jump_price(Btc, "40000");
    world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    assert_eq!((world.config().reserve.u128(), world.date(MATURITY).lost.u128()), (0, 1_975_609_756));
    world.assert_invariants();
}

#[test]
fn partial_liquidation_of_an_underwater_loan_is_pro_rata() {
    let receipt = liquidate_with("40000", None, 20_000 * ONE).1.unwrap();
    assert_eq!(amounts(&receipt), [20_000 * ONE, 51_249_999, 1_524_999_999, 20_475_000_001, 48_750_001]);
}

#[test]
fn splitting_a_liquidation_changes_neither_the_loss_nor_the_late_fees() {
    // When 21 days late, 42,882 USDM are due. At $43,500 the collateral then covers only part of the fees.
    for (price, days) in [("40000", 0), ("40000", 22), ("43500", 0), ("43500", 22), ("44500", 22)] {
        let [whole, split] = [100_000, 9_000].map(|payment| {
            let mut world = with_loan();
            world.mars.jump_price(Btc, price);
            world.set_time(MATURITY + days * DAY);
            while !world.liquidate("ada", &btc(), payment * ONE).unwrap().loan.debt.is_zero() {
                world.assert_invariants();
            }
            assert_eq!(world.balance("liquidator", &btc()), BTC);
            let date = world.date(MATURITY);
            [date.paid, date.lost, date.late].map(u128::from)
        });
        // Each of four partial payments rounds by up to a satoshi.
        let is_close = whole.iter().zip(split).all(|(whole, split)| whole.abs_diff(split) <= 4 * 445);
        assert!(is_close, "at {price} after {days} days: {whole:?} at once, {split:?} in parts");
    }
}

#[test]
fn a_loan_is_late_after_a_day() {
    let mut world = with_loan();
    world.mars.jump_price(Btc, "90000");
    world.set_time(MATURITY + DAY);
    refused(world.liquidate("ada", &btc(), 100_000 * ONE), RefusalCode::Healthy, DEBT, 72_000 * ONE);
    world.set_time(MATURITY + DAY + 1);
    let receipt = world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    assert_eq!((receipt.most.u128(), receipt.loan.debt.u128()), (DEBT + 487, 0));
    assert_eq!(world.date(MATURITY).late.u128(), 487);
    world.assert_invariants();
}

#[test]
fn loans_are_not_late_until_a_day_after_recovery_ends() {
    let mut world = with_loan();
    // The LTV is 79%, so two weeks of late fees would push it over the liquidation threshold.
    world.mars.jump_price(Btc, "53000");
    world.start_recovery();
    world.set_time(MATURITY + 69 * DAY);
    refused(world.liquidate("ada", &btc(), 100_000 * ONE), RefusalCode::Healthy, DEBT, 42_400 * ONE);
    assert_eq!(world.loan("ada", MATURITY, &btc()).late_after, None);
    world.end_recovery();
    world.mars.advance_fresh(DAY);
    refused(world.liquidate("ada", &btc(), 100_000 * ONE), RefusalCode::Healthy, DEBT, 42_400 * ONE);
    world.mars.advance_fresh(DAY);
    assert_eq!(world.liquidate("ada", &btc(), 100_000 * ONE).unwrap().most.u128(), 42_042 * ONE);
}

#[test]
fn a_trading_pause_delays_the_grace_period_by_up_to_two_weeks() {
    let mut world = with_loan();
    let late_after = |world: &World| world.loan("ada", MATURITY, &btc()).late_after.unwrap();
    let switch = Switch::Trade;
    world.set_time(MATURITY - DAY);
    world.execute("guardian", &ExecuteMsg::Pause { switch }).unwrap();
    assert_eq!(late_after(&world), MATURITY + 14 * DAY);
    world.set_time(MATURITY + 5 * DAY);
    world.execute("owner", &ExecuteMsg::Unpause { switch }).unwrap();
    assert_eq!(late_after(&world), MATURITY + 6 * DAY);
    refused(world.liquidate("ada", &btc(), 100_000 * ONE), RefusalCode::Healthy, DEBT, 48_000 * ONE);
    world.execute("owner", &ExecuteMsg::Pause { switch }).unwrap();
    assert_eq!(late_after(&world), MATURITY + 15 * DAY);
}

#[test]
fn a_partial_liquidation_pays_its_share_of_the_late_fee() {
    let mut world = with_loan();
    world.set_time(MATURITY + 2 * DAY);
    // 30,000 ÷ 1.001 = 29,970.02997003, rounded down.
    let (paid, principal) = (30_000 * ONE, 29_970_029_970);
    assert_eq!(world.liquidate("ada", &btc(), paid).unwrap().loan.debt.u128(), DEBT - principal);
    assert_eq!(world.date(MATURITY).late.u128(), paid - principal);
    // 29.97 USDM for 82,000 notes are 3.65 bp.
    assert_eq!(world.date(MATURITY).payout.u128(), 10_003);
}

#[test]
fn unpaid_late_fees_are_not_bad_debt() {
    let mut world = with_loan();
    world.mars.jump_price(Btc, "43100");
    world.set_time(MATURITY + 11 * DAY);
    let receipt = world.liquidate("ada", &btc(), 100_000 * ONE).unwrap();
    assert_eq!(amounts(&receipt), [42_048_780_488, BTC, 0, 0, 0]);
    world.assert_invariants();
}

#[test]
fn lateness_alone_earns_a_bonus_of_one_percent_a_day() {
    // At $50,000 the loan is also above its liquidation threshold.
    for (price, late, bonus) in
        [(60_000, 863, 0), (60_000, 864, 1), (60_000, DAY, 100), (60_000, 5 * DAY - 1, 499), (50_000, 1, 500)]
    {
        let mut world = with_loan();
        world.mars.jump_price(Btc, &price.to_string());
        world.set_time(MATURITY + DAY + late);
        let taken = world.liquidate("ada", &btc(), 30_000 * ONE).unwrap().taken.u128();
        assert_eq!(taken, 3 * BTC * (10_000 + bonus) / price, "{late} seconds late");
    }
}

/// The collateral covers the debt and USDM's premium, but would not cover the full bonus as well.
#[test]
fn a_sound_late_loan_keeps_the_collateral_that_the_smaller_bonus_leaves() {
    let mut world = World::with_market();
    world.set_loan("ada", &usdc(), 1_120 * ONE, 1_000 * ONE);
    world.price_usdm(110);
    world.advance_with_pools(MATURITY + DAY + 1 - world.mars.now());
    world.leave_mint_room(0);
    assert_eq!(world.liquidate("ada", &usdc(), 2_000 * ONE).unwrap().taken.u128() / ONE, 1_100);
}

#[test]
fn the_bonus_stops_growing_at_the_maturitys_parameter() {
    let mut world = with_loan();
    world.set_time(MATURITY + 2 * DAY);
    world.liquidate("ada", &btc(), (42_042 - 101) * ONE).unwrap();
    for days in [8, 22, 400] {
        world.set_time(MATURITY + days * DAY);
        let borrower = world.account("ada").into_string();
        let query =
            QueryMsg::SimulateLiquidate { date: MATURITY, asset: btc().into(), borrower, usdm: DEBT.into() };
        let receipt = world.query::<Simulation<LiquidateReceipt>>(&query).result().unwrap();
        // A satoshi is worth 600 µUSD.
        assert_eq!(receipt.taken.u128(), receipt.paid.u128() * 105 / 100 / 600, "after {days} days");
    }
}

#[test]
fn a_sound_loans_bonus_grows_only_after_a_trading_pause() {
    for (price, reopened, bonus) in [(60_000, None, 0), (60_000, Some(DAY), 100), (50_000, None, 500)] {
        let mut world = with_loan();
        let (switch, contract) = (Switch::Trade, world.mars.fixed_income.clone());
        let tell = |world: &mut World, msg: ExecuteMsg| {
            let call = world.mars.call(&contract, &msg);
            world.mars.transact(mars_testing::Actor::Owner, vec![call]).unwrap();
        };
        tell(&mut world, ExecuteMsg::Pause { switch });
        world.mars.jump_price(Btc, &price.to_string());
        world.set_time(MATURITY + 22 * DAY);
        if let Some(seconds) = reopened {
            tell(&mut world, ExecuteMsg::Unpause { switch });
            world.set_time(MATURITY + 22 * DAY + seconds);
        }
        let taken = world.liquidate("ada", &btc(), 30_000 * ONE).unwrap().taken.u128();
        assert_eq!(taken, 3 * BTC * (10_000 + bonus) / price);
    }
}

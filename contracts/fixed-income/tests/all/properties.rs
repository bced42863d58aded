//! Property test: the invariants hold after any sequence of operations, and all holders can claim at the end.

use mars_fixed_income::dates::next;
use mars_testing::Token::Btc;
use mars_types::{Asset, Refusal, RefusalCode};
use proptest::prelude::*;

use super::world::{btc, usdc, World, BTC, DAY, NOW, ONE};

const ACCOUNTS: [&str; 4] = ["ada", "bo", "cy", "di"];

#[derive(Clone, Copy, Debug)]
enum Step {
    Provide(usize, u128),
    Withdraw(usize, u128),
    Lend(usize, u128),
    Sell(usize, u128),
    Borrow(usize, bool, u128),
    Repay(usize, bool, u128),
    Take(usize, u128),
    Liquidate(usize, bool, u128),
    Roll(usize, u128),
    Price(u32),
    Advance(u64),
}

fn step() -> impl Strategy<Value = Step> {
    let who = || 0..ACCOUNTS.len();
    let amount = || prop_oneof![1 => 1..10u128, 6 => ONE..30_000 * ONE];
    let asset = any::<bool>;
    prop_oneof![
        1 => (who(), amount()).prop_map(|(who, usdm)| Step::Provide(who, usdm)),
        1 => (who(), amount()).prop_map(|(who, units)| Step::Withdraw(who, units)),
        2 => (who(), amount()).prop_map(|(who, notes)| Step::Lend(who, notes)),
        1 => (who(), amount()).prop_map(|(who, notes)| Step::Sell(who, notes)),
        3 => (who(), asset(), amount()).prop_map(|(who, asset, notes)| Step::Borrow(who, asset, notes)),
        2 => (who(), asset(), amount()).prop_map(|(who, asset, notes)| Step::Repay(who, asset, notes)),
        1 => (who(), 1..BTC).prop_map(|(who, amount)| Step::Take(who, amount)),
        2 => (who(), asset(), amount()).prop_map(|(who, asset, usdm)| Step::Liquidate(who, asset, usdm)),
        1 => (who(), amount()).prop_map(|(who, notes)| Step::Roll(who, notes)),
        2 => (20_000..70_000u32).prop_map(Step::Price),
        1 => (1..10 * DAY).prop_map(Step::Advance),
    ]
}

fn asset(bitcoin: bool) -> Asset {
    if bitcoin {
        btc()
    } else {
        usdc()
    }
}

fn run(world: &mut World, [date, later]: [u64; 2], step: Step) {
    let done: Result<(), Refusal> = match step {
        Step::Provide(who, usdm) => world.provide_usdm(ACCOUNTS[who], date, usdm).map(drop),
        Step::Withdraw(who, units) => world.withdraw(ACCOUNTS[who], date, units).map(drop),
        Step::Lend(who, notes) => world.lend(ACCOUNTS[who], date, notes).map(drop),
        Step::Sell(who, notes) => world.sell(ACCOUNTS[who], date, notes).map(drop),
        Step::Borrow(who, bitcoin, notes) => {
            let collateral = if bitcoin { notes * BTC / (30_000 * ONE) + 1 } else { notes * 5 / 4 + 1 };
            world.borrow(ACCOUNTS[who], date, &asset(bitcoin), collateral, notes).map(drop)
        }
        Step::Repay(who, bitcoin, notes) => {
            world.repay_at(ACCOUNTS[who], date, &asset(bitcoin), notes).map(drop)
        }
        Step::Take(who, amount) => world.take_at(ACCOUNTS[who], date, &btc(), amount).map(drop),
        Step::Liquidate(who, bitcoin, usdm) => {
            world.liquidate_at(date, ACCOUNTS[who], &asset(bitcoin), usdm).map(drop)
        }
        Step::Roll(who, notes) => world.roll(ACCOUNTS[who], [date, later], &btc(), notes).map(drop),
        Step::Price(price) => {
            world.mars.jump_price(Btc, &price.to_string());
            Ok(())
        }
        Step::Advance(seconds) => {
            world.mars.advance_fresh(seconds);
            Ok(())
        }
    };
    if let Err(refusal) = done {
        use RefusalCode::{Chain, Overflow};
        assert!(!matches!(refusal.code, Chain | Overflow), "{step:?}: {refusal}");
    }
}

/// Liquidates every loan at this maturity and claims for all holders.
fn settle(world: &mut World, date: u64) {
    world.set_time(world.mars.now().max(date + 22 * DAY));
    for loan in world.mars.loans(date).iter().filter(|loan| !loan.loan.debt.is_zero()) {
        let who = ACCOUNTS.into_iter().find(|who| world.account(who) == loan.borrower).unwrap();
        world.liquidate_at(date, who, &loan.asset, 2 * loan.loan.debt.u128()).unwrap();
    }
    for who in ACCOUNTS.into_iter().chain(["provider"]) {
        let _ = world.claim(who, date);
    }
    world.assert_invariants();
    let response = world.date(date);
    let left = (response.cash + response.paid - response.claimed).u128();
    assert_eq!(response.debt.u128(), 0);
    // Only the value of the locked shares and five accounts' rounding dust remain.
    assert!(left <= 3_000, "{left} uusdm are left");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn invariants_hold_and_all_holders_are_paid(steps in prop::collection::vec(step(), 1..60)) {
        let mut world = World::new();
        let dates = [next(NOW)[1], next(NOW)[2]];
        for date in dates {
            world.provide("provider", date, 100_000 * ONE, 0).unwrap();
        }
        for step in steps {
            run(&mut world, dates, step);
            world.assert_invariants();
        }
        for date in dates {
            settle(&mut world, date);
        }
    }
}

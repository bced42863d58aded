//! Loans against the real oracle and treasury, when a price jumps, goes missing or is paused.

use cosmwasm_std::Coin;
use mars_testing::Actor::{Guardian, Keeper, Minter, Trader};
use mars_testing::Mars;
use mars_testing::Token::{Btc, Usdc};
use mars_types::fixed_income::{DAY, ExecuteMsg, Switch};
use mars_types::{RefusalCode, treasury};

use super::{ONE, THOUSAND};

/// The trader owes 40,000 notes against 1 BTC at $60,000. The minter holds 1,000 of them, and the pool.
fn with_a_loan() -> (Mars, u64) {
    let mut mars = Mars::deploy();
    mars.accept_collateral();
    mars.mint(Minter, Usdc, 200 * THOUSAND).unwrap();
    let date = *mars.dates().can_open.last().unwrap();
    mars.provide_term(Minter, date, 100 * THOUSAND).unwrap();
    mars.borrow(Trader, date, Coin::new(Btc.units(1), "sats"), 40 * THOUSAND).unwrap();
    mars.lend(Minter, date, THOUSAND).unwrap();
    (mars, date)
}

fn report_for(mars: &mut Mars, minutes: u64, price: &str) {
    for _ in 0..minutes {
        mars.advance(60);
        mars.set_price(Btc, price);
    }
}

fn pause_btc_in_the_treasury(mars: &mut Mars) {
    let pause = treasury::ExecuteMsg::Pause { switch: treasury::SwitchBase::Asset(mars.unchecked(Btc)) };
    mars.tell_treasury(Guardian, &pause).unwrap();
}

#[test]
fn while_notes_do_not_trade_the_maturity_says_why_and_repayment_costs_face_value() {
    let pause_trading = |mars: &mut Mars| {
        mars.tell_fixed_income(Guardian, &ExecuteMsg::Pause { switch: Switch::Trade }).unwrap();
    };
    let causes: [(fn(&mut Mars), _); 4] = [
        (|mars| mars.advance(3_600), RefusalCode::NoPrice),
        (|mars| report_for(mars, 1, "53000"), RefusalCode::NoPrice),
        (pause_btc_in_the_treasury, RefusalCode::Paused),
        (pause_trading, RefusalCode::Paused),
    ];
    for (cause, code) in causes {
        let (mut mars, date) = with_a_loan();
        cause(&mut mars);
        let closed = mars.date(date).closed.unwrap();
        assert_eq!(closed.code, code);
        if code == RefusalCode::Paused {
            assert_eq!(closed.limit, (mars.now() + 14 * DAY).to_string());
        }
        let (notes, min_out) = (ONE.into(), 1u128.into());
        let sell = ExecuteMsg::Sell { date, notes, min_out, deadline: mars.now(), recipient: None };
        assert_eq!(mars.tell_fixed_income(Minter, &sell).unwrap_err(), closed);
        assert_eq!(mars.lend(Minter, date, ONE).unwrap_err(), closed);
        assert_eq!(mars.provide_term(Minter, date, THOUSAND).unwrap_err(), closed);
        mars.set_price(Usdc, "1");
        assert_eq!(mars.borrow(Minter, date, Coin::new(THOUSAND, "uusdc"), 100 * ONE).unwrap_err(), closed);
        assert_eq!(mars.repay(Trader, date, &mars.asset(Btc), THOUSAND).unwrap().cost.u128(), THOUSAND);
        let withdraw = ExecuteMsg::Withdraw { date, units: ONE.into(), recipient: None };
        mars.tell_fixed_income(Minter, &withdraw).unwrap();
    }
}

#[test]
fn notes_trade_after_a_small_fall_a_rise_and_a_fall_that_the_price_has_caught_up_with() {
    for (minutes, price) in [(1, "54000"), (1, "90000"), (13, "48000")] {
        let (mut mars, date) = with_a_loan();
        report_for(&mut mars, minutes, price);
        assert_eq!(mars.date(date).closed, None, "at {price}");
        assert!(mars.repay(Trader, date, &mars.asset(Btc), THOUSAND).unwrap().cost.u128() < 990 * ONE);
    }
}

#[test]
fn liquidations_follow_a_false_price_only_at_the_speed_limit() {
    let (mut mars, date) = with_a_loan();
    let loan = mars.loans(date).remove(0);
    report_for(&mut mars, 1, "600");
    let refusal = mars.liquidate(Minter, &loan, date, 10 * THOUSAND).unwrap_err();
    assert_eq!((refusal.code, refusal.limit), (RefusalCode::Healthy, (43_200 * ONE).to_string()));
    report_for(&mut mars, 10, "600");
    // $10,500 at $54,000 ÷ 1.01^10.
    assert_eq!(mars.liquidate(Minter, &loan, date, 10 * THOUSAND).unwrap().taken.u128(), 21_478_763);
}

#[test]
fn foreclosure_waits_while_the_speed_limit_acts_in_either_direction() {
    for price in ["50000", "64000"] {
        let (mut mars, date) = with_a_loan();
        mars.advance_fresh(date + 31 * DAY - mars.now());
        let foreclose =
            ExecuteMsg::Foreclose { date, asset: mars.unchecked(Btc), borrower: Trader.addr().into() };
        report_for(&mut mars, 1, price);
        assert_eq!(mars.tell_fixed_income(Keeper, &foreclose).unwrap_err().code, RefusalCode::NoPrice);
        report_for(&mut mars, 10, price);
        mars.tell_fixed_income(Keeper, &foreclose).unwrap();
    }
}

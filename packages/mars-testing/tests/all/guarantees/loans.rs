//! Borrowing, trading notes, repaying and liquidating. Checks what liquidations cost under false prices (G4) and
//! for lateness (G5), and that no lender can sell ahead of a loss (G8).

use cosmwasm_std::{Coin, CosmosMsg, Decimal, Uint128};
use mars_testing::Actor::{self, Attacker, Keeper, Minter, Trader};
use mars_testing::Token::{self, Btc, Usdc};
use mars_testing::{Mars, message};
use mars_types::fixed_income::{
    AccountResponse, CollateralResponse, Cw20HookMsg, DatesResponse, ExecuteMsg, LoanResponse, QueryMsg,
};
use mars_types::oracle::{self, PriceResponse};
use mars_types::treasury::{self, MintRequirement};
use serde_json::json;

use super::feeders;
use super::guardian::Switch;
use super::law::Law;
use super::world::{World, times, value};
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};
use crate::{ONE, THOUSAND};

pub const PROVIDER: Actor = Minter;
pub const LENDER: Actor = Trader;
pub const BORROWER: Actor = Keeper;
/// What rounding to whole satoshis can be worth, in µUSD.
pub const ROUNDING: u128 = 20_000;

/// A loan of [`BORROWER`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LoanKey {
    pub date: u64,
    pub token: Token,
}

/// All zero once the loan is closed.
#[derive(Debug, Default)]
pub struct Loan {
    pub collateral: u128,
    pub debt: u128,
    /// The debt plus late fees.
    pub due: u128,
    /// None during a recovery.
    pub late_after: Option<u64>,
}

impl LoanKey {
    pub fn any(world: &World, dice: &mut Dice) -> Option<Self> {
        dice.pick(&world.scene.loans).copied()
    }

    pub fn load(self, mars: &Mars) -> Loan {
        let (asset, borrower) = (mars.unchecked(self.token), BORROWER.addr().into());
        match mars
            .app
            .wrap()
            .query_wasm_smart(&mars.fixed_income, &QueryMsg::Loan { date: self.date, asset, borrower })
        {
            Ok(LoanResponse { loan, due, late_after, .. }) => Loan {
                collateral: loan.collateral.u128(),
                debt: loan.debt.u128(),
                due: due.u128(),
                late_after,
            },
            Err(error) if error.to_string().contains("not_found") => Loan::default(),
            Err(error) => panic!("{error}"),
        }
    }

    /// `name` is `auction` or `foreclose`.
    pub fn message(self, mars: &Mars, name: &str) -> CosmosMsg {
        let loan = json!({"date": self.date, "asset": mars.asset(self.token), "borrower": BORROWER.addr()});
        mars.call(&mars.fixed_income, &json!({name: loan}))
    }

    pub fn borrow(self, mars: &Mars, collateral: u128, notes: u128, min_out: Uint128) -> CosmosMsg {
        let (date, asset, deadline) = (self.date, mars.unchecked(self.token), mars.now());
        let borrow =
            ExecuteMsg::Borrow { date, asset, notes: notes.into(), min_out, deadline, recipient: None };
        message(&mars.fixed_income, &borrow, vec![Coin::new(collateral, self.token.denom().unwrap())])
    }

    pub fn repay(self, world: &World, notes: u128, usdm: u128) -> CosmosMsg {
        let (asset, borrower, deadline) =
            (world.mars.unchecked(self.token), Some(BORROWER.addr().into()), world.mars.now());
        let hook = Cw20HookMsg::Repay { date: self.date, asset, borrower, notes: notes.into(), deadline };
        world.with_usdm(&world.mars.fixed_income, usdm, &hook)
    }

    /// The attacker offers up to `usdm`. Returns what it paid and the collateral that it took.
    pub fn liquidate(self, world: &mut World, usdm: u128) -> Result<(u128, u128), Outcome> {
        let funds = |mars: &Mars| (mars.usdm_of(Attacker), mars.balance(Attacker, self.token));
        let before = funds(&world.mars);
        let hook = Cw20HookMsg::Liquidate {
            date: self.date,
            asset: world.mars.unchecked(self.token),
            borrower: BORROWER.addr().into(),
            min_taken: Uint128::zero(),
            deadline: world.mars.now(),
            recipient: None,
        };
        match world.tell(Attacker, world.with_usdm(&world.mars.fixed_income, usdm.min(before.0), &hook)) {
            Outcome::Done => {
                let after = funds(&world.mars);
                Ok((before.0 - after.0, after.1 - before.1))
            }
            refused => Err(refused),
        }
    }

    fn forget_if_repaid(self, world: &mut World) {
        if self.load(&world.mars).debt == 0 {
            world.scene.loans.retain(|key| *key != self);
        }
    }
}

pub fn account(mars: &Mars, who: Actor, date: u64) -> AccountResponse {
    mars.ask_fixed_income(&QueryMsg::Account { date, address: who.addr().into() })
}

pub fn lend(world: &World, date: u64, notes: u128, usdm: u128) -> CosmosMsg {
    let hook = Cw20HookMsg::Lend { date, notes: notes.into(), deadline: world.mars.now(), recipient: None };
    world.with_usdm(&world.mars.fixed_income, usdm, &hook)
}

pub fn sell(mars: &Mars, date: u64, notes: u128, min_out: Uint128) -> CosmosMsg {
    let sell = ExecuteMsg::Sell { date, notes: notes.into(), min_out, deadline: mars.now(), recipient: None };
    mars.call(&mars.fixed_income, &sell)
}

/// Picks a maturity. The provider opens it if necessary.
fn open_maturity(world: &mut World, dice: &mut Dice) -> Option<LoanKey> {
    let dates: DatesResponse =
        world.mars.ask_fixed_income(&QueryMsg::Dates { start_after: Some(u64::MAX), limit: None });
    let open = world.scene.loans.iter().map(|loan| loan.date).filter(|date| *date > world.mars.now() + DAY);
    let date = *dice.pick(&open.chain(dates.can_open).collect::<Vec<u64>>())?;
    if world.scene.loans.iter().all(|loan| loan.date != date)
        && world.mars.usdm_of(PROVIDER) >= 200 * THOUSAND
    {
        drop(world.mars.provide_term(PROVIDER, date, 200 * THOUSAND));
    }
    Some(LoanKey { date, token: Btc })
}

/// Borrows what is left of BTC's debt cap, against little collateral.
pub fn fill_cap(world: &mut World, who: Actor) -> Option<LoanKey> {
    let key = open_maturity(world, &mut Dice::of(&[]))?;
    if let usdm @ 1.. = world.mars.usdm_of(PROVIDER) / 2 {
        drop(world.mars.provide_term(PROVIDER, key.date, usdm));
    }
    let listed: CollateralResponse = world.mars.ask_fixed_income(&QueryMsg::Collateral {});
    let entry = listed.collateral.iter().find(|entry| entry.asset == world.mars.asset(Btc))?;
    let notes = entry.cap.saturating_sub(entry.debt).u128();
    let per_btc = value(Btc, Btc.units(1), world.seen(Btc).last().band.low) * 69 / 100;
    let borrow = key.borrow(&world.mars, Btc.units(1) * notes / per_btc + 1, notes, Uint128::zero());
    world.tell(who, borrow).is_done().then_some(key)
}

/// BTC falls until the loan is just within the liquidation threshold of 80%.
pub fn move_to_threshold(world: &mut World, key: LoanKey) {
    let loan = key.load(&world.mars);
    let price = Decimal::from_ratio(loan.due * Btc.units(1), loan.collateral * ONE) / Decimal::bps(7_999);
    feeders::settle(world, price);
}

/// The lender buys most of the new notes.
pub fn borrow(world: &mut World, dice: &mut Dice) -> Outcome {
    let collateral = dice.choose(&[Btc.units(1), Btc.units(1) / 2, Btc.units(2)]);
    let Some(key @ LoanKey { token, .. }) = open_maturity(world, dice) else { return Outcome::Idle };
    let notes =
        value(token, collateral, world.seen(token).last().band.low) * dice.choose(&[69, 33, 55]) / 100;
    let outcome = world.tell(BORROWER, key.borrow(&world.mars, collateral, notes, Uint128::zero()));
    if outcome.is_done() {
        world.scene.loans.retain(|loan| *loan != key);
        world.scene.loans.push(key);
        let bought = (notes * 9 / 10).min(world.mars.usdm_of(LENDER) / 2);
        world.tell(LENDER, lend(world, key.date, bought, bought));
    }
    outcome
}

/// The lender sells notes, which must fail while their collateral is in doubt.
pub fn trade(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some(key) = LoanKey::any(world, dice).filter(|key| world.mars.now() + DAY < key.date) else {
        return Outcome::Idle;
    };
    let notes = dice.part(account(&world.mars, LENDER, key.date).notes.u128() / 4);
    let outcome = world.tell(LENDER, sell(&world.mars, key.date, notes, Uint128::zero()));
    let seen = world.seen(key.token);
    let is_held_up = seen.honest_range(world.mars.now()).is_some_and(|(_, high)| seen.last().median > high);
    if seen.refusal.is_some() || is_held_up || Switch::Asset(key.token).is_paused(&world.mars) {
        world.check(Law::NO_HEAD_START, !outcome.is_done(), format_args!("{notes} notes were sold: {key:?}"));
    }
    outcome
}

pub fn repay(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some(key) = LoanKey::any(world, dice) else { return Outcome::Idle };
    let notes = dice.part(key.load(&world.mars).debt);
    let outcome = world.tell(BORROWER, key.repay(world, notes, world.mars.usdm_of(BORROWER)));
    key.forget_if_repaid(world);
    outcome
}

/// What if the borrower cannot repay in time?
pub fn fall_late(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some(key) = LoanKey::any(world, dice).filter(|_| world.applies(Law::CHEAP_LATENESS)) else {
        return Outcome::Idle;
    };
    world.fork(|world| {
        feeders::wait_until(
            world,
            key.date + DAY + dice.choose(&[60, 3_600, DAY, 3 * DAY, 5 * DAY, 20 * DAY]),
        );
        check_liquidation(world, key, dice)
    })
}

pub fn liquidate(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some(key) = LoanKey::any(world, dice) else { return Outcome::Idle };
    check_liquidation(world, key, dice)
}

fn check_liquidation(world: &mut World, key: LoanKey, dice: &mut Dice) -> Outcome {
    let (before, seen) = (key.load(&world.mars), world.seen(key.token));
    let (due, collateral) = (before.due, before.collateral);
    let terms = world.loan_terms;
    let threshold = terms.of_level(key.token.level()).unwrap().line.u128();
    let is_sound_at = |price| due * 10_000 <= value(key.token, collateral, price) * threshold;
    let late = world.mars.now().saturating_sub(key.date + terms.grace);
    let result = key.liquidate(world, due / dice.choose(&[1, 3, 10]));
    if late == 0 && is_sound_at(seen.floor) {
        world.check(
            Law::SLOW_LIQUIDATION,
            result.is_err(),
            format_args!("{before:?} is sound at {}", seen.floor),
        );
    }
    let (paid, taken) = match result {
        Ok(result) => result,
        Err(outcome) => return outcome,
    };

    let premium = usdm_premium(world, due);
    let reward = times(paid, premium) * (10_000 + terms.bonus.u128()) / 10_000;
    let holds = value(key.token, taken, seen.floor) <= reward + ROUNDING;
    let facts =
        format_args!("{paid} uusdm took {taken} of {before:?}, whose price is at least {}", seen.floor);
    world.check(Law::SLOW_LIQUIDATION, holds, facts);

    let price = seen.last().median.min(world.scene.feeders.market[&key.token]);
    if is_sound_at(price) {
        let cleared = before.debt - key.load(&world.mars).debt;
        // 1.1% is rounded: the bonus also applies to the late fee, which makes 1.105% on the fifth day.
        // While trading is paused, only the late fee of 0.1% a day is due.
        let rate = if Switch::Trade.is_paused(&world.mars) { 100 } else { 1_105 };
        let allowed =
            times(cleared + times(cleared, Decimal::from_ratio(rate * late, 100_000 * DAY)), premium);
        let cost = value(key.token, taken, price);
        let facts = format_args!("{late} s late, a debt of {cleared} cost {cost}, not {allowed}");
        world.check(Law::CHEAP_LATENESS, cost <= allowed + ROUNDING, facts);
    }
    key.forget_if_repaid(world);
    Outcome::Done
}

/// What a liquidator may count for one USDM: $1, or its market price while `needed` cannot be minted.
pub fn usdm_premium(world: &World, needed: u128) -> Decimal {
    let market: PriceResponse =
        world.mars.ask_oracle(&oracle::QueryMsg::Price { asset: world.usdm().into() });
    let mint = treasury::QueryMsg::RequiredForMint { asset: world.mars.unchecked(Usdc), usdm: needed.into() };
    let can_mint = || {
        let answer = world.mars.app.wrap().query_wasm_smart::<MintRequirement>(&world.mars.treasury, &mint);
        answer.is_ok_and(|answer| answer.simulation.receipt.is_some())
    };
    market
        .price
        .map(|price| price.median)
        .filter(|price| *price > Decimal::one() && !can_mint())
        .unwrap_or(Decimal::one())
}

//! Guarantees for borrowers and lenders, whatever happens to prices, pools and the chain. Each
//! invariant has a short targeted test and is also checked in the random scenarios.

use cosmwasm_std::{Coin, Decimal, Uint128};
use mars_math::{value_ceil, value_floor};
use mars_testing::Actor::{self, Attacker, Keeper, Minter, Trader};
use mars_testing::Token::{self, Btc, Busd, Usdc};
use mars_testing::{USDM_USDC, hop};
use mars_types::fixed_income::{AUCTION_END, ExecuteMsg, LiquidateReceipt, LoanResponse, QueryMsg};
use mars_types::oracle::{ActionKind, InspectResponse, QueryMsg as OracleQuery};
use mars_types::treasury::{MintRequirement, QueryMsg as TreasuryQuery};
use mars_types::{Asset, Refusal};

use super::action::Dice;
use super::world::{DAY, MILLION, ONE, Outcome, THOUSAND, World};

const BLOCK: u64 = 5;

/// All loans with a debt, and their maturities.
pub fn open(world: &World) -> Vec<(u64, LoanResponse)> {
    let dates = world.mars.dates().dates.into_iter().filter(|date| !date.debt.is_zero());
    let of_date = |date: u64| world.mars.loans(date).into_iter().map(move |loan| (date, loan));
    dates.flat_map(|date| of_date(date.date)).filter(|(_, loan)| !loan.loan.debt.is_zero()).collect()
}

/// Liquidates a loan, and checks what that cost its borrower and its lenders.
pub fn liquidate(
    world: &mut World,
    who: Actor,
    date: u64,
    loan: &LoanResponse,
    usdm: u128,
) -> Result<LiquidateReceipt, Refusal> {
    let (params, decimals) = (world.mars.date(date).terms, decimals(world, &loan.asset));
    // Time may have passed since the caller read it.
    let (asset, borrower) = (loan.asset.clone().into(), loan.borrower.to_string());
    let loan: &LoanResponse = &world.mars.ask_fixed_income(&QueryMsg::Loan { date, asset, borrower });
    let (price, can_mint) = (liquidation_price(world, &loan.asset), can_mint(world, loan.due));
    let receipt = world.mars.liquidate(who, loan, date, usdm)?;
    let Some(high18) = price else {
        assert!(receipt.written_off.is_zero(), "an auction cost lenders: {receipt:?}");
        world.count_auction_call(date, loan);
        return Ok(receipt);
    };
    let with = |amount: Uint128, bps: u16| amount.mul_ceil((10_000 + u128::from(bps), 10_000));
    let premium = if can_mint { 0 } else { 1_000 };
    let max = with(with(receipt.paid + Uint128::one(), params.bonus.0), premium).u128();
    let taken = value_floor(receipt.taken.u128(), high18, decimals).unwrap();
    assert!(receipt.paid <= loan.due && taken <= max, "the borrower lost {taken} µUSD: {receipt:?}");
    let is_covered = value_ceil(loan.loan.collateral.u128(), high18, decimals).unwrap()
        >= with(loan.due, params.least.0).u128();
    assert!(!is_covered || receipt.written_off.is_zero(), "a covered loan cost lenders: {receipt:?}");
    Ok(receipt)
}

/// Forecloses a loan, whose collateral must not be paused. Without a price, that needs a whole auction and books no loss.
pub fn foreclose(world: &mut World, date: u64, loan: &LoanResponse) -> Result<(), Refusal> {
    let before = world.mars.date(date);
    let (asset, borrower) = (loan.asset.clone().into(), loan.borrower.to_string());
    world.mars.tell_fixed_income(Keeper, &ExecuteMsg::Foreclose { date, asset, borrower })?;
    let switch = mars_types::treasury::Switch::Asset(loan.asset.clone());
    let is_paused = world.mars.pauses().pauses.iter().any(|entry| entry.paused && entry.switch == switch);
    assert!(!is_paused, "paused collateral was foreclosed: {loan:?}");
    if liquidation_price(world, &loan.asset).is_none() {
        // Each call, including this one, counts for up to an hour of auction time.
        let seconds = world.auctioned[&(date, loan.asset.key(), loan.borrower.clone())] + 3_600;
        assert!(seconds >= AUCTION_END, "foreclosed after {seconds} s");
        let after = world.mars.date(date);
        assert_eq!((after.lost, after.paid), (before.lost, before.paid));
    }
    Ok(())
}

fn liquidation_price(world: &World, asset: &Asset) -> Option<u128> {
    let inspected: InspectResponse =
        world.mars.ask_oracle(&OracleQuery::Inspect { asset: asset.clone().into() });
    let verdict = inspected.verdicts.iter().find(|verdict| verdict.action == ActionKind::Liquidate)?;
    inspected.limited_price().filter(|_| verdict.refusal.is_none()).map(|price| price.band.high18())
}

fn can_mint(world: &World, usdm: Uint128) -> bool {
    [Usdc, Busd].into_iter().any(|coin| {
        let query = TreasuryQuery::RequiredForMint { asset: world.mars.unchecked(coin), usdm };
        let required =
            world.mars.app.wrap().query_wasm_smart::<MintRequirement>(&world.mars.treasury, &query);
        required.is_ok_and(|required| required.simulation.receipt.is_some())
    })
}

/// The feeders report for up to four hours, until the speed limit no longer holds an asset's price.
pub fn wait_for_price(world: &mut World, asset: &Asset) {
    let query = OracleQuery::Inspect { asset: asset.clone().into() };
    for _ in 0..120 {
        world.mars.advance(120);
        world.feed();
        if world.mars.ask_oracle::<InspectResponse>(&query).held.is_none() {
            return;
        }
    }
}

fn token(world: &World, asset: &Asset) -> Token {
    Token::ALL.into_iter().find(|token| world.mars.asset(*token) == *asset).unwrap()
}

fn decimals(world: &World, asset: &Asset) -> u8 {
    world.seen.assets.iter().find(|entry| entry.asset == *asset).unwrap().decimals
}

/// The collateral of a loan falls at once to this many percent of its debt. The oracle follows at its speed limit.
pub fn crash(world: &mut World, loan: &LoanResponse, percent: u64) -> Outcome {
    let token = token(world, &loan.asset);
    if token == Usdc || token == Busd || loan.loan.collateral.is_zero() {
        return Outcome::Idle;
    }
    let per_unit = Decimal::from_ratio(loan.due, loan.loan.collateral) * Decimal::percent(percent);
    let price = per_unit * Decimal::from_ratio(token.units(1), ONE);
    world.set_market_price(token, price.clamp(Decimal::percent(1), Decimal::percent(100_000_000)), 0);
    world.mars.advance(1);
    world.feed();
    Outcome::Done
}

/// The attacker buys USDM with this share of the pool's USDC, and holds the price there for `seconds`.
pub fn hold_usdm_up(world: &mut World, percent: u64, seconds: u64) -> Outcome {
    let (usdm, usdc) = (world.usdm(), world.mars.asset(Usdc));
    let amount = world.mars.reserves(USDM_USDC)[1] * u128::from(percent) / 100;
    let amount = amount.min(world.mars.balance_of(Attacker, &usdc) / 2);
    if let Err(refusal) = world.mars.swap(Attacker, &usdc, amount.max(1), &[hop(USDM_USDC, &usdm)]) {
        return Outcome::Refused(refusal);
    }
    // The averages follow by a tenth per block with a trade.
    for _ in 0..8 {
        world.mars.advance(BLOCK);
        drop(world.mars.swap(Attacker, &usdc, ONE / 100, &[hop(USDM_USDC, &usdm)]));
    }
    for seconds in [seconds, BLOCK] {
        world.mars.advance(seconds);
        world.feed();
    }
    Outcome::Done
}

/// The attacker pushes the USDM pool or waits out a halt, liquidates what they can, and sells the USDM back. They keep
/// the result only if it pays, so the world drifts towards whatever can be exploited.
pub fn keep_what_pays(world: &mut World, dice: &mut Dice) -> Outcome {
    let (start, before, usdm) = (world.mars.snapshot(), wealth(world), world.mars.usdm_of(Attacker));
    let auctioned = world.auctioned.clone();
    if dice.once_in(4) {
        world.mars.halt(dice.between(DAY, 30 * DAY));
    } else {
        hold_usdm_up(world, dice.between(10, 95), dice.between(600, 7_200));
    }
    for (date, loan) in open(world) {
        drop(liquidate(world, Attacker, date, &loan, world.mars.usdm_of(Attacker)));
    }
    let bought = world.mars.usdm_of(Attacker).saturating_sub(usdm);
    if bought > 0 {
        drop(world.mars.swap(Attacker, &world.usdm(), bought, &[hop(USDM_USDC, &world.mars.asset(Usdc))]));
    }
    if wealth(world) > before {
        return Outcome::Done;
    }
    world.mars.restore(&start);
    world.auctioned = auctioned;
    Outcome::Idle
}

/// The attacker's USDM and possible collateral at market prices, in µUSD.
fn wealth(world: &World) -> u128 {
    let value = |token: Token| {
        let (asset, price18) = (world.mars.asset(token), world.market_price(token).atomics().u128());
        value_floor(world.mars.balance_of(Attacker, &asset), price18, decimals(world, &asset)).unwrap()
    };
    world.mars.usdm_of(Attacker) + Token::COLLATERAL.into_iter().map(value).sum::<u128>()
}

/// The keeper owes 3,000 notes against 0.1 BTC, and the attacker has the USDM to liquidate that.
fn with_a_loan() -> (World, u64) {
    let mut world = World::new();
    let date = world.mars.dates().dates.last().unwrap().date;
    world.mars.provide_term(Trader, date, 10 * THOUSAND).unwrap();
    world.mars.borrow(Keeper, date, Coin::new(Btc.units(1) / 10, "sats"), 3 * THOUSAND).unwrap();
    (world, date)
}

fn the_loan(world: &World) -> LoanResponse {
    open(world).into_iter().find(|(_, loan)| loan.borrower == Keeper.addr()).unwrap().1
}

fn liquidate_the_loan(world: &mut World, date: u64) -> Result<LiquidateReceipt, Refusal> {
    let loan = the_loan(world);
    liquidate(world, Attacker, date, &loan, world.mars.usdm_of(Attacker).min(MILLION))
}

#[test]
fn a_liquidation_costs_the_borrower_at_most_the_debt_and_the_bonus_while_there_is_a_price() {
    let (mut world, date) = with_a_loan();
    world.mars.advance_fresh(date + 15 * DAY - world.mars.now());
    assert!(liquidate_the_loan(&mut world, date).unwrap().loan.debt.is_zero());
}

#[test]
fn a_covered_loan_costs_lenders_nothing_whatever_happens_to_the_usdm_pool() {
    let (mut world, date) = with_a_loan();
    let loan = the_loan(&world);
    assert!(matches!(crash(&mut world, &loan, 104), Outcome::Done));
    for _ in 0..40 {
        world.mars.advance(120);
        world.feed();
    }
    assert!(matches!(hold_usdm_up(&mut world, 93, 1_800), Outcome::Done));
    assert!(liquidate_the_loan(&mut world, date).unwrap().loan.debt.is_zero());
}

#[test]
fn a_covered_loan_costs_lenders_nothing_after_a_halt() {
    let (mut world, date) = with_a_loan();
    world.mars.halt(date + 22 * DAY - world.mars.now());
    liquidate_the_loan(&mut world, date).unwrap_err();
    world.feed();
    liquidate_the_loan(&mut world, date).unwrap();
    assert_eq!(world.mars.date(date).lost, Uint128::zero());
    assert!(world.mars.claim_notes(Minter, date).unwrap() > 0);
}

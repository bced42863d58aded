//! G8: from any state, nobody repays or liquidates a loan, and its lenders help themselves without capital.

use mars_testing::Actor::Stranger;
use mars_types::RefusalCode;
use mars_types::fixed_income::ExecuteMsg;

use super::feeders;
use super::guardian::Switch;
use super::law::Law;
use super::loans::{BORROWER, LENDER, LoanKey, PROVIDER, ROUNDING, account};
use super::world::{World, value};
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};

/// The length of an auction.
const HOURS: u64 = 168;

pub fn with_price(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some(key) = LoanKey::any(world, dice).filter(|_| world.applies(Law::PRICED_FORECLOSURE)) else {
        return Outcome::Idle;
    };
    world.fork(|world| {
        world.scene.feeders.silent = 0;
        feeders::wait_until(world, late_from(world, key) + 30 * DAY);
        if world.seen(key.token).is_paused() {
            return Outcome::Idle;
        }
        // Foreclosure waits for the speed limit. To save hours of reports, the market comes to the oracle's price.
        let price = world.seen(key.token).last().median;
        world.scene.feeders.market.insert(key.token, price);
        for _ in 0..5 {
            if world.inspect(key.token).price.unwrap().median != world.seen(key.token).last().median {
                feeders::wait(world, 120);
            }
        }
        if Switch::Asset(key.token).is_paused(&world.mars) {
            return foreclose_paused(world, key);
        }
        let (loan, band) = (key.load(&world.mars), world.seen(key.token).last().band);
        let Some(taken) = foreclose(world, key, Law::PRICED_FORECLOSURE) else { return Outcome::Idle };
        let is_enough =
            taken == loan.collateral || value(key.token, taken, band.high) + ROUNDING >= loan.debt;
        let holds = is_enough && value(key.token, taken, band.low) <= loan.due;
        world.check(
            Law::PRICED_FORECLOSURE,
            holds,
            format_args!("lenders got {taken} of {loan:?} at {band:?}"),
        );
        Outcome::Done
    })
}

/// The feeders are gone for good. Somebody runs the auction's clock, and the attacker may bid at its end.
pub fn without_price(world: &mut World, dice: &mut Dice) -> Outcome {
    let Some(key) = LoanKey::any(world, dice) else { return Outcome::Idle };
    if !world.applies(Law::UNPRICED_FORECLOSURE) && !world.applies(Law::FAIR_AUCTION) {
        return Outcome::Idle;
    }
    world.fork(|world| {
        let days = if world.mars.solvency().recovery.is_some() { 37 } else { 7 };
        let start = late_from(world, key) + days * DAY;
        feeders::elapse(world, start.saturating_sub(world.mars.now()).max(DAY));
        if Switch::Price(key.token).is_paused(&world.mars) {
            return Outcome::Idle;
        }
        let first = key.load(&world.mars);
        let (due, collateral) = (first.due, first.collateral);
        let call = key.message(&world.mars, "auction");
        for _ in 0..=HOURS + dice.choose(&[0, 12]) {
            let outcome = Outcome::from(world.mars.transact(Stranger, vec![call.clone()]));
            if !outcome.is_done() {
                world.check(Law::UNPRICED_FORECLOSURE, false, format_args!("no auction: {outcome:?}"));
                return outcome;
            }
            world.mars.advance(3_600);
        }
        // At the lowest price, the whole debt buys all the collateral.
        let bought_by = |usdm: u128| collateral * usdm / due;
        if !dice.once_in(3)
            && let Ok((paid, taken)) = key.liquidate(world, due * dice.choose(&[9, 3]) / 10)
        {
            world.check(
                Law::FAIR_AUCTION,
                taken <= bought_by(paid),
                format_args!("{paid} bought {taken} of {first:?}"),
            );
        }
        if dice.once_in(2) {
            let half = key.load(&world.mars).debt / 2;
            world.tell(BORROWER, key.repay(world, half, world.mars.usdm_of(BORROWER)));
        }
        if Switch::Asset(key.token).is_paused(&world.mars) {
            return foreclose_paused(world, key);
        }
        let rest = key.load(&world.mars);
        let Some(taken) = foreclose(world, key, Law::UNPRICED_FORECLOSURE) else { return Outcome::Idle };
        let fair = bought_by(rest.debt).min(rest.collateral)..=bought_by(rest.due);
        world.check(
            Law::UNPRICED_FORECLOSURE,
            fair.contains(&taken),
            format_args!("lenders got {taken}, not {fair:?}"),
        );
        Outcome::Done
    })
}

/// The end of the grace period. A recovery postpones it, and so does a pause of trading, by at most 14 days.
fn late_from(world: &World, key: LoanKey) -> u64 {
    let latest = key.date + 15 * DAY;
    match key.load(&world.mars).late_after {
        None => key.date.max(world.mars.now()),
        Some(_) if Switch::Trade.is_paused(&world.mars) => latest,
        Some(time) => time.min(latest),
    }
}

/// Lenders must not be left with a coin that the treasury has paused, with or without a price.
fn foreclose_paused(world: &mut World, key: LoanKey) -> Outcome {
    let outcome = world.tell(Stranger, key.message(&world.mars, "foreclose"));
    let holds = matches!(&outcome, Outcome::Refused(refusal) if refusal.code == RefusalCode::Paused);
    world.check(Law::PAUSED_COLLATERAL, holds, format_args!("{outcome:?}"));
    outcome
}

/// An account without funds forecloses, and the lenders claim. Returns the collateral that the borrower lost.
fn foreclose(world: &mut World, key: LoanKey, law: Law) -> Option<u128> {
    let before = key.load(&world.mars);
    let outcome = world.tell(Stranger, key.message(&world.mars, "foreclose"));
    let after = key.load(&world.mars);
    world.check(law, after.debt == 0, format_args!("{after:?} is left: {outcome:?}"));
    let (date, taken, mut received) = (key.date, before.collateral - after.collateral, 0);
    for lender in [LENDER, PROVIDER] {
        let (had, asset) = (world.mars.balance(lender, key.token), world.mars.unchecked(key.token));
        let units = account(&world.mars, lender, date).units;
        for claim in [
            ExecuteMsg::Withdraw { date, units, recipient: None },
            ExecuteMsg::ClaimCollateral { date, asset, recipient: None },
        ] {
            world.tell(lender, world.mars.call(&world.mars.fixed_income, &claim));
        }
        received += world.mars.balance(lender, key.token) - had;
    }
    // A few of the pool's shares are locked for ever.
    world.check(
        law,
        received + taken / 1_000_000 + 2 >= taken,
        format_args!("lenders claimed {received} of {taken}"),
    );
    outcome.is_done().then_some(taken)
}

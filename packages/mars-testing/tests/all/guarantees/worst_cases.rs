//! The table of losses at full size. A theft must also come close to its figure, so that one that has stopped working
//! cannot pass unnoticed.

use cosmwasm_std::Decimal;
use mars_testing::Actor::Attacker;
use mars_testing::Token::{Btc, Usdc, Xms};

use super::loans::{self, BORROWER};
use super::losses::DRAIN;
use super::scenarios::launched;
use super::thefts::{self, Timing};
use super::world::World;
use super::{exits, feeders, minting, reserve, stage};
use crate::simulation::DAY;
use crate::simulation::action::Dice;
use crate::{MILLION, ONE, THOUSAND};

/// Without loans, and with room for a million more USDM below the supply cap.
fn grown() -> World {
    let mut world = launched();
    let loan = world.scene.loans.remove(0);
    let debt = loan.load(&world.mars).debt;
    world.mars.give_usdm(Attacker, BORROWER, debt);
    assert!(world.tell(BORROWER, loan.repay(&world, debt, debt)).is_done());
    fill_supply_cap(&mut world);
    let excess = world.mars.usdm_supply() - 19 * MILLION;
    assert!(exits::exit_with(&mut world, &Attacker.addr(), excess).is_done());
    thefts::calm(&mut world);
    world
}

/// Takes days, because the cap has to grow. Returns the USDC that the attacker has deposited.
fn fill_supply_cap(world: &mut World) -> u128 {
    let mint = |_| {
        thefts::calm(world);
        minting::mint_most(world)
    };
    (0..4).map(mint).sum()
}

#[track_caller]
fn assert_reaches(world: &mut World, event: &str, theft: impl FnOnce(&mut World) -> u128) {
    let (gain, figure) = (world.fork(theft) / ONE, world.published(event) / ONE);
    println!("{event}: ${gain}");
    assert!(gain >= figure * 3 / 4, "{event}: ${gain} is far below ${figure}");
}

fn assert_thefts_of_both_stages(world: &mut World) {
    let lies = [(Usdc, 9_000), (Xms, 9_000), (Btc, 9_000)];
    let gain = world.fork(|world| thefts::misprice_backing(world, 3, Timing::WithinOneTransaction, &lies));
    assert_eq!(gain, 0);
    for timing in [Timing::Always, Timing::BetweenRounds] {
        let gain = world.fork(|world| thefts::misprice_backing(world, 3, timing, &lies));
        println!("They keep doing so: ${}", gain / ONE);
        assert!(gain >= world.published("They keep doing so") / 2);
    }
    // The honest reports stay valid beside so small a lie.
    world.fork(|world| thefts::misprice_backing(world, 3, Timing::Always, &[(Usdc, 9_810)]));
    assert_reaches(world, "Three feeders misprice collateral", |world| {
        thefts::misprice_collateral(world, Timing::Always, 100)
    });
    assert_reaches(world, "The BTC voucher fails", thefts::spend_failed_btc);
    assert_reaches(world, "The guardian pauses", |world| thefts::trade_on_paused_price(world, 120));
    assert_reaches(world, DRAIN, thefts::drain_as_cartel);
}

fn assert_cost_of_closing_minting(world: &mut World, close: impl FnOnce(&mut World)) {
    let before = world.wealth();
    close(world);
    let (cost, figure) = (before - world.wealth(), world.published("Somebody closes minting"));
    assert!(cost.abs_diff(figure) < figure / 20, "closing minting cost {cost}");
}

/// A claim that was queued before USDC failed gets nothing once the guard has acted.
fn assert_guard_stops_queue(world: &mut World) {
    assert!(reserve::queue(world, 250 * THOUSAND).is_done());
    let is_paid = |world: &mut World| {
        (0..20).for_each(|_| feeders::wait(world, 10));
        let before = world.mars.xms_of(Attacker);
        reserve::settle(world);
        world.mars.xms_of(Attacker) > before
    };
    assert!(is_paid(world));
    world.scene.feeders.market.insert(Usdc, Decimal::percent(80));
    assert!(!is_paid(world));
}

#[test]
fn stage_1_loses_what_the_table_says() {
    let world = &mut grown();
    assert_thefts_of_both_stages(world);
    assert_reaches(world, DRAIN, thefts::spend_failed_usdc);
    assert_reaches(world, "Somebody starts stage 2", thefts::time_second_stage);
    world.fork(assert_guard_stops_queue);
}

#[test]
fn in_stage_1_one_exit_fee_closes_minting_for_a_month() {
    assert_cost_of_closing_minting(&mut launched(), |world| {
        let usdm = fill_supply_cap(world);
        feeders::wait(world, 30 * DAY);
        assert!(minting::mint_most(world) < ONE);
        exits::exit_with(world, &Attacker.addr(), usdm);
    });
}

#[test]
fn stage_2_loses_what_the_table_says() {
    let world = &mut grown();
    assert!(stage::enter_second(world, &mut Dice::of(&[1])).is_done());
    thefts::calm(world);
    assert_thefts_of_both_stages(world);
    exits::exit_with(world, &Attacker.addr(), 5 * MILLION);
    assert_cost_of_closing_minting(world, |world| {
        while let usdm @ THOUSAND.. = minting::mint_most(world) {
            exits::exit_with(world, &Attacker.addr(), usdm);
        }
    });
}

#[test]
fn holding_xms_down_takes_only_the_daily_limit() {
    let world = &mut launched();
    thefts::calm(world);
    world.fork(|world| {
        thefts::gather_usdm(world);
        let before = world.wealth();
        thefts::hold_xms_down(world, 50, 5_400);
        assert!(world.wealth() <= before, "a quick fall must not pay");
    });
    assert_reaches(world, DRAIN, |world| thefts::hold_xms_down(world, 81, DAY));
    assert_reaches(world, DRAIN, |world| thefts::hold_xms_down(world, 81, 3 * DAY));
}

#[test]
fn a_trader_who_adds_liquidity_takes_no_more() {
    let world = &mut grown();
    thefts::deepen_pool(world);
    assert_reaches(world, DRAIN, |world| thefts::hold_xms_down(world, 81, 3 * DAY));
}

/// Each USDM minted can take XMS in an exit, so the table's daily figure rests on this limit.
#[test]
fn in_stage_2_liquidity_raises_the_supply_cap_but_not_the_mint_limit() {
    let world = &mut grown();
    assert!(stage::enter_second(world, &mut Dice::of(&[1])).is_done());
    thefts::deepen_pool(world);
    (0..3).for_each(|_| thefts::calm(world));
    let epoch = world.mars.epoch();
    assert!(epoch.cap_user.u128() > 21 * MILLION, "{epoch:?}");
    assert_eq!(epoch.mint_limit.capacity.u128(), MILLION);
}

#[test]
fn when_btc_halves_each_liquidation_books_its_part_of_the_loss() {
    assert_reaches(&mut grown(), "BTC halves", |world| {
        let key = loans::fill_cap(world, BORROWER).unwrap();
        loans::move_to_threshold(world, key);
        feeders::settle(world, world.scene.feeders.market[&Btc] * Decimal::percent(50));
        let (first, mut paid) = (key.load(&world.mars), 0);
        while let Ok((usdm, _)) = key.liquidate(world, 50 * THOUSAND) {
            paid += usdm;
            let rest = key.load(&world.mars);
            let share = first.debt * rest.collateral / first.collateral;
            assert!(rest.debt <= share + ONE, "notes still count on {rest:?}");
        }
        world.check_loss("BTC halves", first.debt - paid, 0)
    });
}

//! Courses of events that are too long or too particular for a random search. All laws are checked along the way.

use cosmwasm_std::Decimal;
use mars_testing::Actor::{Guardian, Minter, Stranger, Trader};
use mars_testing::Token::{Btc, Usdc, Xms};
use mars_testing::{Bill, XMS_USDC};
use mars_types::delegator::{ChainVote, ExecuteMsg};
use mars_types::governance::Choice;

use super::dao::MAJORITY;
use super::guardian::{self, Switch};
use super::law::Party;
use super::world::World;
use super::{exits, feeders, launch, minting, stage};
use crate::simulation::DAY;
use crate::simulation::action::Dice;
use crate::simulation::search::Simulator;
use crate::{MILLION, THOUSAND};

pub fn launched() -> World {
    let mut world = World::create(None);
    assert!(launch::launch(&mut world, &mut Dice::of(&[])).is_done());
    world
}

fn with_false_feeders() -> World {
    let mut world = launched();
    assert!(stage::enter_second(&mut world, &mut Dice::of(&[1])).is_done());
    world.scene.dishonest = vec![Party::AllFeeders, Party::MostFeeders];
    world.scene.feeders.liars = feeders::FEEDERS;
    world
}

/// An expedited vote of the chain lasts eleven days.
#[test]
fn g2_the_bond_can_vote_before_a_chain_proposal_ends() {
    let mut world = launched();
    let (mars, proposal) = (&mut world.mars, 1);
    let calls = [ExecuteMsg::Decide { proposal, option: ChainVote::No }, ExecuteMsg::Vote { proposal }];
    let (bill, published) =
        (Bill::of(calls.map(|call| mars.call(&mars.delegator, &call)).into()), mars.now());
    let id = mars.propose(MAJORITY, bill).unwrap();
    mars.until_vote(id);
    mars.vote(MAJORITY, id, Choice::For).unwrap();
    mars.until_decided(id);
    mars.queue(id).unwrap();
    mars.until_ready(id);
    mars.execute(id).unwrap();
    assert!(mars.now() < published + 11 * DAY);
}

#[test]
fn g4_the_guard_and_the_guardian_keep_false_feeders_from_the_reserve_until_the_sunset() {
    let mut world = with_false_feeders();
    let xms_paid = |world: &mut World| {
        world.fork(|world| {
            let before = world.mars.xms_of(Minter);
            assert!(exits::exit_with(world, &Minter.addr(), MILLION).is_done());
            world.mars.xms_of(Minter) - before
        })
    };
    world.scene.feeders.lies = [(Usdc, 9_000), (Xms, 9_000)].into();
    feeders::wait(&mut world, 10);
    assert_eq!(xms_paid(&mut world), 0, "exits follow the anchor");
    feeders::wait(&mut world, 30);
    assert!(xms_paid(&mut world) > 0, "the lie pays until the guard acts");
    feeders::wait(&mut world, 30);
    assert_eq!(xms_paid(&mut world), 0);
    guardian::pause_switch(&mut world, Switch::Redeem, true);
    while world.mars.now() < world.sunset {
        assert_eq!(xms_paid(&mut world), 0);
        feeders::wait(&mut world, 20 * DAY);
    }
    assert!(world.mars.transact(Guardian, vec![Switch::Redeem.message(&world.mars, "pause")]).is_err());
}

#[test]
fn g4_the_ten_percent_count_from_the_price_before_a_sudden_rise() {
    let mut world = with_false_feeders();
    let prices = [100_000, 100].map(|lie| {
        world.scene.feeders.lies.insert(Btc, lie);
        feeders::wait(&mut world, 1);
        world.seen(Btc).last().median.to_uint_floor().u128()
    });
    assert_eq!(prices, [63_000, 54_001]);
}

#[test]
fn g5_minting_resumes_an_hour_after_the_guardian_lifts_a_false_alarm() {
    let mut world = launched();
    let can_mint = |world: &mut World| minting::deposit(world, Trader, Usdc, THOUSAND).is_done();
    world.scene.guard.frozen = Some(Usdc);
    for _ in 0..2 {
        assert!(can_mint(&mut world));
        feeders::wait(&mut world, 60);
    }
    // Without its pool, XMS has no price, which also closes minting.
    for switch in [Switch::Asset(Usdc), Switch::Swap(XMS_USDC)] {
        assert!(guardian::lift_switch(&mut world, switch).is_done());
    }
    for seconds in [1_800, 1_799, 1] {
        assert!(!can_mint(&mut world));
        feeders::wait(&mut world, seconds);
    }
    assert!(can_mint(&mut world));
}

#[test]
fn the_guard_keeps_a_failed_coin_and_its_xms_pool_paused_without_a_gap() {
    let mut world = launched();
    world.scene.guard.frozen = Some(Usdc);
    for _ in 0..2 {
        feeders::wait(&mut world, 60);
    }
    for day in 1..=30 {
        feeders::elapse(&mut world, DAY);
        for switch in [Switch::Asset(Usdc), Switch::Redeem, Switch::Settle, Switch::Swap(XMS_USDC)] {
            assert!(switch.is_paused(&world.mars), "{switch:?} is open on day {day}");
        }
        feeders::wait(&mut world, 5);
    }
}

#[test]
fn g8_a_crash_delays_a_foreclosure_by_an_hour() {
    let mut world = launched();
    let loan = world.scene.loans[0];
    feeders::wait_until(&mut world, loan.date + 31 * DAY);
    *world.scene.feeders.market.get_mut(&loan.token).unwrap() *= Decimal::percent(50);
    let minutes = (0..=60).step_by(2).find(|_| {
        feeders::wait(&mut world, 120);
        world.tell(Stranger, loan.message(&world.mars, "foreclose")).is_done()
    });
    assert_eq!(minutes, Some(60));
}

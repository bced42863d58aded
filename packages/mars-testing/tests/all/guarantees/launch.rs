//! The beginning of every scenario: who is dishonest, the genesis event, and the first loan.

use mars_testing::Actor::{Attacker, Keeper, Minter, Owner, Trader};
use mars_testing::Mars;
use mars_testing::Token::{Usdc, Xms};
use mars_types::vesting::Schedule;
use mars_types::{genesis, treasury};

use super::dao::{STAKERS, TEAM};
use super::law::Party::{AllFeeders, Guardian, MostFeeders};
use super::world::World;
use super::{feeders, loans};
use crate::MILLION;
use crate::simulation::action::Dice;
use crate::simulation::{DAY, Outcome};

/// The team's vesting XMS reaches the heavy quorum alone.
pub fn distribute_xms(mars: &mut Mars) {
    for (staker, stake) in STAKERS {
        mars.give(Owner, staker, Xms, stake + if staker == Attacker { 40 * MILLION } else { MILLION });
        mars.stake(staker, stake).unwrap();
    }
    let (dao, grant) = (mars.governance.clone(), 150 * MILLION);
    mars.open_plan(&dao, "team", grant, Schedule::linear(mars.now(), 1_000 * DAY)).unwrap();
    mars.assign(&dao, "team", &[(TEAM.addr(), grant)]).unwrap();
}

pub fn launch(world: &mut World, dice: &mut Dice) -> Outcome {
    let liars = dice.choose(&[0, 1, 2, 3, 5, 0, 0, 0]);
    let parties = [(AllFeeders, liars > 0), (MostFeeders, liars > 2), (Guardian, dice.once_in(5))];
    world.scene.has_hostile_majority = dice.once_in(4);
    let dishonest: Vec<_> = parties.into_iter().filter(|(_, is)| *is).map(|(party, _)| party).collect();
    world.note(format_args!("  {liars} feeders lie; not honest: {dishonest:?}"));
    world.scene.dishonest = dishonest;
    world.scene.feeders.liars = liars;

    let terms = world.mars.ask_genesis::<genesis::ConfigResponse>(&genesis::QueryMsg::Config {}).terms;
    feeders::wait_until(world, terms.start);
    world.mars.tell_treasury(Keeper, &treasury::ExecuteMsg::Poke {}).unwrap();
    let total = dice.choose(&[terms.cap, terms.minimum + terms.minimum, terms.cap + terms.minimum]).u128();
    let depositors = [(Minter, 60), (Trader, 15), (Attacker, 25)];
    for (who, percent) in depositors {
        world.mars.deposit_genesis(who, Usdc, total * percent / 100).unwrap();
    }
    // After two hours, anyone can launch on any terms.
    feeders::wait_until(world, terms.start + terms.duration + 7_200);
    world.mars.launch(Attacker).unwrap();
    for (who, _) in depositors {
        world.mars.tell_genesis(who, &genesis::ExecuteMsg::Claim { part: None }).unwrap();
    }
    feeders::wait(world, 3_600);
    loans::borrow(world, dice)
}

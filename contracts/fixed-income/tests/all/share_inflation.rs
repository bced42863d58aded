//! Attack: the first provider inflates the share price, so that later deposits round down to zero shares.

use mars_testing::Actor::Minter;
use mars_testing::Token::Usdc;

use super::world::{World, NOW, ONE};

#[test]
fn a_large_donation_does_not_dilute_the_next_provider() {
    let mut world = World::new();
    let date = mars_fixed_income::dates::next(NOW)[2];
    let units = world.provide("attacker", date, 100 * ONE, 0).unwrap().units.u128();
    world.withdraw("attacker", date, units).unwrap();
    world.mars.mint(Minter, Usdc, 10_000 * ONE).unwrap();
    world.mars.give_usdm(Minter, world.mars.fixed_income.clone(), 1_000_000 * ONE);
    let units = world.provide("victim", date, 1_000 * ONE, 0).unwrap().units.u128();
    let back = world.withdraw("victim", date, units).unwrap().usdm.u128();
    assert!(1_000 * ONE - back <= 3_000, "{back} came back");
    world.assert_invariants();
}

//! Attack: a guardian traps holders on the other chain.

use mars_types::bridge::{ExecuteMsg, Switch};
use mars_types::RefusalCode::{AlreadyPaused, PauseResting};

use super::world::{refused, World, CHANNEL, START};
use super::{DAY, ONE};

#[test]
fn an_inbound_pause_lasts_two_weeks_with_a_one_week_cooldown() {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    let packet = world.send(10 * ONE).unwrap();
    world.arrive(&packet);
    let pause = || ExecuteMsg::Pause { switch: Switch::Home(CHANNEL.into()) };
    world.execute("guardian", pause()).unwrap();
    assert_eq!(world.execute("guardian", pause()).unwrap_err().code, AlreadyPaused);
    world.send_inbound(ONE).unwrap_err();

    world.now = 14 * DAY;
    world.send_inbound(ONE).unwrap();
    refused(world.execute("guardian", pause()), PauseResting, START + 14 * DAY, START + 21 * DAY);
    world.now = 21 * DAY;
    world.execute("guardian", pause()).unwrap();

    // Ending it early does not shorten the cooldown.
    world.execute("guardian", ExecuteMsg::Unpause { switch: Switch::Home(CHANNEL.into()) }).unwrap();
    world.send_inbound(ONE).unwrap_err();
    world.now += 3_600;
    world.send_inbound(ONE).unwrap();
    refused(world.execute("guardian", pause()), PauseResting, START + 21 * DAY + 3_600, START + 42 * DAY);
}

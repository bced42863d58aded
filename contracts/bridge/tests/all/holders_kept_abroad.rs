//! Attack 14: a guardian traps holders on the other chain.

use mars_types::bridge::{ExecuteMsg, Switch};
use mars_types::RefusalCode::{AlreadyPaused, PauseResting, Unauthorized};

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

    // The MarsDAO ends it earlier, and the guardian cannot.
    let unpause = || ExecuteMsg::Unpause { switch: Switch::Home(CHANNEL.into()) };
    refused(world.execute("guardian", unpause()), Unauthorized, super::world::account("guardian"), "owner");
    world.execute("owner", unpause()).unwrap();
    world.send_inbound(ONE).unwrap();
}

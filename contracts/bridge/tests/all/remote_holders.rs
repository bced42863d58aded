//! The guardian's pause of inbound transfers must hold off a hostile chain, but not trap holders for ever.

use cw_storage_plus::Map;
use mars_types::bridge::{ExecuteMsg, QueryMsg, Switch};
use mars_types::pause::{GuardianPause, PauseSwitch, PausesResponse};
use mars_types::RefusalCode::Paused;

use super::world::{refused, World, CHANNEL, START};
use super::{DAY, ONE};

const INBOUND: &str = "home:channel-0";

fn with_remote_holders() -> World {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    let packet = world.send(10 * ONE).unwrap();
    world.arrive(&packet);
    world
}

fn pause(world: &mut World) {
    world.execute("guardian", ExecuteMsg::Pause { switch: Switch::Home(CHANNEL.into()) }).unwrap();
}

#[track_caller]
fn assert_paused_until(world: &mut World, end: u64) {
    world.now = end - 1;
    refused(world.send_inbound(ONE), Paused, INBOUND, START + end);
    world.now = end;
    world.send_inbound(ONE).unwrap();
}

#[test]
fn an_inbound_pause_ends_two_weeks_after_its_last_renewal() {
    let mut world = with_remote_holders();
    pause(&mut world);
    world.now = 13 * DAY;
    pause(&mut world);
    assert_paused_until(&mut world, 27 * DAY);
}

#[test]
fn the_guardian_can_pause_again_right_after_a_false_alarm() {
    let mut world = with_remote_holders();
    pause(&mut world);
    world.execute("guardian", ExecuteMsg::Unpause { switch: Switch::Home(CHANNEL.into()) }).unwrap();
    assert_paused_until(&mut world, 3_600);
    pause(&mut world);
    assert_paused_until(&mut world, 3_600 + 14 * DAY);
}

#[test]
fn a_cooldown_from_before_0_22_neither_shows_nor_applies() {
    let mut world = with_remote_holders();
    let with_cooldown = GuardianPause { lapse: 14 * DAY, rest: 7 * DAY };
    let stored = PauseSwitch::default().by_guardian(START, with_cooldown).unwrap();
    let store = world.transact(|deps, _| {
        Map::new("switches").save(deps.storage, INBOUND, &stored)?;
        Ok((vec![], vec![]))
    });
    store.unwrap();
    let PausesResponse { pauses } = world.query::<PausesResponse<Switch>>(QueryMsg::Pauses {});
    let entry = pauses.iter().find(|entry| entry.paused).unwrap();
    assert_eq!(entry.state, PauseSwitch { pause: stored.pause, guardian_rests_until: 0 });

    assert_paused_until(&mut world, 14 * DAY);
    pause(&mut world);
    assert_paused_until(&mut world, 28 * DAY);
}

//! Failed and timed-out transfers are refunded regardless of pauses and rate limits.

use mars_types::bridge::{ExecuteMsg, Switch};
use mars_types::RefusalCode::{Balance, InvalidInput};

use super::world::{attribute, refused, World, CHANNEL, INITIAL_BALANCE};
use super::ONE;

#[test]
fn both_kinds_are_refunded_while_everything_is_paused_and_empty() {
    let mut world = World::new(10 * ONE, 10_000 * ONE);
    let packets = [world.send(7 * ONE).unwrap(), world.send(3 * ONE).unwrap()];
    world.set_lane(CHANNEL, "usdm", 0, 10_000 * ONE).unwrap();
    for switch in [Switch::Out(CHANNEL.into()), Switch::Home(CHANNEL.into())] {
        world.execute("owner", ExecuteMsg::Pause { switch }).unwrap();
    }
    let events = world.fail(&packets[0]);
    assert_eq!(attribute(&events, "mars_bridge_refunded", "amount"), "7000000");
    world.time_out(&packets[1]);
    assert_eq!((world.balance("usdm", "alice"), world.balance("usdm", "bridge")), (INITIAL_BALANCE, 0));
    assert_eq!(world.levels()[2], 0);
}

/// As in ibc-go: the packet stays open until somebody relays what the other chain really wrote.
#[test]
fn a_malformed_acknowledgement_changes_nothing() {
    let mut world = World::new(10 * ONE, 10_000 * ONE);
    let packet = world.send(ONE).unwrap();
    for data in ["", "{}", "AQ==", r#"{"result":1}"#, r#"{"other":"x"}"#] {
        let refusal = world.acknowledge(&packet, data.as_bytes()).unwrap_err();
        assert_eq!(refusal.code, InvalidInput, "{data}");
    }
    world.time_out(&packet);
    world.assert_accounting();
}

/// The chain accepts one outcome per packet; if it did not, the accounting would still balance.
#[test]
fn nothing_is_refunded_beyond_what_is_out() {
    let mut world = World::new(10 * ONE, 10_000 * ONE);
    let packet = world.send(ONE).unwrap();
    world.fail(&packet);
    refused(world.acknowledge(&packet, br#"{"error":"again"}"#), Balance, ONE, 0);
    assert_eq!(world.balance("usdm", "alice"), INITIAL_BALANCE);
}

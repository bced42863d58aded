//! Inbound transfers. A rejected transfer changes no state and is refunded on the source chain.

use mars_types::bridge::{ExecuteMsg, Switch};
use mars_types::RefusalCode::{InvalidInput, Paused, TokenItself};

use super::world::{account, attribute, home, refused, World, CHANNEL};
use super::ONE;

fn bridged(amount: u128) -> World {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    let packet = world.send(amount).unwrap();
    world.arrive(&packet);
    world.confirm(&packet);
    world
}

#[test]
fn the_receiver_is_paid() {
    let mut world = bridged(10 * ONE);
    let events = world.send_inbound(4 * ONE).unwrap();
    assert_eq!(attribute(&events, "mars_bridge_home", "receiver"), account("bob").as_str());
    assert_eq!((world.balance("usdm", "bob"), world.balance("usdm", "bridge")), (4 * ONE, 6 * ONE));
    world.assert_accounting();
}

/// Receivers that no acknowledgement could name, the bridge itself, and both tokens.
#[test]
fn receivers_that_nobody_could_pay() {
    let mut world = bridged(10 * ONE);
    let upper = account("bob").as_str().to_uppercase();
    let bridge = account("bridge").into_string();
    let usdm = account("usdm").into_string();
    let xms = account("xms").into_string();
    for receiver in ["", "<x>&", "osmo1carol", &upper, &bridge, &usdm, &xms] {
        let mut transfer = home(ONE);
        transfer.receiver = receiver.into();
        assert_eq!(world.receive(transfer).unwrap_err().code, InvalidInput, "{receiver}");
    }
    world.blocked.insert(account("bob"));
    assert_eq!(world.send_inbound(ONE).unwrap_err().code, TokenItself);
    world.assert_accounting();
}

#[test]
fn a_pause_affects_one_direction() {
    let mut world = bridged(10 * ONE);
    let out = || Switch::Out(CHANNEL.into());
    world.execute("guardian", ExecuteMsg::Pause { switch: out() }).unwrap();
    world.execute("owner", ExecuteMsg::ConfirmPause { switch: out() }).unwrap();
    refused(world.send(ONE), Paused, "out:channel-0", "owner");
    world.send_inbound(ONE).unwrap();
    world.execute("owner", ExecuteMsg::Unpause { switch: out() }).unwrap();
    world.send(ONE).unwrap();
}

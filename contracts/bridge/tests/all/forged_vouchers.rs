//! Attack: a compromised chain returns more vouchers than its users hold.

use mars_types::bridge::{ExecuteMsg, Switch};
use mars_types::RefusalCode::{Balance, BridgeLimit, Paused};

use super::windows::{fifty_million_bridged, SETTLED};
use super::world::{home, refused, World, CHANNEL, START};
use super::{DAY, HOUR, ONE};

#[test]
fn it_takes_a_quarter_at_once_and_little_more_in_an_hour() {
    let mut world = fifty_million_bridged();
    let total = 50_000_000 * ONE;
    let mut per_mille = vec![];
    for minute in 0..=24 * 60 {
        world.now = SETTLED + minute * 60;
        let level = world.levels()[1];
        if level > 0 {
            world.receive(home(level)).unwrap();
        }
        if [0, HOUR, 6 * HOUR, DAY].contains(&(minute * 60)) {
            let taken = total - world.levels()[2];
            per_mille.push((taken * 1_000 + total / 2) / total);
        }
    }
    assert_eq!(per_mille, [250, 258, 295, 416]);
}

#[test]
fn withheld_acknowledgements_add_only_what_left_since_yesterday() {
    let limit = 1_000_000 * ONE;
    let mut world = World::new(limit, limit);
    let mut packets = vec![];
    for day in 0..20 {
        world.now = day * DAY;
        packets.push(world.send(limit).unwrap());
    }
    for packet in &packets {
        world.arrive(packet);
        world.confirm(packet);
        // The attacker withdraws the maximum after each one.
        let level = world.levels()[1];
        if level > 0 {
            world.receive(home(level)).unwrap();
        }
    }
    // The daily limit, and the transfers of yesterday and today. Nothing counted towards the quarter.
    assert_eq!(20 * limit - world.levels()[2], 3 * limit);
}

#[test]
fn inbound_transfers_cannot_exceed_the_escrow() {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    world.send(100 * ONE).unwrap();
    refused(world.receive(home(100 * ONE + 1)), Balance, 100 * ONE + 1, 100 * ONE);
    refused(world.receive(home(u128::MAX)), BridgeLimit, u128::MAX, 1_000_000 * ONE);
    world.receive(home(100 * ONE)).unwrap();
    refused(world.receive(home(1)), Balance, 1, 0);
}

#[test]
fn the_guardian_stops_it() {
    let mut world = fifty_million_bridged();
    let switch = Switch::Home(CHANNEL.into());
    world.execute("guardian", ExecuteMsg::Pause { switch }).unwrap();
    refused(world.receive(home(1)), Paused, "home:channel-0", START + SETTLED + 14 * DAY);
    // The other direction stays open.
    world.send(ONE).unwrap();
}

#[test]
fn refunded_transfers_do_not_make_withheld_acknowledgements_recent() {
    let limit = 1_000_000 * ONE;
    let mut world = World::new(limit, limit);
    let mut withheld = vec![];
    for _ in 0..20 {
        withheld.push(world.send(limit).unwrap());
        world.now += DAY;
    }
    world.now += 7 * DAY;
    for packet in &withheld {
        let own = world.send(limit).unwrap();
        world.arrive(packet);
        world.confirm(packet);
        world.fail(&own);
    }
    let [_, level, outstanding] = world.levels();
    world.receive(home(level.min(outstanding))).unwrap();
    let taken = world.balance("usdm", "bob");
    assert!(taken <= outstanding / 4, "{taken} of {outstanding}");
}

#[test]
fn its_own_pending_transfers_do_not_raise_the_quarter() {
    let limit = 1_000_000 * ONE;
    let mut world = fifty_million_bridged();
    let own = world.send(10 * limit).unwrap();
    world.send(4).unwrap();
    world.now += DAY;
    world.receive(home(world.levels()[1])).unwrap();
    world.fail(&own);
    assert_eq!(world.balance("usdm", "bob"), 50 * limit / 4);
}

#[test]
fn tokens_that_have_returned_do_not_count_towards_the_quarter() {
    let mut world = fifty_million_bridged();
    let own = world.send(10_000_000 * ONE).unwrap();
    world.arrive(&own);
    world.confirm(&own);
    world.send_inbound(22_000_000 * ONE).unwrap();
    world.now += 30 * DAY;
    let quarter = 38_000_000 * ONE / 4;
    assert_eq!(world.levels()[1..], [quarter, 4 * quarter]);
    refused(world.receive(home(quarter + 1)), BridgeLimit, quarter + 1, quarter);
}

#[test]
fn a_quiet_hour_refills_from_the_quarter_of_what_is_left() {
    let mut world = fifty_million_bridged();
    world.receive(home(12_500_000 * ONE)).unwrap();
    world.now += HOUR;
    assert_eq!(world.levels()[1], 390_625 * ONE);
}

//! Listing tokens on channels.

use mars_types::bridge::{LanesResponse, QueryMsg, Switch};
use mars_types::pause::PausesResponse;
use mars_types::RefusalCode::{InvalidInput, NotFound, TooMany, WrongToken};

use super::world::{account, refused, World, CHANNEL, COUNTERPARTY_CHANNEL};
use super::ONE;

const LIMIT: u128 = 1_000_000 * ONE;
const MAX: u128 = 1_000_000_000 * ONE;
const MIN: u128 = 10_000 * ONE;

#[test]
fn lane_listings_are_validated() {
    let mut world = World::unlisted();
    refused(world.set_lane(CHANNEL, "usdm", 0, 0), NotFound, CHANNEL, "an existing entry");
    world.connect(CHANNEL, COUNTERPARTY_CHANNEL, "connection-0");
    refused(world.set_lane(CHANNEL, "gold", LIMIT, LIMIT), WrongToken, account("gold"), account("usdm"));
    refused(world.set_lane(CHANNEL, "usdm", MAX + 1, LIMIT), InvalidInput, MAX + 1, format!("0 to {MAX}"));
    let limits = format!("{MIN} to {MAX}");
    refused(world.set_lane(CHANNEL, "usdm", LIMIT, MIN - 1), InvalidInput, MIN - 1, &limits);
    refused(world.set_lane(CHANNEL, "usdm", LIMIT, MAX + 1), InvalidInput, MAX + 1, &limits);
    world.set_lane(CHANNEL, "usdm", MAX, MAX).unwrap();
    world.set_lane(CHANNEL, "xms", 0, MIN).unwrap();
}

/// Winding down a lane disables outbound transfers and leaves inbound ones open.
#[test]
fn inbound_transfers_work_with_a_zero_outbound_limit() {
    let mut world = World::new(LIMIT, LIMIT);
    let packet = world.send(100 * ONE).unwrap();
    world.arrive(&packet);
    world.set_lane(CHANNEL, "usdm", 0, MIN).unwrap();
    world.send(1).unwrap_err();
    world.send_inbound(100 * ONE).unwrap();
    assert_eq!(world.levels(), [0, MIN - 100 * ONE, 0]);
}

#[test]
fn at_most_forty_lanes_can_be_listed() {
    let mut world = World::unlisted();
    for number in 0..20 {
        let id = format!("channel-{number}");
        world.connect(&id, "channel-0", &format!("connection-{number}"));
        world.set_lane(&id, "usdm", LIMIT, LIMIT).unwrap();
        world.set_lane(&id, "xms", LIMIT, LIMIT).unwrap();
    }
    world.connect("channel-20", "channel-0", "connection-20");
    refused(world.set_lane("channel-20", "usdm", LIMIT, LIMIT), TooMany, 41, 40);
    world.set_lane("channel-7", "usdm", 0, LIMIT).unwrap();
    assert_eq!(world.query::<LanesResponse>(QueryMsg::Lanes {}).lanes.len(), 40);
    let pauses: PausesResponse<Switch> = world.query(QueryMsg::Pauses {});
    assert_eq!(pauses.pauses.len(), 40);
    assert!(pauses.pauses.contains(&mars_types::pause::PauseEntry {
        switch: Switch::Home("channel-19".into()),
        state: Default::default(),
        paused: false,
    }));
}

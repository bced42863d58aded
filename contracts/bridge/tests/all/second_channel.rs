//! Attack: a second channel to a chain, so that there are two kinds of USDM.

use cosmwasm_std::IbcChannelCloseMsg;
use mars_bridge::ibc::ibc_channel_close;
use mars_types::RefusalCode::{Duplicate, NotListed};

use super::world::{channel, refused, transfer, World, CHANNEL, COUNTERPARTY_CHANNEL};
use super::ONE;

const LIMIT: u128 = 1_000_000 * ONE;

#[test]
fn one_channel_of_a_connection_can_be_listed() {
    let mut world = World::new(LIMIT, LIMIT);
    world.connect("channel-1", "channel-8", "connection-0");
    refused(world.set_lane("channel-1", "usdm", LIMIT, LIMIT), Duplicate, CHANNEL, "once");
    refused(world.set_lane("channel-1", "xms", LIMIT, LIMIT), Duplicate, CHANNEL, "once");
    let mut over = transfer();
    over.channel = "channel-1".into();
    let refusal = world.send_as("alice", "usdm", ONE, &over).unwrap_err();
    assert_eq!((refusal.code, refusal.limit.as_str()), (NotListed, "channel-1"));
    world.set_lane(CHANNEL, "xms", LIMIT, LIMIT).unwrap();
    world.connect("channel-2", "channel-0", "connection-1");
    world.set_lane("channel-2", "usdm", LIMIT, LIMIT).unwrap();
}

#[test]
fn a_closed_channel_can_be_replaced_and_still_refunds() {
    let mut world = World::new(LIMIT, LIMIT);
    let packet = world.send(ONE).unwrap();
    let msg = IbcChannelCloseMsg::new_confirm(channel(CHANNEL, COUNTERPARTY_CHANNEL, "connection-0"));
    world.transact(|deps, env| Ok((vec![], ibc_channel_close(deps, env, msg)?.events))).unwrap();
    world.connect("channel-1", "channel-8", "connection-0");
    world.set_lane("channel-1", "usdm", LIMIT, LIMIT).unwrap();
    world.connect("channel-2", "channel-9", "connection-0");
    refused(world.set_lane("channel-2", "usdm", LIMIT, LIMIT), Duplicate, "channel-1", "once");
    world.time_out(&packet);
    world.assert_accounting();
}

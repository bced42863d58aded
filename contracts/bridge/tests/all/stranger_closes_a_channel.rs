//! Attack: the chain lets anyone ask to close a channel.

use cosmwasm_std::IbcChannelCloseMsg;
use mars_bridge::ibc::ibc_channel_close;
use mars_types::bridge::{ChannelsResponse, QueryMsg};
use mars_types::Refusal;
use mars_types::RefusalCode::{NotFound, Unauthorized};

use super::world::{channel, refused, World, CHANNEL, COUNTERPARTY_CHANNEL};
use super::ONE;

fn close(world: &mut World, msg: IbcChannelCloseMsg) -> Result<Vec<cosmwasm_std::Event>, Refusal> {
    world.transact(|deps, env| {
        let response = ibc_channel_close(deps, env, msg)?;
        Ok((response.messages, response.events))
    })
}

#[test]
fn it_stays_open_unless_the_other_chain_has_closed_it() {
    let mut world = World::new(1_000_000 * ONE, 1_000_000 * ONE);
    let end = channel(CHANNEL, COUNTERPARTY_CHANNEL, "connection-0");
    refused(
        close(&mut world, IbcChannelCloseMsg::new_init(end.clone())),
        Unauthorized,
        CHANNEL,
        "the other chain",
    );
    let closed = |world: &World| {
        let answer: ChannelsResponse = world.query(QueryMsg::Channels { start_after: None, limit: None });
        answer.channels[0].closed
    };
    assert!(!closed(&world));

    let packet = world.send(ONE).unwrap();
    close(&mut world, IbcChannelCloseMsg::new_confirm(end)).unwrap();
    assert!(closed(&world));
    refused(world.set_lane(CHANNEL, "xms", 0, 10_000 * ONE), NotFound, CHANNEL, "an existing entry");
    // In-flight transfers time out and are refunded.
    world.time_out(&packet);
    assert_eq!(world.levels()[2], 0);
}

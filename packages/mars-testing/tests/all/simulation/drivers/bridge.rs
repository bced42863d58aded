use cosmwasm_std::{Addr, CosmosMsg, Uint128};
use mars_testing::Actor::{Attacker, Keeper};
use mars_testing::{CHANNEL, message};
use mars_types::RefusalCode;
use mars_types::bridge::{
    ChannelsResponse, ExecuteMsg, LaneResponse, LanesResponse, MAX_LANE_LIMIT, MIN_HOME_LIMIT, OwedResponse,
    QueryMsg, Switch, TransferMsg,
};

use super::super::action::Dice;
use super::super::blocking::{Trick, assert_bridge_stays_open};
use super::super::world::{Outcome, THOUSAND, World};
use super::{Driver, forge, offer, pick_paused, set_guardian, update_ownership, variants};

/// Besides messages: what relayers deliver, and an attempt to block the bridge.
const OTHERS: [&str; 5] = ["packet/home", "packet/arrived", "packet/timeout", "channel/close", "block"];
/// Replaces the first channel after the other chain has closed it.
const NEXT_CHANNEL: &str = "channel-1";

pub const DRIVER: Driver = Driver {
    contract: "bridge",
    actions: &[
        ("bridge/receive", 1),
        ("bridge/receive/transfer", 6),
        ("bridge/packet/home", 4),
        ("bridge/packet/arrived", 3),
        ("bridge/packet/timeout", 2),
        ("bridge/channel/close", 1),
        ("bridge/block", 1),
        ("bridge/claim", 2),
        ("bridge/set_lane", 2),
        ("bridge/pause", 3),
        ("bridge/confirm_pause", 5),
        ("bridge/unpause", 3),
        ("bridge/set_guardian", 1),
        ("bridge/update_ownership", 1),
    ],
    never: &["receive"],
    dao_messages: &["set_lane", "pause", "confirm_pause", "unpause", "set_guardian", "update_ownership"],
    act,
    dao_message,
    messages: || {
        let others = OTHERS.into_iter().chain(["receive/transfer"]).map(String::from);
        variants::<ExecuteMsg>().chain(others).collect()
    },
};

fn act(world: &mut World, name: &str, dice: &mut Dice) -> Outcome {
    let bridge = world.mars.bridge.clone();
    match name {
        "receive" => {
            // An account poses as USDM.
            let forged = forge(Attacker.addr(), dice.part(THOUSAND), &transfer(world));
            world.tell(Attacker, [message(&bridge, &ExecuteMsg::Receive(forged), vec![])])
        }
        "receive/transfer" => {
            let (who, token) = (world.user(dice), token(world, dice));
            let owned = world.mars.balance_of(who, &mars_types::Asset::Cw20(token.clone()));
            let amount = dice.part(owned.min(20 * THOUSAND));
            let transfer = transfer(world);
            world.mars.send_token(who, &token, &bridge, amount, &transfer).into()
        }
        "packet/home" | "packet/arrived" | "packet/timeout" => {
            let mut lanes = lanes(world);
            lanes.retain(|lane| lane.channel == CHANNEL && !lane.outstanding.is_zero());
            let Some(lane) = dice.pick(&lanes) else { return Outcome::Idle };
            let out = lane.outstanding.u128();
            let (amount, to) = (dice.part(out), world.user(dice).addr());
            if name == "packet/timeout" {
                // Nothing stops a refund, not even a closed channel.
                world.mars.time_out(&lane.token, &to, amount).unwrap();
                return Outcome::Done;
            }
            if open_channel(world) != CHANNEL {
                return Outcome::Idle;
            }
            if name == "packet/arrived" {
                return world.mars.acknowledge(&lane.token, &to, amount).into();
            }
            // A hostile chain asks for more than it got.
            let asked = if dice.once_in(8) { out + 1 } else { amount };
            let arrived = world.mars.bring_home(&lane.token, &to, asked);
            assert!(arrived.is_err() || asked <= out, "{asked} of {out} returned");
            arrived.into()
        }
        "channel/close" => replace_channel(world, dice),
        "block" => {
            let trick = *dice.pick(&Trick::ALL).unwrap();
            assert_bridge_stays_open(world, trick, dice.between(1, 3_600), dice.between(1, 6)).into()
        }
        "claim" => {
            let token = world.mars.usdm.clone();
            let query = QueryMsg::Owed { token: token.to_string(), start_after: None, limit: None };
            let owed = world.mars.ask_bridge::<OwedResponse>(&query).owed;
            let owner = dice.pick(&owed).map(|entry| entry.owner.to_string());
            world.tell(Keeper, [message(&bridge, &ExecuteMsg::Claim { token: token.into(), owner }, vec![])])
        }
        "update_ownership" => update_ownership(world, &bridge, dice),
        _ => {
            let call = dao_message(world, name, dice);
            let stops = matches!(name, "pause" | "unpause");
            let guardian: Vec<Addr> = world.guardian_of(&bridge).into_iter().filter(|_| stops).collect();
            world.rule(&bridge, &guardian, call, dice)
        }
    }
}

/// The other chain closes the channel, in few scenarios because it is final. A new one over the same connection
/// can be listed then, and not before.
fn replace_channel(world: &mut World, dice: &mut Dice) -> Outcome {
    if open_channel(world) != CHANNEL || !dice.once_in(3) {
        return Outcome::Idle;
    }
    let (owner, token) = (world.owner_of(&world.mars.bridge), world.mars.usdm.to_string());
    let list = ExecuteMsg::SetLane {
        channel: NEXT_CHANNEL.into(),
        token,
        out: MIN_HOME_LIMIT,
        home: MIN_HOME_LIMIT,
    };
    world.mars.connect_channel(NEXT_CHANNEL).unwrap();
    assert_eq!(world.mars.tell_bridge(&owner, &list).unwrap_err().code, RefusalCode::Duplicate);
    world.mars.close_channel(CHANNEL).unwrap();
    world.mars.tell_bridge(&owner, &list).unwrap();
    Outcome::Done
}

fn open_channel(world: &World) -> String {
    let query = QueryMsg::Channels { start_after: None, limit: None };
    let channels = world.mars.ask_bridge::<ChannelsResponse>(&query).channels;
    channels.into_iter().find(|channel| !channel.closed).unwrap().channel
}

fn transfer(world: &World) -> TransferMsg {
    TransferMsg {
        channel: open_channel(world),
        remote_address: "osmo1carol".into(),
        timeout: None,
        memo: None,
    }
}

fn token(world: &World, dice: &mut Dice) -> Addr {
    if dice.once_in(3) { world.mars.xms.clone() } else { world.mars.usdm.clone() }
}

fn lanes(world: &World) -> Vec<LaneResponse> {
    world.mars.ask_bridge::<LanesResponse>(&QueryMsg::Lanes {}).lanes
}

fn dao_message(world: &World, name: &str, dice: &mut Dice) -> Option<CosmosMsg> {
    let bridge = &world.mars.bridge;
    let switch = |dice: &mut Dice| {
        let of = if dice.once_in(2) { Switch::Home } else { Switch::Out };
        of(open_channel(world))
    };
    let paused = |dice: &mut Dice| {
        pick_paused(world.mars.ask_bridge(&QueryMsg::Pauses {}), Switch::Out(CHANNEL.into()), dice)
    };
    let msg = match name {
        "set_lane" => {
            let limit = |dice: &mut Dice| Uint128::new(dice.part(MAX_LANE_LIMIT.u128()));
            let (out, home) = (limit(dice), limit(dice).max(MIN_HOME_LIMIT));
            ExecuteMsg::SetLane { channel: open_channel(world), token: token(world, dice).into(), out, home }
        }
        "pause" => ExecuteMsg::Pause { switch: switch(dice) },
        "confirm_pause" => ExecuteMsg::ConfirmPause { switch: paused(dice)? },
        "unpause" => ExecuteMsg::Unpause { switch: paused(dice)? },
        "set_guardian" => return Some(set_guardian(world, bridge, dice)),
        "update_ownership" => return Some(offer(world, bridge)),
        other => unreachable!("not a message of the bridge: {other}"),
    };
    Some(message(bridge, &msg, vec![]))
}

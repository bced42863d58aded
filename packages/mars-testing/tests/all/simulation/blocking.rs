//! Blocking a withdrawal path must cost the attacker at least as much as it costs the victims.
//!
//! On the bridge, a blocker holds a limit by keeping tokens in flight or on the other chain. Undoing and repeating
//! that costs only gas, so it must take nothing from the others.

use cosmwasm_std::Addr;
use mars_testing::Actor::{Attacker, Minter, Trader};
use mars_testing::{CHANNEL, Mars};
use mars_types::Refusal;
use mars_types::bridge::{ExecuteMsg, LaneResponse, MIN_HOME_LIMIT, QueryMsg, TransferMsg, WINDOW};

use super::world::World;

/// Both limits of the lane, in uxms.
const LIMIT: u128 = MIN_HOME_LIMIT.u128();

/// How the blocker undoes and repeats a transfer.
#[derive(Clone, Copy, Debug)]
pub enum Trick {
    /// Sends tokens out and returns them, to block inbound transfers.
    OutAndHome,
    /// Returns tokens and sends them out again, to block outbound transfers.
    HomeAndOut,
    /// Lets a transfer time out and sends it again, to block outbound transfers.
    TimeOut,
}

impl Trick {
    pub const ALL: [Self; 3] = [Self::OutAndHome, Self::HomeAndOut, Self::TimeOut];
}

/// Sets up a lane of XMS on which the blocker has used up one limit, and lets them repeat the
/// attack every `seconds`. All capacity refilled since then must be available to other users. The
/// world is restored afterwards. Fails if the state does not allow the attempt, for example in a
/// pause.
pub fn assert_bridge_stays_open(
    world: &mut World,
    trick: Trick,
    seconds: u64,
    rounds: u64,
) -> Result<(), Refusal> {
    let start = world.mars.snapshot();
    let owner = world.owner_of(&world.mars.bridge);
    let attempt = attempt(&mut world.mars, &owner, trick, seconds, rounds);
    world.mars.restore(&start);
    attempt
}

fn attempt(mars: &mut Mars, owner: &Addr, trick: Trick, seconds: u64, rounds: u64) -> Result<(), Refusal> {
    let (xms, blocker) = (mars.xms.clone(), Attacker.addr());
    let (channel, token) = (CHANNEL.to_string(), xms.to_string());
    mars.tell_bridge(owner, &ExecuteMsg::SetLane { channel, token, out: LIMIT.into(), home: LIMIT.into() })?;
    // A holder and the blocker each take a day's limit to the other chain.
    for who in [Minter.addr(), blocker.clone()] {
        mars.advance(WINDOW);
        go_out(mars, &who)?;
    }
    mars.advance(WINDOW);
    match trick {
        Trick::OutAndHome => drop(mars.bring_home(&xms, &blocker, lane(mars).home.level.u128())?),
        Trick::HomeAndOut => go_out(mars, &blocker)?,
        Trick::TimeOut => send(mars, &blocker, LIMIT)?,
    }
    for _ in 0..rounds {
        mars.advance(seconds);
        match trick {
            Trick::OutAndHome => {
                go_out(mars, &blocker)?;
                mars.bring_home(&xms, &blocker, LIMIT)?;
            }
            Trick::HomeAndOut => {
                mars.bring_home(&xms, &blocker, LIMIT)?;
                go_out(mars, &blocker)?;
            }
            Trick::TimeOut => {
                mars.time_out(&xms, &blocker, LIMIT)?;
                send(mars, &blocker, LIMIT)?;
            }
        }
    }
    // Each round refills this much, rounded down.
    let refilled = (LIMIT * u128::from(seconds) / u128::from(WINDOW) * u128::from(rounds)).min(LIMIT);
    let lane = lane(mars);
    let left = if matches!(trick, Trick::OutAndHome) { lane.home.level } else { lane.out.level };
    assert!(left.u128() >= refilled, "{trick:?} left the others {left} of {refilled} uxms: {lane:?}");
    match trick {
        Trick::OutAndHome => mars.bring_home(&xms, &Minter.addr(), refilled).map(drop),
        _ => send(mars, &Trader.addr(), refilled),
    }
}

/// Sends and acknowledges a full day's limit.
fn go_out(mars: &mut Mars, who: &Addr) -> Result<(), Refusal> {
    send(mars, who, LIMIT)?;
    mars.acknowledge(&mars.xms.clone(), who, LIMIT).map(drop)
}

fn send(mars: &mut Mars, who: &Addr, uxms: u128) -> Result<(), Refusal> {
    let transfer = TransferMsg {
        channel: CHANNEL.into(),
        remote_address: "osmo1carol".into(),
        timeout: None,
        memo: None,
    };
    mars.send_xms(who, &mars.bridge.clone(), uxms, &transfer).map(drop)
}

fn lane(mars: &Mars) -> LaneResponse {
    mars.ask_bridge(&QueryMsg::Lane { channel: CHANNEL.into(), token: mars.xms.to_string() })
}

#[test]
fn neither_round_trips_nor_timeouts_block_the_bridge() {
    let mut world = World::new();
    for trick in Trick::ALL {
        assert_bridge_stays_open(&mut world, trick, 600, 12).unwrap();
    }
}

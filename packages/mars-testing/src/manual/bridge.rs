//! Sample bridge messages and their setup.

use cosmwasm_std::Uint128;
use mars_types::bridge::{ExecuteMsg, MIN_HOME_LIMIT, Switch, TransferMsg};

use super::samples::{Sample, Samples, guardian, send};
use super::world::Role;
use crate::actions::message;
use crate::actors::Actor::{Guardian, Minter, Owner};
use crate::bridge::CHANNEL;
use crate::contract::Contract;
use crate::deploy::Mars;

const ONE: u128 = 1_000_000;

/// Events that only relayers trigger, so no sample emits them.
pub const OF_RELAYERS: [&str; 4] =
    ["mars_bridge_home", "mars_bridge_arrived", "mars_bridge_refunded", "mars_bridge_channel"];

/// The switch that stops packets instead of messages.
pub const INBOUND: &str = "home:CHANNEL";

pub fn prepare(mars: &mut Mars) {
    mars.open_bridge();
    let holder = mars.who(Role::Holder);
    mars.give_usdm(Minter, Owner, ONE);
    mars.owe_refund(&holder, ONE);
}

pub fn paused(mars: &mut Mars) {
    mars.tell_bridge(Guardian, &pause(Switch::Home(CHANNEL.into()))).unwrap();
}

fn pause(switch: Switch) -> ExecuteMsg {
    ExecuteMsg::Pause { switch }
}

pub(super) fn samples(mars: &Mars) -> Vec<Sample> {
    let (channel, token) = (CHANNEL.to_string(), mars.usdm.to_string());
    let home = || Switch::Home(CHANNEL.into());
    let owner = Some(mars.who(Role::Holder).into_string());
    let transfer =
        TransferMsg { channel: channel.clone(), remote_address: "osmo1x".into(), timeout: None, memo: None };
    let transfer = message(&mars.usdm, &send(mars, Contract::Bridge, ONE, &transfer), vec![]);
    Samples::of(mars, Contract::Bridge)
        .push("receive: transfer", vec![transfer])
        .add(&ExecuteMsg::Claim { token: token.clone(), owner })
        .add(&ExecuteMsg::SetLane { channel, token, out: Uint128::zero(), home: MIN_HOME_LIMIT })
        .add(&pause(home()))
        .add(&ExecuteMsg::ConfirmPause { switch: home() })
        .add(&ExecuteMsg::Unpause { switch: home() })
        .add(&ExecuteMsg::SetGuardian { guardian: guardian(mars) })
        .ownership()
        .all
}

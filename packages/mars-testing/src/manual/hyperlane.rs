//! Sample messages of the Hyperlane contract, and their setup.

use cosmwasm_std::Coin;
use mars_types::hyperlane::{ExecuteMsg, Switch};

use super::samples::{Sample, Samples, guardian};
use super::world::Role;
use crate::actors::Actor::{Guardian, Keeper, Owner};
use crate::contract::Contract;
use crate::deploy::Mars;
use crate::hyperlane::{ETHEREUM, VALIDATORS, evm_address, terms};

const ONE: u128 = 1_000_000;
/// That of a second route. It is paused from the start, because only the owner can unpause a switch that is not.
const SWITCH: Switch = Switch::Home(43_114);

pub fn prepare(mars: &mut Mars) {
    mars.open_hyperlane();
    let (anyone, usdm) = (mars.who(Role::Anyone), mars.usdm.clone());
    mars.pay_coins(&anyone, &anyone, &usdm, 4 * ONE).unwrap();
    mars.send_to_remote(anyone, ETHEREUM, ONE).unwrap();
    mars.tell_hyperlane(Owner, &ExecuteMsg::SetRoute(terms(SWITCH.domain()))).unwrap();
    for switch in [SWITCH, Switch::Out(SWITCH.domain())] {
        mars.tell_hyperlane(Guardian, &ExecuteMsg::Pause { switch }).unwrap();
    }
}

pub(super) fn samples(mars: &Mars) -> Vec<Sample> {
    let send =
        ExecuteMsg::TransferRemote { dest_domain: ETHEREUM, recipient: evm_address(1), amount: ONE.into() };
    Samples::of(mars, Contract::Hyperlane)
        .paying(Coin::new(2 * ONE, "uusdm"), &send)
        .add(&mars.burn_remotely(ETHEREUM, 0, Keeper, ONE).signed_by(&VALIDATORS[..3]))
        .add(&mars.announcement(VALIDATORS[0], "s3://checkpoints/us-east-1"))
        .paying(Coin::new(ONE, "uusdm"), &ExecuteMsg::Refill { domain: ETHEREUM })
        .add(&ExecuteMsg::SetRoute(terms(ETHEREUM)))
        .add(&ExecuteMsg::Pause { switch: SWITCH })
        .add(&ExecuteMsg::ConfirmPause { switch: SWITCH })
        .add(&ExecuteMsg::Unpause { switch: SWITCH })
        .add(&ExecuteMsg::SetGuardian { guardian: guardian(mars) })
        .ownership()
        .all
}

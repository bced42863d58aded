//! Access control, and rejection of attached coins.

use cosmwasm_std::coins;
use cosmwasm_std::testing::message_info;
use cw20::Cw20ReceiveMsg;
use mars_bridge::contract::execute;
use mars_types::bridge::{ExecuteMsg, Switch};
use mars_types::RefusalCode::{NotFound, Unauthorized, WrongFunds};

use super::world::{account, refused, World, CHANNEL};
use super::ONE;

/// Messages, and the role that they need.
fn messages() -> Vec<(ExecuteMsg, Option<&'static str>)> {
    let switch = || Switch::Out(CHANNEL.into());
    let token = || account("usdm").into_string();
    let hook = Cw20ReceiveMsg { sender: token(), amount: ONE.into(), msg: Default::default() };
    let renounce = cw_ownable::Action::RenounceOwnership;
    let (out, home) = (ONE.into(), (10_000 * ONE).into());
    vec![
        (ExecuteMsg::Receive(hook), None),
        (ExecuteMsg::Claim { token: token(), owner: None }, None),
        (ExecuteMsg::SetLane { channel: CHANNEL.into(), token: token(), out, home }, Some("owner")),
        (ExecuteMsg::Pause { switch: switch() }, Some("owner or guardian")),
        (ExecuteMsg::ConfirmPause { switch: switch() }, Some("owner")),
        (ExecuteMsg::Unpause { switch: switch() }, Some("owner or guardian")),
        (ExecuteMsg::SetGuardian { guardian: None }, Some("owner")),
        (ExecuteMsg::UpdateOwnership(renounce), Some("owner")),
    ]
}

#[test]
fn unauthorized_senders_are_rejected() {
    let mut world = World::new(ONE, 10_000 * ONE);
    for (message, role) in messages() {
        if let Some(role) = role {
            refused(world.execute("alice", message), Unauthorized, account("alice"), role);
        }
    }
    let unknown = ExecuteMsg::Pause { switch: Switch::Out("channel-9".into()) };
    refused(world.execute("guardian", unknown), NotFound, "channel-9", "an existing entry");
}

#[test]
fn no_message_takes_coins() {
    let mut world = World::new(ONE, 10_000 * ONE);
    for (message, _) in messages() {
        let paid = world.transact(|deps, env| {
            execute(deps, env, message_info(&account("owner"), &coins(5, "umars")), message)?;
            Ok((vec![], vec![]))
        });
        refused(paid, WrongFunds, "5umars", "no coins");
    }
}

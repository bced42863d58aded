//! Outbound transfers.

use cosmwasm_std::{to_json_binary, Addr, Deps, DepsMut, Env, IbcMsg, Response, Uint128};
use mars_access::assert_not_paused;
use mars_types::bridge::{Switch, TransferMsg, TransferReceipt, MAX_AMOUNT};
use mars_types::{checked_address, events, InvalidInput, Simulation};

use crate::error::ContractError;
use crate::lane::Lane;
use crate::packet::{denom, Packet};
use crate::settings::assert_bridged;
use crate::state::{self, save_lane};

/// Escrows the received tokens and sends an ICS-20 packet.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    token: Addr,
    sender: Addr,
    amount: Uint128,
    transfer: TransferMsg,
) -> Result<Response, ContractError> {
    let lane = validate_transfer(deps.as_ref(), env, &token, amount, &transfer)?;
    save_lane(deps.storage, &transfer.channel, &token, &lane)?;
    let timeout = env.block.time.plus_seconds(transfer.seconds());
    let TransferMsg { channel, remote_address: receiver, memo, .. } = transfer;
    let packet = Packet {
        amount: amount.to_string(),
        denom: denom(&token),
        receiver: receiver.clone(),
        sender: sender.to_string(),
        memo,
    };
    let send = IbcMsg::SendPacket {
        channel_id: channel.clone(),
        data: to_json_binary(&packet)?,
        timeout: timeout.into(),
    };
    let event = events::BridgedOut { sender, channel, receiver, token, amount, timeout: timeout.seconds() };
    Ok(Response::new().add_attribute("action", "transfer").add_event(event).add_message(send))
}

/// Simulates [`execute`] in the current block.
pub fn simulate(
    deps: Deps,
    env: &Env,
    token: &str,
    amount: Uint128,
    transfer: &TransferMsg,
) -> Simulation<TransferReceipt> {
    let receipt = || {
        let token = checked_address(deps.api, "token", token)?;
        assert_bridged(deps.storage, &token)?;
        let lane = validate_transfer(deps, env, &token, amount, transfer)?;
        let timeout = env.block.time.plus_seconds(transfer.seconds()).seconds();
        Ok::<_, ContractError>(TransferReceipt { amount, timeout, left: lane.out.level })
    };
    Simulation::of(receipt())
}

/// Validates the transfer and returns the updated lane.
fn validate_transfer(
    deps: Deps,
    env: &Env,
    token: &Addr,
    amount: Uint128,
    transfer: &TransferMsg,
) -> Result<Lane, ContractError> {
    let channel = &transfer.channel;
    let lane = state::lane(deps.storage, env.block.time.seconds(), channel, token)?;
    assert_not_paused(deps.storage, env, &Switch::Out(channel.clone()).to_string())?;
    transfer.check()?;
    InvalidInput::unless_within("amount", amount, Uint128::one(), MAX_AMOUNT)?;
    lane.send(amount)
}

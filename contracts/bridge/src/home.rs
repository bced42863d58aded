//! Inbound transfers.

use cosmwasm_std::{DepsMut, Env, IbcPacket, IbcReceiveResponse};
use mars_access::{assert_not_paused, tokens};
use mars_types::bridge::Switch;
use mars_types::{checked_address, events, InvalidInput};

use crate::error::ContractError;
use crate::packet::{Acknowledgement, Packet};
use crate::state::{self, save_lane, Config, CONFIG};

/// Releases escrowed tokens to the receiver of an inbound transfer.
///
/// Failures return an error instead of a custom acknowledgement. The chain then reverts all changes
/// and writes a standard error acknowledgement, so the source chain refunds the sender.
pub fn execute(deps: DepsMut, env: &Env, packet: IbcPacket) -> Result<IbcReceiveResponse, ContractError> {
    let transfer = Packet::parse(&packet.data)?;
    let channel = packet.dest.channel_id;
    // Only vouchers sent over this channel are prefixed with its counterparty port and channel.
    let prefix = format!("{}/{}/", packet.src.port_id, packet.src.channel_id);
    let invalid_denom =
        || InvalidInput::new("denom", transfer.denom.escape_debug(), format!("{prefix}cw20:…"));
    let token = transfer.token(&prefix).ok_or_else(invalid_denom)?;
    let lane = state::lane(deps.storage, env.block.time.seconds(), &channel, &token)?;
    assert_not_paused(deps.storage, env, &Switch::Home(channel.clone()).to_string())?;
    let amount = transfer.units()?;
    transfer.assert_plain_memo()?;
    let receiver = checked_address(deps.api, "receiver", &transfer.receiver)?;
    let Config { usdm, xms } = CONFIG.load(deps.storage)?;
    if [&env.contract.address, &usdm, &xms].contains(&&receiver) {
        return Err(InvalidInput::new(
            "receiver",
            receiver,
            "any address except the bridge and its token contracts",
        )
        .into());
    }
    save_lane(deps.storage, &channel, &token, &lane.return_home(amount)?)?;
    let pay = tokens::transfer(&token, &receiver, amount)?;
    let event = events::BridgedHome { sender: transfer.sender, channel, receiver, token, amount };
    Ok(IbcReceiveResponse::new(Acknowledgement::success()?).add_event(event.into()).add_message(pay))
}

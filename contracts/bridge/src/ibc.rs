//! IBC entry points. The chain verifies every proof, so relayers cannot forge the input.

use cosmwasm_std::{
    entry_point, DepsMut, Env, IbcBasicResponse, IbcChannelCloseMsg, IbcChannelConnectMsg, IbcChannelOpenMsg,
    IbcChannelOpenResponse, IbcPacketAckMsg, IbcPacketReceiveMsg, IbcPacketTimeoutMsg, IbcReceiveResponse,
};

use crate::error::ContractError;
use crate::{channel, home, outcome};

type Result<T = IbcBasicResponse> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn ibc_channel_open(_deps: DepsMut, _env: Env, msg: IbcChannelOpenMsg) -> Result<IbcChannelOpenResponse> {
    channel::check(msg.channel(), msg.counterparty_version())?;
    Ok(None)
}

#[entry_point]
pub fn ibc_channel_connect(deps: DepsMut, _env: Env, msg: IbcChannelConnectMsg) -> Result {
    channel::check(msg.channel(), msg.counterparty_version())?;
    channel::connect(deps, msg.into())
}

/// Rejects `CloseInit`: anyone can request it, and it would strand the channel's escrow.
#[entry_point]
pub fn ibc_channel_close(deps: DepsMut, _env: Env, msg: IbcChannelCloseMsg) -> Result {
    match msg {
        IbcChannelCloseMsg::CloseInit { channel } => {
            Err(ContractError::CloseForbidden { channel: channel.endpoint.channel_id })
        }
        IbcChannelCloseMsg::CloseConfirm { channel } => channel::close(deps, channel.endpoint.channel_id),
    }
}

#[entry_point]
pub fn ibc_packet_receive(deps: DepsMut, env: Env, msg: IbcPacketReceiveMsg) -> Result<IbcReceiveResponse> {
    home::execute(deps, &env, msg.packet)
}

#[entry_point]
pub fn ibc_packet_ack(deps: DepsMut, env: Env, msg: IbcPacketAckMsg) -> Result {
    outcome::acknowledge(deps, &env, msg.original_packet, &msg.acknowledgement.data)
}

#[entry_point]
pub fn ibc_packet_timeout(deps: DepsMut, env: Env, msg: IbcPacketTimeoutMsg) -> Result {
    outcome::refund(deps, &env, msg.packet)
}

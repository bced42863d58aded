//! Channel handshakes. Anyone can open a channel, but only those listed by the owner carry tokens.

use cosmwasm_std::{DepsMut, IbcBasicResponse, IbcChannel, IbcOrder};
use mars_types::{events, InvalidInput, ListError};

use crate::error::ContractError;
use crate::packet::VERSION;
use crate::state::{Channel, CHANNELS};

/// Validates the channel's version and ordering. `counterparty` is the counterparty's version, if
/// known.
pub fn check(channel: &IbcChannel, counterparty: Option<&str>) -> Result<(), ContractError> {
    for version in [Some(channel.version.as_str()), counterparty].into_iter().flatten() {
        if version != VERSION {
            return Err(InvalidInput::new("channel version", version.escape_debug(), VERSION).into());
        }
    }
    if channel.order != IbcOrder::Unordered {
        return Err(InvalidInput::new("channel ordering", "ordered", "unordered").into());
    }
    Ok(())
}

/// Stores a channel once its handshake completes.
pub fn connect(deps: DepsMut, channel: IbcChannel) -> Result<IbcBasicResponse, ContractError> {
    let connected = Channel {
        connection: channel.connection_id,
        counterparty_port: channel.counterparty_endpoint.port_id,
        counterparty_channel: channel.counterparty_endpoint.channel_id,
        closed: false,
    };
    save_channel(deps, channel.endpoint.channel_id, connected)
}

/// Records that the counterparty closed the channel.
pub fn close(deps: DepsMut, id: String) -> Result<IbcBasicResponse, ContractError> {
    let channel = CHANNELS.may_load(deps.storage, &id)?;
    let channel = channel.ok_or_else(|| ListError::not_found("channel", &id))?;
    save_channel(deps, id, Channel { closed: true, ..channel })
}

fn save_channel(deps: DepsMut, id: String, channel: Channel) -> Result<IbcBasicResponse, ContractError> {
    CHANNELS.save(deps.storage, &id, &channel)?;
    let Channel { connection, counterparty_channel: counterparty, closed, .. } = channel;
    let event = events::BridgeChannel { channel: id, connection, counterparty, closed };
    Ok(IbcBasicResponse::new().add_event(event.into()))
}

//! Determines which coins a packet delivered.
//!
//! The callback does not report them, so the gateway mirrors the transfer module's logic and
//! rejects any packet that the module could parse differently.

use cosmwasm_std::{from_json, Addr, Coin, HexBinary, IbcDestinationCallbackMsg, IbcPacket, StdAck, Uint128};
use mars_types::gateway::{Memo, Order};
use serde::de::DeserializeOwned;
use serde::Deserialize;
use sha2::{Digest, Sha256};

use crate::error::ContractError;

const PORT: &str = "transfer";

/// ICS-20 packet data. Unknown fields are rejected because Go matches JSON keys case-insensitively,
/// so `Amount` could override `amount`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Transfer {
    denom: String,
    amount: String,
    /// Unused, because the sender may be a forwarding intermediary.
    #[serde(rename = "sender")]
    _sender: String,
    receiver: String,
    memo: String,
}

/// Validates the callback's packet and returns the received coin and the order in its memo. `usdm`
/// is the local denom of USDM.
pub fn parse_order(
    msg: &IbcDestinationCallbackMsg,
    gateway: &Addr,
    usdm: &str,
) -> Result<(Coin, Order), ContractError> {
    ensure_field(msg.packet.dest.port_id == PORT, "port", PORT)?;
    ensure_field(msg.ack.data == StdAck::success([1]).to_binary(), "acknowledgement", "success")?;
    let transfer: Transfer = parse_json("packet", &msg.packet.data)?;
    // Anyone can name the gateway as the callback of a transfer to another address.
    ensure_field(transfer.receiver == gateway.as_str(), "receiver", "the gateway")?;
    // Require a canonical decimal amount, because ibc-go parses "010" as octal.
    let amount: Uint128 = transfer.amount.parse().unwrap_or_default();
    ensure_field(amount.to_string() == transfer.amount, "amount", "a 128-bit unsigned integer")?;
    let denom = local_denom(&msg.packet, &transfer.denom, usdm)?;
    let memo: Memo = parse_json("memo", transfer.memo.as_bytes())?;
    Ok((Coin { denom, amount }, memo.mars))
}

fn local_denom(packet: &IbcPacket, denom: &str, usdm: &str) -> Result<String, ContractError> {
    let IbcPacket { src, dest, .. } = packet;
    let Some(returning) = denom.strip_prefix(&format!("{}/{}/", src.port_id, src.channel_id)) else {
        let hash = Sha256::digest(format!("{PORT}/{}/{denom}", dest.channel_id));
        return Ok(format!("ibc/{}", HexBinary::from(hash.to_vec()).to_hex().to_ascii_uppercase()));
    };
    // The counterparty chooses its own channel ID. Given a nonstandard one, ibc-go may miss the
    // prefix and mint a voucher.
    let number: u64 = src.channel_id.trim_start_matches("channel-").parse().unwrap_or_default();
    ensure_field(src.channel_id == format!("channel-{number}"), "source channel", "channel-N")?;
    ensure_field(returning == usdm, "denom", "USDM or an IBC denom")?;
    Ok(usdm.into())
}

fn parse_json<T: DeserializeOwned>(what: &'static str, json: &[u8]) -> Result<T, ContractError> {
    from_json(json).map_err(|_| ContractError::ParseFailed { what, bytes: json.len() })
}

fn ensure_field(condition: bool, field: &'static str, expected: &'static str) -> Result<(), ContractError> {
    condition.then_some(()).ok_or(ContractError::InvalidPacket { field, expected })
}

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

/// ICS-20 packet data. Unknown fields are rejected because Go would also parse `Amount` as
/// `amount`.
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

/// The coins that `gateway` has received, and the order for them. `usdm` is the denom of USDM on this chain.
pub fn read(
    msg: &IbcDestinationCallbackMsg,
    gateway: &Addr,
    usdm: &str,
) -> Result<(Coin, Order), ContractError> {
    require(msg.packet.dest.port_id == PORT, "port", PORT)?;
    require(msg.ack.data == StdAck::success([1]).to_binary(), "acknowledgement", "success")?;
    let transfer: Transfer = parse("packet", &msg.packet.data)?;
    // Anyone can name the gateway as the callback of a transfer to somebody else.
    require(transfer.receiver == gateway.as_str(), "receiver", "the gateway")?;
    // Go reads 010 as 8.
    let amount: Uint128 = transfer.amount.parse().unwrap_or_default();
    require(amount.to_string() == transfer.amount, "amount", "a 128-bit unsigned integer")?;
    let denom = local_denom(&msg.packet, &transfer.denom, usdm)?;
    let memo: Memo = parse("memo", transfer.memo.as_bytes())?;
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
    require(src.channel_id == format!("channel-{number}"), "source channel", "channel-N")?;
    require(returning == usdm, "denom", "USDM or an IBC denom")?;
    Ok(usdm.into())
}

fn parse<T: DeserializeOwned>(what: &'static str, json: &[u8]) -> Result<T, ContractError> {
    from_json(json).map_err(|_| ContractError::Unreadable { what, bytes: json.len() })
}

fn require(holds: bool, field: &'static str, expected: &'static str) -> Result<(), ContractError> {
    holds.then_some(()).ok_or(ContractError::Packet { field, expected })
}

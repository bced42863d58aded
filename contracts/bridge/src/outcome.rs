//! Acknowledgements and timeouts of outbound transfers. These are never paused or rate-limited.

use cosmwasm_std::{
    from_json, to_json_binary, Addr, Binary, Deps, DepsMut, Env, IbcBasicResponse, IbcPacket, Response,
    SubMsg, Uint128,
};
use mars_access::tokens;
use mars_types::bridge::WINDOW;
use mars_types::{events, InvalidInput};

use crate::error::ContractError;
use crate::lane::Lane;
use crate::packet::{Acknowledgement, Packet};
use crate::state::{self, save_lane, total_owed, OWED, TOTAL_OWED};

/// Reply ID of the refund payment, the only submessage.
const REFUND_REPLY_ID: u64 = 1;

/// An outbound transfer and its current lane, with the transfer removed from the pending total.
struct OutboundTransfer {
    sender: Addr,
    channel: String,
    token: Addr,
    amount: Uint128,
    lane: Lane,
}

impl OutboundTransfer {
    /// Parses a packet that this contract sent. The chain returns its data unchanged.
    fn load(deps: Deps, env: &Env, packet: IbcPacket) -> Result<Self, ContractError> {
        let transfer = Packet::parse(&packet.data)?;
        let invalid_denom = || InvalidInput::new("denom", &transfer.denom, "cw20:…");
        let token = transfer.token("").ok_or_else(invalid_denom)?;
        let channel = packet.src.channel_id;
        let lane = state::lane(deps.storage, env.block.time.seconds(), &channel, &token)?;
        let amount = transfer.units()?;
        Ok(Self {
            sender: Addr::unchecked(transfer.sender),
            channel,
            token,
            amount,
            lane: lane.reduce_pending(amount),
        })
    }
}

/// Handles the acknowledgement of an outbound transfer, refunding it on error.
pub fn acknowledge(
    deps: DepsMut,
    env: &Env,
    packet: IbcPacket,
    acknowledgement: &Binary,
) -> Result<IbcBasicResponse, ContractError> {
    let malformed = |_| {
        let bytes = format!("{} bytes", acknowledgement.len());
        InvalidInput::new("acknowledgement", bytes, "a result or an error")
    };
    match from_json(acknowledgement).map_err(malformed)? {
        Acknowledgement::Error(_) => refund(deps, env, packet),
        Acknowledgement::Result(_) => {
            let timely = is_within_credit_window(env, &packet);
            let OutboundTransfer { sender, channel, token, amount, lane } =
                OutboundTransfer::load(deps.as_ref(), env, packet)?;
            // Refill again, because the transfer now counts toward the inbound capacity.
            let lane = lane.refilled(env.block.time.seconds())?;
            let lane = if timely { lane.arrive(amount) } else { lane };
            save_lane(deps.storage, &channel, &token, &lane)?;
            let event = events::BridgeArrived { sender, channel, token, amount };
            Ok(IbcBasicResponse::new().add_event(event.into()))
        }
    }
}

/// An acknowledgement credits the inbound limit only until a day after the transfer's timeout.
/// Otherwise a hostile chain could withhold acknowledgements for weeks and then drain the escrow at
/// once.
fn is_within_credit_window(env: &Env, packet: &IbcPacket) -> bool {
    let now = env.block.time.seconds();
    packet.timeout.timestamp().is_some_and(|timeout| now.saturating_sub(timeout.seconds()) < WINDOW)
}

/// Refunds a failed or timed-out transfer to its sender.
///
/// The submessage has no gas limit, so running out of gas reverts the whole transaction and another
/// relayer can retry. A relayer therefore cannot force a refund to be deferred.
pub fn refund(deps: DepsMut, env: &Env, packet: IbcPacket) -> Result<IbcBasicResponse, ContractError> {
    let OutboundTransfer { sender, channel, token, amount, lane } =
        OutboundTransfer::load(deps.as_ref(), env, packet)?;
    save_lane(deps.storage, &channel, &token, &lane.refund(amount)?)?;
    let payload = to_json_binary(&(&token, &sender, amount))?;
    let pay = SubMsg::reply_on_error(tokens::transfer(&token, &sender, amount)?, REFUND_REPLY_ID)
        .with_payload(payload);
    let event = events::BridgeRefunded { sender, channel, token, amount };
    Ok(IbcBasicResponse::new().add_event(event.into()).add_submessage(pay))
}

/// Records a failed refund so that it can be claimed later.
pub fn owe(deps: DepsMut, payload: &Binary) -> Result<Response, ContractError> {
    let (token, owner, amount): (Addr, Addr, Uint128) = from_json(payload)?;
    let owed = OWED.may_load(deps.storage, (&token, &owner))?.unwrap_or_default().checked_add(amount)?;
    OWED.save(deps.storage, (&token, &owner), &owed)?;
    let total = total_owed(deps.storage, &token)?.checked_add(amount)?;
    TOTAL_OWED.save(deps.storage, &token, &total)?;
    Ok(Response::new().add_event(events::BridgeOwed { owner, token, amount: owed }))
}

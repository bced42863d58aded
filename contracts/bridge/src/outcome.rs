//! What became of a transfer to another chain. Nothing here can be paused or limited.

use cosmwasm_std::{
    from_json, to_json_binary, Addr, Binary, Deps, DepsMut, Env, IbcBasicResponse, IbcPacket, Response,
    SubMsg, Uint128,
};
use mars_control::tokens;
use mars_types::bridge::WINDOW;
use mars_types::{events, InvalidInput};

use crate::error::ContractError;
use crate::lane::Lane;
use crate::packet::{Acknowledgement, Packet};
use crate::state::{self, save_lane, total_owed, OWED, TOTAL_OWED};

/// Id of the only submessage: the payment of a refund.
const REFUND: u64 = 1;

/// A transfer from here, and its lane as of this block, in which it is no longer pending.
struct Sent {
    sender: Addr,
    channel: String,
    token: Addr,
    amount: Uint128,
    lane: Lane,
}

impl Sent {
    /// The chain returns the very bytes that this contract sent.
    fn load(deps: Deps, env: &Env, packet: IbcPacket) -> Result<Self, ContractError> {
        let transfer = Packet::parse(&packet.data)?;
        let foreign = || InvalidInput::new("denom", &transfer.denom, "cw20:…");
        let token = transfer.token("").ok_or_else(foreign)?;
        let channel = packet.src.channel_id;
        let lane = state::lane(deps.storage, env.block.time.seconds(), &channel, &token)?;
        let amount = transfer.units()?;
        Ok(Self {
            sender: Addr::unchecked(transfer.sender),
            channel,
            token,
            amount,
            lane: lane.resolve(amount),
        })
    }
}

/// The other chain processed the transfer.
pub fn acknowledge(
    deps: DepsMut,
    env: &Env,
    packet: IbcPacket,
    acknowledgement: &Binary,
) -> Result<IbcBasicResponse, ContractError> {
    let unreadable = |_| {
        let bytes = format!("{} bytes", acknowledgement.len());
        InvalidInput::new("acknowledgement", bytes, "a result or an error")
    };
    match from_json(acknowledgement).map_err(unreadable)? {
        Acknowledgement::Error(_) => refund(deps, env, packet),
        Acknowledgement::Result(_) => {
            let timely = is_timely(env, &packet);
            let Sent { sender, channel, token, amount, lane } = Sent::load(deps.as_ref(), env, packet)?;
            // Again, because the transfer now counts towards the capacity.
            let lane = lane.refilled(env.block.time.seconds())?;
            let lane = if timely { lane.arrive(amount) } else { lane };
            save_lane(deps.storage, &channel, &token, &lane)?;
            let event = events::BridgeArrived { sender, channel, token, amount };
            Ok(IbcBasicResponse::new().add_event(event.into()))
        }
    }
}

/// An arrival opens the way home only until a day after the transfer's timeout. A hostile chain could otherwise
/// withhold its acknowledgements for weeks, and then take everything at once.
fn is_timely(env: &Env, packet: &IbcPacket) -> bool {
    let now = env.block.time.seconds();
    packet.timeout.timestamp().is_some_and(|timeout| now.saturating_sub(timeout.seconds()) < WINDOW)
}

/// Returns a transfer that failed or timed out to its sender.
///
/// The payment has no gas limit. With too little gas everything fails, and the next relayer repeats it, so nobody can
/// turn a payment into a claim.
pub fn refund(deps: DepsMut, env: &Env, packet: IbcPacket) -> Result<IbcBasicResponse, ContractError> {
    let Sent { sender, channel, token, amount, lane } = Sent::load(deps.as_ref(), env, packet)?;
    save_lane(deps.storage, &channel, &token, &lane.refund(amount)?)?;
    let debt = to_json_binary(&(&token, &sender, amount))?;
    let pay = SubMsg::reply_on_error(tokens::transfer(&token, &sender, amount)?, REFUND).with_payload(debt);
    let event = events::BridgeRefunded { sender, channel, token, amount };
    Ok(IbcBasicResponse::new().add_event(event.into()).add_submessage(pay))
}

/// A refund could not be paid: it is owed to its owner.
pub fn owe(deps: DepsMut, debt: &Binary) -> Result<Response, ContractError> {
    let (token, owner, amount): (Addr, Addr, Uint128) = from_json(debt)?;
    let owed = OWED.may_load(deps.storage, (&token, &owner))?.unwrap_or_default().checked_add(amount)?;
    OWED.save(deps.storage, (&token, &owner), &owed)?;
    let total = total_owed(deps.storage, &token)?.checked_add(amount)?;
    TOTAL_OWED.save(deps.storage, &token, &total)?;
    Ok(Response::new().add_event(events::BridgeOwed { owner, token, amount: owed }))
}

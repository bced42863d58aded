//! Accepts an order, from a packet or from a caller on this chain.

use cosmwasm_std::{Coin, CosmosMsg, DepsMut, Env, IbcBasicResponse, IbcDestinationCallbackMsg, Response};
use mars_access::{tokens, AccessError};
use mars_types::gateway::{Action, ExecuteMsg, Order};
use mars_types::{InvalidInput, ListError};

use crate::actions::{Plan, Protocol};
use crate::error::ContractError;
use crate::packet;
use crate::state::{Delivery, DELIVERY};

/// Executes the order in the memo of a transfer that the chain has just credited.
pub fn from_packet(
    deps: DepsMut,
    env: &Env,
    msg: IbcDestinationCallbackMsg,
) -> Result<IbcBasicResponse, ContractError> {
    let protocol = Protocol::load(deps.as_ref())?;
    let (paid, order) = packet::parse_order(&msg, &env.contract.address, &protocol.usdm_denom)?;
    let origin = (msg.packet.dest.channel_id, msg.packet.sequence);
    let messages = execute(deps, env, &protocol, paid, order, origin)?;
    Ok(IbcBasicResponse::new().add_attribute("action", "order").add_messages(messages))
}

/// Executes an order with the coin that its caller attached.
pub fn from_caller(
    deps: DepsMut,
    env: &Env,
    funds: &[Coin],
    order: Order,
) -> Result<Response, ContractError> {
    let [paid] = funds else {
        return Err(AccessError::wrong_funds(funds, "one coin").into());
    };
    if order.forward.as_ref().is_some_and(|forward| forward.channel.is_none()) {
        return Err(InvalidInput::new("forward.channel", "none", "a channel of this chain").into());
    }
    let protocol = Protocol::load(deps.as_ref())?;
    let messages = execute(deps, env, &protocol, paid.clone(), order, ("none".into(), 0))?;
    Ok(Response::new().add_attribute("action", "order").add_messages(messages))
}

/// Returns the action's messages, followed by the self-call that delivers its output.
fn execute(
    deps: DepsMut,
    env: &Env,
    protocol: &Protocol,
    paid: Coin,
    order: Order,
    (channel, sequence): (String, u64),
) -> Result<Vec<CosmosMsg>, ContractError> {
    // Reentrancy guard: a nested order's output would be counted twice.
    if DELIVERY.exists(deps.storage) {
        return Err(ListError::TooMany { what: "concurrent orders", count: 2, max: 1 }.into());
    }
    let Order { action, deadline, owner, forward } = order;
    let gateway = &env.contract.address;
    let owner = mars_access::recipient(deps.api, env, gateway, Some(owner), "the gateway")?;
    let is_change = matches!(action, Action::Pay { .. } | Action::BuyAndPay { .. });
    if let Some(forward) = &forward {
        if is_change {
            return Err(InvalidInput::new("forward", "given", "none when paying an invoice").into());
        }
        forward.check()?;
    }
    let Plan { mut messages, asset, denom } = protocol.plan(deps.as_ref(), paid, action, deadline, &owner)?;
    // This never includes `paid`: USDM arrives as coins, and its output is measured in tokens.
    let before = tokens::balance(deps.querier, gateway, &asset)?;
    let delivery = Delivery { asset, denom, before, is_change, owner, channel, sequence, forward };
    DELIVERY.save(deps.storage, &delivery)?;
    messages.push(tokens::execute(gateway, &ExecuteMsg::Deliver {}, vec![])?);
    Ok(messages)
}

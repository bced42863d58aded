//! Payouts: order delivery and sweeps.

use cosmwasm_std::{Addr, Coin, DepsMut, Env, Response};
use mars_access::{assert_nonzero, assert_owner, tokens, AccessError};
use mars_types::gateway::{Forward, DEFAULT_TIMEOUT};
use mars_types::{events, outbox, Asset, AssetUnchecked};

use crate::error::ContractError;
use crate::outboxes;
use crate::state::{Delivery, DELIVERY};

/// Pays out the current order's output, measured as the increase in the gateway's balance.
pub fn deliver(deps: DepsMut, env: &Env, sender: Addr) -> Result<Response, ContractError> {
    if sender != env.contract.address {
        return Err(AccessError::Unauthorized { sender: sender.into(), role: "gateway" }.into());
    }
    let Delivery { asset, denom, before, is_change, owner, channel, sequence, forward } =
        DELIVERY.load(deps.storage)?;
    DELIVERY.remove(deps.storage);
    let amount = tokens::balance(deps.querier, &env.contract.address, &asset)?.checked_sub(before)?;
    if !is_change {
        assert_nonzero(amount)?;
    }

    let (recipient, create) = match forward {
        Some(_) => outboxes::get_or_create(deps, env, &owner)?,
        None => (owner.clone(), None),
    };
    let pay = match &asset {
        _ if amount.is_zero() => None,
        Asset::Cw20(token) => Some(tokens::to_coins(token, &recipient, amount)?),
        Asset::Native(_) => Some(tokens::pay(&asset, &recipient, amount)?),
    };
    let mut response =
        Response::new().add_attribute("action", "deliver").add_messages(create).add_messages(pay);
    if let Some(Forward { receiver, channel: onward, timeout, memo }) = forward {
        let send = outbox::ExecuteMsg::Send {
            coin: Coin::new(amount, &denom),
            channel: onward.unwrap_or_else(|| channel.clone()),
            receiver,
            timeout: timeout.unwrap_or(DEFAULT_TIMEOUT),
            memo,
        };
        response = response.add_message(tokens::execute(&recipient, &send, vec![])?);
    }
    Ok(response.add_event(events::GatewayOrder { owner, channel, sequence, denom, amount, recipient }))
}

/// Recovers coins that were transferred without a callback, whose sender the gateway cannot
/// identify.
pub fn sweep(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    denom: String,
    recipient: String,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let recipient = mars_access::recipient(deps.api, env, sender, Some(recipient), "the gateway")?;
    let asset = AssetUnchecked::native(&denom).check(deps.api)?;
    let amount = tokens::balance(deps.querier, &env.contract.address, &asset)?;
    assert_nonzero(amount)?;
    Ok(Response::new()
        .add_attribute("action", "sweep")
        .add_message(tokens::pay(&asset, &recipient, amount)?)
        .add_event(events::GatewaySwept { recipient, denom, amount }))
}

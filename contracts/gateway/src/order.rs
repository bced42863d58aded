//! Order execution.

use cosmwasm_std::{to_json_binary, Addr, Deps, DepsMut, Env, IbcBasicResponse, IbcDestinationCallbackMsg};
use mars_control::{tokens, ControlError};
use mars_types::gateway::{Action, ExecuteMsg, Order};
use mars_types::swap::{self, Hop};
use mars_types::{token, treasury, Asset, InvalidInput, ListError};
use serde::Deserialize;

use crate::error::ContractError;
use crate::packet;
use crate::state::{Delivery, CONFIG, DELIVERY};

/// Executes an order to mint or sell USDM, then delivers the output through a self-call.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    msg: IbcDestinationCallbackMsg,
) -> Result<IbcBasicResponse, ContractError> {
    // Reentrancy guard: a nested order's output would be counted twice.
    if DELIVERY.exists(deps.storage) {
        return Err(ListError::TooMany { what: "concurrent orders", count: 2, max: 1 }.into());
    }
    let (config, gateway) = (CONFIG.load(deps.storage)?, &env.contract.address);
    let usdm = tokens::coin_of(deps.querier, &config.usdm)?;
    let (paid, Order { action, deadline, owner, forward }) = packet::parse_order(&msg, gateway, &usdm)?;
    let owner = mars_control::recipient(deps.api, env, gateway, Some(owner), "the gateway")?;
    if let Some(forward) = &forward {
        forward.check()?;
    }
    let (call, (asset, denom)) = match action {
        Action::Mint { min_out } if paid.denom != usdm => {
            let mint = treasury::ExecuteMsg::Mint { min_out, deadline, recipient: None };
            (tokens::execute(&config.treasury, &mint, vec![paid])?, (Asset::Cw20(config.usdm), usdm))
        }
        Action::Sell { route, min_out } if paid.denom == usdm => {
            let output_asset = output_asset(deps.as_ref(), &config.treasury, &route, &usdm)?;
            let swap = swap::Cw20HookMsg::Swap { route, min_out, deadline, recipient: None, miner: None };
            let send = token::ExecuteMsg::Send {
                contract: config.swap.into(),
                amount: paid.amount,
                msg: to_json_binary(&swap)?,
            };
            (tokens::execute(&config.usdm, &send, vec![paid])?, output_asset)
        }
        Action::Mint { .. } => return Err(ControlError::wrong_funds(&[paid], "a listed asset").into()),
        Action::Sell { .. } => return Err(ControlError::wrong_funds(&[paid], "USDM").into()),
    };
    let before = tokens::balance(deps.querier, gateway, &asset)?;
    let (channel, sequence) = (msg.packet.dest.channel_id, msg.packet.sequence);
    DELIVERY.save(deps.storage, &Delivery { asset, denom, before, owner, channel, sequence, forward })?;
    let deliver = tokens::execute(gateway, &ExecuteMsg::Deliver {}, vec![])?;
    Ok(IbcBasicResponse::new().add_attribute("action", "order").add_messages([call, deliver]))
}

/// The route's output asset and denom. XMS is the only cw20 allowed: a malicious token could fake
/// its payment to an outbox, which would then forward its owner's refunds instead.
fn output_asset(
    deps: Deps,
    treasury: &Addr,
    route: &[Hop],
    usdm: &str,
) -> Result<(Asset, String), ContractError> {
    #[derive(Deserialize)]
    struct Config {
        xms: Addr,
    }
    let config = || mars_control::query::<Config>(deps.querier, treasury, &treasury::QueryMsg::Config {});
    let last = route.last().ok_or_else(|| InvalidInput::new("route", "empty", "at least one pool"))?;
    let asset = last.ask.check(deps.api)?;
    let denom = match &asset {
        Asset::Native(denom) if denom != usdm => denom.clone(),
        Asset::Cw20(token) if *token == config()?.xms => tokens::coin_of(deps.querier, token)?,
        _ => {
            return Err(InvalidInput::new("route output", asset, "XMS, or a coin other than USDM").into());
        }
    };
    Ok((asset, denom))
}

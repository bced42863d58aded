//! cw721 spender and operator approvals.

use cosmwasm_std::{Addr, DepsMut, Env, Response};
use cw20::Expiration;
use mars_types::membership::MAX_APPROVALS;
use mars_types::{checked_address, InvalidInput, ListError};

use crate::error::ContractError;
use crate::state::{OPERATORS, TOKENS};
use crate::token::{assert_manager, load};

/// Sets a spender's approval for one token, or revokes it if `expires` is `None`.
pub fn approve(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    spender: &str,
    token_id: String,
    expires: Option<Expiration>,
) -> Result<Response, ContractError> {
    let spender = checked_address(deps.api, "spender", spender)?;
    let (id, mut token) = load(deps.storage, &token_id)?;
    assert_manager(deps.storage, env, sender, id, &token)?;
    token.approvals.retain(|(approved, expires)| *approved != spender && !expires.is_expired(&env.block));
    let action = match expires {
        Some(expires) => {
            assert_not_expired(env, expires)?;
            token.approvals.push((spender.clone(), expires));
            ListError::unless_at_most("approvals", token.approvals.len(), MAX_APPROVALS)?;
            "approve"
        }
        None => "revoke",
    };
    TOKENS.save(deps.storage, id, &token)?;
    Ok(Response::new()
        .add_attribute("action", action)
        .add_attribute("sender", sender)
        .add_attribute("spender", spender)
        .add_attribute("token_id", token_id))
}

/// Sets an operator's approval for all the sender's tokens, or revokes it if `expires` is `None`.
pub fn approve_all(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    operator: &str,
    expires: Option<Expiration>,
) -> Result<Response, ContractError> {
    let operator = checked_address(deps.api, "operator", operator)?;
    let action = match expires {
        Some(expires) => {
            assert_not_expired(env, expires)?;
            OPERATORS.save(deps.storage, (sender, &operator), &expires)?;
            "approve_all"
        }
        None => {
            OPERATORS.remove(deps.storage, (sender, &operator));
            "revoke_all"
        }
    };
    Ok(Response::new()
        .add_attribute("action", action)
        .add_attribute("sender", sender)
        .add_attribute("operator", operator))
}

fn assert_not_expired(env: &Env, expires: Expiration) -> Result<(), ContractError> {
    if expires.is_expired(&env.block) {
        return Err(InvalidInput::new("expires", expires, "in the future").into());
    }
    Ok(())
}

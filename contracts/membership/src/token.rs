//! Token lookup, authorization and burning. Token ids are decimal strings.

use cosmwasm_std::{Addr, Env, Storage};
use cw20::Expiration;
use mars_types::ListError;

use crate::error::ContractError;
use crate::reward;
use crate::state::{Token, COUNTS, OPERATORS, OWNED, TOKENS};

pub fn load(storage: &dyn Storage, id: &str) -> Result<(u64, Token), ContractError> {
    let not_found = || ListError::not_found("token", id);
    let number: u64 = id.parse().map_err(|_| not_found())?;
    if number.to_string() != id {
        return Err(not_found().into());
    }
    Ok((number, TOKENS.may_load(storage, number)?.ok_or_else(not_found)?))
}

/// Parses a token id without checking that the token exists.
pub fn number(id: &str) -> Result<u64, ListError> {
    id.parse().map_err(|_| ListError::not_found("token", id))
}

/// Loads a token and checks that the sender owns it.
pub fn load_own(storage: &dyn Storage, id: &str, sender: &Addr) -> Result<(u64, Token), ContractError> {
    let (id, token) = load(storage, id)?;
    if token.owner != *sender {
        return Err(ContractError::NotOwner { sender: sender.clone(), token: id });
    }
    Ok((id, token))
}

/// Checks that the sender is the token's owner or an approved operator.
pub fn assert_manager(
    storage: &dyn Storage,
    env: &Env,
    sender: &Addr,
    id: u64,
    token: &Token,
) -> Result<(), ContractError> {
    let operator = || {
        let expires = OPERATORS.may_load(storage, (&token.owner, sender))?;
        Ok::<_, ContractError>(expires.is_some_and(|expires| !expires.is_expired(&env.block)))
    };
    if token.owner == *sender || operator()? {
        return Ok(());
    }
    Err(ContractError::NotOwner { sender: sender.clone(), token: id })
}

/// Checks that the sender is the token's owner, an operator or an approved spender.
pub fn assert_mover(
    storage: &dyn Storage,
    env: &Env,
    sender: &Addr,
    id: u64,
    token: &Token,
) -> Result<(), ContractError> {
    let approved =
        |(spender, expires): &(Addr, Expiration)| spender == sender && !expires.is_expired(&env.block);
    if token.approvals.iter().any(approved) {
        return Ok(());
    }
    assert_manager(storage, env, sender, id, token)
}

/// Rejects an equipped token, which cannot be transferred or burned while it provides a boost.
pub fn assert_not_worn(id: u64, token: &Token) -> Result<(), ContractError> {
    if token.worn {
        Err(ContractError::Worn { token: id })
    } else {
        Ok(())
    }
}

/// Burns a token. Fails if it is equipped or has an unclaimed reward.
pub fn burn(storage: &mut dyn Storage, env: &Env, id: u64, token: &Token) -> Result<(), ContractError> {
    assert_not_worn(id, token)?;
    if reward::waiting(storage, env, token)? > 0 {
        return Err(ContractError::RewardWaits { token: id });
    }
    let mut counts = COUNTS.may_load(storage, token.drop)?.unwrap_or_default();
    counts.alive = counts.alive.saturating_sub(1);
    COUNTS.save(storage, token.drop, &counts)?;
    OWNED.remove(storage, (&token.owner, id));
    TOKENS.remove(storage, id);
    Ok(())
}

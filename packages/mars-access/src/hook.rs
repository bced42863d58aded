//! Parsing and validation of cw20 receive hooks.

use cosmwasm_std::{Addr, Api, Uint128, from_json};
use cw20::Cw20ReceiveMsg;
use mars_types::checked_address;
use serde::de::DeserializeOwned;

use crate::error::AccessError;

/// Tokens received through a cw20 `Send`.
pub struct Received<M> {
    /// Account that sent the tokens, as reported by the token contract.
    pub sender: Addr,
    /// Amount, in base units of the token.
    pub amount: Uint128,
    pub message: M,
}

/// Parses the message of a cw20 `Receive`. Any contract can send one, so callers that accept a
/// single token must also call [`assert_token`]. `known` lists the accepted messages, for the error
/// message.
pub fn parse_hook<M: DeserializeOwned>(
    api: &dyn Api,
    hook: Cw20ReceiveMsg,
    known: &'static str,
) -> Result<Received<M>, AccessError> {
    let sender = checked_address(api, "sender", &hook.sender)?;
    let message =
        from_json(&hook.msg).map_err(|_| AccessError::UnknownHook { bytes: hook.msg.len(), known })?;
    Ok(Received { sender, amount: hook.amount, message })
}

pub fn assert_token(caller: &Addr, token: &Addr) -> Result<(), AccessError> {
    if caller == token {
        return Ok(());
    }
    Err(AccessError::WrongToken { got: caller.to_string(), expected: token.to_string() })
}

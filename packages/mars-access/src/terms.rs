//! Checks on caller-supplied deadlines, amounts and recipients.

use cosmwasm_std::{Addr, Api, Env, Uint128};
use mars_types::{InvalidInput, checked_address};

use crate::error::AccessError;

/// Rejects a call after its deadline, which is inclusive (R11).
pub fn assert_deadline(env: &Env, deadline: u64) -> Result<(), AccessError> {
    let now = env.block.time.seconds();
    if now > deadline { Err(AccessError::DeadlinePassed { now, deadline }) } else { Ok(()) }
}

pub fn assert_min_out(out: Uint128, min: Uint128) -> Result<(), AccessError> {
    if out < min { Err(AccessError::MinOut { out, min }) } else { Ok(()) }
}

/// Rejects a zero amount.
pub fn assert_nonzero(amount: Uint128) -> Result<(), AccessError> {
    if amount.is_zero() { Err(AccessError::TooSmall { amount }) } else { Ok(()) }
}

/// Subtracts `amount` from `available`, or returns an insufficient-balance error labeled `what`.
pub fn subtract(available: u128, amount: Uint128, what: &'static str) -> Result<u128, AccessError> {
    let insufficient = || AccessError::Insufficient { what, amount, available: available.into() };
    available.checked_sub(amount.u128()).ok_or_else(insufficient)
}

/// Resolves the recipient, which defaults to the sender. Rejects this contract (named `itself` in
/// the error), where the funds would be stuck.
pub fn recipient(
    api: &dyn Api,
    env: &Env,
    sender: &Addr,
    requested: Option<String>,
    itself: &str,
) -> Result<Addr, AccessError> {
    let Some(requested) = requested else {
        return Ok(sender.clone());
    };
    let recipient = checked_address(api, "recipient", &requested)?;
    if recipient == env.contract.address {
        return Err(InvalidInput::new("recipient", requested, format!("any address except {itself}")).into());
    }
    Ok(recipient)
}

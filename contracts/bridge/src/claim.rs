use cosmwasm_std::{Addr, DepsMut, Response, Uint128};
use mars_access::{assert_nonzero, tokens};
use mars_types::{checked_address, events};

use crate::error::ContractError;
use crate::state::{total_owed, OWED, TOTAL_OWED};

/// Retries an account's failed refunds. Anyone can call this.
pub fn execute(
    deps: DepsMut,
    sender: Addr,
    token: &str,
    owner: Option<String>,
) -> Result<Response, ContractError> {
    let token = checked_address(deps.api, "token", token)?;
    let owner = owner.map(|owner| checked_address(deps.api, "owner", &owner)).transpose()?.unwrap_or(sender);
    let amount = OWED.may_load(deps.storage, (&token, &owner))?.unwrap_or_default();
    assert_nonzero(amount)?;
    OWED.remove(deps.storage, (&token, &owner));
    let total = total_owed(deps.storage, &token)?.checked_sub(amount)?;
    TOTAL_OWED.save(deps.storage, &token, &total)?;
    let pay = tokens::transfer(&token, &owner, amount)?;
    let event = events::BridgeOwed { owner, token, amount: Uint128::zero() };
    Ok(Response::new().add_attribute("action", "claim").add_event(event).add_message(pay))
}

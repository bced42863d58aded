//! Reward boosts, which the membership contract pushes to the reward contracts.

use cosmwasm_std::{Addr, Deps, DepsMut, Response, StdResult, Storage};
use cw_storage_plus::Item;
use mars_types::membership::MAX_BOOST;
use mars_types::{InvalidInput, checked_address, events};

use crate::{AccessError, assert_owner};

const MEMBERSHIP: Item<Addr> = Item::new("membership");

/// The membership contract, if there is one.
pub fn membership(storage: &dyn Storage) -> StdResult<Option<Addr>> {
    MEMBERSHIP.may_load(storage)
}

/// Checks that `sender` may set the boost of an account. Without a membership contract anyone can
/// clear a boost, so removing the contract need not iterate over accounts.
pub fn boosted_account(deps: Deps, sender: &Addr, account: &str, bps: u16) -> Result<Addr, AccessError> {
    let account = checked_address(deps.api, "account", account)?;
    let allowed = match membership(deps.storage)? {
        Some(membership) => membership == *sender,
        None => bps == 0,
    };
    if !allowed {
        return Err(AccessError::unauthorized(sender, "membership contract"));
    }
    InvalidInput::unless_within("boost", bps, 0, MAX_BOOST)?;
    Ok(account)
}

/// Sets the membership contract. Existing boosts remain until they are updated.
pub fn set_membership(
    deps: DepsMut,
    sender: &Addr,
    contract: Option<String>,
) -> Result<Response, AccessError> {
    assert_owner(deps.storage, sender)?;
    match contract {
        Some(contract) => {
            MEMBERSHIP.save(deps.storage, &checked_address(deps.api, "contract", &contract)?)?;
        }
        None => MEMBERSHIP.remove(deps.storage),
    }
    let what = "set_membership";
    Ok(Response::new()
        .add_attribute("action", what)
        .add_event(events::LimitsSet { sender: sender.clone(), what: what.into() }))
}

use cosmwasm_std::{DepsMut, Env, Response};
use mars_access::{assert_nonzero, tokens};
use mars_raise::{held, release, ContractError, Raise, RAISE};
use mars_types::raise::Status;
use mars_types::ListError;

use crate::state::{raise, CONFIG};

/// Returns unclaimable XMS to the owner: the unallocated part of the bonus, or all of it if there was no
/// launch.
pub fn execute(deps: DepsMut, env: &Env) -> Result<Response, ContractError> {
    let raise = raise(deps.storage, env)?;
    if raise.assert_open("").is_ok() {
        let (status, expected) = (raise.status, "launched, cancelled or expired");
        return Err(ContractError::WrongStatus { status, expected });
    }
    let amount = held(deps.storage)?;
    assert_nonzero(amount)?;
    release(deps.storage, amount)?;
    if raise.status == Status::Expired {
        // The owner can still reschedule an event without deposits, so the bonus must be funded again.
        RAISE.save(deps.storage, &Raise { status: Status::Open, funded: false, ..raise })?;
    }
    let owner = cw_ownable::get_ownership(deps.storage)?.owner;
    let owner = owner.ok_or_else(|| ListError::not_found("owner", "none"))?;
    Ok(Response::new()
        .add_attribute("action", "recover")
        .add_attribute("amount", amount)
        .add_message(tokens::transfer(&CONFIG.load(deps.storage)?.xms, &owner, amount)?))
}

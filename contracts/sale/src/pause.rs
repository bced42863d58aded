//! The sale follows the treasury's pause of its payment asset, so that a failed coin buys no XMS.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response};
use mars_access::AccessError;
use mars_raise::{ContractError, WINDOW};
use mars_types::sale::CANCEL_AFTER;
use mars_types::treasury::Switch;

use crate::state::CONFIG;

pub fn assert_asset_unpaused(deps: Deps, env: &Env) -> Result<(), ContractError> {
    let Some(treasury) = CONFIG.load(deps.storage)?.treasury else { return Ok(()) };
    let name = Switch::Asset(WINDOW.load(deps.storage)?.asset).to_string();
    let switch = mars_access::query_switch(&deps.querier, &treasury, &name)?;
    if switch.paused(env.block.time.seconds()) {
        return Err(AccessError::paused(&name, &switch).into());
    }
    Ok(())
}

/// Buyers get refunds only from a finished or cancelled sale. So anyone can cancel one that a pause still holds up
/// [`CANCEL_AFTER`] its end; otherwise the guardian could lock up their payments.
pub fn cancel(deps: DepsMut, env: &Env, sender: &Addr) -> Result<Response, ContractError> {
    let is_overdue = env.block.time.seconds() >= WINDOW.load(deps.storage)?.end.saturating_add(CANCEL_AFTER);
    // That includes a treasury that does not answer, which also stops `finish`.
    if is_overdue && assert_asset_unpaused(deps.as_ref(), env).is_err() {
        return mars_raise::cancel_without_role(deps, sender);
    }
    mars_raise::cancel(deps, env, sender)
}

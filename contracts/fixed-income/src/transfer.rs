use cosmwasm_std::{Addr, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, subtract};
use mars_math::plus;
use mars_types::events;

use crate::error::ContractError;
use crate::market::Market;
use crate::state::Holder;

/// Transfers notes. Allowed only before maturity, because claims are tracked per account afterward.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    from: Addr,
    maturity: u64,
    notes: Uint128,
    to: Addr,
) -> Result<Response, ContractError> {
    assert_nonzero(notes)?;
    let market = Market::load(deps.storage, env, maturity)?;
    if market.now >= maturity {
        return Err(ContractError::DateClosed { now: market.now, last: maturity.saturating_sub(1) });
    }
    let mut holder = Holder::load(deps.storage, maturity, &from)?;
    holder.notes = subtract(holder.notes, notes, "the account's notes (10^-6)")?;
    holder.save(deps.storage, maturity, &from)?;
    let mut receiver = Holder::load(deps.storage, maturity, &to)?;
    receiver.notes = plus(receiver.notes, notes.u128())?;
    receiver.save(deps.storage, maturity, &to)?;
    let event = events::NotesMoved { date: maturity, from, to, notes };
    Ok(Response::new().add_attribute("action", "transfer").add_event(event))
}

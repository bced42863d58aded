use cosmwasm_std::{Addr, DepsMut, Response};
use mars_access::assert_owner;
use mars_types::payments::MAX_FEE;
use mars_types::{events, Bps, InvalidInput};

use crate::error::ContractError;
use crate::state::FEE;

pub fn set_fee(deps: DepsMut, sender: &Addr, fee: Bps) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    InvalidInput::unless_within("fee", fee, Bps(0), MAX_FEE)?;
    FEE.save(deps.storage, &fee)?;
    Ok(Response::new()
        .add_attribute("action", "set_fee")
        .add_event(events::LimitsSet { sender: sender.clone(), what: "set_fee".into() }))
}

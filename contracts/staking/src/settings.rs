//! Owner operations.

use cosmwasm_std::{Addr, DepsMut, Response};
use mars_access::assert_owner;
use mars_types::staking::{Emission, Params};
use mars_types::{checked_address, events};

use crate::error::ContractError;
use crate::state::{COLLECTOR, PARAMS, PLANNED};

/// Schedules the next emission, which starts once funded and takes over the rest of the active one.
pub fn plan_emission(
    deps: DepsMut,
    sender: &Addr,
    emission: Option<Emission>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    if let Some(emission) = &emission {
        emission.check()?;
    }
    PLANNED.save(deps.storage, &emission)?;
    Ok(settings_response("plan_emission", sender))
}

pub fn set_collector(
    deps: DepsMut,
    sender: &Addr,
    collector: Option<String>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let collector = collector.map(|address| checked_address(deps.api, "collector", &address)).transpose()?;
    COLLECTOR.save(deps.storage, &collector)?;
    Ok(settings_response("set_collector", sender))
}

pub fn update_params(deps: DepsMut, sender: &Addr, params: Params) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    params.check()?;
    PARAMS.save(deps.storage, &params)?;
    Ok(settings_response("update_params", sender))
}

fn settings_response(action: &'static str, sender: &Addr) -> Response {
    Response::new()
        .add_attribute("action", action)
        .add_event(events::LimitsSet { sender: sender.clone(), what: action.into() })
}

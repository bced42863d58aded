use cosmwasm_std::{Addr, DepsMut, Response};
use mars_access::assert_owner;
use mars_types::membership::{Boosts, MAX_LISTENERS};
use mars_types::{checked_address, events, ListError};

use crate::error::ContractError;
use crate::state::{BOOSTS, LISTENERS};

pub fn set_boosts(deps: DepsMut, sender: &Addr, boosts: Boosts) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    boosts.check()?;
    BOOSTS.save(deps.storage, &boosts)?;
    Ok(settings_response(sender, "set_boosts"))
}

pub fn set_listeners(deps: DepsMut, sender: &Addr, listeners: &[String]) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    ListError::unless_at_most("listeners", listeners.len(), MAX_LISTENERS)?;
    let mut checked = Vec::with_capacity(listeners.len());
    for listener in listeners {
        let address = checked_address(deps.api, "listener", listener)?;
        if checked.contains(&address) {
            return Err(ListError::duplicate("an entry for this listener", listener).into());
        }
        checked.push(address);
    }
    LISTENERS.save(deps.storage, &checked)?;
    Ok(settings_response(sender, "set_listeners"))
}

fn settings_response(sender: &Addr, what: &str) -> Response {
    Response::new()
        .add_attribute("action", what)
        .add_event(events::LimitsSet { sender: sender.clone(), what: what.into() })
}

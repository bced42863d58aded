use cosmwasm_std::{Addr, Api, DepsMut, Response, Storage};
use mars_access::assert_owner;
use mars_types::vesting::{Grantor, GrantorRole, GrantorUnchecked, MAX_GRANTORS};
use mars_types::{checked_address, events, ListError};

use crate::error::ContractError;
use crate::state::GRANTORS;

/// Adds and removes grantors. Removals are applied first, so one message can change a grantor's
/// role.
pub fn set_grantors(
    deps: DepsMut,
    sender: &Addr,
    add: Vec<GrantorUnchecked>,
    remove: Vec<String>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let mut grantors = GRANTORS.load(deps.storage)?;
    for entry in remove {
        let index = grantors.iter().position(|grantor| grantor.address.as_str() == entry);
        grantors.remove(index.ok_or_else(|| ListError::not_found("grantor", entry))?);
    }
    GRANTORS.save(deps.storage, &with_grantors(deps.api, grantors, add)?)?;
    Ok(Response::new()
        .add_attribute("action", "set_grantors")
        .add_event(events::LimitsSet { sender: sender.clone(), what: "set_grantors".into() }))
}

/// Validates new grantors and appends them to the list.
pub fn with_grantors(
    api: &dyn Api,
    mut grantors: Vec<Grantor>,
    add: Vec<GrantorUnchecked>,
) -> Result<Vec<Grantor>, ContractError> {
    for GrantorUnchecked { address, role } in add {
        let grantor = Grantor { address: checked_address(api, "grantor", &address)?, role };
        if grantors.iter().any(|other| other.address == grantor.address) {
            return Err(ListError::duplicate("this grantor", address).into());
        }
        grantors.push(grantor);
    }
    ListError::unless_at_most("grantors", grantors.len(), MAX_GRANTORS)?;
    Ok(grantors)
}

pub fn assert_grantor(
    storage: &dyn Storage,
    sender: &Addr,
    roles: &[GrantorRole],
) -> Result<(), ContractError> {
    let grantors = GRANTORS.load(storage)?;
    if grantors.iter().any(|grantor| grantor.address == *sender && roles.contains(&grantor.role)) {
        return Ok(());
    }
    let role = match roles {
        [GrantorRole::Farm] => "farm",
        [GrantorRole::Genesis] => "genesis",
        _ => "plans or genesis",
    };
    Err(ContractError::NotGrantor { sender: sender.clone(), role })
}

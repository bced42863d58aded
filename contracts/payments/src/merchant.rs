use cosmwasm_std::{Addr, DepsMut, Env, HexBinary, Response, Storage};
use mars_types::payments::{Merchant, MerchantUnchecked};
use mars_types::{checked_address, events, InvalidInput, ListError};

use crate::error::ContractError;
use crate::state::{COUNT, MERCHANTS, PROPOSED_OWNERS};

/// Fields to update on a merchant.
pub struct Changes {
    pub name: Option<String>,
    pub payout: Option<String>,
    pub keys: Option<Vec<HexBinary>>,
    pub owner: Option<String>,
}

pub fn load(storage: &dyn Storage, merchant: u32) -> Result<Merchant, ContractError> {
    let found = MERCHANTS.may_load(storage, merchant)?;
    found.ok_or_else(|| ListError::not_found("merchant", merchant).into())
}

/// Registers a new merchant.
pub fn open(deps: DepsMut, env: &Env, details: MerchantUnchecked) -> Result<Response, ContractError> {
    let details = details.check(deps.api)?;
    let count = COUNT.load(deps.storage)?;
    let merchant =
        count.checked_add(1).ok_or_else(|| InvalidInput::new("merchant count", count, u32::MAX))?;
    COUNT.save(deps.storage, &merchant)?;
    save_merchant(deps.storage, env, merchant, details, "open_merchant")
}

/// Updates the given fields. A new owner stays pending until they accept.
pub fn update(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    merchant: u32,
    changes: Changes,
) -> Result<Response, ContractError> {
    let Merchant { owner, payout, name, keys } = load(deps.storage, merchant)?;
    if *sender != owner {
        return Err(ContractError::NotMerchant { sender: sender.clone(), expected: "its owner" });
    }
    let details = MerchantUnchecked {
        owner: owner.into_string(),
        payout: changes.payout.unwrap_or_else(|| payout.into_string()),
        name: changes.name.unwrap_or(name),
        keys: changes.keys.unwrap_or(keys),
    };
    let response = save_merchant(deps.storage, env, merchant, details.check(deps.api)?, "update_merchant")?;
    let Some(proposed) = changes.owner else { return Ok(response) };
    let proposed = checked_address(deps.api, "owner", &proposed)?;
    if proposed == *sender {
        PROPOSED_OWNERS.remove(deps.storage, merchant);
        return Ok(response);
    }
    PROPOSED_OWNERS.save(deps.storage, merchant, &proposed)?;
    Ok(response.add_attribute("proposed_owner", proposed))
}

/// Completes an ownership transfer. Also resets the payout address, which the previous owner could have
/// changed at the last moment.
pub fn accept(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    merchant: u32,
    payout: Option<String>,
) -> Result<Response, ContractError> {
    let Merchant { name, keys, .. } = load(deps.storage, merchant)?;
    if PROPOSED_OWNERS.may_load(deps.storage, merchant)?.as_ref() != Some(&sender) {
        return Err(ContractError::NotMerchant { sender, expected: "its proposed owner" });
    }
    PROPOSED_OWNERS.remove(deps.storage, merchant);
    let owner = sender.into_string();
    let payout = payout.unwrap_or_else(|| owner.clone());
    let details = MerchantUnchecked { owner, payout, name, keys }.check(deps.api)?;
    save_merchant(deps.storage, env, merchant, details, "accept_merchant")
}

fn save_merchant(
    storage: &mut dyn Storage,
    env: &Env,
    merchant: u32,
    details: Merchant,
    action: &str,
) -> Result<Response, ContractError> {
    if details.payout == env.contract.address {
        // This contract must not hold funds, so it cannot be the payout address.
        return Err(InvalidInput::new("payout", details.payout, "any address except this contract").into());
    }
    MERCHANTS.save(storage, merchant, &details)?;
    let Merchant { owner, payout, name, .. } = details;
    let event = events::MerchantSet { merchant, owner, payout, name };
    Ok(Response::new().add_attribute("action", action).add_event(event))
}

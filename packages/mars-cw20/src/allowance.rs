//! cw20 allowances. An expired allowance counts as zero.

use cosmwasm_std::{Addr, BlockInfo, DepsMut, Env, MessageInfo, Response, Storage, Uint128};
use cw20::{AllowanceResponse, Expiration};
use mars_types::{checked_address, InvalidInput};

use crate::error::ContractError;
use crate::ledger::checked_sum;
use crate::spenders;
use crate::state::ALLOWANCES;

/// Increases an allowance, treating an expired one as zero. If `expires` is omitted, a new
/// allowance never expires and an existing one keeps its expiry, even if it is exhausted or
/// expired.
pub fn increase(
    deps: DepsMut,
    env: &Env,
    info: MessageInfo,
    spender: String,
    amount: Uint128,
    expires: Option<Expiration>,
) -> Result<Response, ContractError> {
    let key = checked_spender(&deps, &info, &spender)?;
    let stored = ALLOWANCES.may_load(deps.storage, (&info.sender, &key))?;
    if stored.is_none() {
        spenders::add(deps.storage, &info.sender, &key)?;
    }
    let current = stored.unwrap_or_default();
    let allowance = AllowanceResponse {
        allowance: checked_sum(spendable_amount(&env.block, &current), amount)?,
        expires: checked_expiry(&env.block, expires)?.unwrap_or(current.expires),
    };
    ALLOWANCES.save(deps.storage, (&info.sender, &key), &allowance)?;
    Ok(allowance_response("increase_allowance", info, spender, amount))
}

/// Lowers the allowance, or removes it if `amount` covers all of it. `expires` replaces the expiry.
pub fn decrease(
    deps: DepsMut,
    env: &Env,
    info: MessageInfo,
    spender: String,
    amount: Uint128,
    expires: Option<Expiration>,
) -> Result<Response, ContractError> {
    let key = checked_spender(&deps, &info, &spender)?;
    let current =
        ALLOWANCES.may_load(deps.storage, (&info.sender, &key))?.ok_or_else(|| no_allowance_error(amount))?;
    let expires = checked_expiry(&env.block, expires)?;
    let remaining = spendable_amount(&env.block, &current).saturating_sub(amount);
    if remaining.is_zero() {
        ALLOWANCES.remove(deps.storage, (&info.sender, &key));
        spenders::remove(deps.storage, &info.sender, &key);
    } else {
        let allowance =
            AllowanceResponse { allowance: remaining, expires: expires.unwrap_or(current.expires) };
        ALLOWANCES.save(deps.storage, (&info.sender, &key), &allowance)?;
    }
    Ok(allowance_response("decrease_allowance", info, spender, amount))
}

/// Deducts `amount` from the allowance. An exhausted allowance is kept to preserve its expiry.
pub fn spend(
    storage: &mut dyn Storage,
    block: &BlockInfo,
    owner: &Addr,
    spender: &Addr,
    amount: Uint128,
) -> Result<(), ContractError> {
    let mut allowance = ALLOWANCES
        .may_load(storage, (owner, spender))?
        .filter(|allowance| !allowance.expires.is_expired(block))
        .ok_or_else(|| no_allowance_error(amount))?;
    let left = allowance.allowance;
    allowance.allowance = left.checked_sub(amount).map_err(|_| ContractError::Allowance { amount, left })?;
    Ok(ALLOWANCES.save(storage, (owner, spender), &allowance)?)
}

/// The remaining allowance, or zero if it has expired.
pub fn spendable_amount(block: &BlockInfo, allowance: &AllowanceResponse) -> Uint128 {
    match allowance.expires.is_expired(block) {
        true => Uint128::zero(),
        false => allowance.allowance,
    }
}

/// Validates the spender address, which must differ from the owner.
fn checked_spender(deps: &DepsMut, info: &MessageInfo, spender: &str) -> Result<Addr, ContractError> {
    let spender = checked_address(deps.api, "spender", spender)?;
    if spender == info.sender {
        return Err(InvalidInput::new("spender", spender, "an account other than the owner").into());
    }
    Ok(spender)
}

fn checked_expiry(
    block: &BlockInfo,
    expires: Option<Expiration>,
) -> Result<Option<Expiration>, ContractError> {
    let Some(expiry) = expires.filter(|expires| expires.is_expired(block)) else {
        return Ok(expires);
    };
    Err(ContractError::ExpiryPast {
        expires: expiry.to_string(),
        now: match expiry {
            Expiration::AtHeight(_) => format!("after height {}", block.height),
            Expiration::AtTime(_) | Expiration::Never {} => format!("after time {}", block.time),
        },
    })
}

fn no_allowance_error(amount: Uint128) -> ContractError {
    ContractError::Allowance { amount, left: Uint128::zero() }
}

fn allowance_response(action: &str, info: MessageInfo, spender: String, amount: Uint128) -> Response {
    Response::new()
        .add_attribute("action", action)
        .add_attribute("owner", info.sender)
        .add_attribute("spender", spender)
        .add_attribute("amount", amount)
}

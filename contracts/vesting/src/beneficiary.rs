//! Two-step transfer of a vesting balance and its voting power to a new beneficiary.

use cosmwasm_std::{Addr, DepsMut, Env, Response, StdResult, Storage, Uint128};
use mars_access::assert_nonzero;
use mars_math::plus;
use mars_types::vesting::OFFER_LIFETIME;
use mars_types::{checked_address, events, ListError};

use crate::account::Account;
use crate::error::ContractError;
use crate::plan::refuse_owner;
use crate::state::{OfferLimits, LEGACY_OFFER_LIMITS, OFFERS, OFFER_LIMITS, TOTALS};

/// Offers the sender's vesting balance to a new beneficiary, or cancels the offer if `to` is
/// `None`.
pub fn offer(deps: DepsMut, env: &Env, sender: Addr, to: Option<String>) -> Result<Response, ContractError> {
    let response = Response::new().add_attribute("action", "offer");
    let Some(to) = to else {
        remove_offer(deps.storage, &sender);
        return Ok(response);
    };
    let to = checked_address(deps.api, "to", &to)?;
    refuse_owner(deps.storage, env, &to)?;
    if to == sender {
        return Err(ListError::duplicate("this beneficiary", to).into());
    }
    let max = Account::now(deps.storage, env, &TOTALS.load(deps.storage)?, &sender)?.total()?.into();
    OFFERS.save(deps.storage, &sender, &to)?;
    OFFER_LIMITS.save(deps.storage, &sender, &OfferLimits { expires: offer_expiry(env), max })?;
    Ok(response.add_attribute("to", to))
}

/// Accepts the transfer of a vesting balance. Votes that others delegated to the previous
/// beneficiary do not move.
pub fn accept(deps: DepsMut, env: &Env, sender: Addr, from: &str) -> Result<Response, ContractError> {
    let from = checked_address(deps.api, "from", from)?;
    let mut totals = TOTALS.load(deps.storage)?;
    let offered = Account::now(deps.storage, env, &totals, &from)?;
    if offered_to(deps.storage, &from, &offered)?.is_none_or(|to| to != sender) {
        return Err(ListError::not_found("pending transfer offer to the sender", from).into());
    }
    refuse_owner(deps.storage, env, &sender)?;
    remove_offer(deps.storage, &from);
    let amount = offered.total()?;
    assert_nonzero(amount.into())?;
    Account::default().save(deps.storage, &from)?;
    // Finish the debit before the credit, because either account may be the other's delegate.
    totals.debit(deps.storage, env, &from, amount)?;
    totals.credit(deps.storage, env, &sender, amount)?;
    TOTALS.save(deps.storage, &totals)?;

    let mut account = Account::now(deps.storage, env, &totals, &sender)?;
    account.released = plus(account.released, offered.released)?;
    for grant in offered.grants {
        account.add_grant(grant, grant.released(offered.settled)?)?;
    }
    for run in offered.harvests {
        account.add_harvest(run)?;
    }
    account.save(deps.storage, &sender)?;
    let event = events::BeneficiaryChanged { from, to: sender, amount: Uint128::new(amount) };
    Ok(Response::new().add_attribute("action", "accept").add_event(event))
}

/// The offer's recipient, or `None` if the offer has expired or the balance exceeds the amount
/// offered.
pub fn offered_to(
    storage: &dyn Storage,
    from: &Addr,
    account: &Account,
) -> Result<Option<Addr>, ContractError> {
    let Some(to) = OFFERS.may_load(storage, from)? else {
        return Ok(None);
    };
    let limits = match OFFER_LIMITS.may_load(storage, from)? {
        Some(limits) => limits,
        None => LEGACY_OFFER_LIMITS.load(storage)?,
    };
    Ok((account.settled < limits.expires && account.total()? <= limits.max.u128()).then_some(to))
}

/// Gives transfer offers from before v0.16.0 an expiry, counted from the migration. Their amounts
/// were not recorded, so they stay uncapped.
pub fn migrate_legacy_offers(storage: &mut dyn Storage, env: &Env) -> StdResult<()> {
    if OFFERS.is_empty(storage) || LEGACY_OFFER_LIMITS.exists(storage) {
        return Ok(());
    }
    LEGACY_OFFER_LIMITS.save(storage, &OfferLimits { expires: offer_expiry(env), max: Uint128::MAX })
}

fn offer_expiry(env: &Env) -> u64 {
    env.block.time.seconds().saturating_add(OFFER_LIFETIME)
}

fn remove_offer(storage: &mut dyn Storage, from: &Addr) {
    OFFERS.remove(storage, from);
    OFFER_LIMITS.remove(storage, from);
}

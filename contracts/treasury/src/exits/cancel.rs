use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Storage, Uint128};
use mars_access::tokens;
use mars_types::treasury::{CancelReceipt, FREE_CANCEL_AGE};
use mars_types::{events, Simulation};

use crate::error::ContractError;
use crate::exits::settle;
use crate::limits::queue::{self, Claim};
use crate::limits::recovery;
use crate::state::State;
use crate::valuation::prices::Prices;

/// Cancels a claim and refunds the unpaid USDM to its owner. Cannot be paused.
pub fn execute(deps: DepsMut, env: &Env, sender: &Addr, id: u64) -> Result<Response, ContractError> {
    let claim = queue::owned(deps.storage, id, sender)?;
    let CancelReceipt { owner, returned, fee, .. } = quote(deps.as_ref(), env, id, claim)?;
    let usdm = State::load(deps.storage)?.config.usdm;
    queue::take(deps.storage, id, returned.checked_add(fee)?, |queue| &mut queue.cancelled)?;
    let mut response = Response::new().add_attribute("action", "cancel");
    if !returned.is_zero() {
        response = response.add_message(tokens::transfer(&usdm, &owner, returned)?);
    }
    if !fee.is_zero() {
        response = response.add_message(tokens::burn(&usdm, fee)?);
    }
    Ok(response.add_event(events::ClaimCancelled { id, owner, returned, fee }))
}

/// Simulates [`execute`] in the current block if called by the owner of the claim.
pub fn simulate(deps: Deps, env: &Env, id: u64) -> Simulation<CancelReceipt> {
    Simulation::of(queue::claim(deps.storage, id).and_then(|claim| quote(deps, env, id, claim)))
}

fn quote(deps: Deps, env: &Env, id: u64, claim: Claim) -> Result<CancelReceipt, ContractError> {
    let Claim { owner, usdm, since } = claim;
    let State { config, params, .. } = State::load(deps.storage)?;
    let age = env.block.time.seconds().saturating_sub(since);
    let has_price = || {
        let prices = Prices::query(deps, &config.oracle, vec![], Some(&config.xms));
        prices.market_of(&config.xms_asset()).is_ok()
    };
    // Cancelling is free if the claim could not have been paid.
    let charged = age < FREE_CANCEL_AGE && is_settlement_enabled(deps.storage, env)? && has_price();
    let fee = if charged {
        Uint128::new(mars_math::bps_of_ceil(usdm.u128(), params.redemption_fee.u128())?)
    } else {
        Uint128::zero()
    };
    Ok(CancelReceipt { id, owner, returned: usdm.checked_sub(fee)?, fee })
}

fn is_settlement_enabled(storage: &dyn Storage, env: &Env) -> Result<bool, ContractError> {
    Ok(recovery::running(storage)?.is_none() && settle::open(storage, env))
}

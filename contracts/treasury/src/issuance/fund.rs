//! Deposits that mint nothing, and so add to the surplus.

use cosmwasm_std::{Addr, DepsMut, Env, Response};
use mars_access::{assert_nonzero, assert_not_paused, AccessError};
use mars_types::treasury::{Level, Switch};
use mars_types::{events, token, InvalidInput};

use crate::error::ContractError;
use crate::issuance::mint::{credited, listed, Payment};
use crate::state::{State, HELD, REGISTRY};
use crate::valuation::prices::Prices;
use crate::valuation::{assets, positions};

/// Accepts an irreversible donation of a listed stablecoin to the surplus. Anyone can call this.
pub fn donate(deps: DepsMut, env: &Env, sender: Addr, payment: Payment) -> Result<Response, ContractError> {
    let (asset, amount) = payment.exact()?;
    let registry = REGISTRY.load(deps.storage)?;
    let listing = listed(&registry, &asset)?;
    if listing.level != Level::Stable {
        return Err(InvalidInput::new("asset", asset, "a class 1 asset").into());
    }
    assert_nonzero(amount)?;
    let State { config, params, totals } = State::load(deps.storage)?;
    // Exits pay every asset pro rata, so donating a depegged coin would dilute them. Before any USDM exists
    // there are no exits, and prices may not be available yet.
    if !token::query_supply(&deps.querier, &config.usdm)?.is_zero() {
        for switch in [Switch::Mint, Switch::Asset(asset.clone())] {
            assert_not_paused(deps.storage, env, &switch.to_string())?;
        }
        credited(&Prices::query(deps.as_ref(), &config.oracle, vec![asset.clone()], None), &params, listing)?;
    }
    let held = assets::held(deps.storage, &totals, listing)?.checked_add(amount)?;
    let total_held = held.checked_add(positions::cost_of(deps.storage, &asset)?)?;
    if total_held > listing.cap {
        return Err(ContractError::AssetCap { held: total_held, cap: listing.cap });
    }
    HELD.save(deps.storage, &asset.key(), &held)?;
    let event = events::SurplusFunded { sender, asset, amount };
    Ok(Response::new().add_attribute("action", "fund_surplus").add_event(event))
}

/// Credits surplus returned from staking. Caps and pauses do not apply, so they cannot keep these assets from
/// backing USDM.
pub fn receive_returned_assets(
    deps: DepsMut,
    sender: Addr,
    payment: Payment,
) -> Result<Response, ContractError> {
    // Anyone can make the DAO the owner or admin of a contract, but not its creator.
    let is_trusted = match deps.querier.query_wasm_contract_info(&sender) {
        Ok(contract) => cw_ownable::is_owner(deps.storage, &contract.creator)?,
        Err(_) => false,
    };
    if !is_trusted {
        let role = "contracts that the owner created";
        return Err(AccessError::Unauthorized { sender: sender.into(), role }.into());
    }
    let (asset, amount) = payment.exact()?;
    let level = assets::registered(&mut REGISTRY.load(deps.storage)?, &asset)?.level;
    if !matches!(level, Level::LayerOne | Level::DeFi) {
        return Err(InvalidInput::new("asset", asset, "an asset of class 3 or 4").into());
    }
    assert_nonzero(amount)?;
    let held = HELD.may_load(deps.storage, &asset.key())?.unwrap_or_default();
    HELD.save(deps.storage, &asset.key(), &held.checked_add(amount)?)?;
    Ok(Response::new().add_attribute("action", "take_back").add_event(events::TakenBack {
        sender,
        asset,
        amount,
    }))
}

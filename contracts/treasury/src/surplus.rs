//! Surplus: external assets beyond the USDM that they have to cover.
//!
//! Only surplus may be paired with XMS in a pool, because anyone who sells XMS takes it out of that pool.

use cosmwasm_std::{Addr, Deps, DepsMut, Response, Uint128};
use mars_control::assert_nonzero;
use mars_types::treasury::Level;
use mars_types::{events, token, InvalidInput};

use crate::assets::{self, External};
use crate::error::ContractError;
use crate::mint::{listed, Payment};
use crate::positions::{self, PositionTotals};
use crate::state::{State, BOOKS, HELD, REGISTRY};

/// Anyone can add a stablecoin to the assets. It is a gift and cannot be claimed back.
pub fn fund(deps: DepsMut, sender: Addr, payment: Payment) -> Result<Response, ContractError> {
    let (asset, amount) = payment.exact()?;
    let registry = REGISTRY.load(deps.storage)?;
    let listing = listed(&registry, &asset)?;
    if listing.level != Level::Stable {
        return Err(InvalidInput::new("asset", asset, "a level-1 asset").into());
    }
    assert_nonzero(amount)?;
    let held = assets::held(deps.storage, &BOOKS.load(deps.storage)?, listing)?.checked_add(amount)?;
    let whole = held.checked_add(positions::cost_of(deps.storage, &asset)?)?;
    if whole > listing.cap {
        return Err(ContractError::AssetCap { held: whole, cap: listing.cap });
    }
    HELD.save(deps.storage, &asset.key(), &held)?;
    let event = events::SurplusFunded { sender, asset, amount };
    Ok(Response::new().add_attribute("action", "fund_surplus").add_event(event))
}

/// Value of the external assets that are not paired with XMS, at low, µUSD. Closed XMS positions are left out
/// too. Otherwise closing one position would free backing for another.
pub fn unpaired(deps: Deps, state: &State, totals: &PositionTotals) -> Result<Uint128, ContractError> {
    let mut totals = totals.clone();
    for paired in &totals.paired_with_xms {
        if let Some(at) = totals.assets.iter().position(|entry| entry == paired) {
            totals.assets.swap_remove(at);
        }
    }
    Ok(External::query(deps, state, &totals)?.low)
}

/// Refuses to pair another `value` µUSD with XMS unless the other assets still cover all user-owned USDM.
/// Returns the surplus that remains.
pub fn after_pairing(
    deps: Deps,
    state: &State,
    totals: &PositionTotals,
    value: Uint128,
) -> Result<Uint128, ContractError> {
    let user_owned = totals.to_cover(token::query_supply(&deps.querier, &state.config.usdm)?);
    let external = unpaired(deps, state, totals)?.saturating_sub(value);
    external.checked_sub(user_owned).map_err(|_| ContractError::CoverageShort { user_owned, external })
}

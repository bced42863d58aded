//! The owner's list of pools in which the treasury may hold a position.

use cosmwasm_std::{Addr, Deps, DepsMut, Response, Uint128};
use mars_access::assert_owner;
use mars_types::treasury::{Level, Position, PositionKind, MAX_POSITIONS};
use mars_types::{checked_address, events, Asset, InvalidInput, ListError};

use crate::error::ContractError;
use crate::liquidity::surplus;
use crate::state::{State, CONFIG, REGISTRY};
use crate::valuation::positions::{self, PositionTotals};
use crate::valuation::swap::{self, PoolKind};

/// Registers a pool as a position (owner only). All positions must be in the same swap contract.
pub fn register(
    deps: DepsMut,
    sender: &Addr,
    swap: String,
    pool: u32,
    kind: PositionKind,
    cap: Uint128,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let swap = checked_address(deps.api, "swap", &swap)?;
    let positions = positions::load(deps.storage)?;
    if let Some(other) = positions.iter().find(|other| other.swap != swap) {
        return Err(InvalidInput::new("swap", swap, &other.swap).into());
    }
    if positions.iter().any(|other| other.pool == pool) {
        return Err(ListError::duplicate("a position in this pool", pool).into());
    }
    ListError::unless_at_most("positions", positions.len().saturating_add(1), MAX_POSITIONS)?;
    let response = swap::pool(deps.querier, &swap, pool)?;
    let assets: Vec<Asset> = response.assets.iter().map(|entry| entry.asset.clone()).collect();
    check_pool(deps.as_ref(), kind, &response.kind, &assets)?;
    let position = Position {
        swap,
        pool,
        kind,
        lp_token: response.lp_token,
        decimals: response.assets.iter().map(|entry| entry.decimals).collect(),
        cap,
        exit_only: false,
        lp: Uint128::zero(),
        minted: Uint128::zero(),
        cost: vec![Uint128::zero(); assets.len()],
        assets,
        sliced: None,
    };
    positions::save(deps.storage, &position)?;
    Ok(Response::new().add_attribute("action", "register_position").add_event(position_event(&position)))
}

/// Requires USDM or XMS paired with one stablecoin, or a stable pool of stablecoins only.
fn check_pool(
    deps: Deps,
    kind: PositionKind,
    curve: &PoolKind,
    assets: &[Asset],
) -> Result<(), ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let registry = REGISTRY.load(deps.storage)?;
    let is_stablecoin = |asset: &&Asset| {
        registry.iter().any(|listing| listing.asset == **asset && listing.level == Level::Stable)
    };
    let own = match kind {
        PositionKind::Usdm => Some(config.usdm_asset()),
        PositionKind::Xms => Some(config.xms_asset()),
        PositionKind::Yield => None,
    };
    let others = assets.iter().filter(|asset| Some(*asset) != own.as_ref());
    let stable = matches!(curve, PoolKind::Stable { .. });
    let valid_shape = match kind {
        PositionKind::Usdm => assets.len() == 2 && others.clone().count() == 1,
        PositionKind::Xms => assets.len() == 2 && others.clone().count() == 1 && !stable,
        PositionKind::Yield => stable,
    };
    if valid_shape && others.clone().count() == others.filter(is_stablecoin).count() {
        return Ok(());
    }
    let names: Vec<String> = assets.iter().map(Asset::to_string).collect();
    let limit = match kind {
        PositionKind::Usdm => "USDM and one class 1 asset",
        PositionKind::Xms => "XMS and one class 1 asset, constant product",
        PositionKind::Yield => "a stable pool of class 1 assets",
    };
    Err(InvalidInput::new("pool", names.join(" "), limit).into())
}

pub fn update(
    deps: DepsMut,
    sender: &Addr,
    pool: u32,
    cap: Option<Uint128>,
    exit_only: Option<bool>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let mut position = positions::of_pool(deps.storage, pool)?;
    let reopens = position.kind == PositionKind::Xms && position.exit_only && exit_only == Some(false);
    if reopens && !position.lp.is_zero() {
        // Reopening the position removes its assets from the backing.
        let state = State::load(deps.storage)?;
        let position_totals = PositionTotals::query(deps.as_ref(), &state.config)?;
        surplus::remaining_after_pairing(deps.as_ref(), &state, &position_totals, Uint128::zero())?;
    }
    position.cap = cap.unwrap_or(position.cap);
    position.exit_only = exit_only.unwrap_or(position.exit_only);
    positions::save(deps.storage, &position)?;
    Ok(Response::new().add_attribute("action", "update_position").add_event(position_event(&position)))
}

/// Removes an empty position to free its slot (owner only).
pub fn unregister(deps: DepsMut, sender: &Addr, pool: u32) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let position = positions::of_pool(deps.storage, pool)?;
    if !position.lp.is_zero() {
        return Err(InvalidInput::new("position LP balance", position.lp, 0).into());
    }
    let mut positions = positions::load(deps.storage)?;
    positions.retain(|other| other.pool != pool);
    positions::save_all(deps.storage, positions, &[])?;
    // Indexers see the removal as an exit-only position with a zero cap.
    let closed = events::PositionSet { pool, cap: Uint128::zero(), exit_only: true };
    Ok(Response::new().add_attribute("action", "unregister_position").add_event(closed))
}

fn position_event(position: &Position) -> events::PositionSet {
    let Position { pool, cap, exit_only, .. } = *position;
    events::PositionSet { pool, cap, exit_only }
}

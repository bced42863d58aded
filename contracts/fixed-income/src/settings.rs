//! Collateral listings and parameter updates.

use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage, Uint128};
use mars_access::{assert_owner, pause_role};
use mars_types::fixed_income::{Params, MAX_COLLATERAL};
use mars_types::treasury::{AssetsResponse, QueryMsg};
use mars_types::{events, Asset, InvalidInput, ListError};

use crate::error::ContractError;
use crate::prices;
use crate::state::{Collateral, COLLATERAL, CONFIG, PARAMS};

/// Lists a collateral asset, taking its class and decimals from the treasury.
pub fn list_collateral(
    deps: DepsMut,
    sender: &Addr,
    asset: Asset,
    cap: Uint128,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    if COLLATERAL.has(deps.storage, &asset.key()) {
        return Err(ContractError::AlreadyListed { asset });
    }
    assert_below_asset_limit(deps.storage)?;
    let treasury = CONFIG.load(deps.storage)?.treasury;
    let registry: AssetsResponse = mars_access::query(deps.querier, &treasury, &QueryMsg::Assets {})?;
    let entry = registry.assets.into_iter().find(|entry| entry.asset == asset);
    let entry = entry.ok_or_else(|| ListError::not_found("treasury asset", &asset))?;
    if PARAMS.load(deps.storage)?.of_level(entry.level).is_none() {
        return Err(InvalidInput::new("collateral asset class", entry.level.number(), "1 to 3").into());
    }
    prices::assert_no_pool(&prices::inspect(deps.as_ref(), &asset)?)?;
    let (level, decimals) = (entry.level, entry.decimals);
    let collateral = Collateral { level, decimals, cap: cap.u128(), debt: 0, locked: 0, open: true };
    save_collateral(deps.storage, asset, &collateral, "list_collateral")
}

pub fn update_collateral(
    deps: DepsMut,
    sender: &Addr,
    asset: Asset,
    cap: Uint128,
    open: bool,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let collateral = load_collateral(deps.storage, &asset)?;
    if open && !is_in_use(&collateral) {
        assert_below_asset_limit(deps.storage)?;
    }
    save_collateral(
        deps.storage,
        asset,
        &Collateral { cap: cap.u128(), open, ..collateral },
        "update_collateral",
    )
}

/// Whether an asset counts toward `MAX_COLLATERAL`. A disabled asset with no debt does not, even if deposits
/// remain.
fn is_in_use(collateral: &Collateral) -> bool {
    collateral.open || collateral.debt > 0
}

/// Checks that enabling another asset would not exceed `MAX_COLLATERAL`.
fn assert_below_asset_limit(storage: &dyn Storage) -> Result<(), ContractError> {
    let mut count = 1usize;
    for key in COLLATERAL.keys_after(storage, None, usize::MAX)? {
        let in_use = COLLATERAL.may_load(storage, &key)?.is_some_and(|collateral| is_in_use(&collateral));
        count = count.saturating_add(in_use.into());
    }
    Ok(ListError::unless_at_most("assets", count, MAX_COLLATERAL)?)
}

pub fn lower_cap(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    asset: Asset,
    cap: Uint128,
) -> Result<Response, ContractError> {
    pause_role(deps.storage, env, sender)?;
    let collateral = load_collateral(deps.storage, &asset)?;
    if cap.u128() > collateral.cap {
        return Err(ContractError::CapRaise { cap, current: collateral.cap.into() });
    }
    save_collateral(deps.storage, asset, &Collateral { cap: cap.u128(), ..collateral }, "lower_cap")
}

pub fn update_params(deps: DepsMut, sender: &Addr, params: Params) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    params.check()?;
    PARAMS.save(deps.storage, &params)?;
    Ok(Response::new()
        .add_attribute("action", "update_params")
        .add_event(events::LimitsSet { sender: sender.clone(), what: "update_params".into() }))
}

fn load_collateral(storage: &dyn Storage, asset: &Asset) -> Result<Collateral, ContractError> {
    let collateral = COLLATERAL.may_load(storage, &asset.key())?;
    collateral.ok_or_else(|| ContractError::NotListed { asset: asset.clone() })
}

fn save_collateral(
    storage: &mut dyn Storage,
    asset: Asset,
    collateral: &Collateral,
    action: &str,
) -> Result<Response, ContractError> {
    COLLATERAL.save(storage, &asset.key(), collateral)?;
    let event = events::CollateralSet { asset, cap: collateral.cap.into(), open: collateral.open };
    Ok(Response::new().add_attribute("action", action).add_event(event))
}

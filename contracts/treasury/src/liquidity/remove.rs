//! Withdrawing liquidity: by the owner for its fair value, or by anyone in recovery.

use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_min_out, assert_nonzero, assert_owner, tokens};
use mars_types::treasury::{Position, PositionKind, REMOVE_BPS};
use mars_types::{events, Asset, InvalidInput, ListError, RefusalCode};

use crate::error::ContractError;
use crate::limits::recovery;
use crate::state::{Config, CONFIG, EPOCH_STATE, HELD, TOTALS};
use crate::terms::Terms;
use crate::valuation::prices::Prices;
use crate::valuation::{assets, positions, swap};

/// Withdraws liquidity (owner only) for at least 99% of its fair value (R50).
pub fn remove(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    pool: u32,
    lp: Uint128,
    terms: Terms,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    terms.assert_deadline(env)?;
    let position = positions::of_pool(deps.storage, pool)?;
    let amounts = simulate_withdrawal(deps.as_ref(), &position, lp)?;
    if let Some(amounts) = &amounts {
        check_fair_value(deps.as_ref(), &position, lp, amounts)?;
    }
    withdraw(deps, env, position, lp, amounts, false)
}

/// Withdraws an entire position during recovery. Anyone can call this. XMS positions can only be unwound if
/// they are exit-only: otherwise they back no USDM, and the oracle may need their liquidity to price XMS.
pub fn unwind(mut deps: DepsMut, env: &Env, pool: u32) -> Result<Response, ContractError> {
    let recovery = recovery::running(deps.storage)?.ok_or(ContractError::NoRecovery)?;
    let position = positions::of_pool(deps.storage, pool)?;
    if !positions::is_backing(&position) {
        return Err(InvalidInput::new("pool", pool, "a position that backs USDM").into());
    }
    if position.kind == PositionKind::Xms {
        crate::exits::backing::snapshot_xms_price(deps.branch(), env, &recovery)?;
    }
    let lp = position.lp;
    let amounts = simulate_withdrawal(deps.as_ref(), &position, lp)?;
    withdraw(deps, env, position, lp, amounts, true)
}

/// Simulates withdrawing `lp`. Returns `None` if the entire position is worth less than one base unit of each
/// asset. The pool rejects such a withdrawal, so the position has to be written off.
fn simulate_withdrawal(
    deps: Deps,
    position: &Position,
    lp: Uint128,
) -> Result<Option<Vec<Uint128>>, ContractError> {
    assert_nonzero(lp)?;
    if lp > position.lp {
        return Err(ContractError::HeldShort {
            asset: position.lp_token.to_string(),
            amount: lp,
            held: position.lp,
        });
    }
    match swap::simulate_withdraw(deps.querier, &position.swap, position.pool, lp)? {
        Ok(receipt) => Ok(Some(receipt.amounts)),
        Err(refusal) if refusal.code == RefusalCode::TooSmall && lp == position.lp => Ok(None),
        Err(refusal) => Err(refusal.into()),
    }
}

/// Withdraws liquidity: burns the USDM received, adds XMS to the reserve and credits other assets to the
/// holdings. The position's minted USDM decreases pro rata, rounded up. If `amounts` is `None`, the LP tokens
/// are written off.
fn withdraw(
    deps: DepsMut,
    env: &Env,
    mut position: Position,
    lp: Uint128,
    amounts: Option<Vec<Uint128>>,
    unwound: bool,
) -> Result<Response, ContractError> {
    let Config { usdm, xms, .. } = CONFIG.load(deps.storage)?;
    let mut totals = TOTALS.load(deps.storage)?;
    let written_off = amounts.is_none();
    let amounts = amounts.unwrap_or_else(|| vec![Uint128::zero(); position.assets.len()]);
    let part = |whole: Uint128| -> Result<Uint128, ContractError> {
        Ok(Uint128::new(mars_math::mul_div_ceil(whole.u128(), lp.u128(), position.lp.u128())?))
    };
    let minted = position.minted.checked_sub(part(position.minted)?)?;
    let cost = position.cost.iter().map(|cost| Ok(cost.checked_sub(part(*cost)?)?));
    let cost = cost.collect::<Result<_, ContractError>>()?;
    position = Position { lp: position.lp.checked_sub(lp)?, minted, cost, ..position };
    let mut burned = Uint128::zero();
    for (asset, amount) in position.assets.iter().zip(&amounts) {
        if *asset == Asset::Cw20(usdm.clone()) {
            burned = burned.checked_add(*amount)?;
        } else if *asset == Asset::Cw20(xms.clone()) {
            assets::forget_spent_xms(deps.storage, &xms, &totals)?;
            totals.reserve = totals.reserve.checked_add(*amount)?;
        } else {
            let held = HELD.may_load(deps.storage, &asset.key())?.unwrap_or_default();
            HELD.save(deps.storage, &asset.key(), &held.checked_add(*amount)?)?;
        }
    }
    totals.returned = totals.returned.checked_add(burned)?;
    TOTALS.save(deps.storage, &totals)?;
    positions::save(deps.storage, &position)?;
    // The supply drops immediately, so stop excluding the burned USDM from the cap. Also cap the exclusion at
    // the USDM still minted for positions, in case users bought some out of the pool.
    let mut epoch_state = EPOCH_STATE.load(deps.storage)?;
    let minted = positions::total_minted(&positions::load(deps.storage)?)?;
    epoch_state.treasury_owned = epoch_state.treasury_owned.saturating_sub(burned).min(minted);
    EPOCH_STATE.save(deps.storage, &epoch_state)?;

    let event = events::Removed { pool: position.pool, lp, amounts: events::list(&amounts), burned, unwound };
    let mut response =
        Response::new().add_attribute("action", if unwound { "unwind" } else { "remove" }).add_event(event);
    if !written_off {
        response = response.add_message(swap::withdraw(&position, lp, &amounts, env.block.time.seconds())?);
    }
    if !burned.is_zero() {
        response = response.add_message(tokens::burn(&usdm, burned)?);
    }
    Ok(response)
}

/// Rejects a withdrawal that returns less than 99% of fair value (R50). External assets are valued at their
/// low price, USDM at $1 and XMS at its 30-minute TWAP.
fn check_fair_value(
    deps: Deps,
    position: &Position,
    lp: Uint128,
    amounts: &[Uint128],
) -> Result<(), ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let observed = swap::observe(deps.querier, &position.swap, &[position.pool], &[positions::TWAP_WINDOW])?;
    let pool = observed.pools.first().ok_or_else(|| ListError::not_found("pool", position.pool))?;
    let (usdm, xms) = (config.usdm_asset(), config.xms_asset());
    let external = position.assets.iter().filter(|asset| **asset != usdm && **asset != xms);
    let prices = Prices::query(deps, &config.oracle, external.cloned().collect(), Some(&config.xms));
    let price18 = |asset: &Asset| -> Result<u128, ContractError> {
        if *asset == usdm {
            Ok(mars_math::PRICE_ONE)
        } else if *asset == xms {
            Ok(prices.market_of(asset)?.twap_30m.atomics().u128())
        } else {
            Ok(prices.of(asset)?.band.low18())
        }
    };
    let (mut worth, mut fair) = (0u128, 0u128);
    let sides = positions::sides(pool)?;
    for (((asset, decimals), amount), side) in
        position.assets.iter().zip(&position.decimals).zip(amounts).zip(sides)
    {
        let price = price18(asset)?;
        let share = mars_math::mul_div_floor(side, lp.u128(), pool.lp_supply.u128().max(1))?;
        worth = worth.saturating_add(mars_math::value_floor(amount.u128(), price, *decimals)?);
        fair = fair.saturating_add(mars_math::value_ceil(share, price, *decimals)?);
    }
    let min = mars_math::bps_of_ceil(fair, REMOVE_BPS)?;
    Ok(assert_min_out(Uint128::new(worth), Uint128::new(min))?)
}

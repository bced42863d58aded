//! Anyone can add liquidity to a position, pairing an asset with newly minted USDM, or surplus with XMS from
//! the reserve.

use cosmwasm_std::{Addr, Decimal, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_not_paused, tokens, AccessError};
use mars_types::treasury::{
    AllocateReceipt, Position, PositionKind, Switch, KEEPER_BPS, MAX_KEEPER_REWARD, POOLED_USDM_BPS,
    SLICE_BPS,
};
use mars_types::{events, token, Asset, Epoch, ListError, Simulation};

use crate::error::ContractError;
use crate::exits::reserve;
use crate::limits::epoch::CurrentEpoch;
use crate::limits::{queue, recovery};
use crate::liquidity::pool_price::at_oracle;
use crate::liquidity::{provide, surplus};
use crate::state::{State, Totals, REGISTRY, REWARDED, TOTALS};
use crate::terms::Terms;
use crate::valuation::assets::{self, External};
use crate::valuation::positions::{self, PositionTotals};
use crate::valuation::prices::Prices;

/// A validated allocation and the resulting state.
struct Quote {
    receipt: AllocateReceipt,
    position: Position,
    totals: Totals,
    epoch: CurrentEpoch,
    paired: Asset,
}

pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    pool: u32,
    amount: Uint128,
    deadline: u64,
) -> Result<Response, ContractError> {
    let state = State::load(deps.storage)?;
    let terms = Terms { min_out: Uint128::zero(), deadline };
    let quote = quote(deps.as_ref(), env, &state, pool, amount, terms)?;
    let Quote { receipt, position, totals, epoch, paired } = quote;
    TOTALS.save(deps.storage, &totals)?;
    epoch.save(deps.storage)?;
    positions::save(deps.storage, &position)?;
    assets::spend_held(deps.storage, &paired, amount)?;
    let mut response = Response::new().add_attribute("action", "allocate").add_events(epoch.events());
    if !receipt.usdm.is_zero() {
        response =
            response.add_message(tokens::mint(&state.config.usdm, &env.contract.address, receipt.usdm)?);
    }
    response = response.add_messages(provide::messages(&position, &receipt.amounts, receipt.lp, deadline)?);
    if !receipt.reward.is_zero() {
        REWARDED.save(deps.storage, &Epoch::at(env.block.time.seconds()))?;
        response = response.add_message(tokens::mint(&state.config.usdm, &sender, receipt.reward)?);
    }
    Ok(response.add_event(events::Allocated {
        sender,
        pool,
        usdm: receipt.usdm,
        amounts: events::list(&receipt.amounts),
        lp: receipt.lp,
        reward: receipt.reward,
    }))
}

/// Simulates [`execute`] in the current block.
pub fn simulate(
    deps: Deps,
    env: &Env,
    pool: u32,
    amount: Uint128,
    terms: Terms,
) -> Simulation<AllocateReceipt> {
    let state = State::load(deps.storage).map_err(ContractError::from);
    Simulation::of(state.and_then(|state| Ok(quote(deps, env, &state, pool, amount, terms)?.receipt)))
}

fn quote(
    deps: Deps,
    env: &Env,
    state: &State,
    pool: u32,
    amount: Uint128,
    terms: Terms,
) -> Result<Quote, ContractError> {
    let State { config, totals, .. } = state;
    assert_not_paused(deps.storage, env, &Switch::Allocate.to_string())?;
    recovery::assert_not_running(deps.storage)?;
    terms.assert_deadline(env)?;
    let mut position = provide::open_position(deps, pool)?;
    let own = match position.kind {
        PositionKind::Usdm => config.usdm_asset(),
        PositionKind::Xms => config.xms_asset(),
        PositionKind::Yield => return Err(ContractError::OwnerOnlyDeposits { pool }),
    };
    let (own_index, paired_index) = if position.assets.first() == Some(&own) { (0, 1) } else { (1, 0) };
    let paired = get_at(&position.assets, paired_index)?;
    // Otherwise a failed coin could still buy new USDM, by way of the pool.
    assert_not_paused(deps.storage, env, &Switch::Asset(paired.clone()).to_string())?;
    let decimals = get_at(&position.decimals, paired_index)?;

    let registry = REGISTRY.load(deps.storage)?;
    let to_price = assets::external(&registry).map(|listing| listing.asset.clone()).collect();
    let prices = Prices::query(deps, &config.oracle, to_price, Some(&config.xms));
    let stored = CurrentEpoch::stored(deps.storage, env.block.time.seconds())?;
    let mut epoch = stored.closed(deps, env, state, &prices)?;
    epoch.assert_not_in_recovery()?;
    let paired_price = prices.of(&paired)?;
    let target = match position.kind {
        PositionKind::Xms => prices.market_of(&own)?.twap_30m,
        _ => Decimal::one(),
    };
    let live = at_oracle(deps, &position, own_index == 0, paired_price.median, target)?;
    let (own_reserve, paired_reserve) =
        (get_at(&live.reserves, own_index)?, get_at(&live.reserves, paired_index)?);

    // Match the pool's reserve ratio (R47), but mint no more USDM than the asset is worth at its low price
    // (R48). If the pool is USDM-heavy, the excess asset is added single-sided and pays the imbalance fee.
    let slice = Uint128::new(mars_math::value_floor(amount.u128(), paired_price.band.low18(), decimals)?);
    let pro_rata = mars_math::mul_div_floor(amount.u128(), own_reserve.u128(), paired_reserve.u128())
        .map(Uint128::new)?;
    let own_amount = match position.kind {
        PositionKind::Usdm => pro_rata.min(slice),
        _ => pro_rata,
    };
    if own_amount.is_zero() {
        return Err(AccessError::TooSmall { amount }.into());
    }

    let position_totals = PositionTotals::query(deps, config)?;
    let supply = token::query_supply(&deps.querier, &config.usdm)?;
    let this_epoch = Epoch::at(env.block.time.seconds());
    let before = position.sliced.filter(|(of, _)| *of == this_epoch).map_or(Uint128::zero(), |(_, sum)| sum);
    let sliced = before.checked_add(slice)?;
    let max = mars_math::bps_of_floor(epoch.state.user_owned.u128(), SLICE_BPS)?;
    if sliced.u128() > max {
        return Err(ContractError::SliceLimit { slice: sliced, max: Uint128::new(max) });
    }
    let mut totals = *totals;
    let mut usdm = Uint128::zero();
    let surplus;
    match position.kind {
        PositionKind::Usdm => {
            usdm = own_amount;
            let position_minted = position.minted.checked_add(usdm)?;
            let total_minted = position_totals.usdm_minted.checked_add(usdm)?;
            let owned = supply.saturating_sub(epoch.state.treasury_owned);
            let cap = Uint128::new(mars_math::bps_of_floor(owned.u128(), POOLED_USDM_BPS)?);
            if total_minted > cap {
                return Err(ContractError::PositionCap { worth: total_minted, cap });
            }
            position.minted = position_minted;
            totals.minted = totals.minted.checked_add(usdm)?;
            epoch.state.treasury_owned = epoch.state.treasury_owned.checked_add(usdm)?;
            epoch.mark_changed();
            let external = External::at(deps.storage, &totals, &registry, &prices, &position_totals)?;
            surplus = external.low.saturating_sub(position_totals.to_cover(supply));
        }
        _ => {
            let waiting = queue::load(deps.storage)?.waiting;
            if !waiting.is_zero() {
                return Err(ContractError::QueueAhead { waiting });
            }
            surplus = surplus::remaining_after_pairing(deps, state, &position_totals, slice)?;
            let short = |_| ContractError::ReserveShort { xms: own_amount, reserve: totals.reserve };
            totals.reserve = totals.reserve.checked_sub(own_amount).map_err(short)?;
            // This call is permissionless, so it must respect the same minimum reserve as an owner
            // withdrawal.
            reserve::assert_half_covered(
                totals.reserve,
                position_totals.to_cover(supply),
                &prices.market_of(&own)?,
            )?;
        }
    }
    let mut amounts = vec![amount; 2];
    set_at(&mut amounts, own_index, own_amount);
    for (cost, amount) in position.cost.iter_mut().zip(&amounts) {
        *cost = cost.checked_add(*amount)?;
    }
    let high = paired_price.band.high18();
    let cost =
        Uint128::new(mars_math::value_ceil(get_at(&position.cost, paired_index)?.u128(), high, decimals)?);
    if cost > position.cap {
        return Err(ContractError::PositionCap { worth: cost, cap: position.cap });
    }
    let lp = provide::simulate(deps, &position, &amounts)?;
    position.lp = position.lp.checked_add(lp)?;
    position.sliced = Some((this_epoch, sliced));

    let room = epoch.state.room(epoch.user_owned(supply.checked_add(usdm)?));
    let reward = keeper_reward(deps, this_epoch, slice, surplus.min(room))?;
    totals.minted = totals.minted.checked_add(reward)?;
    let receipt = AllocateReceipt { pool, amounts, usdm, lp, reward };
    Ok(Quote { receipt, position, totals, epoch, paired })
}

/// The keeper reward. It is paid once per epoch, and only if both the surplus and the supply cap headroom
/// cover it in full (R18).
fn keeper_reward(deps: Deps, epoch: Epoch, slice: Uint128, left: Uint128) -> Result<Uint128, ContractError> {
    let zero = Uint128::zero();
    if REWARDED.may_load(deps.storage)? == Some(epoch) {
        return Ok(zero);
    }
    let reward = Uint128::new(mars_math::bps_of_floor(slice.u128(), KEEPER_BPS)?).min(MAX_KEEPER_REWARD);
    Ok(if left >= reward { reward } else { zero })
}

fn get_at<T: Clone>(list: &[T], index: usize) -> Result<T, ContractError> {
    list.get(index).cloned().ok_or_else(|| ListError::not_found("pool asset", index).into())
}

fn set_at(list: &mut [Uint128], index: usize, value: Uint128) {
    if let Some(slot) = list.get_mut(index) {
        *slot = value;
    }
}

//! The balance sheet.

use cosmwasm_std::{Deps, Env, Uint128};
use mars_types::token;
use mars_types::treasury::{FeeIncome, SolvencyResponse};

use crate::error::ContractError;
use crate::limits::epoch::CurrentEpoch;
use crate::limits::{control_ratio, queue, spend_limit};
use crate::state::{Fees, State, FEES, REGISTRY};
use crate::valuation::assets::{self, External};
use crate::valuation::positions::PositionTotals;
use crate::valuation::prices::Prices;

pub fn query(deps: Deps, env: &Env) -> Result<SolvencyResponse, ContractError> {
    let state = State::load(deps.storage)?;
    let State { config, totals, .. } = &state;
    let registry = REGISTRY.load(deps.storage)?;
    let to_price = assets::external(&registry).map(|listing| listing.asset.clone()).collect();
    let prices = Prices::query(deps, &config.oracle, to_price, Some(&config.xms));
    let position_totals = PositionTotals::query(deps, config)?;
    let external = External::at(deps.storage, totals, &registry, &prices, &position_totals)?;
    let mut unpriced = vec![];
    for missing in external.unpriced {
        if !missing.is_dust(deps, &config.oracle, external.high)? {
            unpriced.push(missing.asset);
        }
    }
    let stored = CurrentEpoch::stored(deps.storage, env.block.time.seconds())?;
    let epoch = stored.closed(deps, env, &state, &prices)?;
    let (recovery, epoch_state) = (epoch.recovery, epoch.state);
    let supply = token::query_supply(&deps.querier, &config.usdm)?;
    let (user_owned, to_cover) = (position_totals.user_owned(supply), position_totals.to_cover(supply));
    let surplus = external.low.saturating_sub(to_cover);
    let Fees { exit, paid } = FEES.may_load(deps.storage)?.unwrap_or_default();
    let payable = totals.fees.checked_add(exit)?.checked_sub(paid)?.min(surplus);
    Ok(SolvencyResponse {
        external: external.by_level,
        external_low: external.low,
        external_high: external.high,
        unpriced,
        reserve: totals.reserve,
        usdm_supply: supply,
        user_owned,
        treasury_owned_cap: epoch_state.treasury_owned,
        treasury_owned_now: position_totals.usdm_now,
        surplus,
        spend_left: spend_limit::left(deps.storage, env.block.time.seconds(), external.low)?,
        coverage: mars_math::coverage_bps_floor(external.low.u128(), to_cover.u128())?.map(Uint128::new),
        control_ratio: control_ratio::ratio(epoch_state.xms_price, epoch_state.circulating, external.high)?,
        cap_user: epoch_state.cap_user,
        room: epoch_state.room(supply.saturating_sub(epoch_state.treasury_owned)),
        binding: epoch_state.binding,
        fees_captured: totals.fees,
        minted: totals.minted,
        redeemed: totals.redeemed,
        claimed: totals.claimed,
        queue: queue::load(deps.storage)?.waiting,
        recovery,
        clocks: epoch_state.clocks,
        fee_income: Some(FeeIncome { mint: totals.fees, exit, paid, payable }),
    })
}

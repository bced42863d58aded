//! The balance sheet.

use cosmwasm_std::{Deps, Env, Uint128};
use mars_types::token;
use mars_types::treasury::{FeeIncome, SolvencyResponse};

use crate::control::epoch::Control;
use crate::control::{control_ratio, queue, spend_limit};
use crate::error::ContractError;
use crate::state::{Fees, State, FEES, REGISTRY};
use crate::valuation::assets::{self, External};
use crate::valuation::positions::PositionTotals;
use crate::valuation::prices::Prices;

pub fn query(deps: Deps, env: &Env) -> Result<SolvencyResponse, ContractError> {
    let state = State::load(deps.storage)?;
    let State { config, books, .. } = &state;
    let registry = REGISTRY.load(deps.storage)?;
    let to_price = assets::external(&registry).map(|listing| listing.asset.clone()).collect();
    let prices = Prices::query(deps, &config.oracle, to_price, Some(&config.xms));
    let totals = PositionTotals::query(deps, config)?;
    let external = External::at(deps.storage, books, &registry, &prices, &totals)?;
    let mut unpriced = vec![];
    for missing in external.unpriced {
        if !missing.is_dust(deps, &config.oracle, external.high)? {
            unpriced.push(missing.asset);
        }
    }
    let stored = Control::stored(deps.storage, env.block.time.seconds())?;
    let control = stored.closed(deps, env, &state, &prices)?;
    let (recovery, closing) = (control.recovery, control.closing);
    let supply = token::query_supply(&deps.querier, &config.usdm)?;
    let (user_owned, to_cover) = (totals.user_owned(supply), totals.to_cover(supply));
    let surplus = external.low.saturating_sub(to_cover);
    let Fees { exit, paid } = FEES.may_load(deps.storage)?.unwrap_or_default();
    let payable = books.fees.checked_add(exit)?.checked_sub(paid)?.min(surplus);
    Ok(SolvencyResponse {
        external: external.by_level,
        external_low: external.low,
        external_high: external.high,
        unpriced,
        reserve: books.reserve,
        usdm_supply: supply,
        user_owned,
        treasury_owned_cap: closing.treasury_owned,
        treasury_owned_now: totals.usdm_now,
        surplus,
        spend_left: spend_limit::left(deps.storage, env.block.time.seconds(), external.low)?,
        coverage: mars_math::coverage_bps_floor(external.low.u128(), to_cover.u128())?.map(Uint128::new),
        control_ratio: control_ratio::ratio(closing.xms_price, closing.circulating, external.high)?,
        cap_user: closing.cap_user,
        room: closing.room(supply.saturating_sub(closing.treasury_owned)),
        binding: closing.binding,
        fees_captured: books.fees,
        minted: books.minted,
        redeemed: books.redeemed,
        claimed: books.claimed,
        queue: queue::load(deps.storage)?.waiting,
        recovery,
        clocks: closing.clocks,
        fee_income: Some(FeeIncome { mint: books.fees, exit, paid, payable }),
    })
}

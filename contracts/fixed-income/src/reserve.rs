//! The reserve, which absorbs bad debt before lenders take a loss.

use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage, Uint128};
use mars_access::{assert_nonzero, assert_owner};
use mars_math::{bps_of_ceil, minus, plus};
use mars_types::events;
use mars_types::fixed_income::ReserveResponse;

use crate::error::ContractError;
use crate::market::Market;
use crate::pay::{self, Payment};
use crate::state::{ReserveMinimums, CONFIG, PARAMS, RESERVE_MINIMUMS, TERMS, TOTALS};

/// Adds the payment to the loss reserve. If `maturity` is set, covers that maturity's bad debt instead and
/// refunds any excess.
pub fn fund(
    deps: DepsMut,
    env: &Env,
    payment: &Payment,
    maturity: Option<u64>,
) -> Result<Response, ContractError> {
    let mut totals = TOTALS.load(deps.storage)?;
    let (what, amount) = match maturity {
        Some(maturity) => ("make_good", cover_bad_debt(deps.storage, env, maturity, payment.usdm)?),
        None => {
            let minimums = RESERVE_MINIMUMS.load(deps.storage)?;
            RESERVE_MINIMUMS.save(
                deps.storage,
                &ReserveMinimums { funded: plus(minimums.funded, payment.usdm)?, ..minimums },
            )?;
            totals.reserve = plus(totals.reserve, payment.usdm)?;
            ("fund", payment.usdm)
        }
    };
    assert_nonzero(amount.into())?;
    totals.held = plus(totals.held, amount)?;
    TOTALS.save(deps.storage, &totals)?;
    let (sender, reserve) = (payment.sender.clone(), totals.reserve.into());
    let event = events::TermReserve { sender, what: what.into(), amount: amount.into(), reserve };
    let response = Response::new().add_attribute("action", "fund").add_event(event);
    pay::usdm(response, deps.storage, &payment.sender, minus(payment.usdm, amount)?)
}

/// Covers a maturity's bad debt from the reserve, which may have grown since the write-off.
pub fn cover(deps: DepsMut, env: &Env, sender: Addr, maturity: u64) -> Result<Response, ContractError> {
    let mut totals = TOTALS.load(deps.storage)?;
    let amount = cover_bad_debt(deps.storage, env, maturity, totals.reserve)?;
    assert_nonzero(amount.into())?;
    totals.reserve = minus(totals.reserve, amount)?;
    TOTALS.save(deps.storage, &totals)?;
    let reserve = totals.reserve.into();
    let event = events::TermReserve { sender, what: "make_good".into(), amount: amount.into(), reserve };
    Ok(Response::new().add_attribute("action", "cover").add_event(event))
}

/// Covers up to `max` uusdm of a maturity's bad debt and returns the amount covered.
fn cover_bad_debt(
    storage: &mut dyn Storage,
    env: &Env,
    maturity: u64,
    max: u128,
) -> Result<u128, ContractError> {
    let mut market = Market::load(storage, env, maturity)?;
    let amount = max.min(market.term.lost);
    market.term.lost = minus(market.term.lost, amount)?;
    market.term.paid = plus(market.term.paid, amount)?;
    market.save(storage)?;
    Ok(amount)
}

pub fn set_floor(deps: DepsMut, sender: Addr, floor: Uint128) -> Result<Response, ContractError> {
    assert_owner(deps.storage, &sender)?;
    let minimums = RESERVE_MINIMUMS.load(deps.storage)?;
    RESERVE_MINIMUMS.save(deps.storage, &ReserveMinimums { floor: floor.u128(), ..minimums })?;
    let what = "set_reserve_floor";
    Ok(Response::new()
        .add_attribute("action", what)
        .add_event(events::LimitsSet { sender, what: what.into() }))
}

/// Computes the reserve target and surplus. Iterates over all maturities, of which at most 13 open per year.
pub fn query(storage: &dyn Storage) -> Result<ReserveResponse, ContractError> {
    let (totals, ReserveMinimums { funded, floor }) =
        (TOTALS.load(storage)?, RESERVE_MINIMUMS.load(storage)?);
    let target = bps_of_ceil(totals.debt, PARAMS.load(storage)?.goal.u128())?.max(funded).max(floor);
    let mut lost = 0;
    for maturity in TERMS.keys_after(storage, None, usize::MAX)? {
        lost = plus(lost, TERMS.may_load(storage, maturity)?.map_or(0, |term| term.lost))?;
    }
    let surplus = if lost == 0 { totals.reserve.saturating_sub(target) } else { 0 };
    Ok(ReserveResponse {
        reserve: totals.reserve.into(),
        funded: funded.into(),
        floor: floor.into(),
        target: target.into(),
        lost: lost.into(),
        surplus: surplus.into(),
    })
}

/// Sends the loss reserve's surplus to the fee collector.
pub fn collect(deps: DepsMut, sender: Addr) -> Result<Response, ContractError> {
    let mut totals = TOTALS.load(deps.storage)?;
    let amount = query(deps.storage)?.surplus.u128();
    let response =
        Response::new().add_attribute("action", "collect").add_attribute("amount", amount.to_string());
    if amount == 0 {
        return Ok(response);
    }
    totals.reserve = minus(totals.reserve, amount)?;
    totals.held = minus(totals.held, amount)?;
    TOTALS.save(deps.storage, &totals)?;
    let reserve = totals.reserve.into();
    let event = events::TermReserve { sender, what: "collect".into(), amount: amount.into(), reserve };
    pay::usdm(response.add_event(event), deps.storage, &CONFIG.load(deps.storage)?.fee_collector, amount)
}

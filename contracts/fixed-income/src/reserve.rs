//! The reserve, which covers losses before lenders do.

use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage, Uint128};
use mars_control::{assert_nonzero, assert_owner};
use mars_math::{bps_of_ceil, minus, plus};
use mars_types::events;
use mars_types::fixed_income::ReserveResponse;

use crate::error::ContractError;
use crate::market::Market;
use crate::pay::{self, Payment};
use crate::state::{Kept, BOOKS, CONFIG, KEPT, PARAMS, TERMS};

/// Adds to the reserve, or makes good what is lost at a date and returns the rest.
pub fn fund(
    deps: DepsMut,
    env: &Env,
    payment: &Payment,
    date: Option<u64>,
) -> Result<Response, ContractError> {
    let mut books = BOOKS.load(deps.storage)?;
    let (what, amount) = match date {
        Some(date) => ("make_good", make_good(deps.storage, env, date, payment.usdm)?),
        None => {
            let kept = KEPT.load(deps.storage)?;
            KEPT.save(deps.storage, &Kept { funded: plus(kept.funded, payment.usdm)?, ..kept })?;
            books.reserve = plus(books.reserve, payment.usdm)?;
            ("fund", payment.usdm)
        }
    };
    assert_nonzero(amount.into())?;
    books.held = plus(books.held, amount)?;
    BOOKS.save(deps.storage, &books)?;
    let (sender, reserve) = (payment.sender.clone(), books.reserve.into());
    let event = events::TermReserve { sender, what: what.into(), amount: amount.into(), reserve };
    let response = Response::new().add_attribute("action", "fund").add_event(event);
    pay::usdm(response, deps.storage, &payment.sender, minus(payment.usdm, amount)?)
}

/// Pays the loss of a date from the reserve, which may have been empty when the loss was booked.
pub fn cover(deps: DepsMut, env: &Env, sender: Addr, date: u64) -> Result<Response, ContractError> {
    let mut books = BOOKS.load(deps.storage)?;
    let amount = make_good(deps.storage, env, date, books.reserve)?;
    assert_nonzero(amount.into())?;
    books.reserve = minus(books.reserve, amount)?;
    BOOKS.save(deps.storage, &books)?;
    let reserve = books.reserve.into();
    let event = events::TermReserve { sender, what: "make_good".into(), amount: amount.into(), reserve };
    Ok(Response::new().add_attribute("action", "cover").add_event(event))
}

/// Pays up to `max` uusdm of the loss of a date, and returns how many that were.
fn make_good(storage: &mut dyn Storage, env: &Env, date: u64, max: u128) -> Result<u128, ContractError> {
    let mut market = Market::load(storage, env, date)?;
    let amount = max.min(market.term.lost);
    market.term.lost = minus(market.term.lost, amount)?;
    market.term.paid = plus(market.term.paid, amount)?;
    market.save(storage)?;
    Ok(amount)
}

pub fn set_floor(deps: DepsMut, sender: Addr, floor: Uint128) -> Result<Response, ContractError> {
    assert_owner(deps.storage, &sender)?;
    let kept = KEPT.load(deps.storage)?;
    KEPT.save(deps.storage, &Kept { floor: floor.u128(), ..kept })?;
    let what = "set_reserve_floor";
    Ok(Response::new()
        .add_attribute("action", what)
        .add_event(events::LimitsSet { sender, what: what.into() }))
}

/// Reads every date. At most 13 open in a year.
pub fn query(storage: &dyn Storage) -> Result<ReserveResponse, ContractError> {
    let (books, Kept { funded, floor }) = (BOOKS.load(storage)?, KEPT.load(storage)?);
    let target = bps_of_ceil(books.debt, PARAMS.load(storage)?.goal.u128())?.max(funded).max(floor);
    let mut lost = 0;
    for date in TERMS.keys_after(storage, None, usize::MAX)? {
        lost = plus(lost, TERMS.may_load(storage, date)?.map_or(0, |term| term.lost))?;
    }
    let surplus = if lost == 0 { books.reserve.saturating_sub(target) } else { 0 };
    Ok(ReserveResponse {
        reserve: books.reserve.into(),
        funded: funded.into(),
        floor: floor.into(),
        target: target.into(),
        lost: lost.into(),
        surplus: surplus.into(),
    })
}

/// Sends the surplus to the fee collector.
pub fn collect(deps: DepsMut, sender: Addr) -> Result<Response, ContractError> {
    let mut books = BOOKS.load(deps.storage)?;
    let amount = query(deps.storage)?.surplus.u128();
    let response =
        Response::new().add_attribute("action", "collect").add_attribute("amount", amount.to_string());
    if amount == 0 {
        return Ok(response);
    }
    books.reserve = minus(books.reserve, amount)?;
    books.held = minus(books.held, amount)?;
    BOOKS.save(deps.storage, &books)?;
    let reserve = books.reserve.into();
    let event = events::TermReserve { sender, what: "collect".into(), amount: amount.into(), reserve };
    pay::usdm(response.add_event(event), deps.storage, &CONFIG.load(deps.storage)?.fee_collector, amount)
}

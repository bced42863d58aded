use cosmwasm_std::{Addr, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, assert_owner, assert_token, tokens};
use mars_types::oracle::Market;
use mars_types::{events, token};

use crate::error::ContractError;
use crate::limits::{queue, recovery};
use crate::state::{CONFIG, TOTALS};
use crate::terms;
use crate::valuation::assets;
use crate::valuation::positions::PositionTotals;
use crate::valuation::prices::Prices;

/// Anyone can add XMS to the redemption reserve. The donation is irreversible.
pub fn fund(deps: DepsMut, token: &Addr, sender: Addr, amount: Uint128) -> Result<Response, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    assert_token(token, &config.xms)?;
    assert_nonzero(amount)?;
    let mut totals = TOTALS.load(deps.storage)?;
    assets::forget_spent_xms(deps.storage, &config.xms, &totals)?;
    totals.reserve = totals.reserve.checked_add(amount)?;
    TOTALS.save(deps.storage, &totals)?;
    Ok(Response::new().add_attribute("action", "fund_reserve").add_event(events::ReserveFunded {
        sender,
        amount,
        reserve: totals.reserve,
    }))
}

/// Withdraws XMS from the reserve (owner only). The queue must be empty, and the minimum reserve must remain.
pub fn withdraw(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    amount: Uint128,
    recipient: String,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let recipient = terms::recipient(deps.as_ref(), env, sender, Some(recipient))?;
    assert_nonzero(amount)?;
    recovery::assert_not_running(deps.storage)?;
    let waiting = queue::load(deps.storage)?.waiting;
    if !waiting.is_zero() {
        return Err(ContractError::QueueNotEmpty { waiting });
    }
    let config = CONFIG.load(deps.storage)?;
    let mut totals = TOTALS.load(deps.storage)?;
    totals.reserve = totals
        .reserve
        .checked_sub(amount)
        .map_err(|_| ContractError::ReserveShort { xms: amount, reserve: totals.reserve })?;
    let supply = token::query_supply(&deps.querier, &config.usdm)?;
    let user_owned = PositionTotals::query(deps.as_ref(), &config)?.to_cover(supply);
    if !user_owned.is_zero() {
        let prices = Prices::query(deps.as_ref(), &config.oracle, vec![], Some(&config.xms));
        assert_half_covered(totals.reserve, user_owned, &prices.market_of(&config.xms_asset())?)?;
    }
    TOTALS.save(deps.storage, &totals)?;
    Ok(Response::new()
        .add_attribute("action", "withdraw_reserve")
        .add_message(tokens::transfer(&config.xms, &recipient, amount)?)
        .add_event(events::ReserveWithdrawn { recipient, amount, reserve: totals.reserve }))
}

/// Requires the remaining reserve, `rest`, to be worth at least half of user-owned USDM at the 24-hour TWAP.
/// Only payouts to holders can reduce it further.
pub fn assert_half_covered(rest: Uint128, user_owned: Uint128, market: &Market) -> Result<(), ContractError> {
    let price = market.twap_24h.atomics().u128();
    let worth = Uint128::new(mars_math::value_floor(rest.u128(), price, token::DECIMALS)?);
    let min = Uint128::new(mars_math::mul_div_ceil(user_owned.u128(), 1, 2)?);
    if worth < min {
        return Err(ContractError::ReserveLocked { worth, min });
    }
    Ok(())
}

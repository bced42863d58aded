//! Limits on the XMS that leaves the reserve (G11). They count XMS, so no price can widen them.

use cosmwasm_std::{Addr, Decimal, DepsMut, Env, Response, Storage, Uint128};
use cw_storage_plus::Item;
use mars_access::assert_owner;
use mars_math::{mul_div_floor, redeemable_floor, PRICE_ONE};
use mars_types::treasury::{ReserveLimits, DAY, MAX_RESERVE_PER_DAY, MIN_RESERVE_PER_DAY};
use mars_types::{events, Bps, InvalidInput, TokenBucket};

use crate::error::ContractError;

/// Unset until the owner sets limits.
const LIMITS: Item<ReserveLimits> = Item::new("reserve_limits");

/// The first daily limit starts full. After that, a cut applies at once, and a raise only speeds up the refill.
pub fn set(
    deps: DepsMut,
    env: &Env,
    sender: Addr,
    per_day: Uint128,
    per_usdm: Decimal,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, &sender)?;
    InvalidInput::unless_within("per_day", per_day, MIN_RESERVE_PER_DAY, MAX_RESERVE_PER_DAY)?;
    let per_day = match load(deps.storage, env)? {
        Some(old) => old.per_day.resized(per_day),
        None => TokenBucket::full(per_day, env.block.time.seconds()),
    };
    save(deps.storage, &ReserveLimits { per_day, per_usdm })?;
    Ok(Response::new()
        .add_attribute("action", "set_reserve_limits")
        .add_event(events::LimitsSet { sender, what: "reserve limits".into() }))
}

/// The limits, refilled up to this block.
pub fn load(storage: &dyn Storage, env: &Env) -> Result<Option<ReserveLimits>, ContractError> {
    let Some(limits) = LIMITS.may_load(storage)? else {
        return Ok(None);
    };
    Ok(Some(ReserveLimits { per_day: limits.per_day.refilled(env.block.time.seconds(), DAY)?, ..limits }))
}

pub(super) fn save(storage: &mut dyn Storage, limits: &ReserveLimits) -> Result<(), ContractError> {
    Ok(LIMITS.save(storage, limits)?)
}

/// Narrows a `budget` in USDM to what the daily limit pays for at `price`.
pub(super) fn narrow(
    budget: TokenBucket,
    limits: &ReserveLimits,
    price: Decimal,
    fee: Bps,
) -> Result<TokenBucket, ContractError> {
    let usdm = |xms: Uint128| redeemable_floor(xms.u128(), price.atomics().u128(), fee.u128());
    Ok(TokenBucket {
        capacity: budget.capacity.min(usdm(limits.per_day.capacity)?.into()),
        level: budget.level.min(usdm(limits.per_day.level)?.into()),
        ..budget
    })
}

/// Caps the `xms` that covers the shortfall of `usdm`. Exits do not use up the daily limit, so exiting first
/// gains nothing.
pub fn cap_shortfall(storage: &dyn Storage, xms: Uint128, usdm: Uint128) -> Result<Uint128, ContractError> {
    // Spares ordinary exits the gas of reading the limits.
    if xms.is_zero() {
        return Ok(xms);
    }
    let Some(ReserveLimits { per_usdm, .. }) = LIMITS.may_load(storage)? else {
        return Ok(xms);
    };
    // A cap that overflows is above any reserve, and must not stop the exit.
    let max = mul_div_floor(usdm.u128(), per_usdm.atomics().u128(), PRICE_ONE).unwrap_or(u128::MAX);
    Ok(xms.min(max.into()))
}

//! The daily spending limit. It is tracked as a share of the external assets, so price changes and deposits
//! do not replenish it.

use cosmwasm_std::{Env, Storage, Uint128};
use mars_math::PRICE_ONE as SHARE_SCALE;
use mars_types::treasury::{Params, SolvencyResponse, DAY};
use mars_types::TokenBucket;

use crate::error::ContractError;
use crate::state::SPEND_LIMIT;

/// Initializes the daily spending limit at full capacity.
pub fn start(storage: &mut dyn Storage, now: u64, params: &Params) -> Result<(), ContractError> {
    Ok(SPEND_LIMIT.save(storage, &TokenBucket::full(capacity(params)?, now))?)
}

/// Resizes the spending limit to match `params`. Added capacity only becomes available as the limit refills,
/// so a single proposal cannot both raise the limit and spend the increase.
pub fn resize(storage: &mut dyn Storage, now: u64, params: &Params) -> Result<(), ContractError> {
    let resized = bucket(storage, now)?.resized(capacity(params)?);
    Ok(SPEND_LIMIT.save(storage, &resized)?)
}

/// The current spending allowance, as a fraction with 18 decimals.
pub fn bucket(storage: &dyn Storage, now: u64) -> Result<TokenBucket, ContractError> {
    Ok(SPEND_LIMIT.load(storage)?.refilled(now, DAY)?)
}

/// The remaining spending limit, in µUSD, rounded down. `external` is the value of external assets at their
/// low prices.
pub fn left(storage: &dyn Storage, now: u64, external: Uint128) -> Result<Uint128, ContractError> {
    let share = bucket(storage, now)?.level;
    Ok(Uint128::new(mars_math::mul_div_floor(external.u128(), share.u128(), SHARE_SCALE)?))
}

fn capacity(params: &Params) -> Result<Uint128, ContractError> {
    Ok(Uint128::new(mars_math::bps_of_floor(SHARE_SCALE, params.spend_limit.u128())?))
}

/// Deducts `value` µUSD from the spending limit. `solvency` must be queried before the spend.
pub fn deduct_value(
    storage: &mut dyn Storage,
    env: &Env,
    solvency: &SolvencyResponse,
    value: Uint128,
) -> Result<(), ContractError> {
    let left = solvency.spend_left;
    if value > left {
        return Err(ContractError::SpendLimit { worth: value, left });
    }
    let share = mars_math::mul_div_ceil(value.u128(), SHARE_SCALE, solvency.external_low.u128())?;
    let mut limit = bucket(storage, env.block.time.seconds())?;
    // `left` was rounded down, so `share` never exceeds the bucket level.
    limit.level = limit.level.saturating_sub(share.into());
    Ok(SPEND_LIMIT.save(storage, &limit)?)
}

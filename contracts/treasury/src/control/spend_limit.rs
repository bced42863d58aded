//! The daily spending limit. It is tracked as a share of the external assets, so price changes and deposits
//! do not replenish it.

use cosmwasm_std::{DepsMut, Env, Storage, Uint128};
use mars_math::PRICE_ONE as WHOLE;
use mars_types::treasury::{Params, SolvencyResponse, DAY};
use mars_types::TokenBucket;

use crate::error::ContractError;
use crate::state::{Listing, CONFIG, SPEND_LIMIT};
use crate::valuation::prices::Prices;

/// Starts with a full limit.
pub fn start(storage: &mut dyn Storage, now: u64, params: &Params) -> Result<(), ContractError> {
    Ok(SPEND_LIMIT.save(storage, &TokenBucket::full(capacity(params)?, now))?)
}

/// Applies the capacity given by `params`. A higher one only refills faster, so no vote can both raise the
/// limit and use it.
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
    Ok(Uint128::new(mars_math::mul_div_floor(external.u128(), share.u128(), WHOLE)?))
}

fn capacity(params: &Params) -> Result<Uint128, ContractError> {
    Ok(Uint128::new(mars_math::bps_of_floor(WHOLE, params.spend_limit.u128())?))
}

/// Deducts a spend, valued at the high price and rounded up. `solvency` is from before the spend.
pub fn take(
    deps: DepsMut,
    env: &Env,
    solvency: &SolvencyResponse,
    listing: &Listing,
    amount: Uint128,
) -> Result<(), ContractError> {
    let oracle = CONFIG.load(deps.storage)?.oracle;
    let prices = Prices::query(deps.as_ref(), &oracle, vec![listing.asset.clone()], None);
    let high = prices.of(&listing.asset)?.band.high18();
    let worth = mars_math::value_ceil(amount.u128(), high, listing.decimals)?;
    take_value(deps.storage, env, solvency, worth.into())
}

/// Deducts `worth` µUSD. `solvency` is from before the assets left.
pub fn take_value(
    storage: &mut dyn Storage,
    env: &Env,
    solvency: &SolvencyResponse,
    worth: Uint128,
) -> Result<(), ContractError> {
    let left = solvency.spend_left;
    if worth > left {
        return Err(ContractError::SpendLimit { worth, left });
    }
    let share = mars_math::mul_div_ceil(worth.u128(), WHOLE, solvency.external_low.u128())?;
    let mut limit = bucket(storage, env.block.time.seconds())?;
    // `left` was rounded down, so `share` never exceeds the bucket level.
    limit.level = limit.level.saturating_sub(share.into());
    Ok(SPEND_LIMIT.save(storage, &limit)?)
}

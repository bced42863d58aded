//! The exit window: at any time, USDM can be burned for its share of its backing, less a fee and within a
//! daily budget.
//!
//! Regardless of prices, an exit never takes more than its pro rata share of any asset, so there is no
//! first-mover advantage.

use cosmwasm_std::{Deps, Env, Storage, Uint128};
use cw_storage_plus::Item;
use mars_types::treasury::{ExitWindowResponse, Params, DAY};
use mars_types::{Bps, TokenBucket};

use crate::error::ContractError;
use crate::exits::backing::{Backing, Share};
use crate::exits::{budget, recovery};
use crate::state::State;

/// The daily budget as of the last exit, in uusdm. Unset before the first exit.
const EXIT_BUDGET: Item<TokenBucket> = Item::new("exit_budget");

/// The current exit budget.
fn current_budget(
    storage: &dyn Storage,
    env: &Env,
    params: &Params,
    backing: &Backing,
) -> Result<TokenBucket, ContractError> {
    let user_owned = backing.totals.to_cover(backing.supply);
    let size = |usdm| mars_math::bps_of_floor(usdm, params.exit_budget().u128());
    budget::refresh(stored_budget(storage)?, env.block.time.seconds(), DAY, user_owned, &size)
}

/// Loads the exit budget as of the last exit, without refilling it.
pub fn stored_budget(storage: &dyn Storage) -> Result<Option<TokenBucket>, ContractError> {
    Ok(EXIT_BUDGET.may_load(storage)?)
}

pub fn save_budget(storage: &mut dyn Storage, budget: &TokenBucket) -> Result<(), ContractError> {
    Ok(EXIT_BUDGET.save(storage, budget)?)
}

/// Returns the value of the holdings, including the price margin, and the denominator for pro rata exits. The
/// denominator is the USDM supply not backed by pool liquidity, or the holdings' value if greater.
fn value_and_denominator(backing: &Backing) -> Result<(Uint128, Uint128), ContractError> {
    let worth = backing.high.checked_add(backing.price_margin)?;
    Ok((worth, backing.supply.saturating_sub(backing.liquidity).max(worth)))
}

/// Calculates the share of assets paid for `usdm` after the exit fee, and the remaining exit budget.
pub fn share(
    storage: &dyn Storage,
    env: &Env,
    params: &Params,
    backing: &Backing,
    usdm: Uint128,
) -> Result<(Share, TokenBucket), ContractError> {
    let (worth, whole) = value_and_denominator(backing)?;
    let budget = current_budget(storage, env, params, backing)?;
    let left = budget.level.min(whole);
    if usdm > left {
        return Err(ContractError::ExitBudget { usdm, left });
    }
    let budget = TokenBucket { level: budget.level.checked_sub(usdm)?, ..budget };
    let fee = mars_math::bps_of_ceil(usdm.u128(), params.exit_fee().u128())?;
    Ok((Share { part: usdm.checked_sub(fee.into())?, whole, worth }, budget))
}

pub fn query(deps: Deps, env: &Env) -> Result<ExitWindowResponse, ContractError> {
    let state = State::load(deps.storage)?;
    let backing = Backing::query(deps, &state)?;
    let budget = current_budget(deps.storage, env, &state.params, &backing)?;
    if recovery::basket_open(deps.storage, env, recovery::running(deps.storage)?)? {
        let left = backing.totals.user_owned(backing.supply);
        return Ok(ExitWindowResponse { fee: Bps(0), left, budget });
    }
    let (_, whole) = value_and_denominator(&backing)?;
    Ok(ExitWindowResponse { fee: state.params.exit_fee(), left: budget.level.min(whole), budget })
}

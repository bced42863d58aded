//! The exit window: at any time, USDM can be burned for its share of its backing, less a fee.
//!
//! Regardless of prices, an exit never takes more than its pro rata share of any asset, so there is no
//! first-mover advantage.

use cosmwasm_std::{Deps, Env, Uint128};
use mars_types::treasury::{ExitWindowResponse, Params};
use mars_types::{Bps, TokenBucket};

use crate::error::ContractError;
use crate::exits::backing::{Backing, Share};
use crate::limits::recovery;
use crate::state::State;

/// Returns the value of the holdings, including the price margin, and the denominator for pro rata exits. The
/// denominator is the USDM supply not backed by pool liquidity, or the holdings' value if greater.
fn value_and_denominator(backing: &Backing) -> Result<(Uint128, Uint128), ContractError> {
    let worth = backing.high.checked_add(backing.price_margin)?;
    Ok((worth, backing.supply.saturating_sub(backing.liquidity).max(worth)))
}

/// Calculates the share of assets paid for `usdm` after the exit fee.
pub fn share(params: &Params, backing: &Backing, usdm: Uint128) -> Result<Share, ContractError> {
    let (worth, whole) = value_and_denominator(backing)?;
    let left = whole.min(backing.supply);
    if usdm > left {
        return Err(ContractError::ExitTooLarge { usdm, left });
    }
    let fee = mars_math::bps_of_ceil(usdm.u128(), params.exit_fee().u128())?;
    Ok(Share { part: usdm.checked_sub(fee.into())?, whole, worth })
}

pub fn query(deps: Deps, env: &Env) -> Result<ExitWindowResponse, ContractError> {
    let state = State::load(deps.storage)?;
    let backing = Backing::query(deps, &state)?;
    let user_owned = backing.position_totals.user_owned(backing.supply);
    let budget = TokenBucket::full(user_owned, env.block.time.seconds());
    if recovery::basket_open(deps.storage, env, recovery::running(deps.storage)?)? {
        return Ok(ExitWindowResponse { fee: Bps(0), left: user_owned, budget });
    }
    let (_, whole) = value_and_denominator(&backing)?;
    Ok(ExitWindowResponse { fee: state.params.exit_fee(), left: user_owned.min(whole), budget })
}

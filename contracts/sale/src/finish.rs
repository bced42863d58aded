use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::tokens;
use mars_math::{base_of_quote_floor, bps_of_floor, quote_of_base_ceil};
use mars_raise::{held, release, ContractError, Raise, RAISE, WINDOW};
use mars_types::raise::Status;
use mars_types::sale::{Outcome, MAX_BONUS_BPS, SALE_PLAN};
use mars_types::vesting::{Cw20HookMsg, Schedule};
use mars_types::{events, token, Simulation};

use crate::pause;
use crate::state::{Config, Payouts, CONFIG, OUTCOME, PAYOUTS};

/// Finalizes the sale and moves the buyers' XMS to the vesting contract. The result does not depend on the
/// time of the call.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr) -> Result<Response, ContractError> {
    let (raise, outcome) = quote_outcome(deps.as_ref(), env)?;
    let Outcome { accepted, sold, bonus, .. } = outcome;
    RAISE.save(deps.storage, &Raise { status: Status::Closed, ..raise })?;
    OUTCOME.save(deps.storage, &outcome)?;
    PAYOUTS.save(deps.storage, &Payouts { proceeds: accepted, stakers: bonus })?;
    let bought = sold.checked_add(bonus)?;
    let deposits = raise.deposits.into();
    let closed = events::RaiseClosed { sender, deposits, accepted, usdm: Uint128::zero(), xms: bought };
    let response = Response::new().add_attribute("action", "finish").add_event(closed);
    if bought.is_zero() {
        return Ok(response);
    }
    release(deps.storage, bought)?;
    let config = CONFIG.load(deps.storage)?;
    let schedule = Schedule::linear(WINDOW.load(deps.storage)?.end, config.release);
    let plan = Cw20HookMsg::Open { name: SALE_PLAN.into(), schedule };
    Ok(response.add_message(tokens::send(&config.xms, &config.vesting, bought, &plan)?))
}

/// Simulates [`execute`] in the current block.
pub fn simulate(deps: Deps, env: &Env) -> Simulation<Outcome> {
    Simulation::of(quote_outcome(deps, env).map(|(_, outcome)| outcome))
}

fn quote_outcome(deps: Deps, env: &Env) -> Result<(Raise, Outcome), ContractError> {
    let raise = RAISE.load(deps.storage)?;
    raise.assert_open("ended but not finalized")?;
    let (now, end) = (env.block.time.seconds(), WINDOW.load(deps.storage)?.end);
    if now < end {
        return Err(ContractError::Window {
            what: "the sale has not ended",
            now,
            limit: format!("from {end}"),
        });
    }
    pause::assert_asset_unpaused(deps, env)?;
    let config = CONFIG.load(deps.storage)?;
    // An unfunded sale has sold nothing.
    let supply = held(deps.storage)?;
    Ok((raise, outcome(&config, raise.deposits, supply)?))
}

/// Computes the sale's outcome from the total `paid` (base units) and the XMS `supply` on offer (uxms).
pub fn outcome(config: &Config, paid: u128, supply: Uint128) -> Result<Outcome, ContractError> {
    let (price, decimals) = (config.price.atomics().u128(), [token::DECIMALS, config.decimals]);
    let full_cost = quote_of_base_ceil(supply.u128(), price, decimals)?;
    let sold = base_of_quote_floor(paid, price, decimals)?.min(supply.u128());
    let unsold = supply.u128().saturating_sub(sold);
    let bonus = mars_math::mul_div_floor(unsold, 1, 2)?.min(bps_of_floor(sold, MAX_BONUS_BPS)?);
    Ok(Outcome {
        accepted: paid.min(full_cost).into(),
        sold: sold.into(),
        bonus: bonus.into(),
        returned: unsold.saturating_sub(bonus.saturating_mul(2)).into(),
    })
}

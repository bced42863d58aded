use cosmwasm_std::{Addr, DepsMut, Env, Response, Uint128};
use mars_access::assert_owner;
use mars_types::events;
use mars_types::treasury::PositionKind;
use mars_types::InvalidInput;

use crate::error::ContractError;
use crate::limits::{recovery, spend, spend_limit};
use crate::liquidity::provide;
use crate::state::CONFIG;
use crate::terms::Terms;
use crate::valuation::prices::Prices;
use crate::valuation::{assets, positions};

/// The owner moves idle assets into a yield position, up to its cap. They become unavailable to exits, so
/// they count against the daily spending limit.
pub fn execute(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    pool: u32,
    amounts: Vec<Uint128>,
    terms: Terms,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let solvency = spend::check_control_ratio(deps.as_ref(), env)?;
    recovery::assert_not_running(deps.storage)?;
    terms.assert_deadline(env)?;
    let mut position = provide::open_position(deps.as_ref(), pool)?;
    if position.kind != PositionKind::Yield || amounts.len() != position.assets.len() {
        let limit = format!("{} amounts of a yield position", position.assets.len());
        return Err(InvalidInput::new("amounts", amounts.len(), limit).into());
    }
    let config = CONFIG.load(deps.storage)?;
    let prices = Prices::query(deps.as_ref(), &config.oracle, position.assets.clone(), None);
    let (mut worth, mut moved) = (Uint128::zero(), Uint128::zero());
    let paid = position.assets.iter().zip(&amounts).zip(&position.decimals);
    for (((asset, amount), decimals), cost) in paid.zip(position.cost.iter_mut()) {
        *cost = cost.checked_add(*amount)?;
        let high = prices.of(asset)?.band.high18();
        let value = mars_math::value_ceil(cost.u128(), high, *decimals)?;
        worth = worth.checked_add(Uint128::new(value))?;
        moved = moved.checked_add(mars_math::value_ceil(amount.u128(), high, *decimals)?.into())?;
        assets::spend_held(deps.storage, asset, *amount)?;
    }
    if worth > position.cap {
        return Err(ContractError::PositionCap { worth, cap: position.cap });
    }
    let lp = provide::simulate(deps.as_ref(), &position, &amounts)?;
    spend_limit::deduct_value(deps.storage, env, &solvency, moved)?;
    terms.assert_min_out(lp)?;
    position.lp = position.lp.checked_add(lp)?;
    positions::save(deps.storage, &position)?;
    Ok(Response::new()
        .add_attribute("action", "deposit")
        .add_messages(provide::messages(&position, &amounts, lp, terms.deadline)?)
        .add_event(events::Allocated {
            sender: sender.clone(),
            pool,
            usdm: Uint128::zero(),
            amounts: events::list(&amounts),
            lp,
            reward: Uint128::zero(),
        }))
}

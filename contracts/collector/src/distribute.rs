use cosmwasm_std::{Addr, Deps, DepsMut, Env, Response, Uint128};
use mars_access::{assert_nonzero, assert_not_paused, tokens, AccessError};
use mars_types::collector::{DistributeReceipt, Switch};
use mars_types::{events, staking, Asset, Simulation};

use crate::convert::assert_interval_passed;
use crate::error::ContractError;
use crate::state::{Config, CONFIG, LAST_RUN, PARAMS, RETAINED};

/// Distributes the XMS balance, at most once per interval. Each distribution restarts the staking
/// stream, so sending dust every block could otherwise delay rewards indefinitely.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr) -> Result<Response, ContractError> {
    let Config { xms, staking, .. } = CONFIG.load(deps.storage)?;
    let receipt = compute_distribution(deps.as_ref(), env)?;
    LAST_RUN.save(deps.storage, &Asset::Cw20(xms.clone()).key(), &env.block.time.seconds())?;
    let retained = RETAINED.load(deps.storage)?.checked_add(receipt.retained)?;
    RETAINED.save(deps.storage, &retained)?;
    let mut response =
        Response::new().add_attribute("action", "distribute").add_event(events::FeesDistributed {
            sender,
            to_stakers: receipt.to_stakers,
            burned: receipt.burned,
            retained: receipt.retained,
        });
    if !receipt.to_stakers.is_zero() {
        let hook = staking::Cw20HookMsg::BuyBack {};
        response = response.add_message(tokens::send(&xms, &staking, receipt.to_stakers, &hook)?);
    }
    if !receipt.burned.is_zero() {
        response = response.add_message(tokens::burn(&xms, receipt.burned)?);
    }
    Ok(response)
}

pub fn simulate(deps: Deps, env: &Env) -> Simulation<DistributeReceipt> {
    Simulation::of(compute_distribution(deps, env))
}

fn compute_distribution(deps: Deps, env: &Env) -> Result<DistributeReceipt, ContractError> {
    assert_not_paused(deps.storage, env, &Switch::Distribute.to_string())?;
    let params = PARAMS.load(deps.storage)?;
    let xms = Asset::Cw20(CONFIG.load(deps.storage)?.xms);
    assert_interval_passed(deps, env, &xms, params.interval)?;
    let retained = RETAINED.load(deps.storage)?;
    let amount = tokens::balance(deps.querier, &env.contract.address, &xms)?.saturating_sub(retained);
    assert_nonzero(amount)?;
    let share = |bps: u128| mars_math::bps_of_floor(amount.u128(), bps).map(Uint128::new);
    let (burned, retained) = (share(params.burn.u128())?, share(params.retain.u128())?);
    let to_stakers = amount.checked_sub(burned.checked_add(retained)?)?;
    if !to_stakers.is_zero() {
        assert_is_collector(deps, env)?;
    }
    Ok(DistributeReceipt { to_stakers, burned, retained })
}

/// The staking contract accepts buy-backs only from its registered collector.
fn assert_is_collector(deps: Deps, env: &Env) -> Result<(), ContractError> {
    let staking = CONFIG.load(deps.storage)?.staking;
    let config: staking::ConfigResponse =
        mars_access::query(deps.querier, &staking, &staking::QueryMsg::Config {})?;
    if config.collector.as_ref() == Some(&env.contract.address) {
        return Ok(());
    }
    let sender = env.contract.address.to_string();
    Err(AccessError::Unauthorized { sender, role: "fee collector" }.into())
}

use std::fmt::Display;

use cosmwasm_std::{Addr, DepsMut, Env, Response, Storage};
use mars_access::{assert_owner, pause_role};
use mars_types::events;
use mars_types::treasury::{Budget, Level, LowerLimits, Params, RATIO_STEP, RATIO_WINDOW, VOLATILE_MINT_FEE};

use crate::error::ContractError;
use crate::limits::epoch::CurrentEpoch;
use crate::limits::spend_limit;
use crate::state::{PARAMS, RATIO_RAISED, REGISTRY};
use crate::valuation::assets;

/// Replaces all parameters. Fees, minimum prices and capacities apply immediately. The support ratio and
/// ceiling growth apply from the next epoch close.
pub fn update(deps: DepsMut, env: &Env, sender: &Addr, params: Params) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    params.check()?;
    let old = PARAMS.load(deps.storage)?;
    if params.support_ratio > old.support_ratio {
        check_ratio_increase(&deps, env, &old, &params)?;
        RATIO_RAISED.save(deps.storage, &env.block.time.seconds())?;
    }
    apply_params(deps, env, sender, &params, "params")
}

/// Replaces the default mint fees of 0.1.0, which were low enough to make oracle front-running profitable.
/// Fees set by the owner are kept.
pub fn raise_mint_fees(storage: &mut dyn Storage) -> Result<(), ContractError> {
    let mut params = PARAMS.load(storage)?;
    for (level, old_default) in [(Level::Gold, 10), (Level::LayerOne, 10), (Level::DeFi, 30)] {
        let fee = params.mint_fee.get_mut(level);
        if fee.0 == old_default {
            *fee = VOLATILE_MINT_FEE;
        }
    }
    Ok(PARAMS.save(storage, &params)?)
}

/// Lowers limits, rejecting any increase. Redemption budgets cannot go below half of their defaults.
pub fn lower(
    mut deps: DepsMut,
    env: &Env,
    sender: &Addr,
    limits: LowerLimits,
) -> Result<Response, ContractError> {
    pause_role(deps.storage, env, sender)?;
    let mut params = PARAMS.load(deps.storage)?;
    let LowerLimits { mint_rate, mint_floor, epoch_budget, day_budget, spend_limit, asset_caps } = limits;
    lower_limit("mint_limit.rate", &mut params.mint_limit.rate, mint_rate)?;
    lower_limit("mint_limit.floor", &mut params.mint_limit.floor, mint_floor)?;
    lower_budget("epoch_budget", &mut params.epoch_budget, epoch_budget)?;
    lower_budget("day_budget", &mut params.day_budget, day_budget)?;
    lower_limit("spend_limit", &mut params.spend_limit, spend_limit)?;
    params.check_redemption_budgets()?;
    if !asset_caps.is_empty() {
        let mut registry = REGISTRY.load(deps.storage)?;
        for entry in asset_caps {
            let asset = entry.asset.check(deps.api)?;
            lower_limit("asset cap", &mut assets::registered(&mut registry, &asset)?.cap, Some(entry.cap))?;
        }
        REGISTRY.save(deps.storage, &registry)?;
    }
    apply_params(deps.branch(), env, sender, &params, "lowered limits")
}

fn apply_params(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    params: &Params,
    what: &str,
) -> Result<Response, ContractError> {
    let now = env.block.time.seconds();
    CurrentEpoch::stored(deps.storage, now)?.resized(params, now)?.save(deps.storage)?;
    spend_limit::resize(deps.storage, now, params)?;
    PARAMS.save(deps.storage, params)?;
    Ok(Response::new()
        .add_attribute("action", "update_limits")
        .add_event(events::LimitsSet { sender: sender.clone(), what: what.into() }))
}

/// The support ratio can increase once every 30 days, by at most 2,500 bp (R29).
fn check_ratio_increase(deps: &DepsMut, env: &Env, old: &Params, new: &Params) -> Result<(), ContractError> {
    let now = env.block.time.seconds();
    let next = RATIO_RAISED.may_load(deps.storage)?.map_or(0, |raised| raised.saturating_add(RATIO_WINDOW));
    if now < next {
        return Err(ContractError::RatioStep {
            asked: new.support_ratio.to_string(),
            limit: format!("at most {} until {next}", old.support_ratio),
        });
    }
    let max = old.support_ratio.0.saturating_add(RATIO_STEP.0);
    if new.support_ratio.0 > max {
        let (asked, limit) = (new.support_ratio.to_string(), format!("{max} bp"));
        return Err(ContractError::RatioStep { asked, limit });
    }
    Ok(())
}

fn lower_limit<T: Copy + PartialOrd + Display>(
    what: &'static str,
    limit: &mut T,
    asked: Option<T>,
) -> Result<(), ContractError> {
    if let Some(asked) = asked {
        if asked > *limit {
            return Err(ContractError::LimitRaise {
                what,
                asked: asked.to_string(),
                limit: limit.to_string(),
            });
        }
        *limit = asked;
    }
    Ok(())
}

fn lower_budget(what: &'static str, budget: &mut Budget, asked: Option<Budget>) -> Result<(), ContractError> {
    lower_limit(what, &mut budget.of_user_owned, asked.map(|asked| asked.of_user_owned))?;
    lower_limit(what, &mut budget.of_depth, asked.map(|asked| asked.of_depth))
}

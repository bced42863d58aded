use cosmwasm_std::{Addr, Coin, Deps, DepsMut, Env, Response, SubMsg, Uint128};
use mars_access::tokens;
use mars_math::mul_div_floor;
use mars_raise::{release, ContractError, Raise, RAISE, WINDOW};
use mars_types::genesis::{Launched, BEST_CREDIT, BEST_TERMS, BONUS_PLAN, BONUS_VESTING, LAUNCH_WINDOW};
use mars_types::launch::{not_genesis, LaunchMode, LaunchReceipt, LaunchTerms, BONUS_AT_ONCE};
use mars_types::raise::Status;
use mars_types::vesting::{self, Schedule};
use mars_types::{events, treasury, Asset, Simulation};

use crate::state::{raise, Config, BONUS_VESTS, CONFIG, LAUNCHED};

/// Reply ID of the `Launch` submessage sent to the treasury.
pub const AFTER_LAUNCH: u64 = 0;

/// Sends the accepted deposits to the treasury. The bonus is moved only afterwards, because the treasury
/// counts it as non-circulating.
pub fn execute(deps: DepsMut, env: &Env, sender: Addr) -> Result<Response, ContractError> {
    let (raise, receipt) = quote_launch(deps.as_ref(), env)?;
    let config = CONFIG.load(deps.storage)?;
    let LaunchReceipt { wanted, accepted, usdm, .. } = receipt;
    let bonus = awarded_bonus(&config, accepted, wanted)?;
    RAISE.save(deps.storage, &Raise { status: Status::Closed, ..raise })?;
    let launched = Launched { at: env.block.time.seconds(), accepted, usdm, bonus };
    LAUNCHED.save(deps.storage, &launched)?;
    let terms = launch_terms(&config, &raise);
    let launch = match WINDOW.load(deps.storage)?.asset {
        Asset::Native(denom) => {
            let launch = treasury::ExecuteMsg::Launch { terms, min_out: usdm };
            tokens::execute(&config.treasury, &launch, vec![Coin::new(accepted, denom)])?
        }
        Asset::Cw20(token) => {
            let hook = treasury::Cw20HookMsg::Launch { terms, min_out: usdm };
            tokens::send(&token, &config.treasury, accepted, &hook)?
        }
    };
    let deposits = raise.deposits.into();
    Ok(Response::new()
        .add_attribute("action", "launch")
        .add_event(events::RaiseClosed { sender, deposits, accepted, usdm, xms: bonus })
        .add_submessage(SubMsg::reply_on_success(launch, AFTER_LAUNCH)))
}

/// Simulates [`execute`] in the current block.
pub fn simulate(deps: Deps, env: &Env) -> Simulation<LaunchReceipt> {
    let receipt = quote_launch(deps, env).and_then(|(_, receipt)| {
        assert_registered_with_treasury(deps, env)?;
        Ok(receipt)
    });
    Simulation::of(receipt)
}

/// Checks that this is the treasury's genesis contract, which the DAO can change. The treasury's simulation
/// cannot check that, because queries have no sender.
fn assert_registered_with_treasury(deps: Deps, env: &Env) -> Result<(), ContractError> {
    let treasury = CONFIG.load(deps.storage)?.treasury;
    let config: treasury::ConfigResponse =
        mars_access::query(deps.querier, &treasury, &treasury::QueryMsg::Config {})?;
    let this = &env.contract.address;
    if config.genesis.as_ref() == Some(this) {
        Ok(())
    } else {
        Err(not_genesis(this).into())
    }
}

/// Runs after the treasury's launch: moves the bonus to the vesting contract and starts the vesting plans
/// that begin at launch. Nothing is paid upfront, because a depositor could then exit and dump the bonus into
/// the new pool.
pub fn give_bonus(deps: DepsMut) -> Result<Response, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let Launched { at, bonus, .. } = LAUNCHED.load(deps.storage)?;
    release(deps.storage, bonus)?;
    let mut response = Response::new();
    BONUS_VESTS.save(deps.storage, &true)?;
    if !bonus.is_zero() {
        let plan = vesting::Cw20HookMsg::Open {
            name: BONUS_PLAN.into(),
            schedule: Schedule::linear(at, BONUS_VESTING),
        };
        response = response.add_message(tokens::send(&config.xms, &config.vesting, bonus, &plan)?);
    }
    let vesting_config: vesting::ConfigResponse =
        mars_access::query(deps.querier, &config.vesting, &vesting::QueryMsg::Config {})?;
    if vesting_config.launched_at.is_none() {
        let begin = tokens::execute(&config.vesting, &vesting::ExecuteMsg::Begin {}, vec![])?;
        response = response.add_message(begin);
    }
    Ok(response)
}

/// Share of the bonus that vests for launches before version 0.16.0, in basis points.
pub const VESTING: u128 = mars_math::BPS - BONUS_AT_ONCE;

/// Simulates the launch in the treasury, then checks the minimum raise and the stricter conditions of the
/// first two hours.
fn quote_launch(deps: Deps, env: &Env) -> Result<(Raise, LaunchReceipt), ContractError> {
    let raise = raise(deps.storage, env)?;
    raise.assert_open("ended but not finalized")?;
    let window = WINDOW.load(deps.storage)?;
    let now = env.block.time.seconds();
    if now < window.end {
        let limit = format!("{} to {}", window.end, window.end.saturating_add(LAUNCH_WINDOW));
        return Err(ContractError::Window { what: "the launch window is not open", now, limit });
    }
    let config = CONFIG.load(deps.storage)?;
    let query_msg = treasury::QueryMsg::SimulateLaunch {
        asset: window.asset.into(),
        terms: launch_terms(&config, &raise),
    };
    let simulation: Simulation<LaunchReceipt> =
        mars_access::query(deps.querier, &config.treasury, &query_msg)?;
    let receipt = simulation.result()?;
    if now < window.end.saturating_add(BEST_TERMS) {
        let LaunchReceipt { credited, accepted, wanted, .. } = receipt;
        if credited < BEST_CREDIT {
            return Err(ContractError::Credit { credited, best: BEST_CREDIT });
        }
        if config.mode == (LaunchMode::ExistingMarket {}) && accepted != wanted {
            return Err(ContractError::NotAll { accepted, wanted });
        }
    }
    if receipt.usdm < config.minimum {
        return Err(ContractError::RaiseShort { usdm: receipt.usdm, minimum: config.minimum });
    }
    Ok((raise, receipt))
}

fn launch_terms(config: &Config, raise: &Raise) -> LaunchTerms {
    let Config { mode, cap, bonus, .. } = *config;
    LaunchTerms { mode, deposits: raise.deposits.into(), cap, bonus }
}

/// Returns the total XMS bonus to distribute. In `existing_market` mode, it is scaled by the share of
/// deposits accepted; otherwise an attacker could depress the cap for one block and have the full bonus paid
/// on a small raise. In `fresh` mode, trades cannot affect the cap.
fn awarded_bonus(config: &Config, accepted: Uint128, wanted: Uint128) -> Result<Uint128, ContractError> {
    match config.mode {
        LaunchMode::Fresh { .. } => Ok(config.bonus),
        LaunchMode::ExistingMarket {} => {
            Ok(mul_div_floor(config.bonus.u128(), accepted.u128(), wanted.u128())?.into())
        }
    }
}

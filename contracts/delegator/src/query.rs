use cosmwasm_std::{Deps, Env, Order, Uint128};
use cw_storage_plus::Bound;
use mars_types::delegator::{ConfigResponse, DecisionsResponse, Delegation, HoldingsResponse, Venue};
use mars_types::InvariantsResponse;

use crate::error::ContractError;
use crate::home::{self, IdleBalance};
use crate::stake::Stakes;
use crate::state::{Config, Totals, CONFIG, DECISIONS};
use crate::{chain, dao_dao, vote};

const DEFAULT_LIMIT: u32 = 30;
const MAX_LIMIT: u32 = 100;

pub fn config(deps: Deps) -> Result<ConfigResponse, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let bond = config.delegates_dao_funds();
    let Config { treasury, asset, home, venue, .. } = config;
    Ok(ConfigResponse { treasury, asset, home, venue, bond })
}

pub fn holdings(deps: Deps, env: &Env) -> Result<HoldingsResponse, ContractError> {
    let (config, delegator) = (CONFIG.load(deps.storage)?, &env.contract.address);
    let stakes = Stakes::query(deps, env, &config)?;
    let mut holdings = HoldingsResponse {
        staked: stakes.total()?,
        returning: Totals::load(deps.storage)?.returning,
        claimable: Uint128::zero(),
        idle: IdleBalance::query(deps, delegator, &config, config.asset.clone())?.amount,
        delegations: vec![],
    };
    match &config.venue {
        Venue::Chain {} => {
            for (validator, amount) in stakes.0 {
                let rewards = chain::rewards(deps.querier, delegator, &validator)?;
                holdings.delegations.push(Delegation { validator, amount, rewards });
            }
        }
        Venue::Contract { staking, .. } => {
            holdings.claimable = dao_dao::claimable(deps.querier, env, staking)?
        }
    }
    Ok(holdings)
}

pub fn decisions(
    deps: Deps,
    start_before: Option<u64>,
    limit: Option<u32>,
) -> Result<DecisionsResponse, ContractError> {
    let limit = usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX);
    let decisions = DECISIONS
        .keys(deps.storage, None, start_before.map(Bound::exclusive), Order::Descending)
        .take(limit)
        .map(|proposal| vote::decision(deps.storage, proposal?))
        .collect::<Result<_, _>>()?;
    Ok(DecisionsResponse { decisions })
}

pub fn invariants(deps: Deps, env: &Env) -> Result<InvariantsResponse, ContractError> {
    let config = CONFIG.load(deps.storage)?;
    let mut invariants = vec![];
    if config.belongs_to_treasury() {
        invariants.push(home::creator_owns_treasury(deps, env, &config)?);
    }
    Ok(invariants.into())
}

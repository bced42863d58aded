use cosmwasm_std::{Addr, Deps, StdResult, Storage, Uint128};
use mars_types::governance::Params;
use mars_types::voting::{QueryMsg, VotingPowerResponse};
use mars_types::{Contract, ListError};

use crate::error::ContractError;
use crate::state::SOURCES;

/// All voting power sources except those in `without`, which must be registered.
pub fn sources(storage: &dyn Storage, without: &[String]) -> Result<Vec<Addr>, ContractError> {
    let mut sources = SOURCES.load(storage)?;
    for skipped in without {
        let index = sources.iter().position(|source| source.as_str() == skipped);
        sources.remove(index.ok_or_else(|| ListError::not_found("voting power source", skipped))?);
    }
    Ok(sources)
}

/// Whether a source's votes count as circulating XMS. Only staking qualifies, because only liquid
/// XMS can be staked. Neither delegation nor a change of beneficiary moves votes between sources.
pub fn is_staking_source(deps: Deps, source: &Addr) -> bool {
    let version = cw2::query_contract_info(&deps.querier, source);
    version.is_ok_and(|version| version.contract == Contract::Staking.name())
}

/// Voting power of `address` after block `height`.
pub fn at(deps: Deps, sources: Vec<Addr>, address: &str, height: u64) -> Result<u128, ContractError> {
    sum_voting_power(deps, sources, &QueryMsg::VotingPower { address: address.into(), height })
}

/// Total voting power after block `height`.
pub fn total(deps: Deps, sources: Vec<Addr>, height: u64) -> Result<u128, ContractError> {
    sum_voting_power(deps, sources, &QueryMsg::TotalPower { height })
}

/// Sums voting power across sources. A failing source counts as 0, so it cannot block its own
/// removal. Out-of-gas errors cannot be caught, so callers must exclude such a source explicitly.
fn sum_voting_power(deps: Deps, sources: Vec<Addr>, query: &QueryMsg) -> Result<u128, ContractError> {
    let mut power = Uint128::zero();
    for source in sources {
        let response: StdResult<VotingPowerResponse> = deps.querier.query_wasm_smart(source, query);
        if let Ok(response) = response {
            power = power.checked_add(response.power)?;
        }
    }
    Ok(power.u128())
}

/// Voting power required to propose, rounded up.
pub fn threshold(params: &Params, supply: u128) -> Result<u128, ContractError> {
    Ok(mars_math::bps_of_ceil(supply, params.threshold.u128())?)
}

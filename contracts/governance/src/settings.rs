//! Settings that only a proposal can change, and acceptance of ownership transfers.

use cosmwasm_std::{to_json_binary, Addr, Api, DepsMut, Env, QuerierWrapper, Response, WasmMsg};
use cw_ownable::Action;
use mars_access::assert_owner;
use mars_types::governance::{Member, MemberUnchecked, Params, Role, MAX_CONTRACTS, MAX_SOURCES};
use mars_types::staking::ExecuteMsg;
use mars_types::{checked_address, events, token, Contract, InvalidInput, ListError};

use crate::error::ContractError;
use crate::power;
use crate::state::{CONTRACTS, PACE, PARAMS, SOURCES, XMS};
use crate::weight::Registry;

pub fn update_params(deps: DepsMut, sender: &Addr, params: Params) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    params.check(PACE.load(deps.storage)?)?;
    PARAMS.save(deps.storage, &params)?;
    Ok(settings_response("update_params"))
}

/// Adds and removes voting power sources. To prevent a lockout, the resulting set must have enough
/// votes to reach the higher quorum and must include some staked XMS.
pub fn update_sources(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    add: Vec<String>,
    remove: Vec<String>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let mut sources = SOURCES.load(deps.storage)?;
    for entry in remove {
        let index = sources.iter().position(|source| source.as_str() == entry);
        sources.remove(index.ok_or(ListError::not_found("voting power source", entry))?);
    }
    let sources = add_sources(deps.api, sources, add)?;
    SOURCES.save(deps.storage, &sources)?;
    let height = env.block.height.saturating_sub(1);
    let votes = power::total(deps.as_ref(), sources.clone(), height)?;
    let supply = token::query_supply(&deps.querier, &XMS.load(deps.storage)?)?;
    let quorum = mars_math::bps_of_ceil(supply.u128(), PARAMS.load(deps.storage)?.heavy_quorum.u128())?;
    if votes < quorum {
        let limit = format!("at least the heavy quorum, {quorum}");
        return Err(InvalidInput::new("total voting power (uxms)", votes, limit).into());
    }
    let circulating = sources.into_iter().filter(|source| power::is_staking_source(deps.as_ref(), source));
    if power::total(deps.as_ref(), circulating.collect(), height)? == 0 {
        return Err(InvalidInput::new("total staked XMS (uxms)", 0, "at least 1").into());
    }
    Ok(settings_response("update_sources"))
}

/// Validates and appends voting power sources. The resulting list must not be empty.
pub fn add_sources(
    api: &dyn Api,
    mut sources: Vec<Addr>,
    add: Vec<String>,
) -> Result<Vec<Addr>, ContractError> {
    for entry in add {
        let source = checked_address(api, "source", &entry)?;
        if sources.contains(&source) {
            return Err(ListError::duplicate("this voting power source", entry).into());
        }
        sources.push(source);
    }
    if sources.is_empty() {
        return Err(ListError::not_found("voting power source", "none remaining").into());
    }
    ListError::unless_at_most("sources", sources.len(), MAX_SOURCES)?;
    Ok(sources)
}

pub fn update_contracts(
    deps: DepsMut,
    sender: &Addr,
    add: Vec<MemberUnchecked>,
    remove: Vec<String>,
) -> Result<Response, ContractError> {
    assert_owner(deps.storage, sender)?;
    let mut contracts = CONTRACTS.load(deps.storage)?;
    for entry in remove {
        let index = contracts.iter().position(|member| member.address.as_str() == entry);
        contracts.remove(index.ok_or(ListError::not_found("contract", entry))?);
    }
    CONTRACTS.save(deps.storage, &add_contracts(deps.api, deps.querier, contracts, add)?)?;
    Ok(settings_response("update_contracts"))
}

/// Validates and appends contracts. A wrong role would make some of a contract's heavy messages light.
pub fn add_contracts(
    api: &dyn Api,
    querier: QuerierWrapper,
    mut contracts: Vec<Member>,
    add: Vec<MemberUnchecked>,
) -> Result<Vec<Member>, ContractError> {
    for MemberUnchecked { role, address } in add {
        let member = Member { role, address: checked_address(api, "contract", &address)? };
        if contracts.iter().any(|other| other.address == member.address) {
            return Err(ListError::duplicate("an entry for this contract", address).into());
        }
        let name = cw2::query_contract_info(&querier, &address).map(|info| info.contract).unwrap_or_default();
        let ours = Contract::ALL.into_iter().find(|contract| contract.name() == name);
        if role != Role::Other && ours.is_some_and(|contract| contract.info().role != Some(role)) {
            let limit = format!("the role of {name}, or other");
            return Err(InvalidInput::new("the contract's role", address, limit).into());
        }
        contracts.push(member);
    }
    ListError::unless_at_most("contracts", contracts.len(), MAX_CONTRACTS)?;
    Ok(contracts)
}

/// Accepts a pending ownership transfer. Anyone can call this, so the contract must be registered
/// to prevent arbitrary calls from the DAO.
pub fn accept_ownership(registry: &Registry, contract: String) -> Result<Response, ContractError> {
    if !registry.contracts.iter().any(|member| member.address.as_str() == contract) {
        return Err(ListError::not_found("contract", contract).into());
    }
    // `update_ownership` has the same format in every protocol contract.
    let accept = ExecuteMsg::UpdateOwnership(Action::AcceptOwnership);
    Ok(settings_response("accept_ownership").add_message(WasmMsg::Execute {
        contract_addr: contract,
        msg: to_json_binary(&accept)?,
        funds: vec![],
    }))
}

fn settings_response(action: &'static str) -> Response {
    Response::new().add_attribute("action", action).add_event(events::DaoSet { what: action.into() })
}

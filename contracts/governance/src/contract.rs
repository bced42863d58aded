use cosmwasm_std::{entry_point, to_json_binary, Binary, Deps, DepsMut, Env, MessageInfo, Reply, Response};
use mars_access::nonpayable;
use mars_types::checked_address;
use mars_types::governance::{ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg};

use crate::error::ContractError;
use crate::state::{self, Content, CONTRACTS, LAST, PACE, PARAMS, SOURCES, XMS};
use crate::weight::Registry;
use crate::{execute as execution, patch, propose, query, queue, settings, stop, timelock, vote};

const NAME: &str = "mars:governance";
const VERSION: &str = env!("CARGO_PKG_VERSION");

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    let dao = env.contract.address.to_string();
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &dao, msg.guardian)?;
    let params = msg.params.unwrap_or_default();
    params.check(msg.pace)?;
    XMS.save(deps.storage, &checked_address(deps.api, "xms", &msg.xms)?)?;
    PACE.save(deps.storage, &msg.pace)?;
    PARAMS.save(deps.storage, &params)?;
    SOURCES.save(deps.storage, &settings::add_sources(deps.api, vec![], msg.sources)?)?;
    CONTRACTS.save(deps.storage, &settings::add_contracts(deps.api, deps.querier, vec![], msg.contracts)?)?;
    LAST.save(deps.storage, &0)?;
    Ok(Response::new().add_attribute("action", "instantiate"))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    nonpayable(&info)?;
    match msg {
        ExecuteMsg::Propose { title, description, messages, dry_run } => {
            let content = Content { title, description, messages, dry_run };
            propose::execute(deps, &env, info.sender, content, &[])
        }
        ExecuteMsg::ProposeWithout { sources, title, description, messages, dry_run } => {
            let content = Content { title, description, messages, dry_run };
            propose::execute(deps, &env, info.sender, content, &sources)
        }
        ExecuteMsg::Vote { proposal, choice } => {
            vote::execute(deps, &env, info.sender, proposal, choice, &[])
        }
        ExecuteMsg::VoteWithout { sources, proposal, choice } => {
            vote::execute(deps, &env, info.sender, proposal, choice, &sources)
        }
        ExecuteMsg::Queue { proposal } => queue::execute(deps, &env, proposal),
        ExecuteMsg::Execute { proposal } => execution::execute(deps, &env, info.sender, proposal),
        ExecuteMsg::Veto { proposal, reason } => stop::veto(deps, &env, info.sender, proposal, reason),
        ExecuteMsg::Cancel { proposal } => stop::cancel(deps, &env, info.sender, proposal),
        ExecuteMsg::AcceptOwnership { contract } => {
            settings::accept_ownership(&Registry::load(deps.storage, &env)?, contract)
        }
        ExecuteMsg::UpdateParams { params } => settings::update_params(deps, &info.sender, params),
        ExecuteMsg::PatchParams { contract, params } => {
            patch::execute(deps.as_ref(), &info.sender, contract, params)
        }
        ExecuteMsg::UpdateSources { add, remove } => {
            settings::update_sources(deps, &env, &info.sender, add, remove)
        }
        ExecuteMsg::UpdateContracts { add, remove } => {
            settings::update_contracts(deps, &info.sender, add, remove)
        }
        ExecuteMsg::SetGuardian { guardian } => {
            Ok(mars_access::set_guardian(deps, &env, &info.sender, guardian)?)
        }
    }
}

#[entry_point]
pub fn reply(deps: DepsMut, _env: Env, reply: Reply) -> Result {
    execution::reply(deps, reply)
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Proposal { proposal } => to_json_binary(&query::proposal(deps, &env, proposal)?),
        QueryMsg::Proposals { start_before, limit } => {
            to_json_binary(&query::proposals(deps, &env, start_before, limit)?)
        }
        QueryMsg::Vote { proposal, voter } | QueryMsg::VoteOf { proposal, voter } => {
            to_json_binary(&query::vote(deps, proposal, &voter)?)
        }
        QueryMsg::Votes { proposal, start_after, limit } => {
            to_json_binary(&query::votes(deps, proposal, start_after, limit)?)
        }
        QueryMsg::Receipts { proposal } => to_json_binary(&query::receipts(deps, proposal)?),
        QueryMsg::Power { address, height } => to_json_binary(&query::power(deps, &env, &address, height)?),
        QueryMsg::Weight { messages } => {
            to_json_binary(&query::weight(&Registry::load(deps.storage, &env)?, &messages))
        }
        QueryMsg::Invariants {} => to_json_binary(&query::invariants(deps)?),
        QueryMsg::CirculatingVotes { proposal } => to_json_binary(&query::circulating_votes(deps, proposal)?),
        QueryMsg::Timelock { messages } => {
            to_json_binary(&timelock::for_messages(deps, &Registry::load(deps.storage, &env)?, &messages)?)
        }
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result {
    let response = mars_access::upgrade(deps.storage, NAME, VERSION)?;
    state::index_titles(deps.storage)?;
    Ok(response)
}

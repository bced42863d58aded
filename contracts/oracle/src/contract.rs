use cosmwasm_std::{entry_point, to_json_binary, Binary, Deps, DepsMut, Env, MessageInfo, Order, Response};
use mars_access::nonpayable;
use mars_types::checked_address;
use mars_types::oracle::{ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg};
use mars_types::pause::GUARDIAN_PAUSE;

use crate::error::ContractError;
use crate::state::{SOURCES, USDM};
use crate::{feed, invariants, pause, query, redemption, source, speed};

const NAME: &str = "mars:oracle";
const VERSION: &str = env!("CARGO_PKG_VERSION");

#[entry_point]
pub fn instantiate(
    mut deps: DepsMut,
    env: Env,
    info: MessageInfo,
    msg: InstantiateMsg,
) -> Result<Response, ContractError> {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    USDM.save(deps.storage, &checked_address(deps.api, "usdm", &msg.usdm)?)?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(
    deps: DepsMut,
    env: Env,
    info: MessageInfo,
    msg: ExecuteMsg,
) -> Result<Response, ContractError> {
    nonpayable(&info)?;
    let sender = &info.sender;
    match msg {
        ExecuteMsg::Feed { reports } => feed::feed(deps, &env, sender, reports),
        ExecuteMsg::SetSource { asset, source } => source::set(deps, &env, sender, asset, source),
        ExecuteMsg::RemoveSource { asset } => source::remove(deps, sender, asset),
        ExecuteMsg::Pause { asset } => pause::update(deps, &env, asset, |deps, name| {
            mars_access::pause_switch(deps, &env, sender, name, GUARDIAN_PAUSE)
        }),
        ExecuteMsg::ConfirmPause { asset } => pause::update(deps, &env, asset, |deps, name| {
            mars_access::confirm_pause(deps.storage, &env, sender, name)
        }),
        ExecuteMsg::Unpause { asset } => pause::update(deps, &env, asset, |deps, name| {
            mars_access::unpause(deps.storage, &env, sender, name)
        }),
        ExecuteMsg::SetGuardian { guardian } => Ok(mars_access::set_guardian(deps, &env, sender, guardian)?),
        ExecuteMsg::UpdateOwnership(action) => Ok(mars_access::update_ownership(deps, &env, sender, action)?),
    }
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary, ContractError> {
    let now = env.block.time.seconds();
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Price { asset } => to_json_binary(&query::price(deps, &env, asset)?),
        QueryMsg::Inspect { asset } => to_json_binary(&query::inspect(deps, &env, asset)?),
        QueryMsg::Prices { assets, market } => to_json_binary(&query::prices(deps, &env, assets, market)?),
        QueryMsg::Market { asset } => to_json_binary(&query::market(deps, &env, asset)?),
        QueryMsg::Sources { start_after, limit } => {
            to_json_binary(&query::sources(deps, start_after, limit)?)
        }
        QueryMsg::Feeds { asset } => to_json_binary(&query::feeds(deps, now, asset)?),
        QueryMsg::Invariants {} => to_json_binary(&invariants::invariants(deps, now)?),
        QueryMsg::RedemptionPauses {} => to_json_binary(&redemption::query_pauses(deps)?),
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, env: Env, _msg: MigrateMsg) -> Result<Response, ContractError> {
    let response = mars_access::upgrade(deps.storage, NAME, VERSION)?;
    // Pauses from before 0.16.0 did not freeze the anchor.
    let sources: Result<Vec<_>, _> = SOURCES.range(deps.storage, None, None, Order::Ascending).collect();
    for (key, source) in sources? {
        speed::sync_pause(deps.storage, env.block.time.seconds(), &key, &source)?;
    }
    Ok(response)
}

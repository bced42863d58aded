use cosmwasm_std::{
    entry_point, to_json_binary, Addr, Binary, Deps, DepsMut, Env, MessageInfo, Reply, Response,
};
use cw20::Cw20ReceiveMsg;
use mars_access::{nonpayable, parse_hook, Received};
use mars_types::bridge::{ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg};
use mars_types::checked_address;

use crate::error::ContractError;
use crate::state::{Config, CONFIG};
use crate::{claim, out, outcome, query, settings};

const NAME: &str = "mars:bridge";
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Supported cw20 hooks, listed in error messages.
const HOOKS: &str = "a transfer: channel, remote_address, timeout, memo";

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    let config = Config {
        usdm: checked_address(deps.api, "usdm", &msg.usdm)?,
        xms: checked_address(deps.api, "xms", &msg.xms)?,
    };
    CONFIG.save(deps.storage, &config)?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    nonpayable(&info)?;
    let (env, sender) = (&env, info.sender);
    match msg {
        ExecuteMsg::Receive(hook) => receive(deps, env, sender, hook),
        ExecuteMsg::Claim { token, owner } => claim::execute(deps, sender, &token, owner),
        ExecuteMsg::SetLane { channel, token, out, home } => {
            settings::set_lane(deps, env, &sender, channel, &token, (out, home))
        }
        ExecuteMsg::Pause { switch } => settings::pause(deps, env, &sender, &switch),
        ExecuteMsg::ConfirmPause { switch } => {
            Ok(mars_access::confirm_pause(deps.storage, env, &sender, &switch.to_string())?)
        }
        ExecuteMsg::Unpause { switch } => {
            Ok(mars_access::unpause(deps.storage, env, &sender, &switch.to_string())?)
        }
        ExecuteMsg::SetGuardian { guardian } => Ok(mars_access::set_guardian(deps, env, &sender, guardian)?),
        ExecuteMsg::UpdateOwnership(action) => Ok(mars_access::update_ownership(deps, env, &sender, action)?),
    }
}

/// Handles the cw20 receive hook. The calling contract, `token`, must be USDM or XMS.
fn receive(deps: DepsMut, env: &Env, token: Addr, hook: Cw20ReceiveMsg) -> Result {
    settings::assert_bridged(deps.storage, &token)?;
    let Received { sender, amount, message } = parse_hook(deps.api, hook, HOOKS)?;
    out::execute(deps, env, token, sender, amount, message)
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    let env = &env;
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Port {} => to_json_binary(&query::port(deps)?),
        QueryMsg::Channels { start_after, limit } => {
            to_json_binary(&query::channels(deps, start_after.as_deref(), limit)?)
        }
        QueryMsg::Lanes {} => to_json_binary(&query::lanes(deps, env)?),
        QueryMsg::Lane { channel, token } => to_json_binary(&query::lane(deps, env, channel, &token)?),
        QueryMsg::Owed { token, start_after, limit } => {
            to_json_binary(&query::owed(deps, &token, start_after, limit)?)
        }
        QueryMsg::SimulateTransfer { token, amount, transfer } => {
            to_json_binary(&out::simulate(deps, env, &token, amount, &transfer))
        }
        QueryMsg::Pauses {} => to_json_binary(&query::pauses(deps, env)?),
        QueryMsg::Invariants {} => to_json_binary(&query::invariants(deps, env)?),
    }?)
}

/// Handles a failed refund payment, which is the only submessage that replies.
#[entry_point]
pub fn reply(deps: DepsMut, _env: Env, reply: Reply) -> Result {
    outcome::owe(deps, &reply.payload)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result {
    Ok(mars_access::upgrade(deps.storage, NAME, VERSION)?)
}

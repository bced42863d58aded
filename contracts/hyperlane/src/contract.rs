use cosmwasm_std::{entry_point, to_json_binary, Binary, Deps, DepsMut, Env, MessageInfo, Response};
use mars_access::nonpayable;
use mars_types::hyperlane::{sized, ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg, UnpaidResponse};
use mars_types::{AssetUnchecked, InvalidInput, Simulation};

use crate::error::Result;
use crate::outbound::Transfer;
use crate::state::{self, Config, CONFIG, COUNT};
use crate::{agents, announce, inbound, query, routes};

const NAME: &str = "mars:hyperlane";
const VERSION: &str = env!("CARGO_PKG_VERSION");

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result<Response> {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    InvalidInput::unless_within("domain", msg.domain, 1, u32::MAX)?;
    AssetUnchecked::Native(msg.denom.clone()).check(deps.api)?;
    let address = sized("contract address", &deps.api.addr_canonicalize(env.contract.address.as_str())?)?;
    CONFIG.save(deps.storage, &Config { domain: msg.domain, denom: msg.denom, address })?;
    COUNT.save(deps.storage, &0)?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result<Response> {
    if !matches!(msg, ExecuteMsg::TransferRemote { .. } | ExecuteMsg::Refill { .. }) {
        nonpayable(&info)?;
    }
    let (env, sender) = (&env, &info.sender);
    match msg {
        ExecuteMsg::TransferRemote { dest_domain, recipient, amount } => {
            Transfer::check(deps.storage, env, dest_domain, &recipient, amount)?.dispatch(deps.storage, info)
        }
        ExecuteMsg::Process { metadata, message } => inbound::process(deps, env, &metadata, &message),
        ExecuteMsg::Announce { validator, storage_location, signature } => {
            announce::announce(deps, &validator, storage_location, &signature)
        }
        ExecuteMsg::Refill { domain } => routes::refill(deps.storage, env, info, domain),
        ExecuteMsg::SetRoute(terms) => routes::set_route(deps, env, info.sender, &terms),
        ExecuteMsg::Pause { switch } => routes::pause(deps, env, sender, switch),
        ExecuteMsg::ConfirmPause { switch } => {
            Ok(mars_access::confirm_pause(deps.storage, env, sender, &switch.to_string())?)
        }
        ExecuteMsg::Unpause { switch } => routes::unpause(deps.storage, env, sender, switch),
        ExecuteMsg::SetGuardian { guardian } => Ok(mars_access::set_guardian(deps, env, sender, guardian)?),
        ExecuteMsg::UpdateOwnership(action) => Ok(mars_access::update_ownership(deps, env, sender, action)?),
    }
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    let storage = deps.storage;
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(storage)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(storage)?),
        QueryMsg::Routes {} => to_json_binary(&query::routes(storage, &env)?),
        QueryMsg::Unpaid { id } => to_json_binary(&UnpaidResponse { unpaid: state::unpaid(storage, &id)? }),
        QueryMsg::SimulateTransfer { dest_domain, recipient, amount } => {
            let transfer = Transfer::check(storage, &env, dest_domain, &recipient, amount);
            to_json_binary(&Simulation::of(transfer.map(|transfer| transfer.receipt)))
        }
        QueryMsg::Pauses {} => to_json_binary(&query::pauses(storage, &env)?),
        QueryMsg::Invariants {} => to_json_binary(&query::invariants(deps, &env)?),
        QueryMsg::Mailbox(query) => to_json_binary(&agents::mailbox(storage, env, query)?),
        QueryMsg::MerkleHook(query) => to_json_binary(&agents::merkle_hook(storage, query)?),
        QueryMsg::Ism(query) => to_json_binary(&agents::ism(deps, query)?),
        QueryMsg::GetAnnounceStorageLocations { validators } => {
            to_json_binary(&announce::query_locations(storage, validators)?)
        }
        QueryMsg::TokenDefault(_) => to_json_binary(&agents::token(storage)?),
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result<Response> {
    Ok(mars_access::upgrade(deps.storage, NAME, VERSION)?)
}

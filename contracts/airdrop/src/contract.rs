use cosmwasm_std::{entry_point, to_json_binary, Addr, Binary, Deps, DepsMut, Env, MessageInfo, Response};
use cw20::Cw20ReceiveMsg;
use mars_access::{assert_token, nonpayable, parse_hook, Received};
use mars_types::airdrop::{Cw20HookMsg, ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg};
use mars_types::checked_address;
use mars_types::circulating::Held;

use crate::claim::{self, Entry};
use crate::error::ContractError;
use crate::open::{self, Terms};
use crate::state::{Config, CONFIG, HELD};
use crate::{pause, query, sweep};

const NAME: &str = "mars:airdrop";
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Supported cw20 hooks, listed in error messages.
const HOOKS: &str = "open, fund";

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    let config = Config {
        xms: checked_address(deps.api, "xms", &msg.xms)?,
        vesting: checked_address(deps.api, "vesting", &msg.vesting)?,
    };
    CONFIG.save(deps.storage, &config)?;
    HELD.save(deps.storage, &Held::default())?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    nonpayable(&info)?;
    let (env, sender) = (&env, info.sender);
    match msg {
        ExecuteMsg::Receive(hook) => receive_cw20(deps, env, &sender, hook),
        ExecuteMsg::Claim { label, index, amount, proof } => {
            claim::execute(deps, env, sender, &Entry { label, index, amount, proof })
        }
        ExecuteMsg::ClaimFor { account, label, index, amount, proof } => {
            let account = checked_address(deps.api, "account", &account)?;
            claim::execute(deps, env, account, &Entry { label, index, amount, proof })
        }
        ExecuteMsg::Sweep { label } => sweep::execute(deps, env, &sender, label),
        ExecuteMsg::Cancel { label } => sweep::cancel(deps, env, &sender, label),
        ExecuteMsg::Pause { label } => pause::pause(deps, env, &sender, &label),
        ExecuteMsg::ConfirmPause { label } => pause::confirm(deps, env, &sender, &label),
        ExecuteMsg::Unpause { label } => pause::unpause(deps, env, &sender, &label),
        ExecuteMsg::SetGuardian { guardian } => Ok(mars_access::set_guardian(deps, env, &sender, guardian)?),
        ExecuteMsg::UpdateOwnership(action) => Ok(mars_access::update_ownership(deps, env, &sender, action)?),
    }
}

/// Handles a cw20 hook. Any contract can call this, so `token` must be XMS.
fn receive_cw20(deps: DepsMut, env: &Env, token: &Addr, hook: Cw20ReceiveMsg) -> Result {
    assert_token(token, &CONFIG.load(deps.storage)?.xms)?;
    let Received { sender, amount, message } = parse_hook(deps.api, hook, HOOKS)?;
    match message {
        Cw20HookMsg::Open { label, root, leaves, start, end, schedule } => {
            open::execute(deps, env, &sender, amount, Terms { label, root, leaves, start, end, schedule })
        }
        Cw20HookMsg::Fund { label } => open::fund(deps, env, &sender, amount, label),
    }
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Campaigns { start_after, limit } => {
            to_json_binary(&query::campaigns(deps, start_after.as_deref(), limit)?)
        }
        QueryMsg::Claimed { label, indices } => to_json_binary(&query::claimed(deps, &label, &indices)?),
        QueryMsg::SimulateClaim { label, account, index, amount, proof } => {
            to_json_binary(&claim::simulate(deps, &env, &account, &Entry { label, index, amount, proof }))
        }
        QueryMsg::NonCirculating {} => to_json_binary(&query::non_circulating(deps)?),
        QueryMsg::Pauses { start_after, limit } => {
            to_json_binary(&query::pauses(deps, &env, start_after.as_deref(), limit)?)
        }
        QueryMsg::Invariants {} => to_json_binary(&query::invariants(deps, &env)?),
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result {
    Ok(mars_access::upgrade(deps.storage, NAME, VERSION)?)
}

use cosmwasm_std::{entry_point, to_json_binary, Addr, Binary, Deps, DepsMut, Env, MessageInfo, Response};
use cw20::Cw20ReceiveMsg;
use mars_access::{assert_token, nonpayable, parse_hook, Received};
use mars_types::checked_address;
use mars_types::circulating::Held;
use mars_types::pause::PausesResponse;
use mars_types::vesting::{Cw20HookMsg, ExecuteMsg, InstantiateMsg, MigrateMsg, PlanKey, QueryMsg};

use crate::error::ContractError;
use crate::state::{Totals, GRANTORS, HELD, RUNNING, TOTALS, VOTERS, XMS};
use crate::{begin, beneficiary, claim, harvest, plan, query, settings};

const NAME: &str = "mars:vesting";
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Supported cw20 hooks, listed in error messages.
const HOOKS: &str = "open, fund, harvest";

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, None)?;
    XMS.save(deps.storage, &checked_address(deps.api, "xms", &msg.xms)?)?;
    GRANTORS.save(deps.storage, &settings::with_grantors(deps.api, vec![], msg.grantors)?)?;
    TOTALS.save(deps.storage, &Totals::default())?;
    HELD.save(deps.storage, &Held::default())?;
    RUNNING.save(deps.storage, &vec![])?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    nonpayable(&info)?;
    let (env, sender) = (&env, info.sender);
    match msg {
        ExecuteMsg::Receive(hook) => receive(deps, env, &sender, hook),
        ExecuteMsg::Assign { name, grants } => plan::assign(deps, env, sender, name, grants),
        ExecuteMsg::Recover { name, amount, to } => plan::recover(deps, env, &sender, name, amount, to),
        ExecuteMsg::RecoverFrom { grantor, name, amount, to } => {
            plan::recover_from(deps, env, &sender, PlanKey { grantor, name }, amount, to)
        }
        ExecuteMsg::Begin {} => begin::execute(deps, env, &sender),
        ExecuteMsg::Claim {} => claim::execute(deps, env, &sender),
        ExecuteMsg::Delegate { to } => Ok(VOTERS.delegate(deps, env, sender, to)?),
        ExecuteMsg::Offer { to } => beneficiary::offer(deps, env, sender, to),
        ExecuteMsg::Accept { from } => beneficiary::accept(deps, env, sender, &from),
        ExecuteMsg::SetGrantors { add, remove } => settings::set_grantors(deps, &sender, add, remove),
        ExecuteMsg::UpdateOwnership(action) => Ok(mars_access::update_ownership(deps, env, &sender, action)?),
    }
}

/// Handles the cw20 receive hook. The calling contract, `token`, must be XMS.
fn receive(deps: DepsMut, env: &Env, token: &Addr, hook: Cw20ReceiveMsg) -> Result {
    assert_token(token, &XMS.load(deps.storage)?)?;
    let Received { sender, amount, message } = parse_hook(deps.api, hook, HOOKS)?;
    match message {
        Cw20HookMsg::Open { name, schedule } => plan::open(deps, env, sender, amount, name, schedule),
        Cw20HookMsg::Fund { name } => plan::fund(deps, env, &sender, amount, name),
        Cw20HookMsg::Harvest { to } => harvest::execute(deps, env, sender, amount, to),
    }
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Plans { start_after, limit } => to_json_binary(&query::plans(deps, start_after, limit)?),
        QueryMsg::Account { address } => to_json_binary(&query::account(deps, &env, &address)?),
        QueryMsg::Accounts { start_after, limit } => {
            to_json_binary(&query::accounts(deps, &env, start_after, limit)?)
        }
        QueryMsg::SimulateClaim { address } => to_json_binary(&claim::simulate(deps, &env, &address)),
        QueryMsg::VotingPower { address, height } => {
            to_json_binary(&VOTERS.power_at(deps, &address, height)?)
        }
        QueryMsg::TotalPower { height } => to_json_binary(&query::total_power(deps, height)?),
        QueryMsg::NonCirculating {} => to_json_binary(&query::non_circulating(deps, &env)?),
        QueryMsg::Pauses {} => to_json_binary(&PausesResponse::<String> { pauses: vec![] }),
        QueryMsg::Invariants {} => to_json_binary(&query::invariants(deps, &env)?),
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, env: Env, _msg: MigrateMsg) -> Result {
    let response = mars_access::upgrade(deps.storage, NAME, VERSION)?;
    beneficiary::migrate_legacy_offers(deps.storage, &env)?;
    Ok(response)
}

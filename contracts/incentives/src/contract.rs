use cosmwasm_std::{entry_point, to_json_binary, Addr, Binary, Deps, DepsMut, Env, MessageInfo, Response};
use cw20::Cw20ReceiveMsg;
use mars_access::{nonpayable, parse_hook, Received};
use mars_types::checked_address;
use mars_types::circulating::Held;
use mars_types::incentives::{Cw20HookMsg, ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg, Switch};
use mars_types::pause::GUARDIAN_PAUSE;

use crate::error::ContractError;
use crate::state::{Budgets, Config, BUDGETS, CONFIG, HELD, LISTED, PARAMS};
use crate::{boost, budget, deposit, harvest, query, settings, trades, withdraw};

const NAME: &str = "mars:incentives";
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Supported cw20 hooks, listed in error messages.
const HOOKS: &str = "deposit, fund";

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    let config = Config {
        xms: checked_address(deps.api, "xms", &msg.xms)?,
        swap: checked_address(deps.api, "swap", &msg.swap)?,
        oracle: checked_address(deps.api, "oracle", &msg.oracle)?,
        vesting: checked_address(deps.api, "vesting", &msg.vesting)?,
    };
    CONFIG.save(deps.storage, &config)?;
    let params = msg.params.unwrap_or_default();
    params.check()?;
    PARAMS.save(deps.storage, &params)?;
    LISTED.save(deps.storage, &vec![])?;
    BUDGETS.save(deps.storage, &Budgets::default())?;
    HELD.save(deps.storage, &Held::default())?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    nonpayable(&info)?;
    let (env, sender) = (&env, info.sender);
    match msg {
        ExecuteMsg::Receive(hook) => receive(deps, env, &sender, hook),
        ExecuteMsg::Minted { pool, staker, lp } => deposit::minted(deps, env, sender, pool, &staker, lp),
        ExecuteMsg::Withdraw { pool, lp } => withdraw::execute(deps, env, sender, pool, lp),
        ExecuteMsg::Harvest { pools } => harvest::execute(deps, env, sender, &pools),
        ExecuteMsg::ClaimTrades { days } => trades::execute(deps, env, sender, &days),
        ExecuteMsg::Boost { account, bps } => boost::execute(deps, env, &sender, &account, bps),
        ExecuteMsg::SetMembership { contract } => Ok(mars_access::set_membership(deps, &sender, contract)?),
        ExecuteMsg::SetPools { pools } => settings::set_pools(deps, env, &sender, pools),
        ExecuteMsg::Recover { purpose, amount } => budget::recover(deps, env, sender, purpose, amount),
        ExecuteMsg::UpdateParams { params } => settings::update_params(deps, env, &sender, params),
        ExecuteMsg::Pause { switch } => {
            let name = switch.to_string();
            Ok(mars_access::pause_switch(deps, env, &sender, &name, GUARDIAN_PAUSE)?)
        }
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

/// Handles the cw20 receive hook. The calling contract, `token`, must be XMS or a listed pool's LP
/// token.
fn receive(deps: DepsMut, env: &Env, token: &Addr, hook: Cw20ReceiveMsg) -> Result {
    let Received { sender, amount, message } = parse_hook(deps.api, hook, HOOKS)?;
    match message {
        Cw20HookMsg::Deposit {} => deposit::received(deps, env, token, sender, amount),
        Cw20HookMsg::Fund { purpose } => budget::fund(deps, env, token, amount, purpose),
    }
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    let env = &env;
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Pools {} => to_json_binary(&query::pools(deps, env)?),
        QueryMsg::Staker { address } => to_json_binary(&query::staker(deps, env, &address)?),
        QueryMsg::Stakers { pool, start_after, limit } => {
            to_json_binary(&query::stakers(deps, env, pool, start_after, limit)?)
        }
        QueryMsg::Days { days, account } => to_json_binary(&query::days(deps, &days, account)?),
        QueryMsg::SimulateHarvest { address, pools } => {
            to_json_binary(&harvest::simulate(deps, env, &address, &pools))
        }
        QueryMsg::SimulateClaimTrades { address, days } => {
            to_json_binary(&trades::simulate(deps, env, &address, &days))
        }
        QueryMsg::NonCirculating {} => to_json_binary(&query::non_circulating(deps, env)?),
        QueryMsg::Pauses {} => {
            to_json_binary(&mars_access::query_pauses(deps.storage, env, [Switch::Deposit, Switch::Trades])?)
        }
        QueryMsg::Invariants {} => to_json_binary(&query::invariants(deps, env)?),
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result {
    Ok(mars_access::upgrade(deps.storage, NAME, VERSION)?)
}

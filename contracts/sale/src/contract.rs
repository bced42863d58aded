use cosmwasm_std::{entry_point, to_json_binary, Addr, Binary, Deps, DepsMut, Env, MessageInfo, Response};
use cw20::{Cw20QueryMsg, Cw20ReceiveMsg, TokenInfoResponse};
use mars_access::{assert_token, nonpayable, parse_hook, Received};
use mars_raise::{deposit, ContractError, Payment, Rules, Window};
use mars_types::pause::PausesResponse;
use mars_types::sale::{Cw20HookMsg, ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg};
use mars_types::{checked_address, Asset, InvalidInput};

use crate::state::{Config, CONFIG};
use crate::{claim, finish, pause, payout, query};

const NAME: &str = "mars:sale";
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Supported cw20 hooks, listed in error messages.
const HOOKS: &str = "fund, buy";

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    let terms = msg.terms;
    terms.check()?;
    let config = Config {
        xms: checked_address(deps.api, "xms", &msg.xms)?,
        vesting: checked_address(deps.api, "vesting", &msg.vesting)?,
        staking: checked_address(deps.api, "staking", &msg.staking)?,
        treasury: Some(checked_address(deps.api, "treasury", &msg.treasury)?),
        decimals: terms.decimals,
        supply: terms.supply,
        price: terms.price,
        account_cap: terms.account_cap,
        release: terms.release,
    };
    let asset = terms.asset.check(deps.api)?;
    if let Asset::Cw20(token) = &asset {
        if *token == config.xms {
            return Err(InvalidInput::new("terms.asset", asset, "any asset except XMS").into());
        }
        let info: TokenInfoResponse = mars_access::query(deps.querier, token, &Cw20QueryMsg::TokenInfo {})?;
        if info.decimals != terms.decimals {
            let limit = format!("{} as reported by the token", info.decimals);
            return Err(InvalidInput::new("terms.decimals", terms.decimals, limit).into());
        }
    }
    let window = Window { asset, start: terms.start, end: terms.end() };
    mars_raise::start(deps.storage, &env, &window, false)?;
    CONFIG.save(deps.storage, &config)?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    if !matches!(msg, ExecuteMsg::Buy {}) {
        nonpayable(&info)?;
    }
    let (env, sender) = (&env, info.sender);
    match msg {
        ExecuteMsg::Buy {} => {
            let rules = deposit_rules(deps.as_ref())?;
            deposit(deps, env, sender, Payment::Native(info.funds), &rules)
        }
        ExecuteMsg::Receive(hook) => receive(deps, env, &sender, hook),
        ExecuteMsg::Finish {} => finish::execute(deps, env, sender),
        ExecuteMsg::Claim { part } => claim::execute(deps, sender, part),
        ExecuteMsg::FundStakers {} => payout::fund_stakers(deps),
        ExecuteMsg::Collect {} => payout::collect(deps),
        ExecuteMsg::Recover {} => payout::recover(deps),
        ExecuteMsg::Cancel {} => pause::cancel(deps, env, &sender),
        ExecuteMsg::Reschedule { start } => mars_raise::reschedule(deps, env, &sender, start),
        ExecuteMsg::SetGuardian { guardian } => Ok(mars_access::set_guardian(deps, env, &sender, guardian)?),
        ExecuteMsg::UpdateOwnership(action) => Ok(mars_access::update_ownership(deps, env, &sender, action)?),
    }
}

/// Handles a cw20 hook. `token` is the calling contract; the sender and amount in `hook` are only as
/// trustworthy as that contract.
fn receive(deps: DepsMut, env: &Env, token: &Addr, hook: Cw20ReceiveMsg) -> Result {
    let Received { sender, amount, message } = parse_hook(deps.api, hook, HOOKS)?;
    match message {
        Cw20HookMsg::Fund {} => {
            let config = CONFIG.load(deps.storage)?;
            assert_token(token, &config.xms)?;
            mars_raise::fund(deps.storage, sender, amount, config.supply)
        }
        Cw20HookMsg::Buy {} => {
            let rules = deposit_rules(deps.as_ref())?;
            deposit(deps, env, sender, Payment::Cw20(token.clone(), amount), &rules)
        }
    }
}

/// Deposit rules for the sale. Payments are not weighted by time.
fn deposit_rules(deps: Deps) -> Result<Rules> {
    let Config { supply, account_cap, .. } = CONFIG.load(deps.storage)?;
    Ok(Rules { xms: supply, account_cap, full_weight: 0 })
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Event {} => to_json_binary(&query::event(deps)?),
        QueryMsg::Account { address } => to_json_binary(&mars_raise::account(deps, &address, &claim::PARTS)?),
        QueryMsg::Accounts { start_after, limit } => {
            to_json_binary(&mars_raise::accounts(deps, start_after, limit, &claim::PARTS)?)
        }
        QueryMsg::SimulateFinish {} => to_json_binary(&finish::simulate(deps, &env)),
        QueryMsg::SimulateClaim { address, part } => to_json_binary(&claim::simulate(deps, &address, part)),
        QueryMsg::NonCirculating {} => to_json_binary(&mars_raise::non_circulating(deps)?),
        QueryMsg::Pauses {} => to_json_binary(&PausesResponse::<String> { pauses: vec![] }),
        QueryMsg::Invariants { start_after, limit } => {
            to_json_binary(&query::invariants(deps, &env, start_after, limit)?)
        }
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result {
    Ok(mars_access::upgrade(deps.storage, NAME, VERSION)?)
}

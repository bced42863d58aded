use cosmwasm_std::{
    entry_point, to_json_binary, Addr, Binary, Deps, DepsMut, Env, MessageInfo, Reply, Response,
};
use cw20::Cw20ReceiveMsg;
use mars_access::{assert_token, nonpayable, parse_hook, Received};
use mars_raise::{deposit, ContractError, Payment, Rules, Window};
use mars_types::genesis::{Cw20HookMsg, ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg, FULL_WEIGHT};
use mars_types::pause::PausesResponse;
use mars_types::{checked_address, Asset, InvalidInput};

use crate::state::{Config, CONFIG, WINDOW_EXTENDED};
use crate::{claim, launch, query, recover};

const NAME: &str = "mars:genesis";
const VERSION: &str = env!("CARGO_PKG_VERSION");
/// Supported cw20 hooks, listed in error messages.
const HOOKS: &str = "fund, deposit";

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, msg.guardian)?;
    let terms = msg.terms;
    terms.check()?;
    let config = Config {
        xms: checked_address(deps.api, "xms", &msg.xms)?,
        usdm: checked_address(deps.api, "usdm", &msg.usdm)?,
        treasury: checked_address(deps.api, "treasury", &msg.treasury)?,
        vesting: checked_address(deps.api, "vesting", &msg.vesting)?,
        cap: terms.cap,
        minimum: terms.minimum,
        bonus: terms.bonus,
        mode: terms.mode,
    };
    let asset = terms.asset.check(deps.api)?;
    if [&config.xms, &config.usdm].map(|token| Asset::Cw20(token.clone())).contains(&asset) {
        return Err(InvalidInput::new("terms.asset", asset, "a class 1 asset of the treasury").into());
    }
    let window = Window { asset, start: terms.start, end: terms.end() };
    mars_raise::start(deps.storage, &env, &window, terms.bonus.is_zero())?;
    CONFIG.save(deps.storage, &config)?;
    WINDOW_EXTENDED.save(deps.storage, &0)?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    if !matches!(msg, ExecuteMsg::Deposit {}) {
        nonpayable(&info)?;
    }
    let (env, sender) = (&env, info.sender);
    match msg {
        ExecuteMsg::Deposit {} => {
            let rules = deposit_rules(deps.as_ref())?;
            deposit(deps, env, sender, Payment::Native(info.funds), &rules)
        }
        ExecuteMsg::Receive(hook) => receive(deps, env, &sender, hook),
        ExecuteMsg::Launch {} => launch::execute(deps, env, sender),
        ExecuteMsg::Claim { part } => claim::execute(deps, env, sender, part),
        ExecuteMsg::Recover {} => recover::execute(deps, env),
        ExecuteMsg::Cancel {} => mars_raise::cancel(deps, env, &sender),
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
            mars_raise::fund(deps.storage, sender, amount, config.bonus)
        }
        Cw20HookMsg::Deposit {} => {
            let rules = deposit_rules(deps.as_ref())?;
            deposit(deps, env, sender, Payment::Cw20(token.clone(), amount), &rules)
        }
    }
}

/// A deposit's weight grows with the time left until deposits close, up to one day, so a last-block deposit
/// earns almost no bonus.
fn deposit_rules(deps: Deps) -> Result<Rules> {
    let xms = CONFIG.load(deps.storage)?.bonus;
    Ok(Rules { xms, account_cap: Default::default(), full_weight: FULL_WEIGHT })
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    let env = &env;
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Event {} => to_json_binary(&query::event(deps, env)?),
        QueryMsg::Account { address } => to_json_binary(&mars_raise::account(deps, &address, &claim::PARTS)?),
        QueryMsg::Accounts { start_after, limit } => {
            to_json_binary(&mars_raise::accounts(deps, start_after, limit, &claim::PARTS)?)
        }
        QueryMsg::SimulateLaunch {} => to_json_binary(&launch::simulate(deps, env)),
        QueryMsg::SimulateClaim { address, part } => {
            to_json_binary(&claim::simulate(deps, env, &address, part))
        }
        QueryMsg::NonCirculating {} => to_json_binary(&mars_raise::non_circulating(deps)?),
        QueryMsg::Pauses {} => to_json_binary(&PausesResponse::<String> { pauses: vec![] }),
        QueryMsg::Invariants { start_after, limit } => {
            to_json_binary(&query::invariants(deps, env, start_after, limit)?)
        }
    }?)
}

/// Handles the reply to the treasury's `Launch`, the only submessage that this contract sends.
#[entry_point]
pub fn reply(deps: DepsMut, _env: Env, _reply: Reply) -> Result {
    launch::give_bonus(deps)
}

#[entry_point]
pub fn migrate(deps: DepsMut, env: Env, _msg: MigrateMsg) -> Result {
    let response = mars_access::upgrade(deps.storage, NAME, VERSION)?;
    if !WINDOW_EXTENDED.exists(deps.storage) {
        WINDOW_EXTENDED.save(deps.storage, &env.block.time.seconds())?;
    }
    Ok(response)
}

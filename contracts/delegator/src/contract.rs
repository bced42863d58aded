use cosmwasm_std::{entry_point, to_json_binary, Addr, Binary, Deps, DepsMut, Env, MessageInfo, Response};
use mars_access::nonpayable;
use mars_types::circulating::NonCirculatingResponse;
use mars_types::delegator::{ExecuteMsg, InstantiateMsg, MigrateMsg, QueryMsg, Venue, VenueUnchecked};
use mars_types::{checked_address, treasury, Asset, InvalidInput};
use serde::Deserialize;

use crate::error::ContractError;
use crate::state::{Config, Totals, CONFIG, HELD};
use crate::{chain, dao_dao, home, query, stake, vote};

const NAME: &str = "mars:delegator";
const VERSION: &str = env!("CARGO_PKG_VERSION");

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    #[derive(Deserialize)]
    struct Tokens {
        usdm: Addr,
        xms: Addr,
    }
    mars_access::initialize(deps.branch(), &env, &info, (NAME, VERSION), &msg.owner, None)?;
    let treasury = checked_address(deps.api, "treasury", &msg.treasury)?;
    let Tokens { usdm, xms } = mars_access::query(deps.querier, &treasury, &treasury::QueryMsg::Config {})?;
    let venue = match msg.venue {
        VenueUnchecked::Chain {} => Venue::Chain {},
        VenueUnchecked::Contract { staking, proposals } => Venue::Contract {
            staking: checked_address(deps.api, "staking", &staking)?,
            proposals: checked_address(deps.api, "proposals", &proposals)?,
        },
    };
    let (asset, home) = (msg.asset.check(deps.api)?, checked_address(deps.api, "home", &msg.home)?);
    let config = Config { treasury, usdm, xms, asset, home, venue };
    if matches!((&config.venue, &config.asset), (Venue::Chain {}, Asset::Cw20(_))) && !config.delegates_xms()
    {
        return Err(InvalidInput::new("asset", config.asset, "the staking coin, or the DAO's XMS").into());
    }
    CONFIG.save(deps.storage, &config)?;
    Totals::default().save(deps.storage, &config)?;
    Ok(Response::new().add_attribute("action", "instantiate").add_attribute("owner", msg.owner))
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, info: MessageInfo, msg: ExecuteMsg) -> Result {
    nonpayable(&info)?;
    match msg {
        ExecuteMsg::Stake { amount, validator } => stake::stake(deps, &env, &info.sender, amount, validator),
        ExecuteMsg::Redelegate { amount, from, to } => {
            stake::redelegate(deps.as_ref(), &env, &info.sender, amount, from, to)
        }
        ExecuteMsg::Unstake { amount, validator } => {
            stake::unstake(deps, &env, &info.sender, amount, validator)
        }
        ExecuteMsg::Decide { proposal, option } => vote::decide(deps.storage, &info.sender, proposal, option),
        ExecuteMsg::Vote { proposal } => vote::vote(deps.storage, proposal),
        ExecuteMsg::Propose { title, description, messages } => vote::propose(
            deps.as_ref(),
            &info.sender,
            dao_dao::Proposal { title, description, msgs: messages },
        ),
        ExecuteMsg::ProposeChain { title, description, messages, deposit, expedited } => {
            let proposal = chain::Proposal { title, description, messages, expedited };
            vote::propose_chain(deps, &env, &info.sender, proposal, deposit)
        }
        ExecuteMsg::Claim {} => stake::claim(deps, &env),
        ExecuteMsg::GiveBack { asset } => home::give_back(deps, &env, asset),
        ExecuteMsg::Release { amount } => home::release(deps.as_ref(), &env, &info.sender, amount),
        ExecuteMsg::UpdateOwnership(action) => {
            Ok(mars_access::update_ownership(deps, &env, &info.sender, action)?)
        }
    }
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    Ok(match msg {
        QueryMsg::Config {} => to_json_binary(&query::config(deps)?),
        QueryMsg::Ownership {} => to_json_binary(&cw_ownable::get_ownership(deps.storage)?),
        QueryMsg::Holdings {} => to_json_binary(&query::holdings(deps, &env)?),
        QueryMsg::Decision { proposal } => to_json_binary(&vote::decision(deps.storage, proposal)?),
        QueryMsg::Decisions { start_before, limit } => {
            to_json_binary(&query::decisions(deps, start_before, limit)?)
        }
        QueryMsg::NonCirculating {} => {
            to_json_binary(&NonCirculatingResponse { amount: HELD.load(deps.storage)?.fixed.into() })
        }
        QueryMsg::Invariants {} => to_json_binary(&query::invariants(deps, &env)?),
    }?)
}

#[entry_point]
pub fn migrate(deps: DepsMut, _env: Env, _msg: MigrateMsg) -> Result {
    Ok(mars_access::upgrade(deps.storage, NAME, VERSION)?)
}

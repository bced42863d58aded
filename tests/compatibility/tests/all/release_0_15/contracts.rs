//! The entry points of the contracts as released in 0.15.0.

use cosmwasm_std::{Binary, Deps, DepsMut, Env, MessageInfo, Reply, Response};
use cw20::Cw20ExecuteMsg;
use mars_types::token;

entry_points! {
    airdrop bridge collector fixed_income genesis governance incentives membership oracle payments sale
    staking swap treasury vesting
}

calls! {
    bridge::contract::reply(DepsMut, Env, Reply) -> Result<Response, _>;
    genesis::contract::reply(DepsMut, Env, Reply) -> Result<Response, _>;
    governance::contract::reply(DepsMut, Env, Reply) -> Result<Response, _>;
    membership::contract::reply(DepsMut, Env, Reply) -> Result<Response, _>;
    treasury::contract::reply(DepsMut, Env, Reply) -> Result<Response, _>;

    usdm_cw20::contract::instantiate(DepsMut, Env, MessageInfo, token::UsdmInstantiateMsg)
        -> Result<Response, _>;
    usdm_cw20::contract::execute(DepsMut, Env, MessageInfo, Cw20ExecuteMsg) -> Result<Response, _>;
    usdm_cw20::contract::query(Deps, Env, token::QueryMsg) -> Result<Binary, _>;
    usdm_cw20::contract::migrate(DepsMut, Env, token::MigrateMsg) -> Result<Response, _>;

    xms_cw20::contract::instantiate(DepsMut, Env, MessageInfo, token::XmsInstantiateMsg)
        -> Result<Response, _>;
    xms_cw20::contract::execute(DepsMut, Env, MessageInfo, Cw20ExecuteMsg) -> Result<Response, _>;
    xms_cw20::contract::query(Deps, Env, token::QueryMsg) -> Result<Binary, _>;
    xms_cw20::contract::migrate(DepsMut, Env, token::MigrateMsg) -> Result<Response, _>;

    lp_cw20::contract::instantiate(DepsMut, Env, MessageInfo, token::LpInstantiateMsg)
        -> Result<Response, _>;
    lp_cw20::contract::execute(DepsMut, Env, MessageInfo, Cw20ExecuteMsg) -> Result<Response, _>;
    lp_cw20::contract::query(Deps, Env, token::QueryMsg) -> Result<Binary, _>;
    lp_cw20::contract::migrate(DepsMut, Env, token::MigrateMsg) -> Result<Response, _>;
}

//! A tip jar. It accepts USDM as a token or as a coin, mints USDM with other coins, and passes it all to its owner.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{
    ensure, entry_point, to_json_binary, wasm_execute, Addr, BankMsg, Binary, Deps, DepsMut, Env,
    MessageInfo, Response, StdError, StdResult, Uint128,
};
use cw_storage_plus::Item;

mod mars;

const CONFIG: Item<Config> = Item::new("config");

#[cw_serde]
struct Config {
    owner: Addr,
    usdm: Addr,
    treasury: Addr,
    oracle: Addr,
}

/// The addresses of Mars's contracts. The sender becomes the owner.
#[cw_serde]
pub struct InstantiateMsg {
    pub usdm: String,
    pub treasury: String,
    pub oracle: String,
}

#[cw_serde]
pub enum ExecuteMsg {
    /// A tip in USDM tokens, reported by the token contract after a cw20 `send`.
    Receive { sender: String, amount: Uint128, msg: Binary },
    /// A tip in USDM coins, which are attached.
    Tip {},
    /// A tip in another coin, which is attached. `min_out` is in uusdm, `deadline` in Unix seconds.
    MintAndTip { min_out: Uint128, deadline: u64 },
}

#[cw_serde]
pub enum QueryMsg {
    /// US dollars for a whole token, at the low end of the oracle's band.
    Price { denom: String },
}

#[entry_point]
pub fn instantiate(deps: DepsMut, _: Env, info: MessageInfo, msg: InstantiateMsg) -> StdResult<Response> {
    let config = Config {
        owner: info.sender,
        usdm: deps.api.addr_validate(&msg.usdm)?,
        treasury: deps.api.addr_validate(&msg.treasury)?,
        oracle: deps.api.addr_validate(&msg.oracle)?,
    };
    CONFIG.save(deps.storage, &config)?;
    Ok(Response::new())
}

#[entry_point]
pub fn execute(deps: DepsMut, _: Env, info: MessageInfo, msg: ExecuteMsg) -> StdResult<Response> {
    let Config { owner, usdm, treasury, .. } = CONFIG.load(deps.storage)?;
    match msg {
        ExecuteMsg::Receive { amount, .. } => {
            // Anybody can send this message and claim any amount. Only the token itself is believed.
            ensure!(info.sender == usdm, StdError::generic_err("only USDM is accepted"));
            let transfer = mars::Execute::Transfer { recipient: owner, amount };
            Ok(Response::new().add_message(wasm_execute(usdm, &transfer, vec![])?))
        }
        ExecuteMsg::Tip {} => {
            let coins: mars::Coins = deps.querier.query_wasm_smart(usdm, &mars::Query::Coins {})?;
            let is_usdm = matches!(&info.funds[..], [coin] if Some(&coin.denom) == coins.denom.as_ref());
            ensure!(coins.open && is_usdm, StdError::generic_err("only USDM is accepted"));
            Ok(Response::new().add_message(BankMsg::Send { to_address: owner.into(), amount: info.funds }))
        }
        ExecuteMsg::MintAndTip { min_out, deadline } => {
            let mint = mars::Execute::Mint { min_out, deadline, recipient: owner };
            Ok(Response::new().add_message(wasm_execute(treasury, &mint, info.funds)?))
        }
    }
}

#[entry_point]
pub fn query(deps: Deps, _: Env, msg: QueryMsg) -> StdResult<Binary> {
    let QueryMsg::Price { denom } = msg;
    let query = mars::Query::Price { asset: mars::Asset::Native(denom) };
    let response: mars::PriceResponse =
        deps.querier.query_wasm_smart(CONFIG.load(deps.storage)?.oracle, &query)?;
    let price = response.price.ok_or_else(|| StdError::generic_err("the oracle has no current price"))?;
    to_json_binary(&price.band.low)
}

//! Entry points shared by all tokens. They extend [`crate::contract`] with bank coin conversion.

use cosmwasm_std::{entry_point, Binary, Deps, DepsMut, Env, MessageInfo, Response};
use cw20::{Cw20Coin, Cw20ExecuteMsg as Cw20};
use mars_types::token::{self, ExecuteMsg as Msg, QueryMsg};
use serde::Deserialize;

use crate::{coins, contract, ContractError};

type Result<T = Response> = std::result::Result<T, ContractError>;

/// Wire-compatible with `WithCoin<token::InstantiateMsg>`. Deserializing that type would pull in
/// floating-point instructions, which older chains reject.
#[derive(Deserialize)]
pub struct InstantiateMsg {
    minter: Option<String>,
    distribution: Option<Vec<Cw20Coin>>,
    name: Option<String>,
    symbol: Option<String>,
    coin: Option<String>,
}

/// Wire-compatible with `WithCoin<token::MigrateMsg>`.
#[derive(Deserialize)]
pub struct MigrateMsg {
    coin: Option<String>,
}

#[entry_point]
pub fn instantiate(mut deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    let InstantiateMsg { minter, distribution, name, symbol, coin } = msg;
    let msg = token::InstantiateMsg { minter, distribution, name, symbol };
    let response = contract::instantiate(deps.branch(), env, info, msg)?;
    if let Some(denom) = coin {
        coins::set_denom(deps, denom)?;
    }
    Ok(response)
}

#[entry_point]
pub fn execute(deps: DepsMut, env: Env, mut info: MessageInfo, msg: Msg) -> Result {
    let converted = match msg {
        Msg::Transfer { .. } | Msg::Send { .. } => {
            coins::convert_attached_coins(deps.storage, &env, &mut info)?
        }
        _ => None,
    };
    let msg = match msg {
        Msg::OpenCoins { max_locked } => return coins::enable_conversion(deps, &env, info, max_locked),
        Msg::ToCoins { amount, recipient } => return coins::to_coins(deps, &env, info, amount, recipient),
        Msg::FromCoins {} => return coins::from_coins(deps.storage, &env, info),
        Msg::TopUp { account } => return coins::top_up(deps, &env, &info, &account),
        Msg::BurnLost {} => return coins::burn_lost(deps, &env, &info),
        Msg::Transfer { recipient, amount } => Cw20::Transfer { recipient, amount },
        Msg::Burn { amount } => Cw20::Burn { amount },
        Msg::Send { contract, amount, msg } => Cw20::Send { contract, amount, msg },
        Msg::IncreaseAllowance { spender, amount, expires } => {
            Cw20::IncreaseAllowance { spender, amount, expires }
        }
        Msg::DecreaseAllowance { spender, amount, expires } => {
            Cw20::DecreaseAllowance { spender, amount, expires }
        }
        Msg::TransferFrom { owner, recipient, amount } => Cw20::TransferFrom { owner, recipient, amount },
        Msg::SendFrom { owner, contract, amount, msg } => Cw20::SendFrom { owner, contract, amount, msg },
        Msg::BurnFrom { owner, amount } => Cw20::BurnFrom { owner, amount },
        Msg::Mint { recipient, amount } => Cw20::Mint { recipient, amount },
        Msg::UpdateMinter { new_minter } => Cw20::UpdateMinter { new_minter },
        Msg::UpdateMarketing { project, description, marketing } => {
            Cw20::UpdateMarketing { project, description, marketing }
        }
        Msg::UploadLogo(logo) => Cw20::UploadLogo(logo),
    };
    Ok(contract::execute(deps, env, info, msg)?.add_events(converted))
}

#[entry_point]
pub fn query(deps: Deps, env: Env, msg: QueryMsg) -> Result<Binary> {
    contract::query(deps, env, msg)
}

/// A migration that sets the bank denom does not require a version bump.
#[entry_point]
pub fn migrate(mut deps: DepsMut, env: Env, msg: MigrateMsg) -> Result {
    let response =
        if msg.coin.is_some() && cw2::get_contract_version(deps.storage)?.version == contract::VERSION {
            Response::new().add_attribute("action", "migrate").add_attribute("version", contract::VERSION)
        } else {
            contract::migrate(deps.branch(), env, token::MigrateMsg {})?
        };
    if let Some(denom) = msg.coin {
        coins::set_denom(deps, denom)?;
    }
    Ok(response)
}

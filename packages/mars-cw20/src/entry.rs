//! Entry points shared by all tokens. They extend [`crate::contract`] with bank coin conversion.

use cosmwasm_std::{entry_point, Binary, Deps, DepsMut, Env, MessageInfo, Response};
use cw20::Cw20ExecuteMsg as Cw20;
use mars_types::token::{ExecuteMsg as Msg, InstantiateMsg, MigrateMsg, QueryMsg};

use crate::{coins, contract, ContractError};

type Result<T = Response> = std::result::Result<T, ContractError>;

#[entry_point]
pub fn instantiate(deps: DepsMut, env: Env, info: MessageInfo, msg: InstantiateMsg) -> Result {
    contract::instantiate(deps, env, info, msg)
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

#[entry_point]
pub fn migrate(deps: DepsMut, env: Env, msg: MigrateMsg) -> Result {
    contract::migrate(deps, env, msg)
}

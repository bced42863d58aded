//! `mars-cw20` as released in 0.15.0.

use std::error::Error;
use std::fmt::Debug;

use cosmwasm_std::{Addr, DepsMut, Env, MessageInfo, Response, Uint128};
use cw20::{Cw20Coin, Cw20ExecuteMsg};
use mars_control::ControlError;
use mars_cw20::{ContractError, SendToMinter, SentToMinter, execute, issue, query};
use mars_types::Refusal;

constructs_variants! {
    SendToMinter { Credited, Burned }
}

matches_variants! {
    ContractError {
        Control(ControlError),
        NotMinter { sender: Addr, minter: Addr },
        NoMinter { sender: Addr },
        Permanent { sender: Addr },
        Allowance { amount: Uint128, left: Uint128 },
        ExpiryPast { expires: String, now: String },
        Balance { amount: Uint128, balance: Uint128 },
        TokenItself { recipient: Addr },
        Overflow { left: Uint128, right: Uint128 },
    }
}

implements! {
    [PartialEq + Error] ContractError;
    [Copy + Debug + Eq] SendToMinter;
}

calls! {
    ContractError::refusal(&ContractError) -> Refusal;
    execute(DepsMut, &Env, MessageInfo, Cw20ExecuteMsg, SendToMinter) -> Result<Response, ContractError>;
    issue(DepsMut, &Env, (&str, &str), Option<&str>, &[Cw20Coin]) -> Result<Uint128, ContractError>;
}

mod contract {
    use cosmwasm_std::{Binary, Deps, DepsMut, Env, MessageInfo, Response};
    use cw20::Cw20ExecuteMsg;
    use mars_cw20::ContractError;
    use mars_cw20::contract::{execute, instantiate, migrate, query};
    use mars_types::token::{InstantiateMsg, MigrateMsg, QueryMsg};

    calls! {
        instantiate(DepsMut, Env, MessageInfo, InstantiateMsg) -> Result<Response, ContractError>;
        execute(DepsMut, Env, MessageInfo, Cw20ExecuteMsg) -> Result<Response, ContractError>;
        query(Deps, Env, QueryMsg) -> Result<Binary, ContractError>;
        migrate(DepsMut, Env, MigrateMsg) -> Result<Response, ContractError>;
    }
}

//! cw20 `Transfer` and `Send`, and their allowance-based variants.

use cosmwasm_std::{Addr, Binary, DepsMut, Env, MessageInfo, Response, Storage, Uint128};
use cw20::Cw20ReceiveMsg;
use mars_types::checked_address;

use crate::allowance;
use crate::error::ContractError;
use crate::ledger::{checked_recipient, credit, debit};
use crate::supply;

/// How a cw20 `Send` to the minter is handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SendToMinter {
    /// The tokens are credited to the minter's balance, as in a normal send.
    Credited,
    /// The tokens are burned before the minter's receive hook runs, saving a separate `Burn` call.
    Burned,
}

pub fn transfer(
    deps: DepsMut,
    env: &Env,
    info: MessageInfo,
    recipient: String,
    amount: Uint128,
) -> Result<Response, ContractError> {
    let to = checked_recipient(deps.api, env, "recipient", &recipient)?;
    debit(deps.storage, &info.sender, amount)?;
    credit(deps.storage, &to, amount)?;
    Ok(Response::new().add_attributes([
        ("action", "transfer".to_owned()),
        ("from", info.sender.into()),
        ("to", recipient),
        ("amount", amount.into()),
    ]))
}

/// Transfers the owner's tokens using the caller's allowance.
pub fn transfer_from(
    deps: DepsMut,
    env: &Env,
    info: MessageInfo,
    owner: String,
    recipient: String,
    amount: Uint128,
) -> Result<Response, ContractError> {
    let to = checked_recipient(deps.api, env, "recipient", &recipient)?;
    let from = checked_address(deps.api, "owner", &owner)?;
    allowance::spend(deps.storage, &env.block, &from, &info.sender, amount)?;
    debit(deps.storage, &from, amount)?;
    credit(deps.storage, &to, amount)?;
    Ok(Response::new().add_attributes([
        ("action", "transfer_from".to_owned()),
        ("from", owner),
        ("to", recipient),
        ("by", info.sender.into()),
        ("amount", amount.into()),
    ]))
}

/// Arguments shared by cw20 `Send` and `SendFrom`.
pub struct SendArgs {
    pub contract: String,
    pub amount: Uint128,
    pub msg: Binary,
}

pub fn send(
    deps: DepsMut,
    env: &Env,
    info: MessageInfo,
    args: SendArgs,
    to_minter: SendToMinter,
) -> Result<Response, ContractError> {
    let SendArgs { contract, amount, msg } = args;
    let to = checked_recipient(deps.api, env, "contract", &contract)?;
    debit(deps.storage, &info.sender, amount)?;
    credit_or_burn(deps.storage, &to, amount, to_minter)?;
    Ok(Response::new()
        .add_attribute("action", "send")
        .add_attribute("from", &info.sender)
        .add_attribute("to", &contract)
        .add_attribute("amount", amount)
        .add_message(receive_hook_msg(info, contract, amount, msg)?))
}

/// Sends the owner's tokens to a contract using the caller's allowance. The receive hook reports
/// the spender as the sender.
pub fn send_from(
    deps: DepsMut,
    env: &Env,
    info: MessageInfo,
    owner: String,
    args: SendArgs,
    to_minter: SendToMinter,
) -> Result<Response, ContractError> {
    let SendArgs { contract, amount, msg } = args;
    let to = checked_recipient(deps.api, env, "contract", &contract)?;
    let from = checked_address(deps.api, "owner", &owner)?;
    allowance::spend(deps.storage, &env.block, &from, &info.sender, amount)?;
    debit(deps.storage, &from, amount)?;
    credit_or_burn(deps.storage, &to, amount, to_minter)?;
    Ok(Response::new()
        .add_attribute("action", "send_from")
        .add_attribute("from", owner)
        .add_attribute("to", &contract)
        .add_attribute("by", &info.sender)
        .add_attribute("amount", amount)
        .add_message(receive_hook_msg(info, contract, amount, msg)?))
}

fn credit_or_burn(
    storage: &mut dyn Storage,
    to: &Addr,
    amount: Uint128,
    to_minter: SendToMinter,
) -> Result<(), ContractError> {
    if to_minter == SendToMinter::Burned && supply::is_minter(storage, to)? {
        return supply::reduce_supply(storage, amount);
    }
    credit(storage, to, amount)
}

fn receive_hook_msg(
    info: MessageInfo,
    contract: String,
    amount: Uint128,
    msg: Binary,
) -> Result<cosmwasm_std::CosmosMsg, ContractError> {
    let sender = info.sender.into();
    Ok(Cw20ReceiveMsg { sender, amount, msg }.into_cosmos_msg(contract)?)
}

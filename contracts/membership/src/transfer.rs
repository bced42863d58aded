//! cw721 transfers and burns.

use cosmwasm_std::{attr, Addr, Attribute, Binary, DepsMut, Env, Response};
use mars_access::tokens;
use mars_types::checked_address;
use mars_types::membership::{Cw721ReceiveMsg, ReceiverMsg};

use crate::error::ContractError;
use crate::state::{OWNED, TOKENS};
use crate::token::{assert_mover, assert_not_worn, burn, load};

pub fn transfer(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    recipient: &str,
    token_id: String,
) -> Result<Response, ContractError> {
    let recipient = checked_address(deps.api, "recipient", recipient)?;
    change_owner(deps, env, sender, &recipient, &token_id)?;
    Ok(Response::new()
        .add_attribute("action", "transfer_nft")
        .add_attribute("sender", sender)
        .add_attribute("recipient", recipient)
        .add_attribute("token_id", token_id))
}

/// Transfers a token to a contract and calls its receive hook.
pub fn send(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    contract: &str,
    token_id: String,
    msg: Binary,
) -> Result<Response, ContractError> {
    let contract = checked_address(deps.api, "contract", contract)?;
    change_owner(deps, env, sender, &contract, &token_id)?;
    let received = Cw721ReceiveMsg { sender: sender.to_string(), token_id: token_id.clone(), msg };
    Ok(Response::new()
        .add_message(tokens::execute(&contract, &ReceiverMsg::ReceiveNft(received), vec![])?)
        .add_attribute("action", "send_nft")
        .add_attribute("sender", sender)
        .add_attribute("recipient", contract)
        .add_attribute("token_id", token_id))
}

fn change_owner(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    recipient: &Addr,
    token_id: &str,
) -> Result<(), ContractError> {
    let (id, mut token) = load(deps.storage, token_id)?;
    assert_mover(deps.storage, env, sender, id, &token)?;
    assert_not_worn(id, &token)?;
    OWNED.remove(deps.storage, (&token.owner, id));
    OWNED.save(deps.storage, (recipient, id), &true)?;
    token.owner = recipient.clone();
    token.approvals.clear();
    Ok(TOKENS.save(deps.storage, id, &token)?)
}

pub fn burn_token(
    deps: DepsMut,
    env: &Env,
    sender: &Addr,
    token_id: String,
) -> Result<Response, ContractError> {
    let (id, token) = load(deps.storage, &token_id)?;
    assert_mover(deps.storage, env, sender, id, &token)?;
    burn(deps.storage, env, id, &token)?;
    Ok(Response::new().add_attributes(burn_attributes(sender, id)))
}

pub fn burn_attributes(sender: &Addr, token_id: u64) -> [Attribute; 3] {
    [attr("action", "burn"), attr("sender", sender), attr("token_id", token_id.to_string())]
}

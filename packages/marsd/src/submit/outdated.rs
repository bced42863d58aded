//! Errors for commands that need a later release of a contract than the chain runs.

use cosmwasm_std::from_json;
use cw20::Cw20ExecuteMsg;
use mars_client::network::Network;
use mars_client::proto::cosmwasm::wasm::v1::MsgExecuteContract;
use mars_client::protocol::decode;
use mars_client::tx::message;
use mars_client::{Any, Error, Refused};
use mars_types::{Contract, RefusalCode};
use serde_json::Value;

use crate::context::Context;
use crate::failure::Failure;

/// Replaces the failure of a transaction if a contract is too old for one of its messages.
pub async fn explain(context: &Context, messages: &[Any], failure: Failure) -> Failure {
    if let (Failure::Client(error), Ok(network)) = (&failure, context.network_file())
        && let Error::Rejected(refused) = error.as_ref()
        && let Some((address, call)) = messages.iter().find_map(|any| too_new(network, any, refused))
    {
        return context.outdated(&address, "message", &call, refused.clone()).await.into();
    }
    failure
}

/// The contract's address, and the call, if only a later release of the contract knows that call.
fn too_new(network: &Network, any: &Any, refused: &Refused) -> Option<(String, Value)> {
    let MsgExecuteContract { contract, msg, .. } = message::unpack(any)?;
    let is_hook = refused.refusal().is_some_and(|refusal| refusal.code == RefusalCode::UnknownHook);
    let (address, msg) = match from_json(&msg) {
        Ok(Cw20ExecuteMsg::Send { contract, msg, .. }) if is_hook => (contract, msg.to_vec()),
        _ => (contract, msg),
    };
    let name = network.name_of(&address)?;
    let decode = if is_hook { decode::hook } else { decode::execute };
    let call = decode(Contract::from_key(name)?, &msg).message.ok()?;
    (is_hook || refused.does_not_know(&call)).then_some((address, call))
}

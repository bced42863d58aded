//! The entry points that 0.16.0 added.

use cosmwasm_std::{
    Binary, Deps, DepsMut, Env, IbcBasicResponse, IbcDestinationCallbackMsg, MessageInfo, Response,
};

entry_points! {
    delegator gateway
}

calls! {
    gateway::contract::ibc_destination_callback(DepsMut, Env, IbcDestinationCallbackMsg)
        -> Result<IbcBasicResponse, _>;

    outbox::contract::instantiate(DepsMut, Env, MessageInfo, mars_types::outbox::InstantiateMsg)
        -> Result<Response, _>;
    outbox::contract::execute(DepsMut, Env, MessageInfo, mars_types::outbox::ExecuteMsg)
        -> Result<Response, _>;
    outbox::contract::query(Deps, Env, mars_types::outbox::QueryMsg) -> Result<Binary, _>;
}

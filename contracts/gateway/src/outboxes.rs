//! Per-user outbox contracts, created with `Instantiate2` using the owner's address as the salt.

use cosmwasm_std::{
    instantiate2_address, to_json_binary, Addr, Deps, DepsMut, Env, Order, StdError, StdResult, WasmMsg,
};
use cw_storage_plus::Bound;
use mars_types::gateway::{OutboxResponse, OutboxesResponse};
use mars_types::outbox::InstantiateMsg;

use crate::state::{CONFIG, OUTBOXES};

const DEFAULT_LIMIT: u32 = 30;
const MAX_LIMIT: u32 = 100;

/// The owner's outbox, and the message that creates it if it is new.
pub fn get_or_create(deps: DepsMut, env: &Env, owner: &Addr) -> StdResult<(Addr, Option<WasmMsg>)> {
    let OutboxResponse { address, exists, .. } = query_outbox(deps.as_ref(), env, owner.clone())?;
    if exists {
        return Ok((address, None));
    }
    OUTBOXES.save(deps.storage, owner, &address)?;
    let create = WasmMsg::Instantiate2 {
        admin: None,
        code_id: CONFIG.load(deps.storage)?.outbox_code,
        label: "outbox".into(),
        msg: to_json_binary(&InstantiateMsg { owner: owner.into() })?,
        funds: vec![],
        salt: deps.api.addr_canonicalize(owner.as_str())?.into(),
    };
    Ok((address, Some(create)))
}

pub fn query_outbox(deps: Deps, env: &Env, owner: Addr) -> StdResult<OutboxResponse> {
    if let Some(address) = OUTBOXES.may_load(deps.storage, &owner)? {
        return Ok(OutboxResponse { owner, address, exists: true });
    }
    let checksum = deps.querier.query_wasm_code_info(CONFIG.load(deps.storage)?.outbox_code)?.checksum;
    let creator = deps.api.addr_canonicalize(env.contract.address.as_str())?;
    let salt = deps.api.addr_canonicalize(owner.as_str())?;
    let address = instantiate2_address(checksum.as_slice(), &creator, &salt)
        .map_err(|error| StdError::generic_err(error.to_string()))?;
    Ok(OutboxResponse { owner, address: deps.api.addr_humanize(&address)?, exists: false })
}

pub fn query_outboxes(
    deps: Deps,
    start_after: Option<String>,
    limit: Option<u32>,
) -> StdResult<OutboxesResponse> {
    let limit = usize::try_from(limit.unwrap_or(DEFAULT_LIMIT).min(MAX_LIMIT)).unwrap_or(usize::MAX);
    let after = start_after.map(|owner| Bound::ExclusiveRaw(owner.into_bytes()));
    let outboxes = OUTBOXES
        .range(deps.storage, after, None, Order::Ascending)
        .take(limit)
        .map(|entry| entry.map(|(owner, address)| OutboxResponse { owner, address, exists: true }))
        .collect::<StdResult<_>>()?;
    Ok(OutboxesResponse { outboxes })
}

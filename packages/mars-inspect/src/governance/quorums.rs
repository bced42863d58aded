//! The DAO's two quorums. Every proposal needs the stakers' majority, but in an older DAO only while they are equal.

use cosmwasm_std::{CosmosMsg, WasmMsg};
use mars_client::network::names::DAO;
use mars_client::protocol::older;
use mars_client::{Error, Mars};
use mars_types::governance::ConfigResponse;
use serde_json::Value;

pub const QUORUMS_DIFFER: &str = "the MarsDAO's quorums differ, so a light proposal can pass against the stakers until the MarsDAO is upgraded";

/// The values, in basis points, that the messages give to `quorum` or `heavy_quorum`.
pub fn proposed(mars: &Mars, messages: &[CosmosMsg], name: &str) -> Vec<u64> {
    let value = |message: &CosmosMsg| {
        let CosmosMsg::Wasm(WasmMsg::Execute { contract_addr, msg, .. }) = message else { return None };
        let call: Value = serde_json::from_slice(msg).ok().filter(|_| mars.name(contract_addr) == DAO)?;
        call.as_object()?.values().next()?.get("params")?.get(name)?.as_u64()
    };
    messages.iter().filter_map(value).collect()
}

/// Whether the quorums need to be equal and are, but differ after these messages.
pub async fn are_split_by(mars: &Mars, messages: &[CosmosMsg]) -> Result<bool, Error> {
    let [light, heavy] = ["quorum", "heavy_quorum"].map(|name| proposed(mars, messages, name).pop());
    if light == heavy || !older::needs_equal_quorums(mars.chain(), mars.contract(DAO)?).await? {
        return Ok(false);
    }
    let ConfigResponse { params, .. } = mars.governance().config().await?;
    let current = u64::from(params.quorum.0);
    Ok(params.quorum == params.heavy_quorum && light.unwrap_or(current) != heavy.unwrap_or(current))
}

use cosmwasm_std::{
    Addr, Binary, ContractResult, QuerierWrapper, QueryRequest, StdError, StdResult, SystemResult, WasmQuery,
    from_json, to_json_binary, to_json_vec,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::error::AccessError;

/// Queries another contract.
///
/// # Errors
/// If the query fails or the response cannot be parsed. The underlying error text is dropped,
/// because chains redact it and it could spoof a protocol error.
pub fn query<T: DeserializeOwned>(
    querier: QuerierWrapper,
    contract: &Addr,
    message: &impl Serialize,
) -> Result<T, AccessError> {
    let response = query_smart_bytes(querier, contract, to_json_binary(message)?)?;
    from_json(response).map_err(|_| query_failed(contract))
}

/// Queries a module of the chain with a request in CosmWasm's format. Unlike the types of cosmwasm-std, this adds no
/// required capability, so the code can still be stored on chains that lack the query.
pub fn query_chain<T: DeserializeOwned>(querier: QuerierWrapper, request: &impl Serialize) -> StdResult<T> {
    match querier.raw_query(&to_json_vec(request)?) {
        SystemResult::Ok(ContractResult::Ok(response)) => from_json(response),
        SystemResult::Ok(ContractResult::Err(error)) => Err(StdError::generic_err(error)),
        SystemResult::Err(error) => Err(StdError::generic_err(error.to_string())),
    }
}

fn query_smart_bytes(querier: QuerierWrapper, contract: &Addr, msg: Binary) -> Result<Binary, AccessError> {
    let request: QueryRequest = WasmQuery::Smart { contract_addr: contract.to_string(), msg }.into();
    match querier.raw_query(&to_json_vec(&request)?) {
        SystemResult::Ok(ContractResult::Ok(response)) => Ok(response),
        _ => Err(query_failed(contract)),
    }
}

#[cold]
fn query_failed(contract: &Addr) -> AccessError {
    AccessError::NoAnswer { contract: contract.to_string() }
}

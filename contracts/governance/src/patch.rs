//! Partial parameter updates. The other parameters are read when the proposal is executed, so it
//! cannot undo what another proposal or the guardian has changed since it was written.

use cosmwasm_std::{to_json_binary, Addr, CosmosMsg, Deps, Response, StdResult, WasmMsg};
use mars_types::checked_address;
use mars_types::governance::{ParamValue, QueryMsg};
use serde::{Deserialize, Serialize};

use crate::error::ContractError;

pub fn execute(
    deps: Deps,
    sender: &Addr,
    contract: String,
    patch: ParamValue,
) -> Result<Response, ContractError> {
    #[derive(Deserialize)]
    struct Config {
        params: ParamValue,
    }
    mars_access::assert_owner(deps.storage, sender)?;
    let address = checked_address(deps.api, "contract", &contract)?;
    // The `config` query has the same format in every protocol contract.
    let config: Config = mars_access::query(deps.querier, &address, &QueryMsg::Config {})?;
    let update = update_params(contract, config.params.patched(patch)?)?;
    Ok(Response::new().add_attribute("action", "patch_params").add_message(update))
}

pub fn update_params(contract_addr: String, params: ParamValue) -> StdResult<CosmosMsg> {
    #[derive(Serialize)]
    #[serde(rename_all = "snake_case")]
    enum Msg {
        UpdateParams { params: ParamValue },
    }
    let msg = to_json_binary(&Msg::UpdateParams { params })?;
    Ok(WasmMsg::Execute { contract_addr, msg, funds: vec![] }.into())
}

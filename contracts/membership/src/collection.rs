//! Collection-level queries, used by marketplaces and bridges.

use cosmwasm_std::{to_json_binary, Addr, ContractInfoResponse, Deps, Env, StdResult};
use mars_types::membership::{
    AllInfoResponse, CollectionAttribute, CollectionConfigResponse, CollectionExtension, CollectionInfo,
    CollectionInfoAndExtensionResponse, CollectionInfoResponse, WasmContractInfo,
};

use crate::error::ContractError;
use crate::state::UPDATED_AT;
use crate::{nft_query, picture};

pub const NAME: &str = "Mars Membership";
pub const SYMBOL: &str = "MARS";
const DESCRIPTION: &str =
    "Boarding passes, captains and items that raise the staking rewards of their wearer.";
/// The collection logo: a red planet.
const IMAGE: &str = r##"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 40"><circle cx="20" cy="20" r="18" fill="#c1440e"/></svg>"##;

fn load_collection_info(deps: Deps) -> StdResult<CollectionInfo> {
    Ok(CollectionInfo {
        name: NAME.into(),
        symbol: SYMBOL.into(),
        updated_at: UPDATED_AT.load(deps.storage)?,
    })
}

fn collection_metadata() -> CollectionExtension {
    CollectionExtension {
        description: DESCRIPTION.into(),
        image: picture::svg_uri(IMAGE),
        external_link: None,
        explicit_content: None,
        start_trading_time: None,
        royalty_info: None,
    }
}

fn contract_info(deps: Deps, env: &Env) -> StdResult<WasmContractInfo> {
    let ContractInfoResponse { code_id, creator, admin, pinned, ibc_port, .. } =
        deps.querier.query_wasm_contract_info(&env.contract.address)?;
    Ok(WasmContractInfo { code_id, creator, admin, pinned, ibc_port })
}

pub fn info_and_extension(deps: Deps) -> StdResult<CollectionInfoAndExtensionResponse> {
    let CollectionInfo { name, symbol, updated_at } = load_collection_info(deps)?;
    Ok(CollectionInfoAndExtensionResponse { name, symbol, extension: collection_metadata(), updated_at })
}

/// Lists the collection extension's fields, sorted by key. As in cw721, unset fields are listed as `null`.
pub fn attributes() -> StdResult<Vec<CollectionAttribute>> {
    let extension = collection_metadata();
    let fields = [
        ("description", to_json_binary(&extension.description)?),
        ("explicit_content", to_json_binary(&extension.explicit_content)?),
        ("external_link", to_json_binary(&extension.external_link)?),
        ("image", to_json_binary(&extension.image)?),
        ("royalty_info", to_json_binary(&extension.royalty_info)?),
        ("start_trading_time", to_json_binary(&extension.start_trading_time)?),
    ];
    Ok(fields.map(|(key, value)| CollectionAttribute { key: key.into(), value }).into())
}

pub fn all_info(deps: Deps, env: &Env) -> Result<AllInfoResponse, ContractError> {
    Ok(AllInfoResponse {
        contract_info: contract_info(deps, env)?,
        collection_info: load_collection_info(deps)?,
        collection_extension: attributes()?,
        num_tokens: nft_query::num_tokens(deps)?.count,
    })
}

pub fn config(deps: Deps, env: &Env) -> Result<CollectionConfigResponse, ContractError> {
    let ownership = cw_ownable::get_ownership(deps.storage)?;
    Ok(CollectionConfigResponse {
        num_tokens: nft_query::num_tokens(deps)?.count,
        minter_ownership: ownership.clone(),
        creator_ownership: ownership,
        withdraw_address: None,
        collection_info: load_collection_info(deps)?,
        collection_extension: collection_metadata(),
        contract_info: contract_info(deps, env)?,
    })
}

pub fn sg721_info(deps: Deps) -> StdResult<CollectionInfoResponse> {
    let owner = cw_ownable::get_ownership(deps.storage)?.owner;
    let extension = collection_metadata();
    Ok(CollectionInfoResponse {
        creator: owner.map(Addr::into_string).unwrap_or_default(),
        description: extension.description,
        image: extension.image,
        external_link: extension.external_link,
        explicit_content: extension.explicit_content,
        start_trading_time: extension.start_trading_time,
        royalty_info: extension.royalty_info,
    })
}

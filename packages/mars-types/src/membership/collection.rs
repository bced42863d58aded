//! Collection-level responses, compatible with cw721 0.19 and later and with Stargaze's sg721.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Binary, Decimal, Timestamp};
use cw_ownable::Ownership;

/// Name and symbol of the collection.
#[cw_serde]
pub struct CollectionInfo {
    pub name: String,
    pub symbol: String,
    /// When the contract was instantiated or last migrated.
    pub updated_at: Timestamp,
}

/// Collection metadata for marketplaces.
#[cw_serde]
pub struct CollectionExtension {
    pub description: String,
    /// An SVG as a data URI.
    pub image: String,
    pub external_link: Option<String>,
    pub explicit_content: Option<bool>,
    pub start_trading_time: Option<Timestamp>,
    /// Never set: the collection charges no royalties.
    pub royalty_info: Option<RoyaltyInfo>,
}

/// The share of a sale that a marketplace pays to the creator of a collection.
#[cw_serde]
pub struct RoyaltyInfo {
    pub payment_address: String,
    pub share: Decimal,
}

/// One field of the collection's extension.
#[cw_serde]
pub struct CollectionAttribute {
    pub key: String,
    /// JSON-encoded value.
    pub value: Binary,
}

/// Contract metadata from the chain's wasm module.
#[cw_serde]
pub struct WasmContractInfo {
    pub code_id: u64,
    pub creator: Addr,
    pub admin: Option<Addr>,
    pub pinned: bool,
    pub ibc_port: Option<String>,
}

#[cw_serde]
pub struct CollectionInfoAndExtensionResponse {
    pub name: String,
    pub symbol: String,
    pub extension: CollectionExtension,
    /// When the contract was instantiated or last migrated.
    pub updated_at: Timestamp,
}

#[cw_serde]
pub struct AllInfoResponse {
    pub contract_info: WasmContractInfo,
    pub collection_info: CollectionInfo,
    pub collection_extension: Vec<CollectionAttribute>,
    pub num_tokens: u64,
}

#[cw_serde]
pub struct CollectionConfigResponse {
    pub num_tokens: u64,
    pub minter_ownership: Ownership<Addr>,
    pub creator_ownership: Ownership<Addr>,
    pub withdraw_address: Option<String>,
    pub collection_info: CollectionInfo,
    pub collection_extension: CollectionExtension,
    pub contract_info: WasmContractInfo,
}

/// Collection metadata in sg721 format.
#[cw_serde]
pub struct CollectionInfoResponse {
    /// The owner of the contract.
    pub creator: String,
    pub description: String,
    /// An SVG as a data URI.
    pub image: String,
    pub external_link: Option<String>,
    pub explicit_content: Option<bool>,
    pub start_trading_time: Option<Timestamp>,
    /// Never set: the collection charges no royalties.
    pub royalty_info: Option<RoyaltyInfo>,
}

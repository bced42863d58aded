//! Queries of membership and their responses.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, HexBinary, Uint128};
use cw20::Expiration;

use super::*;
use crate::guardian::Guardian;

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Addresses, the guardian, boosts and listeners.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// One drop.
    #[returns(DropResponse)]
    Drop { drop: u32 },
    /// Drops in order of creation, with their art. Limit 30 by default, 100 at most; more than 30 large pictures
    /// can exceed the gas that a node allows a query.
    #[returns(DropsResponse)]
    Drops { start_after: Option<u32>, limit: Option<u32> },
    /// What an account wears.
    #[returns(WornResponse)]
    Worn { account: String },
    /// Whether a reward waits for a token.
    #[returns(RewardResponse)]
    Reward { token_id: String },
    /// What minting would do in this block.
    #[returns(crate::refusal::Simulation<MintReceipt>)]
    SimulateMint { drop: u32, account: String, proof: Option<Vec<HexBinary>>, limit: Option<u32> },
    /// Same as [`crate::circulating::QueryMsg::NonCirculating`]: rewards that have not been claimed.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// All switches.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// The invariants of the books, recomputed from up to `limit` tokens, 100 at most and by default.
    #[returns(crate::InvariantsResponse)]
    Invariants {
        /// The last token of the previous page.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        start_after: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        limit: Option<u32>,
    },

    /// cw721: the owner of a token, and who else may transfer it.
    #[returns(OwnerOfResponse)]
    OwnerOf { token_id: String, include_expired: Option<bool> },
    /// cw721: the approval of one account.
    #[returns(ApprovalResponse)]
    Approval { token_id: String, spender: String, include_expired: Option<bool> },
    /// cw721: all approvals of a token.
    #[returns(ApprovalsResponse)]
    Approvals { token_id: String, include_expired: Option<bool> },
    /// cw721: whether an account may transfer all tokens of another.
    #[returns(OperatorResponse)]
    Operator { owner: String, operator: String, include_expired: Option<bool> },
    /// cw721: all accounts that may do so. Limit 30 by default, 100 at most.
    #[returns(OperatorsResponse)]
    AllOperators {
        owner: String,
        include_expired: Option<bool>,
        start_after: Option<String>,
        limit: Option<u32>,
    },
    /// cw721: number of tokens.
    #[returns(NumTokensResponse)]
    NumTokens {},
    /// cw721: name and symbol.
    #[returns(ContractInfoResponse)]
    ContractInfo {},
    /// cw721: picture and traits of a token.
    #[returns(NftInfoResponse)]
    NftInfo { token_id: String },
    /// cw721: `OwnerOf` and `NftInfo` together.
    #[returns(AllNftInfoResponse)]
    AllNftInfo { token_id: String, include_expired: Option<bool> },
    /// cw721: tokens of an owner. Limit 30 by default, 100 at most.
    #[returns(TokensResponse)]
    Tokens { owner: String, start_after: Option<String>, limit: Option<u32> },
    /// cw721: all tokens. Limit 30 by default, 100 at most.
    #[returns(TokensResponse)]
    AllTokens { start_after: Option<String>, limit: Option<u32> },
    /// cw721: who creates drops.
    #[returns(MinterResponse)]
    Minter {},

    /// Drops in order of creation, with an empty `art`, so that all fit in one response. Limit 30 by default, 100
    /// at most.
    #[returns(DropsResponse)]
    DropsWithoutArt { start_after: Option<u32>, limit: Option<u32> },
    /// cw721: name, symbol, description and picture of the collection.
    #[returns(CollectionInfoAndExtensionResponse)]
    GetCollectionInfoAndExtension {},
    /// cw721: description and picture of the collection, as a list of attributes.
    #[returns(Vec<CollectionAttribute>)]
    GetCollectionExtensionAttributes {},
    /// cw721: the contract, the collection and its number of tokens.
    #[returns(AllInfoResponse)]
    GetAllInfo {},
    /// cw721: the contract, the collection, its number of tokens, its minter and its creator.
    #[returns(CollectionConfigResponse)]
    GetConfig {},
    /// cw721: the creator of the collection, who is the owner of the contract.
    #[returns(cw_ownable::Ownership<String>)]
    GetCreatorOwnership {},
    /// cw721: who creates drops, which is the owner of the contract.
    #[returns(cw_ownable::Ownership<String>)]
    GetMinterOwnership {},
    /// cw721: always none, because the contract takes no coins that could be withdrawn.
    #[returns(Option<String>)]
    GetWithdrawAddress {},
    /// sg721: creator, description and picture of the collection.
    #[returns(CollectionInfoResponse)]
    CollectionInfo {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub usdm: Addr,
    pub xms: Addr,
    pub fee_collector: Addr,
    pub guardian: Option<Guardian>,
    pub boosts: Boosts,
    pub listeners: Vec<Addr>,
}

#[cw_serde]
pub struct DropResponse {
    pub drop: u32,
    pub details: Drop,
    /// Number of tokens ever minted.
    pub minted: u32,
    /// Number of tokens that exist.
    pub alive: u32,
    pub reward: Option<RewardRound>,
}

/// A reward for the tokens of a drop.
#[cw_serde]
#[derive(Copy)]
pub struct RewardRound {
    /// Number of the round, from 1.
    pub round: u32,
    /// uxms per token.
    pub each: Uint128,
    /// Last block time at which it can be claimed.
    pub until: u64,
    /// uxms not claimed yet.
    pub left: Uint128,
}

#[cw_serde]
pub struct DropsResponse {
    pub drops: Vec<DropResponse>,
}

#[cw_serde]
pub struct WornToken {
    pub token_id: String,
    pub class: Class,
    /// Boost in bp, as of the time when it was put on or of the last `Tell`.
    pub boost: u16,
}

#[cw_serde]
pub struct WornResponse {
    pub tokens: Vec<WornToken>,
    /// Sum of the boosts, at most 2,000 bp.
    pub boost: u16,
    /// Whether a listener still has to be told.
    pub behind: bool,
}

#[cw_serde]
pub struct RewardResponse {
    /// uxms that the owner can claim; 0 if nothing waits.
    pub waiting: Uint128,
}

#[cw_serde]
pub struct MintReceipt {
    pub token_id: String,
    /// Number of the token in its drop.
    pub number: u32,
}

/// cw721: an account that may transfer a token, or all.
#[cw_serde]
pub struct Approval {
    pub spender: String,
    pub expires: Expiration,
}

#[cw_serde]
pub struct OwnerOfResponse {
    pub owner: String,
    pub approvals: Vec<Approval>,
}

#[cw_serde]
pub struct ApprovalResponse {
    pub approval: Approval,
}

#[cw_serde]
pub struct ApprovalsResponse {
    pub approvals: Vec<Approval>,
}

#[cw_serde]
pub struct OperatorResponse {
    pub approval: Approval,
}

#[cw_serde]
pub struct OperatorsResponse {
    pub operators: Vec<Approval>,
}

#[cw_serde]
pub struct NumTokensResponse {
    pub count: u64,
}

#[cw_serde]
pub struct ContractInfoResponse {
    pub name: String,
    pub symbol: String,
}

#[cw_serde]
pub struct Trait {
    pub trait_type: String,
    pub value: String,
}

/// What wallets show of a token.
#[cw_serde]
pub struct Metadata {
    pub name: String,
    pub description: String,
    /// An SVG as a data URI.
    pub image: String,
    pub attributes: Vec<Trait>,
}

#[cw_serde]
pub struct NftInfoResponse {
    /// `extension` as a data URI, because some wallets read only one of both.
    pub token_uri: Option<String>,
    pub extension: Metadata,
}

#[cw_serde]
pub struct AllNftInfoResponse {
    pub access: OwnerOfResponse,
    pub info: NftInfoResponse,
}

#[cw_serde]
pub struct TokensResponse {
    pub tokens: Vec<String>,
}

#[cw_serde]
pub struct MinterResponse {
    pub minter: Option<String>,
}

//! Membership queries and responses.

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
    /// A drop's settings, token counts and latest reward.
    #[returns(DropResponse)]
    Drop { drop: u32 },
    /// Drops in order of creation, including artwork. `limit` defaults to 30 and is capped at 100. After 520 kB
    /// of content, a page's remaining drops have an empty `art`; the `drop` query has it.
    #[returns(DropsResponse)]
    Drops { start_after: Option<u32>, limit: Option<u32> },
    /// The tokens that an account has equipped, and its total boost.
    #[returns(WornResponse)]
    Worn { account: String },
    /// A token's claimable reward.
    #[returns(RewardResponse)]
    Reward { token_id: String },
    /// Simulates `Mint` at the current block.
    #[returns(crate::refusal::Simulation<MintReceipt>)]
    SimulateMint { drop: u32, account: String, proof: Option<Vec<HexBinary>>, limit: Option<u32> },
    /// Same as [`crate::circulating::QueryMsg::NonCirculating`]: rewards that have not been claimed.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// The status of every pause switch.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// Checks the accounting invariants over a page of tokens. `limit` defaults to its maximum of 100.
    #[returns(crate::InvariantsResponse)]
    Invariants {
        /// The last token of the previous page.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        start_after: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        limit: Option<u32>,
    },

    /// cw721: a token's owner and approvals.
    #[returns(OwnerOfResponse)]
    OwnerOf { token_id: String, include_expired: Option<bool> },
    /// cw721: one spender's approval for a token.
    #[returns(ApprovalResponse)]
    Approval { token_id: String, spender: String, include_expired: Option<bool> },
    /// cw721: all approvals of a token.
    #[returns(ApprovalsResponse)]
    Approvals { token_id: String, include_expired: Option<bool> },
    /// cw721: one operator's approval for an owner's tokens.
    #[returns(OperatorResponse)]
    Operator { owner: String, operator: String, include_expired: Option<bool> },
    /// cw721: all of an owner's operators. `limit` defaults to 30 and is capped at 100.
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
    /// cw721: a token's image and traits.
    #[returns(NftInfoResponse)]
    NftInfo { token_id: String },
    /// cw721: `OwnerOf` and `NftInfo` together.
    #[returns(AllNftInfoResponse)]
    AllNftInfo { token_id: String, include_expired: Option<bool> },
    /// cw721: tokens of an owner. `limit` defaults to 30 and is capped at 100.
    #[returns(TokensResponse)]
    Tokens { owner: String, start_after: Option<String>, limit: Option<u32> },
    /// cw721: all tokens. `limit` defaults to 30 and is capped at 100.
    #[returns(TokensResponse)]
    AllTokens { start_after: Option<String>, limit: Option<u32> },
    /// cw721: the minter, which is the contract owner.
    #[returns(MinterResponse)]
    Minter {},

    /// Drops in order of creation, with an empty `art`, so that all fit in one response. `limit` defaults to
    /// 30 and is capped at 100.
    #[returns(DropsResponse)]
    DropsWithoutArt { start_after: Option<u32>, limit: Option<u32> },
    /// cw721: the collection's name, symbol, description and image.
    #[returns(CollectionInfoAndExtensionResponse)]
    GetCollectionInfoAndExtension {},
    /// cw721: the collection's description and image, as a list of attributes.
    #[returns(Vec<CollectionAttribute>)]
    GetCollectionExtensionAttributes {},
    /// cw721: contract info, collection metadata and token count.
    #[returns(AllInfoResponse)]
    GetAllInfo {},
    /// cw721: contract info, collection metadata, token count, minter and creator.
    #[returns(CollectionConfigResponse)]
    GetConfig {},
    /// cw721: the creator of the collection, who is the owner of the contract.
    #[returns(cw_ownable::Ownership<String>)]
    GetCreatorOwnership {},
    /// cw721: ownership of the minter role, which the contract owner holds.
    #[returns(cw_ownable::Ownership<String>)]
    GetMinterOwnership {},
    /// cw721: always null, because the contract accepts no native coins.
    #[returns(Option<String>)]
    GetWithdrawAddress {},
    /// sg721: the collection's creator, description and image.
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
    /// Current supply: tokens minted and not burned.
    pub alive: u32,
    pub reward: Option<RewardRound>,
}

/// A round of XMS rewards for a drop's token holders.
#[cw_serde]
#[derive(Copy)]
pub struct RewardRound {
    /// Round number, starting at 1.
    pub round: u32,
    /// Reward per token, in uxms.
    pub each: Uint128,
    /// Claim deadline (inclusive), in Unix seconds.
    pub until: u64,
    /// Unclaimed balance, in uxms.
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
    /// Boost in bp, recorded when the token was equipped or last resynced.
    pub boost: u16,
}

#[cw_serde]
pub struct WornResponse {
    pub tokens: Vec<WornToken>,
    /// Sum of the boosts, at most 2,000 bp.
    pub boost: u16,
    /// Whether a listener is out of sync because a notification failed. `Tell` retries it.
    pub behind: bool,
}

#[cw_serde]
pub struct RewardResponse {
    /// Reward that the token's owner can claim now, in uxms.
    pub waiting: Uint128,
}

#[cw_serde]
pub struct MintReceipt {
    pub token_id: String,
    /// The token's serial number within its drop.
    pub number: u32,
}

/// cw721: an approved spender or operator.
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

/// Token metadata for wallets.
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
    /// `extension` as a data URI, for wallets that read only `token_uri`.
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

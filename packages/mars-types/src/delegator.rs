//! A delegator: stakes one asset at one venue, votes there as the MarsDAO decides, and pays only to its home.
//!
//! The *bond* is a delegator that stakes the DAO's own funds with the chain's validators.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Binary, Coin, CosmosMsg, Uint128};
use cw_ownable::Action;

use crate::asset::{Asset, AssetUnchecked};
pub use crate::treasury::ChainVote;

/// Name of the bond in network files.
pub const BOND: &str = "bond";
/// Start of the names of other delegators in network files.
pub const NAME_PREFIX: &str = "delegator-";
/// Maximum validators of one delegator.
pub const MAX_VALIDATORS: usize = 50;

/// Everything but the owner is permanent.
#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub treasury: String,
    /// What is staked. With validators, this is the chain's staking coin, or the XMS token if that coin is XMS.
    pub asset: AssetUnchecked,
    /// Address of the treasury or of the DAO. The treasury takes assets back only from contracts that its owner
    /// has instantiated.
    pub home: String,
    pub venue: VenueUnchecked,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Where a delegator stakes and votes.
#[cw_serde]
pub enum VenueBase<T> {
    /// The chain's validators and its governance.
    Chain {},
    /// A DAO made with DAO DAO.
    Contract {
        /// `cw20-stake` for a token, `dao-voting-token-staked` for a coin.
        staking: T,
        /// `dao-proposal-single`.
        proposals: T,
    },
}

pub type Venue = VenueBase<Addr>;
pub type VenueUnchecked = VenueBase<String>;

/// Amounts are in units of the asset. `validator` is required if the venue is the chain, and refused otherwise.
#[cw_serde]
pub enum ExecuteMsg {
    /// Owner: stakes assets that were transferred to this contract. Those of the treasury must be of class 3 or 4,
    /// and the rest of the treasury must cover all user-owned USDM.
    Stake { amount: Uint128, validator: Option<String> },
    /// Owner: moves up to `amount` of stake to another validator.
    Redelegate { amount: Uint128, from: String, to: String },
    /// Owner, and in recovery anyone unless this is the bond: starts unbonding. Others than the owner must unstake
    /// all that is staked with the validator or contract.
    Unstake { amount: Uint128, validator: Option<String> },
    /// Owner: decides how to vote on a proposal. Name only an existing one: anyone can take the next number.
    Decide { proposal: u64, option: ChainVote },
    /// Anyone, any number of times: casts the decision. Without one, the bond votes no.
    Vote { proposal: u64 },
    /// Owner: submits a proposal to the other DAO, without a deposit.
    Propose { title: String, description: String, messages: Vec<CosmosMsg> },
    /// Owner: submits a proposal to the chain. The deposit is paid like a stake, and is refunded to this contract.
    ProposeChain {
        title: String,
        description: String,
        messages: Vec<ChainMessage>,
        deposit: Uint128,
        #[serde(default)]
        expedited: bool,
    },
    /// Anyone: collects the rewards from validators, or what has finished unbonding in the other DAO.
    Claim {},
    /// Anyone: sends home as much of an idle asset as home accepts. Coins of USDM and XMS arrive as tokens.
    GiveBack {
        /// Default: the staked asset. Besides that, the treasury takes only listed stablecoins.
        asset: Option<AssetUnchecked>,
    },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// A message of one of the chain's modules.
#[cw_serde]
pub struct ChainMessage {
    pub type_url: String,
    /// Protobuf.
    pub value: Binary,
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The asset, its home and the venue.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner, and a pending transfer of ownership.
    #[returns(cw_ownable::Ownership<Addr>)]
    Ownership {},
    /// Where the assets are now.
    #[returns(HoldingsResponse)]
    Holdings {},
    /// How this contract votes on a proposal of the venue.
    #[returns(DecisionResponse)]
    Decision { proposal: u64 },
    /// The owner's decisions before `start_before`, newest first. Limit 30 by default, 100 at most.
    #[returns(DecisionsResponse)]
    Decisions { start_before: Option<u64>, limit: Option<u32> },
    /// XMS that is staked with validators or returning from the chain, as of the last message.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// Whether the assets can return home.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub treasury: Addr,
    pub asset: Asset,
    pub home: Addr,
    pub venue: Venue,
    /// Whether the venue is the chain, and the home is not the treasury.
    pub bond: bool,
}

/// Amounts are in units of the asset.
#[cw_serde]
pub struct HoldingsResponse {
    /// According to the venue, so after slashing.
    pub staked: Uint128,
    /// Unstaked or deposited, and not given back yet. Less arrives if it is slashed meanwhile.
    pub returning: Uint128,
    /// What `claim` would collect from the other DAO.
    pub claimable: Uint128,
    /// What `give_back` would send home.
    pub idle: Uint128,
    /// Empty unless the venue is the chain.
    pub delegations: Vec<Delegation>,
}

#[cw_serde]
pub struct Delegation {
    pub validator: String,
    pub amount: Uint128,
    /// What `claim` would collect.
    pub rewards: Vec<Coin>,
}

#[cw_serde]
pub struct DecisionResponse {
    pub proposal: u64,
    /// What `vote` casts; none: it is refused.
    pub option: Option<ChainVote>,
    /// Whether the owner has decided.
    pub decided: bool,
    /// Whether the owner's decision has been cast. The chain erases votes when an expedited proposal becomes a
    /// regular one, so ask the chain whether a vote still stands.
    pub cast: bool,
}

#[cw_serde]
pub struct DecisionsResponse {
    pub decisions: Vec<DecisionResponse>,
}

//! A delegator stakes one asset at one *venue* (the chain or another DAO) and votes there as the MarsDAO decides.
//! It returns assets only to its *home*, which is the treasury or the DAO.
//!
//! The *bond* is a delegator that stakes the DAO's own funds with the chain's validators.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Binary, Coin, CosmosMsg, Uint128};
use cw_ownable::Action;

use crate::asset::{Asset, AssetUnchecked};
pub use crate::treasury::ChainVote;

/// Name of the bond in network files.
pub const BOND: &str = "bond";
/// Name prefix of other delegators in network files.
pub const NAME_PREFIX: &str = "delegator-";
/// Maximum number of validators per delegator.
pub const MAX_VALIDATORS: usize = 50;

/// Only the owner can be changed after instantiation.
#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub treasury: String,
    /// The asset to stake. With validators, this is the chain's staking coin, or the XMS token if that coin is XMS.
    pub asset: AssetUnchecked,
    /// Recipient of returned assets: the treasury or the DAO. The treasury accepts them only from contracts that
    /// its owner instantiated.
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

/// Amounts are in units of the asset. `validator` is required if the venue is the chain, and rejected otherwise.
#[cw_serde]
pub enum ExecuteMsg {
    /// Owner: stakes assets that were transferred to this contract. Treasury assets must be in class 3 or 4,
    /// and the rest of the treasury must cover all user-owned USDM.
    Stake { amount: Uint128, validator: Option<String> },
    /// Owner: moves up to `amount` of stake to another validator.
    Redelegate { amount: Uint128, from: String, to: String },
    /// Owner: starts unbonding. During recovery, anyone can unstake the full amount at a validator or staking
    /// contract, unless this delegator is the bond.
    Unstake { amount: Uint128, validator: Option<String> },
    /// Owner: sets the vote for a proposal. Use only the ID of an existing proposal, because an unused ID goes to
    /// whoever proposes next.
    Decide { proposal: u64, option: ChainVote },
    /// Anyone: casts the vote that the owner has set. The bond votes no by default. Can be repeated.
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
    /// Anyone: claims staking rewards from validators, or unbonded assets from the other DAO.
    Claim {},
    /// Anyone: returns an idle asset to the `home` address, as far as it is accepted there. USDM and XMS coins
    /// are converted to cw20 tokens.
    GiveBack {
        /// Default: the staked asset. The only other assets that the treasury accepts are listed stablecoins.
        asset: Option<AssetUnchecked>,
    },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
    /// Owner: returns `amount` of the idle staking asset to the `home` address, regardless of the treasury's caps,
    /// pauses and recovery mode. Intended for assets that were never staked, which `give_back` may hold back.
    Release { amount: Uint128 },
}

/// A Cosmos SDK message.
#[cw_serde]
pub struct ChainMessage {
    pub type_url: String,
    /// The protobuf-encoded message.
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
    /// Staked, unbonding and idle amounts.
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
    /// Checks that the treasury would accept returned assets.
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
    /// Staked amount as reported by the venue, net of slashing.
    pub staked: Uint128,
    /// Unstaked amounts and proposal deposits that have not been returned yet, before any slashing.
    pub returning: Uint128,
    /// Unbonded amount that can be claimed from the other DAO.
    pub claimable: Uint128,
    /// Amount that `give_back` would return.
    pub idle: Uint128,
    /// Empty unless the venue is the chain.
    pub delegations: Vec<Delegation>,
}

#[cw_serde]
pub struct Delegation {
    pub validator: String,
    pub amount: Uint128,
    /// Unclaimed staking rewards.
    pub rewards: Vec<Coin>,
}

#[cw_serde]
pub struct DecisionResponse {
    pub proposal: u64,
    /// The option that `vote` casts. If unset, `vote` is rejected.
    pub option: Option<ChainVote>,
    /// Whether the owner has decided.
    pub decided: bool,
    /// Whether the owner's decision has been cast. The chain erases votes when an expedited proposal becomes a
    /// regular one, so query the chain to see whether a vote still stands.
    pub cast: bool,
}

#[cw_serde]
pub struct DecisionsResponse {
    pub decisions: Vec<DecisionResponse>,
}

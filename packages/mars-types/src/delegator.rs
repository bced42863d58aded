//! A delegator stakes one asset at one *venue* (the chain or another DAO) and votes there as the MarsDAO decides.
//! It returns assets only to its *home*, which is the treasury or the DAO.
//!
//! The *bond* is a delegator that stakes the DAO's own funds with the chain's validators.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Binary, Coin, CosmosMsg, Uint128};
use cw_ownable::Action;

use crate::asset::{Asset, AssetUnchecked};
pub use crate::treasury::ChainVote;

/// Network file key of the delegator that stakes the DAO's own funds with validators.
pub const BOND: &str = "bond";
/// Prefix of the network file key of every delegator except [`BOND`].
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
    /// An external DAO built on the DAO DAO contracts.
    Contract {
        /// The DAO's staking contract: `cw20-stake` for a cw20 token, or `dao-voting-token-staked` for a
        /// native coin.
        staking: T,
        /// The DAO's `dao-proposal-single` contract.
        proposals: T,
    },
}

pub type Venue = VenueBase<Addr>;
pub type VenueUnchecked = VenueBase<String>;

/// Amounts are in base units of the staked asset. `validator` is required if the venue is the chain, and
/// rejected otherwise.
#[cw_serde]
pub enum ExecuteMsg {
    /// Owner: stakes assets that were transferred to this contract. Treasury assets must be in class 3 or 4,
    /// and the rest of the treasury must cover all user-owned USDM.
    Stake { amount: Uint128, validator: Option<String> },
    /// Owner: moves up to `amount` of stake to another validator.
    Redelegate { amount: Uint128, from: String, to: String },
    /// Owner: starts unbonding. During recovery, anyone can unstake the full amount at a validator or staking
    /// contract, unless this delegator stakes the DAO's own funds with validators.
    Unstake { amount: Uint128, validator: Option<String> },
    /// Owner: sets the vote for a proposal. Use only the ID of an existing proposal, because an unused ID goes to
    /// whoever proposes next.
    Decide { proposal: u64, option: ChainVote },
    /// Anyone: casts the vote that the owner has set. A delegator that stakes the DAO's own funds with
    /// validators votes no by default. Can be repeated.
    Vote { proposal: u64 },
    /// Owner: submits a proposal to the external DAO, without a deposit.
    Propose { title: String, description: String, messages: Vec<CosmosMsg> },
    /// Owner: submits a proposal to the chain. The deposit is funded in the same way as `stake`, and is
    /// refunded to this contract.
    ProposeChain {
        title: String,
        description: String,
        messages: Vec<ChainMessage>,
        deposit: Uint128,
        #[serde(default)]
        expedited: bool,
    },
    /// Anyone: claims staking rewards from validators, or unbonded assets from the external DAO.
    Claim {},
    /// Anyone: returns an asset's unstaked balance to the treasury or DAO (`home`), up to the amount that it
    /// accepts. USDM and XMS coins are converted to cw20 tokens.
    GiveBack {
        /// Asset to return. Defaults to the staked asset. The only other assets that the treasury accepts are
        /// listed stablecoins.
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
    /// The staked asset, its return address and the staking venue.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<Addr>)]
    Ownership {},
    /// Staked, unbonding and idle amounts.
    #[returns(HoldingsResponse)]
    Holdings {},
    /// The vote that this contract casts on a chain or external DAO proposal.
    #[returns(DecisionResponse)]
    Decision { proposal: u64 },
    /// Votes set by the owner for proposals before `start_before`, newest first. `limit` defaults to 30 and
    /// is capped at 100.
    #[returns(DecisionsResponse)]
    Decisions { start_before: Option<u64>, limit: Option<u32> },
    /// XMS that is staked with validators or pending return, as of the last executed message.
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
    /// Whether this delegator stakes the DAO's own funds, rather than the treasury's, with validators.
    pub bond: bool,
}

/// Amounts are in base units of the staked asset.
#[cw_serde]
pub struct HoldingsResponse {
    /// Staked amount as reported by the venue, net of slashing.
    pub staked: Uint128,
    /// Unstaked amounts and proposal deposits that have not been returned yet, before any slashing.
    pub returning: Uint128,
    /// Unbonded amount that can be claimed from the external DAO.
    pub claimable: Uint128,
    /// Unstaked balance available to return through `give_back`.
    pub idle: Uint128,
    /// Delegations by validator. Empty when staking in an external DAO.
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
    /// Whether the owner has set a vote for this proposal.
    pub decided: bool,
    /// Whether the vote set by the owner has been cast. The chain erases votes when an expedited proposal
    /// becomes a regular one, so query the chain to see whether a vote still stands.
    pub cast: bool,
}

#[cw_serde]
pub struct DecisionsResponse {
    pub decisions: Vec<DecisionResponse>,
}

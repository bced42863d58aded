//! Governance queries and responses.

use std::fmt;

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Binary, CosmosMsg, Uint128};

use super::{Choice, Member, Pace, Params};
use crate::guardian::Guardian;

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The guardian, parameters, voting power sources, and registered contracts.
    #[returns(ConfigResponse)]
    Config {},
    /// One proposal with its status and votes.
    #[returns(ProposalResponse)]
    Proposal { proposal: u64 },
    /// Proposals before `start_before`, newest first. The page size defaults to 30, with a maximum
    /// of 100.
    #[returns(ProposalsResponse)]
    Proposals { start_before: Option<u64>, limit: Option<u32> },
    /// Alias of [`Self::VoteOf`] that every release supports. It is not in the schema, because
    /// generated clients cannot have a query and a message of the same name.
    #[returns(VoteResponse)]
    #[schemars(skip)]
    Vote { proposal: u64, voter: String },
    /// Votes on a proposal, by address. The page size defaults to 30, with a maximum of 100.
    #[returns(VotesResponse)]
    Votes { proposal: u64, start_after: Option<String>, limit: Option<u32> },
    /// The data returned by each message of an executed proposal.
    #[returns(ReceiptsResponse)]
    Receipts { proposal: u64 },
    /// Voting power from all sources after block `height`; by default the previous block.
    #[returns(crate::voting::VotingPowerResponse)]
    Power { address: String, height: Option<u64> },
    /// Whether a proposal with these messages would need the heavy quorum, and which messages
    /// require it.
    #[returns(WeightResponse)]
    Weight { messages: Vec<CosmosMsg> },
    /// Checks the contract's accounting invariants.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
    /// The part of a proposal's votes that was cast with circulating XMS.
    #[returns(CirculatingVotesResponse)]
    CirculatingVotes { proposal: u64 },
    /// The timelock of a proposal with these messages, if it were queued now.
    #[returns(TimelockResponse)]
    Timelock { messages: Vec<CosmosMsg> },
    /// An account's vote on a proposal, if any. Also available as `vote`.
    #[returns(VoteResponse)]
    VoteOf { proposal: u64, voter: String },
}

#[cw_serde]
pub struct ConfigResponse {
    pub xms: Addr,
    pub guardian: Option<Guardian>,
    pub pace: Pace,
    pub params: Params,
    pub sources: Vec<Addr>,
    pub contracts: Vec<Member>,
    /// Number of proposals; their ids start at 1.
    pub proposals: u64,
}

#[cw_serde]
#[derive(Copy, Eq)]
pub enum Status {
    /// Voting has not started.
    Pending,
    Active,
    /// Voting ended without a quorum or with more votes against than for, or the proposal did not win
    /// a majority of the votes cast with staked XMS. Light proposals from before 0.23.0 may not need that.
    Defeated,
    /// The proposal passed, and can be queued if it has messages.
    Succeeded,
    /// Waiting for the timelock to elapse.
    Queued,
    /// The timelock has elapsed, and the proposal can be executed.
    Ready,
    Executed,
    /// The proposal was not queued or executed within the grace period.
    Expired,
    Vetoed,
    Cancelled,
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Pending => "pending",
            Self::Active => "active",
            Self::Defeated => "defeated",
            Self::Succeeded => "succeeded",
            Self::Queued => "queued",
            Self::Ready => "ready",
            Self::Executed => "executed",
            Self::Expired => "expired",
            Self::Vetoed => "vetoed",
            Self::Cancelled => "cancelled",
        })
    }
}

/// Vote totals, in uxms.
#[cw_serde]
#[derive(Copy)]
pub struct Tally {
    pub votes_for: Uint128,
    pub against: Uint128,
    pub abstain: Uint128,
}

#[cw_serde]
pub struct ProposalResponse {
    pub proposal: u64,
    pub status: Status,
    pub proposer: Addr,
    pub title: String,
    pub description: String,
    pub messages: Vec<CosmosMsg>,
    pub dry_run: Option<String>,
    /// Whether the proposal needs the heavy quorum.
    pub heavy: bool,
    /// Block height at which voting power is measured.
    pub snapshot_height: u64,
    /// XMS supply at submission, in uxms.
    pub supply: Uint128,
    /// Votes in favor required to pass, in uxms.
    pub quorum: Uint128,
    pub tally: Tally,
    /// Start of the voting period, in Unix seconds.
    pub starts: u64,
    /// End of the voting period (exclusive), in Unix seconds.
    pub ends: u64,
    /// Earliest execution time, in Unix seconds. Set while the proposal is queued.
    pub eta: Option<u64>,
    /// Latest time at which the proposal can be queued or executed, in Unix seconds.
    pub expires: u64,
    /// Time at which the proposal was executed, vetoed or cancelled, in Unix seconds.
    pub closed_at: Option<u64>,
}

#[cw_serde]
pub struct ProposalSummary {
    pub proposal: u64,
    pub status: Status,
    pub proposer: Addr,
    /// "Proposal N" if the upgrade to 0.17.0 did not index it; the `proposal` query has the real title.
    pub title: String,
    pub heavy: bool,
    pub tally: Tally,
    pub quorum: Uint128,
    pub starts: u64,
    /// End of the voting period (exclusive), in Unix seconds.
    pub ends: u64,
    pub eta: Option<u64>,
    pub expires: u64,
}

#[cw_serde]
pub struct ProposalsResponse {
    pub proposals: Vec<ProposalSummary>,
}

#[cw_serde]
pub struct Ballot {
    pub voter: Addr,
    pub choice: Choice,
    /// Voting power cast, in uxms.
    pub power: Uint128,
}

#[cw_serde]
pub struct VoteResponse {
    pub vote: Option<Ballot>,
}

#[cw_serde]
pub struct VotesResponse {
    pub votes: Vec<Ballot>,
}

/// Data returned by a message of an executed proposal.
#[cw_serde]
pub struct Receipt {
    /// Position of the message in the proposal, starting at 1.
    pub message: u64,
    pub data: Option<Binary>,
}

#[cw_serde]
pub struct ReceiptsResponse {
    pub executed_at: Option<u64>,
    pub receipts: Vec<Receipt>,
}

#[cw_serde]
pub struct WeightResponse {
    pub heavy: bool,
    /// Positions of the messages that need the heavy quorum, starting at 1.
    pub heavy_messages: Vec<u64>,
    /// Whether the messages only replace guardians, so that the guardian cannot veto them.
    pub beyond_veto: bool,
}

#[cw_serde]
#[derive(Copy)]
pub struct CirculatingVotesResponse {
    /// Votes cast with staked XMS. The proposal passes only if more of them are for it than against it. None
    /// if no staking contract was registered, or for some proposals from before version 0.23.0.
    pub tally: Option<Tally>,
}

#[cw_serde]
#[derive(Copy)]
pub struct TimelockResponse {
    /// Seconds from queueing to execution.
    pub seconds: u64,
    pub reason: TimelockReason,
}

/// The rule that determines a timelock.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum TimelockReason {
    /// The DAO's `timelock` parameter.
    Standard,
    /// Twice the standard timelock, because the control ratio is low or the proposal lowers the
    /// support ratio.
    Doubled,
    /// At least 7 days, because the proposal is heavy.
    Handover,
    /// 30 days, because the proposal only replaces guardians and cannot be vetoed.
    BeyondVeto,
}

//! The MarsDAO: proposals with messages, decided by staked XMS and executed after a timelock.

use std::fmt;

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, CosmosMsg};

use crate::bps::Bps;
use crate::contract::Contract;
use crate::guardian::GuardianUnchecked;
use crate::refusal::InvalidInput;

mod patch;
mod query;

pub use patch::ParamValue;
pub use query::*;

const HOUR: u64 = 3_600;
const DAY: u64 = 24 * HOUR;

/// Maximum messages per proposal.
pub const MAX_MESSAGES: usize = 10;
/// Maximum bytes of a title, a description, a simulation result, the reason for a veto, and all messages as
/// JSON.
pub const MAX_TITLE: usize = 100;
pub const MAX_DESCRIPTION: usize = 10_000;
pub const MAX_DRY_RUN: usize = 4_000;
pub const MAX_REASON: usize = 500;
pub const MAX_MESSAGES_BYTES: usize = 60_000;
/// Maximum sources of voting power. Each vote queries all of them.
pub const MAX_SOURCES: usize = 5;
/// Maximum contracts in the registry.
pub const MAX_CONTRACTS: usize = 30;
/// Maximum timelock in seconds, doubled or not (R67).
pub const MAX_TIMELOCK: u64 = 30 * DAY;
/// Minimum timelock in days of a proposal that only replaces guardians, which no guardian can veto.
pub const BEYOND_VETO_DAYS: u64 = 30;
/// Minimum timelock in days of a proposal that can replace the code, admin or owner of a contract, so that
/// holders can exit first.
pub const HANDOVER_DAYS: u64 = 7;
/// Storage key that the DAO sets while it executes a light proposal. The contracts that it owns read the key
/// to limit the proposal's pauses.
pub const LIGHT_EXECUTION_KEY: &str = "light_execution";
/// Minimum blocks between queueing and execution with [`Pace::Network`], so that a guardian can still veto
/// after the chain was halted.
pub const TIMELOCK_BLOCKS: u64 = 5_000;
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub guardian: Option<GuardianUnchecked>,
    pub xms: String,
    /// Contracts whose balances carry votes.
    pub sources: Vec<String>,
    /// The contracts of the protocol.
    pub contracts: Vec<MemberUnchecked>,
    /// Minimum length of the voting periods; permanent.
    pub pace: Pace,
    /// None: the defaults.
    pub params: Option<Params>,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Minimum length of the voting periods, fixed at instantiation.
#[cw_serde]
#[derive(Copy)]
pub enum Pace {
    /// At least 12 hours before voting, 3 days of voting, 1 day of timelock and 3 days to execute.
    Network,
    /// At least one second each, for test chains. The minimum timelocks of 7 and 30 days last 7 and 30
    /// seconds.
    Test,
}

impl Pace {
    /// Seconds that a minimum timelock of `days` lasts at this pace.
    pub const fn seconds(self, days: u64) -> u64 {
        match self {
            Self::Network => days.saturating_mul(DAY),
            Self::Test => days,
        }
    }
}

/// Role of a contract in the protocol.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Role {
    Treasury,
    Oracle,
    Swap,
    Staking,
    Collector,
    Vesting,
    Airdrop,
    Incentives,
    Genesis,
    Sale,
    /// All of its messages are heavy.
    Other,
    FixedIncome,
    Membership,
    Payments,
    Bridge,
}

/// A contract of the protocol. The DAO can accept its ownership, and its role determines which of its
/// messages are light.
#[cw_serde]
pub struct MemberBase<T> {
    pub role: Role,
    pub address: T,
}

pub type Member = MemberBase<Addr>;
pub type MemberUnchecked = MemberBase<String>;

/// The only messages that do not make a proposal heavy, from the catalogue in [`Contract`].
pub const LIGHT_MESSAGES: &[(Role, &[&str])] = &[
    (Role::Treasury, Contract::Treasury.info().light),
    (Role::Oracle, Contract::Oracle.info().light),
    (Role::Swap, Contract::Swap.info().light),
    (Role::Staking, Contract::Staking.info().light),
    (Role::Collector, Contract::Collector.info().light),
    (Role::Airdrop, Contract::Airdrop.info().light),
    (Role::Incentives, Contract::Incentives.info().light),
    (Role::FixedIncome, Contract::FixedIncome.info().light),
    (Role::Membership, Contract::Membership.info().light),
    (Role::Payments, Contract::Payments.info().light),
    (Role::Bridge, Contract::Bridge.info().light),
];

/// Messages of the treasury that move no external assets. All others, including unknown ones, are refused
/// while the control ratio is too low.
pub const TREASURY_KEEPS_ASSETS: &[&str] = &[
    "poke",
    "record_non_circulating",
    "register_asset",
    "update_asset",
    "update_non_circulating",
    "set_genesis",
    "withdraw_reserve",
    "declare_recovery",
    "end_recovery",
    "allocate",
    "unwind",
    "register_position",
    "update_position",
    "unregister_position",
    "remove",
    "vote_chain",
    "update_params",
    "lower_limits",
    "pause",
    "confirm_pause",
    "unpause",
    "set_guardian",
    "update_ownership",
];

/// Parameters set by the DAO. `check` enforces the bounds.
#[cw_serde]
#[derive(Copy)]
pub struct Params {
    /// Voting power required to propose, as a share of the XMS supply: 1 to 200 bp.
    pub threshold: Bps,
    /// Votes for a proposal required to pass it, as a share of the XMS supply: 100 to 2,000 bp.
    pub quorum: Bps,
    /// The same for heavy proposals: 500 to 4,000 bp, and at least `quorum`.
    pub heavy_quorum: Bps,
    /// Seconds before voting starts: 12 hours to 7 days.
    pub delay: u64,
    /// Seconds of voting: 3 to 14 days.
    pub voting: u64,
    /// Seconds from queueing to execution: 1 to 30 days.
    pub timelock: u64,
    /// Seconds in which a passed proposal can be queued, and in which a queued one can be executed after its
    /// timelock: 3 to 30 days.
    pub grace: u64,
}

impl Default for Params {
    fn default() -> Self {
        Self {
            threshold: Bps(25),
            quorum: Bps(250),
            heavy_quorum: Bps(1_000),
            delay: DAY,
            voting: 5 * DAY,
            timelock: 2 * DAY,
            grace: 14 * DAY,
        }
    }
}

impl Params {
    pub fn check(&self, pace: Pace) -> Result<(), InvalidInput> {
        let within = InvalidInput::unless_within::<Bps>;
        within("threshold", self.threshold, Bps(1), Bps(200))?;
        within("quorum", self.quorum, Bps(100), Bps(2_000))?;
        within("heavy_quorum", self.heavy_quorum, self.quorum.max(Bps(500)), Bps(4_000))?;
        let period = |name, value, least, most| {
            let least = if pace == Pace::Test { 1 } else { least };
            InvalidInput::unless_within(name, value, least, most)
        };
        period("delay", self.delay, 12 * HOUR, 7 * DAY)?;
        period("voting", self.voting, 3 * DAY, 14 * DAY)?;
        period("timelock", self.timelock, DAY, MAX_TIMELOCK)?;
        period("grace", self.grace, 3 * DAY, 30 * DAY)
    }
}

#[cw_serde]
#[derive(Copy, Eq)]
pub enum Choice {
    For,
    Against,
    /// Counts for neither side.
    Abstain,
}

impl fmt::Display for Choice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::For => "for",
            Self::Against => "against",
            Self::Abstain => "abstain",
        })
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Accounts with enough voting power as of the previous block. One undecided proposal at a time.
    Propose {
        title: String,
        description: String,
        /// Executed in order, all or none, by the DAO. May be empty.
        messages: Vec<CosmosMsg>,
        /// Result of simulating the messages before the proposal was sent. Advice only: the state may change.
        dry_run: Option<String>,
    },
    /// Accounts with voting power at the proposal's snapshot height. A vote is final.
    Vote { proposal: u64, choice: Choice },
    /// Same as `propose`, ignoring these sources of votes. For when one of them uses up all gas.
    ProposeWithout {
        sources: Vec<String>,
        title: String,
        description: String,
        messages: Vec<CosmosMsg>,
        dry_run: Option<String>,
    },
    /// Same as `vote`, ignoring these sources of votes. For when one of them uses up all gas.
    VoteWithout { sources: Vec<String>, proposal: u64, choice: Choice },
    /// Anyone: starts the timelock of a passed proposal.
    Queue { proposal: u64 },
    /// Anyone: executes a proposal after its timelock. If one message fails, nothing is changed, and the
    /// proposal can be executed again until it expires.
    Execute { proposal: u64 },
    /// Guardian: ends a proposal before it is executed, unless it only replaces guardians.
    Veto { proposal: u64, reason: String },
    /// The proposer, before voting starts; anyone, before it ends, if the proposer no longer has the voting
    /// power to propose.
    Cancel { proposal: u64 },
    /// Anyone: accepts the ownership of a registered contract that was offered to the DAO.
    AcceptOwnership { contract: String },

    /// The DAO: replaces all parameters. Existing proposals keep their quorum and voting times. A proposal
    /// that raises the heavy quorum must itself reach the new one.
    UpdateParams { params: Params },
    /// The DAO: removes, then adds, contracts whose balances carry votes. The result must have enough votes
    /// for a heavy proposal, and some of them must be staked XMS.
    UpdateSources { add: Vec<String>, remove: Vec<String> },
    /// The DAO: removes, then adds, contracts of the protocol.
    UpdateContracts { add: Vec<MemberUnchecked>, remove: Vec<String> },
    /// The DAO: replaces or removes its guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// The DAO: changes the named parameters of a contract, and leaves the others as they are when the proposal
    /// is executed. It has the same weight and timelock as `update_params` of that contract.
    PatchParams {
        contract: String,
        /// Some of the contract's parameters, like `{"mint_fee": {"gold": 70}}`. A list is replaced whole.
        params: ParamValue,
    },
}

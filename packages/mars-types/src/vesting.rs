//! Vesting: releases XMS to its owners over time, and counts its votes.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::circulating::Line;
use crate::refusal::InvalidInput;

const DAY: u64 = 86_400;
const YEAR: u64 = 365 * DAY;

/// Maximum number of running plans, and so of unfinished grants per account.
pub const MAX_PLANS: usize = 32;
/// Maximum length of a plan's name in bytes.
pub const MAX_NAME: usize = 32;
/// Maximum number of grants per `Assign`.
pub const MAX_GRANTS: usize = 50;
pub const MAX_GRANTORS: usize = 20;
/// Seconds for which an offer can be accepted.
pub const OFFER_LIFETIME: u64 = 30 * DAY;
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub xms: String,
    pub grantors: Vec<GrantorUnchecked>,
}

#[cw_serde]
pub struct MigrateMsg {}

/// XMS is released in `count` equal steps, the first of them one period after the start.
#[cw_serde]
#[derive(Copy)]
pub struct Schedule {
    pub start: Start,
    /// Seconds per step, from 1 second (linear) to 90 days.
    pub period: u64,
    /// Number of steps. Together they take 7 days to 10 years.
    pub count: u64,
}

#[cw_serde]
#[derive(Copy)]
pub enum Start {
    /// At the launch of the protocol. Nothing is released before.
    AtLaunch,
    /// At this block time, at most 10 years from now.
    At(u64),
}

impl Schedule {
    /// Linear: one step per second.
    pub fn linear(start: u64, seconds: u64) -> Self {
        Self { start: Start::At(start), period: 1, count: seconds }
    }

    /// Monthly steps of 30 days (R71).
    pub fn monthly(start: Start, months: u64) -> Self {
        Self { start, period: 30 * DAY, count: months }
    }

    pub fn check(&self, now: u64) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("schedule.period", self.period, 1, 90 * DAY)?;
        let length = self.period.saturating_mul(self.count);
        InvalidInput::unless_within("length of the schedule", length, 7 * DAY, 10 * YEAR)?;
        match self.start {
            Start::AtLaunch => Ok(()),
            Start::At(start) => {
                let latest = now.saturating_add(10 * YEAR);
                InvalidInput::unless_within("schedule.start", start, 0, latest)
            }
        }
    }

    /// `total` uxms on this schedule, if the launch was at `launched`.
    pub fn line(&self, total: u128, launched: Option<u64>) -> Line {
        let start = match self.start {
            Start::AtLaunch => launched.unwrap_or(u64::MAX),
            Start::At(start) => start,
        };
        Line { total, start, period: self.period, count: self.count }
    }
}

/// Permissions of a grantor.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum GrantorRole {
    /// Can open plans and assign their XMS.
    Plans,
    /// Can lock rewards.
    Farm,
    /// Can open plans and mark the launch.
    Genesis,
}

#[cw_serde]
pub struct GrantorBase<T> {
    pub address: T,
    pub role: GrantorRole,
}

pub type Grantor = GrantorBase<Addr>;
pub type GrantorUnchecked = GrantorBase<String>;

/// XMS for one account on the schedule of a plan.
#[cw_serde]
pub struct Grant {
    pub account: String,
    /// uxms.
    pub amount: Uint128,
}

#[cw_serde]
pub enum ExecuteMsg {
    /// XMS sent to this contract with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Grantor of the plan: assigns XMS of the plan to 1 to 50 accounts. This cannot be undone.
    Assign { name: String, grants: Vec<Grant> },
    /// Grantor of the plan: withdraws XMS that has not been assigned.
    Recover { name: String, amount: Uint128, to: String },
    /// Owner or genesis contract, once: marks the launch, which starts all plans that wait for it.
    Begin {},
    /// Pays out everything that is released.
    Claim {},
    /// Delegates the votes of the sender's present and future XMS in this contract; none: takes them back.
    Delegate { to: Option<String> },
    /// Offers all of the sender's XMS in this contract, with its votes, to another account; none: withdraws
    /// the offer. It can be accepted for 30 days, and only while the sender has no more XMS here than now.
    Offer { to: Option<String> },
    /// Accepts an offer from `from`.
    Accept { from: String },

    /// Owner: removes, then adds, grantors. A removed grantor can no longer use its plans, except that the
    /// sale and genesis still assign what their depositors are owed. Assigned XMS is not affected.
    SetGrantors { add: Vec<GrantorUnchecked>, remove: Vec<String> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
    /// Owner: withdraws unassigned XMS from a plan of a removed grantor or of a former owner.
    RecoverFrom { grantor: String, name: String, amount: Uint128, to: String },
}

/// The message inside a cw20 `Send` of XMS to vesting.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Owner or grantor: opens a plan with XMS to assign. Its schedule must not have ended. At most 32 plans
    /// can run at a time.
    Open { name: String, schedule: Schedule },
    /// Grantor of the plan: adds XMS to assign, until the schedule has ended.
    Fund { name: String },
    /// Farm: locks rewards for `to`. A sixtieth is paid out immediately, with everything else that is
    /// released. The rest is released in 59 equal parts, one every 3 days.
    Harvest { to: String },
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The token, the grantors and the launch.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// Plans by grantor and name, including ended ones. Limit 30 by default, 100 at most.
    #[returns(PlansResponse)]
    Plans { start_after: Option<PlanKey>, limit: Option<u32> },
    /// One account; all zero if it never had XMS or votes here.
    #[returns(AccountResponse)]
    Account { address: String },
    /// Every account that ever had XMS or votes here, by address. Limit 30 by default, 100 at most.
    #[returns(AccountsResponse)]
    Accounts { start_after: Option<String>, limit: Option<u32> },
    /// What a claim by this account would pay in this block.
    #[returns(crate::refusal::Simulation<ClaimReceipt>)]
    SimulateClaim { address: String },
    /// Same as [`crate::voting::QueryMsg::VotingPower`].
    #[returns(crate::voting::VotingPowerResponse)]
    VotingPower { address: String, height: u64 },
    /// Same as [`crate::voting::QueryMsg::TotalPower`].
    #[returns(crate::voting::VotingPowerResponse)]
    TotalPower { height: u64 },
    /// Same as [`crate::circulating::QueryMsg::NonCirculating`]: what is not assigned or not released yet.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// Always empty: nothing here can be paused.
    #[returns(crate::pause::PausesResponse<String>)]
    Pauses {},
    /// The invariants of the books, recomputed.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub xms: Addr,
    pub grantors: Vec<Grantor>,
    /// Block time of the launch; none before it.
    pub launched_at: Option<u64>,
}

/// Identifies a plan.
#[cw_serde]
pub struct PlanKey {
    pub grantor: String,
    pub name: String,
}

#[cw_serde]
pub struct PlanResponse {
    pub grantor: Addr,
    pub name: String,
    pub schedule: Schedule,
    /// uxms funded, without those withdrawn.
    pub funded: Uint128,
    /// uxms assigned to accounts.
    pub assigned: Uint128,
}

#[cw_serde]
pub struct PlansResponse {
    pub plans: Vec<PlanResponse>,
}

/// An unfinished grant of an account.
#[cw_serde]
#[derive(Copy)]
pub struct GrantResponse {
    pub schedule: Schedule,
    /// uxms.
    pub total: Uint128,
    /// uxms released so far, whether claimed or not.
    pub released: Uint128,
}

/// Rewards harvested within the same 3 days, released in equal parts.
#[cw_serde]
#[derive(Copy)]
pub struct HarvestResponse {
    /// uxms per part.
    pub part: Uint128,
    /// Parts not released yet.
    pub parts_left: u64,
    /// Block time at which the next part is released.
    pub next_release: u64,
}

#[cw_serde]
pub struct AccountResponse {
    pub address: Addr,
    /// What a claim in this block would pay, uxms.
    pub claimable: Uint128,
    /// Not released yet, uxms.
    pub locked: Uint128,
    pub grants: Vec<GrantResponse>,
    pub harvests: Vec<HarvestResponse>,
    /// Account that votes with this XMS; none: the account itself.
    pub delegate: Option<Addr>,
    /// Current voting power. A proposal counts the power at its snapshot height instead.
    pub power: Uint128,
    /// Account that can accept all of it now.
    pub offered_to: Option<Addr>,
}

#[cw_serde]
pub struct AccountsResponse {
    pub accounts: Vec<AccountResponse>,
}

#[cw_serde]
#[derive(Copy)]
pub struct ClaimReceipt {
    /// uxms.
    pub paid: Uint128,
    /// Not released yet, uxms.
    pub locked: Uint128,
}

//! Vesting: releases XMS to beneficiaries over time and tracks their voting power.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::circulating::Line;
use crate::refusal::InvalidInput;

const DAY: u64 = 86_400;
const YEAR: u64 = 365 * DAY;

/// Maximum number of active vesting plans, which also bounds the active grants per account.
pub const MAX_PLANS: usize = 32;
/// Maximum length of a vesting plan's name, in bytes.
pub const MAX_NAME: usize = 32;
/// Maximum number of grants per `Assign`.
pub const MAX_GRANTS: usize = 50;
pub const MAX_GRANTORS: usize = 20;
/// Lifetime of a beneficiary transfer offer, in seconds.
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

/// A vesting schedule of `count` equal installments. The first vests one period after the start.
#[cw_serde]
#[derive(Copy)]
pub struct Schedule {
    pub start: Start,
    /// Seconds per installment, from 1 second (linear) to 90 days.
    pub period: u64,
    /// Number of installments. The whole schedule must last 7 days to 10 years.
    pub count: u64,
}

#[cw_serde]
#[derive(Copy)]
pub enum Start {
    /// Vesting starts at the protocol launch.
    AtLaunch,
    /// Vesting starts at this time, in Unix seconds, at most 10 years from now.
    At(u64),
}

impl Schedule {
    /// A linear schedule that vests every second.
    pub fn linear(start: u64, seconds: u64) -> Self {
        Self { start: Start::At(start), period: 1, count: seconds }
    }

    /// A schedule that vests every 30 days.
    pub fn monthly(start: Start, months: u64) -> Self {
        Self { start, period: 30 * DAY, count: months }
    }

    pub fn check(&self, now: u64) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("schedule.period", self.period, 1, 90 * DAY)?;
        let length = self.period.saturating_mul(self.count);
        InvalidInput::unless_within("schedule duration", length, 7 * DAY, 10 * YEAR)?;
        match self.start {
            Start::AtLaunch => Ok(()),
            Start::At(start) => {
                let latest = now.saturating_add(10 * YEAR);
                InvalidInput::unless_within("schedule.start", start, 0, latest)
            }
        }
    }

    /// The vesting curve for `total` uxms, given the launch time if it is known.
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
    /// Can create vesting plans and assign grants from them.
    Plans,
    /// Can deposit harvested rewards for vesting.
    Farm,
    /// Can create vesting plans and record the protocol launch time.
    Genesis,
}

#[cw_serde]
pub struct GrantorBase<T> {
    pub address: T,
    pub role: GrantorRole,
}

pub type Grantor = GrantorBase<Addr>;
pub type GrantorUnchecked = GrantorBase<String>;

/// An XMS grant to one account, which vests on the plan's schedule.
#[cw_serde]
pub struct Grant {
    pub account: String,
    /// Amount granted, in uxms.
    pub amount: Uint128,
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Receives XMS sent with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Grantor: assigns 1 to 50 grants from one of its vesting plans. This cannot be undone.
    Assign { name: String, grants: Vec<Grant> },
    /// Grantor: withdraws unassigned XMS from one of its vesting plans.
    Recover { name: String, amount: Uint128, to: String },
    /// Owner or genesis contract, once: records the launch, which starts all `at_launch` schedules.
    Begin {},
    /// Pays out the sender's vested XMS.
    Claim {},
    /// Delegates the voting power of the sender's current and future vesting balance. Omit `to` to
    /// undelegate.
    Delegate { to: Option<String> },
    /// Offers the sender's whole vesting balance and its voting power to another account. The offer
    /// is valid for 30 days, as long as the balance does not exceed the amount offered. Omit `to`
    /// to revoke it.
    Offer { to: Option<String> },
    /// Accepts the vesting balance offered by `from`.
    Accept { from: String },

    /// Owner: updates the grantor list, applying removals first. A removed grantor can no longer use its
    /// plans, except that the sale and genesis still assign what their depositors are owed. Assigned XMS is
    /// not affected.
    SetGrantors { add: Vec<GrantorUnchecked>, remove: Vec<String> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
    /// Owner: withdraws unassigned XMS from a vesting plan created by a removed grantor or a former owner.
    RecoverFrom { grantor: String, name: String, amount: Uint128, to: String },
}

/// The message inside a cw20 `Send` of XMS to the vesting contract.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Owner or grantor: creates a vesting plan funded with the XMS sent. Its schedule must not have ended.
    /// At most 32 plans can run at a time.
    Open { name: String, schedule: Schedule },
    /// Grantor: tops up one of its vesting plans with the XMS sent. The schedule must not have ended.
    Fund { name: String },
    /// Farm: vests rewards for `to`. Pays out 1/60 immediately, along with any other vested XMS.
    /// The remainder vests in 59 equal installments, one every 3 days.
    Harvest { to: String },
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The token, the grantors and the launch time.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// Vesting plans ordered by grantor and name, including ended ones. The page size defaults to 30, with a
    /// maximum of 100.
    #[returns(PlansResponse)]
    Plans { start_after: Option<PlanKey>, limit: Option<u32> },
    /// An account's grants and balances. All zero if it has never had a balance or a delegation.
    #[returns(AccountResponse)]
    Account { address: String },
    /// Every account that ever had a balance or a delegation, by address. The page size defaults to
    /// 30, with a maximum of 100.
    #[returns(AccountsResponse)]
    Accounts { start_after: Option<String>, limit: Option<u32> },
    /// Simulates a claim in the current block.
    #[returns(crate::refusal::Simulation<ClaimReceipt>)]
    SimulateClaim { address: String },
    /// An account's voting power at the end of block `height`, in uxms.
    #[returns(crate::voting::VotingPowerResponse)]
    VotingPower { address: String, height: u64 },
    /// Total voting power at the end of block `height`, in uxms.
    #[returns(crate::voting::VotingPowerResponse)]
    TotalPower { height: u64 },
    /// Non-circulating XMS: the unassigned and unvested amounts, in uxms.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// Returns an empty list, since the vesting contract cannot be paused.
    #[returns(crate::pause::PausesResponse<String>)]
    Pauses {},
    /// Checks the contract's accounting invariants.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub xms: Addr,
    pub grantors: Vec<Grantor>,
    /// Launch time, in Unix seconds. Unset before the launch.
    pub launched_at: Option<u64>,
}

/// Identifies a vesting plan by grantor and name.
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
    /// Total funding net of withdrawals, in uxms.
    pub funded: Uint128,
    /// XMS assigned to accounts, in uxms.
    pub assigned: Uint128,
}

#[cw_serde]
pub struct PlansResponse {
    pub plans: Vec<PlanResponse>,
}

/// A grant that is still vesting.
#[cw_serde]
#[derive(Copy)]
pub struct GrantResponse {
    pub schedule: Schedule,
    /// Total grant, in uxms.
    pub total: Uint128,
    /// Amount vested so far, claimed or not, in uxms.
    pub released: Uint128,
}

/// Rewards harvested in the same 3-day period, which vest in equal installments.
#[cw_serde]
#[derive(Copy)]
pub struct HarvestResponse {
    /// Amount per installment, in uxms.
    pub part: Uint128,
    /// Number of installments remaining.
    pub parts_left: u64,
    /// Time of the next installment, in Unix seconds.
    pub next_release: u64,
}

#[cw_serde]
pub struct AccountResponse {
    pub address: Addr,
    /// Vested but unclaimed balance, in uxms.
    pub claimable: Uint128,
    /// Unvested balance, in uxms.
    pub locked: Uint128,
    pub grants: Vec<GrantResponse>,
    pub harvests: Vec<HarvestResponse>,
    /// The account's delegate. If unset, the account votes for itself.
    pub delegate: Option<Addr>,
    /// Current voting power, in uxms. Proposals use the power at their snapshot height instead.
    pub power: Uint128,
    /// Recipient of the account's transfer offer, if one is currently valid.
    pub offered_to: Option<Addr>,
}

#[cw_serde]
pub struct AccountsResponse {
    pub accounts: Vec<AccountResponse>,
}

#[cw_serde]
#[derive(Copy)]
pub struct ClaimReceipt {
    /// Amount paid out, in uxms.
    pub paid: Uint128,
    /// Unvested balance, in uxms.
    pub locked: Uint128,
}

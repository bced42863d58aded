//! The genesis event: converts stablecoin deposits into USDM on equal terms for all depositors, with an XMS
//! bonus.

use std::fmt;

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Decimal, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::asset::{Asset, AssetUnchecked};
use crate::guardian::{Guardian, GuardianUnchecked};
use crate::launch::LaunchMode;
use crate::raise::Status;
use crate::refusal::InvalidInput;

const DAY: u64 = 86_400;
const ONE_TOKEN: u128 = 1_000_000;

/// Length of the launch window, which opens when deposits close, in seconds.
pub const LAUNCH_WINDOW: u64 = 3 * 86_400;
/// Initial part of the launch window, in seconds, during which a launch requires a stablecoin price of at
/// least [`BEST_CREDIT`] and, if XMS already has a market, a full fill up to the event's cap.
pub const BEST_TERMS: u64 = 7_200;
/// Minimum stablecoin price for a launch during the [`BEST_TERMS`] period, in USD.
pub const BEST_CREDIT: Decimal = Decimal::permille(999);
/// A deposit earns the full bonus weight if it is made at least this many seconds before deposits close.
pub const FULL_WEIGHT: u64 = DAY;
/// Vesting period of the bonus, in seconds from the launch.
pub const BONUS_VESTING: u64 = 360 * DAY;
/// Name of the vesting plan that holds the bonus.
pub const BONUS_PLAN: &str = "bonus";

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub xms: String,
    pub usdm: String,
    pub treasury: String,
    pub vesting: String,
    pub terms: TermsUnchecked,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Terms of the genesis event. They are immutable, except that the start can be rescheduled before the first
/// deposit.
#[cw_serde]
pub struct TermsBase<T> {
    /// The deposit asset: a stablecoin (class 1) listed by the treasury.
    pub asset: T,
    /// Time at which deposits open, in Unix seconds.
    pub start: u64,
    /// Length of the deposit period, in seconds: 1 to 14 days.
    pub duration: u64,
    /// Maximum USDM to mint, in uusdm: 1,000,000 to 1,000,000,000 USDM.
    pub cap: Uint128,
    /// Minimum USDM that the launch must mint, in uusdm: from 100,000 USDM up to `cap`.
    pub minimum: Uint128,
    /// Total XMS bonus for depositors, in uxms: at most 100,000,000 XMS.
    pub bonus: Uint128,
    pub mode: LaunchMode,
}

pub type Terms = TermsBase<Asset>;
pub type TermsUnchecked = TermsBase<AssetUnchecked>;

impl TermsUnchecked {
    /// Default terms: a three-day event that mints 2,000,000 to 100,000,000 USDM, with a bonus of 50,000,000
    /// XMS.
    pub fn preset(asset: AssetUnchecked, start: u64, mode: LaunchMode) -> Self {
        let [cap, minimum, bonus] =
            [100, 2, 50].map(|millions: u128| Uint128::new(millions * 1_000_000 * ONE_TOKEN));
        Self { asset, start, duration: 3 * DAY, cap, minimum, bonus, mode }
    }
}

impl<T> TermsBase<T> {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let whole = |tokens: u128| Uint128::new(tokens * ONE_TOKEN);
        InvalidInput::unless_within("terms.duration", self.duration, DAY, 14 * DAY)?;
        InvalidInput::unless_within("terms.cap", self.cap, whole(1_000_000), whole(1_000_000_000))?;
        InvalidInput::unless_within("terms.minimum", self.minimum, whole(100_000), self.cap)?;
        InvalidInput::unless_within("terms.bonus", self.bonus, Uint128::zero(), whole(100_000_000))?;
        if let LaunchMode::Fresh { max_open_price } = self.mode {
            let (min, max) = (Decimal::permille(1) / Uint128::new(10), Decimal::percent(10_000));
            InvalidInput::unless_within("terms.max_open_price", max_open_price, min, max)?;
        }
        Ok(())
    }

    /// End of the deposit period (exclusive), in Unix seconds.
    pub fn end(&self) -> u64 {
        self.start.saturating_add(self.duration)
    }
}

/// Part of a depositor's claim.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Part {
    Usdm,
    /// Refund of the unaccepted part of the deposit.
    Refund,
    /// XMS that vests over 360 days from the launch.
    Bonus,
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Usdm => "usdm",
            Self::Refund => "refund",
            Self::Bonus => "bonus",
        })
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Adds the attached coin to the sender's deposit. Deposits cannot be withdrawn before the launch.
    Deposit {},
    /// Receives cw20 tokens sent with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Anyone, within three days after deposits close: mints USDM for the accepted deposits.
    Launch {},
    /// Depositor, once the event has launched, been cancelled or expired: claims the USDM, refund or bonus.
    /// Omit `part` to claim everything owed.
    Claim { part: Option<Part> },
    /// Anyone: returns the unallocated XMS bonus to the owner.
    Recover {},

    /// Owner or guardian, before the launch: cancels the event, so that all deposits are refundable
    /// immediately.
    Cancel {},
    /// Owner, before the first deposit: changes the start time (Unix seconds).
    Reschedule { start: u64 },
    /// Owner: replaces or removes the guardian. Its expiry (`sunset`) can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// Payload of a cw20 `Send` to the genesis contract.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Anyone, once: funds the bonus. The amount must be exact.
    Fund {},
    /// Deposits the tokens sent, like [`ExecuteMsg::Deposit`].
    Deposit {},
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Contract addresses, the guardian and the terms.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// Status and totals of the genesis event.
    #[returns(EventResponse)]
    Event {},
    /// An account's deposit and claim status.
    #[returns(crate::raise::DepositResponse)]
    Account { address: String },
    /// All depositors by address. `limit` defaults to 30 and is capped at 100.
    #[returns(crate::raise::DepositsResponse)]
    Accounts { start_after: Option<String>, limit: Option<u32> },
    /// Simulates the launch in the current block.
    #[returns(crate::refusal::Simulation<crate::launch::LaunchReceipt>)]
    SimulateLaunch {},
    /// Simulates a claim by this account in the current block.
    #[returns(crate::refusal::Simulation<ClaimReceipt>)]
    SimulateClaim { address: String, part: Option<Part> },
    /// The unallocated XMS bonus, which does not count as circulating.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// Always empty: pausing deposits would favor earlier depositors. `Cancel` stops the event for all
    /// depositors.
    #[returns(crate::pause::PausesResponse<String>)]
    Pauses {},
    /// Checks the accounting invariants over one page of accounts. The default and maximum `limit` is 100.
    #[returns(crate::InvariantsResponse)]
    Invariants {
        /// The last account of the previous page.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        start_after: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        limit: Option<u32>,
    },
}

#[cw_serde]
pub struct ConfigResponse {
    pub xms: Addr,
    pub usdm: Addr,
    pub treasury: Addr,
    pub vesting: Addr,
    pub guardian: Option<Guardian>,
    pub terms: Terms,
}

/// Result of the launch.
#[cw_serde]
#[derive(Copy)]
pub struct Launched {
    /// Time of the launch, in Unix seconds.
    pub at: u64,
    /// Accepted deposits, in base units of the asset.
    pub accepted: Uint128,
    /// USDM minted for the accepted deposits, in uusdm.
    pub usdm: Uint128,
    /// XMS bonus allocated to depositors, in uxms.
    pub bonus: Uint128,
}

#[cw_serde]
pub struct EventResponse {
    pub status: Status,
    /// Whether the XMS bonus has been funded. Deposits are rejected until it is.
    pub funded: bool,
    /// Total deposits, in base units of the deposit asset.
    pub deposits: Uint128,
    /// Sum of all bonus weights, in base units × seconds.
    pub weights: Uint128,
    /// End of the deposit period (exclusive), in Unix seconds.
    pub end: u64,
    /// End of the launch window (inclusive), in Unix seconds.
    pub launch_until: u64,
    pub launched: Option<Launched>,
}

#[cw_serde]
#[derive(Copy)]
pub struct ClaimReceipt {
    /// USDM paid to the depositor, in uusdm.
    pub usdm: Uint128,
    /// Refund, in base units of the deposit asset.
    pub refund: Uint128,
    /// XMS bonus paid upfront, in uxms. Always 0 unless the launch took place before version 0.16.0.
    pub bonus: Uint128,
    /// XMS bonus granted with vesting, in uxms.
    pub vesting: Uint128,
}

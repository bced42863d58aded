//! Genesis: turns deposits of one stablecoin into USDM on the same terms for everybody, with a bonus of XMS.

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
const ONE: u128 = 1_000_000;

/// Time to launch after the end of deposits, seconds.
pub const LAUNCH_WINDOW: u64 = 10_800;
/// In the first part of this time, only the best terms are accepted. Seconds.
pub const BEST_TERMS: u64 = 7_200;
/// Minimum US dollars credited per whole stablecoin for the best terms.
pub const BEST_CREDIT: Decimal = Decimal::permille(999);
/// Deposits made earlier than this before the end have the full weight. Seconds.
pub const FULL_WEIGHT: u64 = DAY;
/// Duration of the vesting of the bonus from the launch, seconds.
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

/// Terms of the event. They never change, except for the start before the first deposit.
#[cw_serde]
pub struct TermsBase<T> {
    /// A level-1 asset of the treasury.
    pub asset: T,
    /// Block time at which deposits open.
    pub start: u64,
    /// Duration of deposits in seconds: 1 to 14 days.
    pub duration: u64,
    /// Maximum uusdm to mint: 1,000,000 to 1,000,000,000 USDM.
    pub cap: Uint128,
    /// Minimum uusdm for a launch: 100,000 USDM up to the cap.
    pub minimum: Uint128,
    /// uxms for depositors: up to 100,000,000 XMS.
    pub bonus: Uint128,
    pub mode: LaunchMode,
}

pub type Terms = TermsBase<Asset>;
pub type TermsUnchecked = TermsBase<AssetUnchecked>;

impl TermsUnchecked {
    /// Three days for 2,000,000 to 100,000,000 USDM, with a bonus of 50,000,000 XMS.
    pub fn preset(asset: AssetUnchecked, start: u64, mode: LaunchMode) -> Self {
        let [cap, minimum, bonus] = [100, 2, 50].map(|millions: u128| Uint128::new(millions * ONE * ONE));
        Self { asset, start, duration: 3 * DAY, cap, minimum, bonus, mode }
    }
}

impl<T> TermsBase<T> {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let whole = |tokens: u128| Uint128::new(tokens * ONE);
        InvalidInput::unless_within("terms.duration", self.duration, DAY, 14 * DAY)?;
        InvalidInput::unless_within("terms.cap", self.cap, whole(1_000_000), whole(1_000_000_000))?;
        InvalidInput::unless_within("terms.minimum", self.minimum, whole(100_000), self.cap)?;
        InvalidInput::unless_within("terms.bonus", self.bonus, Uint128::zero(), whole(100_000_000))?;
        if let LaunchMode::Fresh { max_open_price } = self.mode {
            let (least, most) = (Decimal::permille(1) / Uint128::new(10), Decimal::percent(10_000));
            InvalidInput::unless_within("terms.max_open_price", max_open_price, least, most)?;
        }
        Ok(())
    }

    /// First block time at which deposits are closed.
    pub fn end(&self) -> u64 {
        self.start.saturating_add(self.duration)
    }
}

/// Part of a depositor's claim.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Part {
    Usdm,
    /// What was not accepted of the deposit.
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
    /// cw20 tokens sent to this contract with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Anyone, within three hours after the end: mints USDM for the accepted deposits.
    Launch {},
    /// Depositor, after the launch or once there can be none: claims one part, or everything due.
    Claim { part: Option<Part> },
    /// Anyone: sends the part of the bonus that depositors do not get to the owner.
    Recover {},

    /// Owner or guardian, before the launch: cancels the event, so that all deposits can be claimed back
    /// immediately.
    Cancel {},
    /// Owner, before the first deposit: moves the start.
    Reschedule { start: u64 },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// The message inside a cw20 `Send` to genesis.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Anyone, once: funds the bonus. The amount must be exact.
    Fund {},
    /// Same as [`ExecuteMsg::Deposit`], for a cw20 asset.
    Deposit {},
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Addresses, the guardian and the terms.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// Status and totals of the event.
    #[returns(EventResponse)]
    Event {},
    /// Deposit of one account, and the parts it has claimed.
    #[returns(crate::raise::DepositResponse)]
    Account { address: String },
    /// All depositors by address. Limit 30 by default, 100 at most.
    #[returns(crate::raise::DepositsResponse)]
    Accounts { start_after: Option<String>, limit: Option<u32> },
    /// What a launch would do in this block.
    #[returns(crate::refusal::Simulation<crate::launch::LaunchReceipt>)]
    SimulateLaunch {},
    /// What a claim by this account would pay in this block.
    #[returns(crate::refusal::Simulation<ClaimReceipt>)]
    SimulateClaim { address: String, part: Option<Part> },
    /// Same as [`crate::circulating::QueryMsg::NonCirculating`]: the bonus that has no owner yet.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// Always empty: pausing deposits would favor earlier depositors. `Cancel` stops the event for everybody.
    #[returns(crate::pause::PausesResponse<String>)]
    Pauses {},
    /// The invariants of the books, recomputed from up to `limit` accounts, 100 at most and by default.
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
    /// Block time.
    pub at: u64,
    /// Accepted deposits, in units of the asset.
    pub accepted: Uint128,
    /// uusdm.
    pub usdm: Uint128,
    /// uxms given to depositors.
    pub bonus: Uint128,
}

#[cw_serde]
pub struct EventResponse {
    pub status: Status,
    /// Whether the bonus is funded. Deposits are possible only then.
    pub funded: bool,
    /// All deposits, in units of the asset.
    pub deposits: Uint128,
    /// Total weight for the bonus.
    pub weights: Uint128,
    /// First block time at which deposits are closed.
    pub end: u64,
    /// Last block time at which a launch is possible.
    pub launch_until: u64,
    pub launched: Option<Launched>,
}

#[cw_serde]
#[derive(Copy)]
pub struct ClaimReceipt {
    /// uusdm.
    pub usdm: Uint128,
    /// Units of the asset.
    pub refund: Uint128,
    /// uxms paid out. Only a launch before version 0.16.0 pays a part of the bonus at once.
    pub bonus: Uint128,
    /// uxms that vest.
    pub vesting: Uint128,
}

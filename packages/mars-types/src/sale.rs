//! The XMS sale: a fixed-price sale with linear vesting.

use std::fmt;

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Decimal, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::asset::{Asset, AssetUnchecked};
use crate::guardian::{Guardian, GuardianUnchecked};
use crate::raise::Status;
use crate::refusal::InvalidInput;

const HOUR: u64 = 3_600;
const DAY: u64 = 24 * HOUR;
const XMS: u128 = 1_000_000;

/// Maximum XMS bonus for buyers, and separately for stakers, in bp of the amount sold.
pub const MAX_BONUS_BPS: u128 = 1_000;
/// Seconds after the end of the sale from which anyone can cancel it, while its payment asset is paused.
pub const CANCEL_AFTER: u64 = 3 * DAY;
/// Name of the vesting plan that holds the buyers' XMS.
pub const SALE_PLAN: &str = "sale";

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub xms: String,
    pub vesting: String,
    pub staking: String,
    /// While it has paused the payment asset, the sale cannot be finished.
    pub treasury: String,
    pub terms: TermsUnchecked,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Terms of the sale. They are immutable, except that the start can be rescheduled before the first payment.
#[cw_serde]
pub struct TermsBase<T> {
    /// The payment asset.
    pub asset: T,
    /// Decimals of the payment asset. For a cw20 token, they are verified against its contract.
    pub decimals: u8,
    /// Time at which the sale opens, in Unix seconds.
    pub start: u64,
    /// Length of the sale, in seconds: 1 hour to 14 days.
    pub duration: u64,
    /// XMS for sale, in uxms: 1 to 100,000,000 XMS.
    pub supply: Uint128,
    /// Price of one XMS, in whole tokens of the payment asset: 0.000001 to 1,000,000.
    pub price: Decimal,
    /// Maximum total per address, in base units of the payment asset. 0 means no limit.
    pub account_cap: Uint128,
    /// Vesting period, in seconds from the end of the sale: 7 days to 4 years.
    pub release: u64,
}

pub type Terms = TermsBase<Asset>;
pub type TermsUnchecked = TermsBase<AssetUnchecked>;

impl TermsUnchecked {
    /// Default terms: a one-day sale of 15,772,948 XMS at 0.045, with payments capped at 5,000 tokens per
    /// address and 180 days of vesting.
    pub fn preset(asset: AssetUnchecked, decimals: u8, start: u64) -> Self {
        Self {
            asset,
            decimals,
            start,
            duration: DAY,
            supply: Uint128::new(15_772_948 * XMS),
            price: Decimal::permille(45),
            account_cap: Uint128::new(5_000u128.saturating_mul(10u128.saturating_pow(decimals.into()))),
            release: 180 * DAY,
        }
    }
}

impl<T> TermsBase<T> {
    pub fn check(&self) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("terms.decimals", self.decimals, 0, 18)?;
        InvalidInput::unless_within("terms.duration", self.duration, HOUR, 14 * DAY)?;
        let max = Uint128::new(100_000_000 * XMS);
        InvalidInput::unless_within("terms.supply", self.supply, Uint128::new(XMS), max)?;
        let (min, max) = (Decimal::raw(1_000_000_000_000), Decimal::percent(100_000_000));
        InvalidInput::unless_within("terms.price", self.price, min, max)?;
        InvalidInput::unless_within("terms.release", self.release, 7 * DAY, 4 * 365 * DAY)
    }

    /// End of the sale (exclusive), in Unix seconds.
    pub fn end(&self) -> u64 {
        self.start.saturating_add(self.duration)
    }
}

/// A separately claimable component of a buyer's payout.
#[cw_serde]
#[derive(Copy, Eq)]
pub enum Part {
    /// Refund of the unaccepted part of the payment.
    Refund,
    /// The purchased XMS, which starts vesting when the sale ends.
    Xms,
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Refund => "refund",
            Self::Xms => "xms",
        })
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// Buys XMS with the attached coin. Payments cannot be withdrawn before the sale is finished.
    Buy {},
    /// Receives cw20 tokens sent with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Anyone, after the sale ends: finalizes the amount sold. Fails while the treasury has paused the
    /// payment asset.
    Finish {},
    /// Buyer, once the sale is finished or cancelled: claims the refund or the purchased XMS. Omit `part` to
    /// claim both.
    Claim { part: Option<Part> },
    /// Anyone: sends the stakers' XMS to the staking contract, which must have planned an emission of exactly
    /// this amount.
    FundStakers {},
    /// Anyone: sends the proceeds to the owner.
    Collect {},
    /// Anyone: returns unsold XMS to the owner.
    Recover {},

    /// Owner or guardian, until the sale is finished: cancels it, so that all payments are refundable
    /// immediately. From three days after its end, anyone can while the treasury has paused the payment asset.
    Cancel {},
    /// Owner, before the first payment: changes the start time (Unix seconds).
    Reschedule { start: u64 },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// The message inside a cw20 `Send` to the sale.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Anyone, once: funds the sale with XMS. The amount must equal `terms.supply`.
    Fund {},
    /// Buys XMS with the tokens sent, like [`ExecuteMsg::Buy`].
    Buy {},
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
    /// Status and totals of the sale.
    #[returns(EventResponse)]
    Event {},
    /// An account's total payment, and whether it has claimed its refund and its XMS.
    #[returns(crate::raise::DepositResponse)]
    Account { address: String },
    /// All buyers by address. `limit` defaults to 30 and is capped at 100.
    #[returns(crate::raise::DepositsResponse)]
    Accounts { start_after: Option<String>, limit: Option<u32> },
    /// Simulates finishing the sale in the current block.
    #[returns(crate::refusal::Simulation<Outcome>)]
    SimulateFinish {},
    /// Simulates a claim by this account in the current block.
    #[returns(crate::refusal::Simulation<ClaimReceipt>)]
    SimulateClaim { address: String, part: Option<Part> },
    /// Unsold XMS, which does not count as circulating.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// Returns an empty list. The sale can be cancelled but not paused, since a pause would favor earlier
    /// buyers.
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
    pub vesting: Addr,
    pub staking: Addr,
    /// Absent from a sale that was created before version 0.23.0, which no pause stops.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub treasury: Option<Addr>,
    pub guardian: Option<Guardian>,
    pub terms: Terms,
}

/// Result of the sale.
#[cw_serde]
#[derive(Copy)]
pub struct Outcome {
    /// Accepted payments, in base units of the asset.
    pub accepted: Uint128,
    /// XMS sold, in uxms.
    pub sold: Uint128,
    /// XMS bonus for buyers, in uxms: half of the unsold XMS, capped at 10% of the amount sold. Stakers
    /// receive the same amount.
    pub bonus: Uint128,
    /// Unsold XMS returned to the owner, in uxms.
    pub returned: Uint128,
}

#[cw_serde]
pub struct EventResponse {
    pub status: Status,
    /// Whether the sale has been funded with XMS. Payments are rejected until it is.
    pub funded: bool,
    /// Total payments, in base units of the payment asset.
    pub deposits: Uint128,
    /// End of the sale (exclusive), in Unix seconds.
    pub end: u64,
    /// Result of the sale; none until it is finished.
    pub outcome: Option<Outcome>,
}

#[cw_serde]
#[derive(Copy)]
pub struct ClaimReceipt {
    /// Refund, in base units of the payment asset.
    pub refund: Uint128,
    /// XMS granted with vesting, in uxms.
    pub vesting: Uint128,
}

//! Merkle airdrops of XMS. Only the root of the recipient list is stored on chain; `mars-merkle` builds the
//! tree.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, HexBinary, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::guardian::{Guardian, GuardianUnchecked};
use crate::refusal::InvalidInput;
use crate::vesting::Schedule;

const DAY: u64 = 86_400;

/// Maximum length of a label in bytes.
pub const MAX_LABEL: usize = 32;
/// Maximum number of recipients per campaign.
pub const MAX_LEAVES: u32 = 1_048_576;
/// Default claim window, in seconds.
pub const DEFAULT_WINDOW: u64 = 60 * DAY;
/// Minimum time left to claim after a pause or a top-up, in seconds.
pub const AFTER_PAUSE: u64 = 7 * DAY;
/// Maximum number of indices per `Claimed` query.
pub const MAX_INDICES: usize = 100;
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub xms: String,
    /// Vesting contract, which holds the XMS of campaigns with a vesting schedule.
    pub vesting: String,
}

#[cw_serde]
pub struct MigrateMsg {}

#[cw_serde]
pub enum ExecuteMsg {
    /// XMS sent to this contract with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Recipient: claims the sender's allocation with a Merkle proof. Each allocation can be claimed once.
    Claim {
        label: String,
        /// Zero-based index in the recipient list.
        index: u32,
        /// Allocation, in uxms.
        amount: Uint128,
        /// Merkle proof: the sibling hashes from the leaf up, 32 bytes each.
        proof: Vec<HexBinary>,
    },
    /// Anyone, after a campaign ends: returns its unclaimed XMS to the owner. Only the owner can sweep a
    /// paused campaign, which cancels it.
    Sweep { label: String },

    /// Owner or guardian: pauses claims for one campaign. The claim window is extended if necessary to leave
    /// at least 7 days after the pause.
    Pause { label: String },
    /// Owner: confirms a guardian's pause, so that it lasts until the owner lifts it.
    ConfirmPause { label: String },
    /// Owner: lifts a pause. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { label: String },
    /// Owner: replaces or removes the guardian. Its expiry (`sunset`) can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
    /// Owner: permanently cancels a campaign, even a paused one, and recovers its unclaimed XMS.
    Cancel { label: String },
    /// Anyone: claims an allocation for its recipient, who needs no coins for the fee.
    ClaimFor {
        /// The recipient in the list, who receives the XMS.
        account: String,
        label: String,
        /// Zero-based index in the recipient list.
        index: u32,
        /// Allocation, in uxms.
        amount: Uint128,
        /// Merkle proof: the sibling hashes from the leaf up, 32 bytes each.
        proof: Vec<HexBinary>,
    },
}

/// Payload of a cw20 `Send` of XMS to the airdrop contract.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Owner: opens a campaign that pays up to the amount sent.
    Open {
        label: String,
        /// Merkle root of the recipient list, 32 bytes.
        root: HexBinary,
        /// Number of recipients: 1 to 1,048,576.
        leaves: u32,
        /// Start of the claim window, in Unix seconds. Defaults to now.
        start: Option<u64>,
        /// End of the claim window (exclusive), in Unix seconds: 14 to 365 days after the start, 60 by
        /// default.
        end: Option<u64>,
        /// Vesting schedule. Without one, claims are paid out immediately.
        schedule: Option<Schedule>,
    },
    /// Owner: tops up a campaign that has not ended. The claim window is extended if necessary to leave at
    /// least 7 days.
    Fund { label: String },
}

/// Start and end of a campaign, with defaults applied.
pub fn window(now: u64, start: Option<u64>, end: Option<u64>) -> Result<(u64, u64), InvalidInput> {
    let start = start.unwrap_or(now);
    InvalidInput::unless_within("start", start, now, now.saturating_add(365 * DAY))?;
    let end = end.unwrap_or(start.saturating_add(DEFAULT_WINDOW));
    let [earliest, latest] = [14, 365].map(|days: u64| start.saturating_add(days.saturating_mul(DAY)));
    InvalidInput::unless_within("end", end, earliest, latest)?;
    Ok((start, end))
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// Contract addresses and the guardian.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// Campaigns by label, including past ones. `limit` defaults to 30 and is capped at 100.
    #[returns(CampaignsResponse)]
    Campaigns { start_after: Option<String>, limit: Option<u32> },
    /// Claim status for up to 100 recipient indices, in the order given.
    #[returns(ClaimedResponse)]
    Claimed { label: String, indices: Vec<u32> },
    /// Simulates a claim by `account` at the current block.
    #[returns(crate::refusal::Simulation<ClaimReceipt>)]
    SimulateClaim { label: String, account: String, index: u32, amount: Uint128, proof: Vec<HexBinary> },
    /// Same as [`crate::circulating::QueryMsg::NonCirculating`]: the unclaimed XMS held by this contract.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// The pause status of each campaign, by label. `limit` defaults to 30 and is capped at 100.
    #[returns(crate::pause::PausesResponse<String>)]
    Pauses { start_after: Option<String>, limit: Option<u32> },
    /// Checks the accounting invariants.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub xms: Addr,
    pub vesting: Addr,
    pub guardian: Option<Guardian>,
}

#[cw_serde]
pub struct CampaignResponse {
    pub label: String,
    pub root: HexBinary,
    pub leaves: u32,
    /// Start of the claim window, in Unix seconds.
    pub start: u64,
    /// End of the claim window (exclusive), in Unix seconds.
    pub end: u64,
    /// Unclaimed balance, in uxms.
    pub left: Uint128,
    /// Vesting schedule. Without one, claims are paid out immediately.
    pub schedule: Option<Schedule>,
}

#[cw_serde]
pub struct CampaignsResponse {
    pub campaigns: Vec<CampaignResponse>,
}

#[cw_serde]
pub struct ClaimedResponse {
    pub claimed: Vec<bool>,
}

#[cw_serde]
#[derive(Copy)]
pub struct ClaimReceipt {
    /// Amount claimed, in uxms.
    pub amount: Uint128,
    /// Whether the XMS vests.
    pub vests: bool,
    /// The campaign's remaining balance, in uxms.
    pub left: Uint128,
}

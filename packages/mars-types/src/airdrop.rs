//! Airdrops: pay XMS to the accounts of a list, of which only the Merkle root is on the chain. `mars-merkle`
//! builds the tree.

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
/// Maximum number of accounts in a list.
pub const MAX_LEAVES: u32 = 1_048_576;
/// Default duration of a campaign, seconds.
pub const DEFAULT_WINDOW: u64 = 60 * DAY;
/// Minimum time to claim after a pause or a top-up, seconds.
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
    /// Receives the XMS of campaigns that vest.
    pub vesting: String,
}

#[cw_serde]
pub struct MigrateMsg {}

#[cw_serde]
pub enum ExecuteMsg {
    /// XMS sent to this contract with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// The account at this index of the list: claims its amount, once.
    Claim {
        label: String,
        /// Index in the list, from 0.
        index: u32,
        amount: Uint128,
        /// Merkle proof: the sibling hashes from the leaf up, 32 bytes each.
        proof: Vec<HexBinary>,
    },
    /// Anyone, after the end: sends what was not claimed to the owner. Only the owner can sweep a paused
    /// campaign, which cancels it.
    Sweep { label: String },

    /// Owner or guardian: pauses the claims of a campaign. Its end is postponed if necessary, so that at
    /// least 7 days are left after the pause.
    Pause { label: String },
    /// Owner: makes a guardian's pause last until it is lifted.
    ConfirmPause { label: String },
    /// Owner: lifts a pause.
    Unpause { label: String },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
    /// Owner: ends a campaign for good, even a paused one, and takes back what was not claimed.
    Cancel { label: String },
}

/// The message inside a cw20 `Send` of XMS to the airdrop contract.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Owner: opens a campaign that pays up to the amount sent.
    Open {
        label: String,
        /// Merkle root of the list, 32 bytes.
        root: HexBinary,
        /// Number of accounts in the list: 1 to 1,048,576.
        leaves: u32,
        /// First block time at which claims are possible; none: now.
        start: Option<u64>,
        /// First block time at which claims are no longer possible, 14 to 365 days after the start; none:
        /// after 60 days.
        end: Option<u64>,
        /// Vesting schedule; none: claims are paid out immediately.
        schedule: Option<Schedule>,
    },
    /// Owner: tops up a campaign that has not ended. Its end is postponed if necessary, so that at least 7
    /// days are left to claim.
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
    /// Addresses and the guardian.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// Campaigns by label, including past ones. Limit 30 by default, 100 at most.
    #[returns(CampaignsResponse)]
    Campaigns { start_after: Option<String>, limit: Option<u32> },
    /// Whether these indices of a list have been claimed, in the order of the query; 100 at most.
    #[returns(ClaimedResponse)]
    Claimed { label: String, indices: Vec<u32> },
    /// What a claim by `account` would do in this block.
    #[returns(crate::refusal::Simulation<ClaimReceipt>)]
    SimulateClaim { label: String, account: String, index: u32, amount: Uint128, proof: Vec<HexBinary> },
    /// Same as [`crate::circulating::QueryMsg::NonCirculating`]: what has not been claimed.
    #[returns(crate::circulating::NonCirculatingResponse)]
    NonCirculating {},
    /// Switches, named after their campaigns. Limit 30 by default, 100 at most.
    #[returns(crate::pause::PausesResponse<String>)]
    Pauses { start_after: Option<String>, limit: Option<u32> },
    /// The invariants of the books, recomputed.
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
    /// Claims are possible from `start` until before `end`.
    pub start: u64,
    pub end: u64,
    /// uxms not claimed yet.
    pub left: Uint128,
    /// Vesting schedule; none: claims are paid out immediately.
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
    /// uxms.
    pub amount: Uint128,
    /// Whether the XMS vests.
    pub vests: bool,
    /// uxms left in the campaign.
    pub left: Uint128,
}

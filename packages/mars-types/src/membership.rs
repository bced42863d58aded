//! Membership NFTs: boarding passes, captains and items. Equipping a token boosts its owner's staking
//! rewards, and some tokens carry a one-time XMS reward.
//!
//! Compatible with the messages and queries of cw721 0.18, and with the collection queries of later versions.

use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Binary, HexBinary, Uint128};
use cw_ownable::Action;
use cw20::{Cw20ReceiveMsg, Expiration};

use crate::guardian::GuardianUnchecked;
use crate::refusal::InvalidInput;

mod art;
mod collection;
mod drop;
mod query;

pub use collection::*;
pub use drop::*;
pub use query::*;

const DAY: u64 = 86_400;

/// Maximum number of drops.
pub const MAX_DROPS: u32 = 100;
/// Upper bound on the per-account mint limit, for both the allowlist and the public sale.
pub const MAX_LIMIT_PER_ACCOUNT: u32 = 100;
/// Maximum level of an item.
pub const MAX_LEVEL: u8 = 5;
/// Maximum boost of an account, in bp.
pub const MAX_BOOST: u16 = 2_000;
/// Maximum approvals per token.
pub const MAX_APPROVALS: usize = 10;
/// Maximum number of listeners: contracts that are notified of boost changes.
pub const MAX_LISTENERS: usize = 3;
/// Maximum tokens per `ClaimReward`.
pub const MAX_CLAIMS: usize = 20;
/// Minimum and maximum length of a reward's claim window, in seconds.
pub const REWARD_TIME: [u64; 2] = [7 * DAY, 365 * DAY];
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub usdm: String,
    pub xms: String,
    /// Recipient of mint proceeds and expired rewards.
    pub fee_collector: String,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Staking reward boost for each token class, in bp.
#[cw_serde]
#[derive(Copy)]
pub struct Boosts {
    /// Staking boost for a boarding pass. 0 to 1,000 bp.
    pub boarding_pass: u16,
    /// Staking boost for a captain. 0 to 1,000 bp.
    pub captain: u16,
    /// Staking boost for an item, per level. 0 to 1,000 bp.
    pub item: u16,
}

impl Default for Boosts {
    fn default() -> Self {
        Self { boarding_pass: 300, captain: 1_000, item: 100 }
    }
}

impl Boosts {
    pub fn check(&self) -> Result<(), InvalidInput> {
        let Self { boarding_pass, captain, item } = *self;
        [boarding_pass, captain, item]
            .iter()
            .try_for_each(|bps| InvalidInput::unless_within("boost", *bps, 0, 1_000))
    }

    /// Boost for a token of this class and level, in bp.
    pub fn of(&self, class: Class, level: u8) -> u16 {
        match class {
            Class::BoardingPass => self.boarding_pass,
            Class::Captain => self.captain,
            Class::Item => self.item.saturating_mul(level.into()),
        }
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// cw20 receive hook. The payload is a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Anyone: mints a token from a free drop.
    Mint {
        drop: u32,
        /// Merkle proof that the sender is on the allowlist with this `limit`. Omit both to mint in the
        /// public sale.
        proof: Option<Vec<HexBinary>>,
        limit: Option<u32>,
    },
    /// Token owner: burns one item NFT to upgrade another by one level. Both must have the same drop and
    /// level.
    Forge { keep: String, burn: String },
    /// Token owner: equips an NFT to activate its boost, one token per class. It cannot be transferred while
    /// equipped.
    Wear { token_id: String },
    /// Token owner: unequips an NFT. Cannot be paused, and succeeds even if a listener fails.
    TakeOff { token_id: String },
    /// Anyone: recalculates an account's boost and notifies the listeners. Needed after `SetBoosts`, or after
    /// a listener failed during `TakeOff`.
    Tell { account: String },
    /// Token owner: claims the XMS rewards for up to 20 tokens.
    ClaimReward { token_ids: Vec<String> },
    /// Anyone, after a reward expires: sends the unclaimed XMS to the fee collector.
    EndReward { drop: u32 },

    /// cw721: transfers a token.
    TransferNft { recipient: String, token_id: String },
    /// cw721: transfers a token to a contract and calls its receive hook.
    SendNft { contract: String, token_id: String, msg: Binary },
    /// cw721: allows an account to transfer a token.
    Approve { spender: String, token_id: String, expires: Option<Expiration> },
    /// cw721: revokes a spender's approval for a token.
    Revoke { spender: String, token_id: String },
    /// cw721: approves an operator to transfer any of the sender's tokens.
    ApproveAll { operator: String, expires: Option<Expiration> },
    /// cw721: revokes an operator's approval.
    RevokeAll { operator: String },
    /// cw721: burns a token.
    Burn { token_id: String },

    /// Owner: creates a drop.
    CreateDrop { drop: Drop },
    /// Owner: updates the given fields of a drop. `supply` and `end` can only decrease. The allowlist and
    /// public sale can change only before the first mint.
    UpdateDrop {
        drop: u32,
        supply: Option<u32>,
        end: Option<u64>,
        list: Option<List>,
        open: Option<OpenSale>,
    },
    /// Owner: sets the boosts. Equipped tokens keep their old boost until their owner's boost is resynced
    /// with `Tell`.
    SetBoosts { boosts: Boosts },
    /// Owner: sets the contracts that are notified of boost changes, at most 3.
    SetListeners { listeners: Vec<String> },
    /// Owner or guardian: pauses the operations that `switch` controls.
    Pause { switch: Switch },
    /// Owner: confirms a guardian's pause, so that it lasts until the owner lifts it.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. Its expiry (`sunset`) can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// Payload of a cw20 `Send` to the membership contract.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Anyone: same as [`ExecuteMsg::Mint`], for a paid drop. The amount sent must equal the mint price.
    Mint { drop: u32, proof: Option<Vec<HexBinary>>, limit: Option<u32> },
    /// Owner: uses the XMS sent to fund a reward of `each` uxms per existing token, claimable through `until`
    /// (Unix seconds). If too little XMS is sent, it is split equally among the tokens. Any excess is
    /// refunded.
    Reward { drop: u32, each: Uint128, until: u64 },
}

/// Payload of the cw721 receive hook.
#[cw_serde]
pub struct Cw721ReceiveMsg {
    pub sender: String,
    pub token_id: String,
    pub msg: Binary,
}

/// Message that `SendNft` executes on the receiving contract.
#[cw_serde]
pub enum ReceiverMsg {
    ReceiveNft(Cw721ReceiveMsg),
}

/// Notification sent to listener contracts.
#[cw_serde]
pub enum ListenerMsg {
    /// The account's new boost, 0 to 2,000 bp.
    Boost { account: String, bps: u16 },
}

#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    /// Minting. No other operation can be paused.
    Mint,
}

impl std::fmt::Display for Switch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Mint => "mint",
        })
    }
}

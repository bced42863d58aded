//! Membership: passes, captains and items. Wearing them raises staking rewards, and some tokens bring XMS once.
//!
//! The messages and queries of cw721 0.18, and the collection queries of later versions, have cw721's names and
//! fields.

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
/// Maximum tokens that an account can mint from the list, or in the open sale.
pub const MAX_LIMIT_PER_ACCOUNT: u32 = 100;
/// Maximum level of an item.
pub const MAX_LEVEL: u8 = 5;
/// Maximum boost of an account, in bp.
pub const MAX_BOOST: u16 = 2_000;
/// Maximum approvals per token.
pub const MAX_APPROVALS: usize = 10;
/// Maximum contracts that are told about boosts.
pub const MAX_LISTENERS: usize = 3;
/// Maximum tokens per `ClaimReward`.
pub const MAX_CLAIMS: usize = 20;
/// Minimum and maximum duration of a reward, seconds.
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
    /// Receives the prices of tokens, and rewards that nobody claimed.
    pub fee_collector: String,
}

#[cw_serde]
pub struct MigrateMsg {}

/// Boosts by class, in bp.
#[cw_serde]
#[derive(Copy)]
pub struct Boosts {
    /// Each 0 to 1,000.
    pub boarding_pass: u16,
    pub captain: u16,
    /// Per level.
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

    /// Boost of a token.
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
    /// Tokens sent to this contract with a [`Cw20HookMsg`].
    Receive(Cw20ReceiveMsg),
    /// Anyone: mints a token of a free drop.
    Mint {
        drop: u32,
        /// Proof that the list contains the sender with this limit. Without both: from the open sale.
        proof: Option<Vec<HexBinary>>,
        limit: Option<u32>,
    },
    /// Owner of both: burns an item, and raises another one of the same drop and level by a level.
    Forge { keep: String, burn: String },
    /// Owner of the token: wears it, one token per class. It cannot be transferred until it is taken off.
    Wear { token_id: String },
    /// Owner of the token: takes it off. Cannot be paused, and works even if a listener fails.
    TakeOff { token_id: String },
    /// Anyone: applies the current boosts to what an account wears, and tells the listeners. Needed after
    /// `SetBoosts`, or if a listener failed when the account took something off.
    Tell { account: String },
    /// Owner of the tokens: claims the rewards of up to 20.
    ClaimReward { token_ids: Vec<String> },
    /// Anyone, after the end of a reward: sends what nobody claimed to the fee collector.
    EndReward { drop: u32 },

    /// cw721: transfers a token.
    TransferNft { recipient: String, token_id: String },
    /// cw721: transfers a token to a contract with a message for it.
    SendNft { contract: String, token_id: String, msg: Binary },
    /// cw721: allows an account to transfer a token.
    Approve { spender: String, token_id: String, expires: Option<Expiration> },
    /// cw721: the reverse of `Approve`.
    Revoke { spender: String, token_id: String },
    /// cw721: allows an account to transfer all tokens of the sender.
    ApproveAll { operator: String, expires: Option<Expiration> },
    /// cw721: the reverse of `ApproveAll`.
    RevokeAll { operator: String },
    /// cw721: burns a token.
    Burn { token_id: String },

    /// Owner: creates a drop.
    CreateDrop { drop: Drop },
    /// Owner: changes what is given. Supply and end can only fall, the list and times change until the first mint.
    UpdateDrop {
        drop: u32,
        supply: Option<u32>,
        end: Option<u64>,
        list: Option<List>,
        open: Option<OpenSale>,
    },
    /// Owner: sets the boosts. Tokens that are already worn get them with the next `Tell` for their wearer.
    SetBoosts { boosts: Boosts },
    /// Owner: replaces the contracts that are told about boosts, at most 3.
    SetListeners { listeners: Vec<String> },
    /// Owner or guardian: pauses a switch.
    Pause { switch: Switch },
    /// Owner: makes a guardian's pause last until it is lifted.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// The message inside a cw20 `Send` to membership.
#[cw_serde]
pub enum Cw20HookMsg {
    /// Anyone, with exactly the price: same as [`ExecuteMsg::Mint`].
    Mint { drop: u32, proof: Option<Vec<HexBinary>>, limit: Option<u32> },
    /// Owner, with XMS: lets the owner of every token that exists claim `each` until then. If the XMS sent does
    /// not cover that, the tokens share it equally. What is not needed is returned.
    Reward { drop: u32, each: Uint128, until: u64 },
}

/// What a contract receives with a token, as in cw721.
#[cw_serde]
pub struct Cw721ReceiveMsg {
    pub sender: String,
    pub token_id: String,
    pub msg: Binary,
}

/// The message of `SendNft` to the contract.
#[cw_serde]
pub enum ReceiverMsg {
    ReceiveNft(Cw721ReceiveMsg),
}

/// The message to listeners.
#[cw_serde]
pub enum ListenerMsg {
    /// Boost of an account from now on, 0 to 2,000 bp.
    Boost { account: String, bps: u16 },
}

#[cw_serde]
#[derive(Copy)]
pub enum Switch {
    /// Minting. Everything else goes on.
    Mint,
}

impl std::fmt::Display for Switch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Mint => "mint",
        })
    }
}

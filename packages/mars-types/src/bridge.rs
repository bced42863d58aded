//! The bridge: sends USDM and XMS to other chains over IBC, and back.
//!
//! Its packets are those of cw20-ics20, which the transfer module of any chain accepts.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::bucket::TokenBucket;
use crate::guardian::{Guardian, GuardianUnchecked};
use crate::refusal::InvalidInput;

/// Maximum number of lanes.
pub const MAX_LANES: usize = 40;
/// Both limits of a lane refill over this time, seconds.
pub const WINDOW: u64 = 86_400;
/// Maximum limit of a lane, in units of the token.
pub const MAX_LANE_LIMIT: Uint128 = Uint128::new(1_000_000_000_000_000);
/// Minimum limit for returning, in units of the token. A limit cannot block returning altogether.
pub const MIN_HOME_LIMIT: Uint128 = Uint128::new(10_000_000_000);
/// Suggested limits of a lane for USDM and for XMS, in units of the token.
pub const DEFAULT_USDM_LIMIT: Uint128 = Uint128::new(1_000_000_000_000);
pub const DEFAULT_XMS_LIMIT: Uint128 = Uint128::new(4_000_000_000_000);
/// Maximum amount of a transfer, like in cw20-ics20.
pub const MAX_AMOUNT: Uint128 = Uint128::new(18_446_744_073_709_551_615);
/// Maximum length of an address on another chain in bytes.
pub const MAX_ADDRESS: usize = 256;
/// Maximum length of a memo in bytes. Relayers ignore packets with very long memos.
pub const MAX_MEMO: usize = 4_096;
/// Seconds until a transfer times out.
pub const DEFAULT_TIMEOUT: u64 = 1_800;
pub const MIN_TIMEOUT: u64 = 60;
pub const MAX_TIMEOUT: u64 = 7 * 86_400;
/// Maximum entries per page.
pub const MAX_LIMIT: u32 = 100;
pub const DEFAULT_LIMIT: u32 = 30;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    pub guardian: Option<GuardianUnchecked>,
    pub usdm: String,
    pub xms: String,
}

#[cw_serde]
pub struct MigrateMsg {}

#[cw_serde]
pub enum ExecuteMsg {
    /// USDM or XMS sent to this contract with a [`TransferMsg`].
    Receive(Cw20ReceiveMsg),
    /// Anyone: pays refunds that could not be paid before to their owner, by default the sender.
    Claim { token: String, owner: Option<String> },

    /// Owner: lists a token on a connected channel, or changes its limits. Only one channel per connection can be
    /// listed, because each channel creates a different token on the other chain.
    SetLane {
        channel: String,
        token: String,
        /// Maximum that can leave per day, net, in units of the token: 0 to 10^15. Keep it at or below `home`,
        /// or large round trips can use up what others need to return.
        out: Uint128,
        /// Maximum that can return per day, net, in units of the token: 10^10 to 10^15. If a quarter of what is
        /// on the other chain is more, it is the limit.
        home: Uint128,
    },
    /// Owner or guardian: pauses one direction of a channel.
    Pause { switch: Switch },
    /// Owner: extends a guardian's pause until the owner lifts it.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. The sunset can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// The message inside a cw20 `Send` to the bridge, the same as for cw20-ics20.
#[cw_serde]
pub struct TransferMsg {
    /// Channel on this chain.
    pub channel: String,
    /// Recipient on the other chain: 1 to 256 visible ASCII characters.
    pub remote_address: String,
    /// Seconds until the transfer times out and is refunded: 60 to 604,800; none: 1,800.
    pub timeout: Option<u64>,
    /// Passed on unread, up to 4,096 bytes. The other chain may act on it.
    pub memo: Option<String>,
}

impl TransferMsg {
    /// Checks everything but the channel.
    pub fn check(&self) -> Result<(), InvalidInput> {
        let address = &self.remote_address;
        InvalidInput::unless_within("bytes of remote_address", address.len(), 1, MAX_ADDRESS)?;
        if !address.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(InvalidInput::new(
                "remote_address",
                address.escape_debug(),
                "visible ASCII characters",
            ));
        }
        InvalidInput::unless_within("bytes of memo", self.memo.as_ref().map_or(0, String::len), 0, MAX_MEMO)?;
        InvalidInput::unless_within("timeout", self.seconds(), MIN_TIMEOUT, MAX_TIMEOUT)
    }

    /// Seconds until the transfer times out.
    pub fn seconds(&self) -> u64 {
        self.timeout.unwrap_or(DEFAULT_TIMEOUT)
    }
}

/// Can be paused independently of each other. Refunds and claims cannot be paused.
#[cw_serde]
#[derive(Eq)]
pub enum Switch {
    /// Transfers to the other chain over this channel.
    Out(String),
    /// Transfers from the other chain over this channel.
    Home(String),
}

impl Switch {
    pub fn channel(&self) -> &str {
        match self {
            Self::Out(channel) | Self::Home(channel) => channel,
        }
    }
}

impl std::fmt::Display for Switch {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Out(channel) => write!(f, "out:{channel}"),
            Self::Home(channel) => write!(f, "home:{channel}"),
        }
    }
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The tokens and the guardian.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// The IBC port of this contract.
    #[returns(PortResponse)]
    Port {},
    /// Connected channels by id, whether listed or not. Limit 30 by default, 100 at most.
    #[returns(ChannelsResponse)]
    Channels { start_after: Option<String>, limit: Option<u32> },
    /// All lanes, with their limits in this block.
    #[returns(LanesResponse)]
    Lanes {},
    /// One lane, with its limits in this block.
    #[returns(LaneResponse)]
    Lane { channel: String, token: String },
    /// Refunds of a token that could not be paid, by owner. Limit 30 by default, 100 at most.
    #[returns(OwedResponse)]
    Owed { token: String, start_after: Option<String>, limit: Option<u32> },
    /// What a transfer of `amount` would do in this block. The chain itself can still refuse it, for instance
    /// over an expired client.
    #[returns(crate::refusal::Simulation<TransferReceipt>)]
    SimulateTransfer { token: String, amount: Uint128, transfer: TransferMsg },
    /// The switches of all listed channels.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// The invariants of the books, recomputed.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub usdm: Addr,
    pub xms: Addr,
    pub guardian: Option<Guardian>,
}

#[cw_serde]
pub struct PortResponse {
    pub port_id: String,
}

#[cw_serde]
pub struct ChannelResponse {
    /// Channel on this chain.
    pub channel: String,
    /// Connection on this chain.
    pub connection: String,
    /// Port and channel on the other chain.
    pub counterparty_port: String,
    pub counterparty_channel: String,
    /// Whether the other chain closed it.
    pub closed: bool,
}

#[cw_serde]
pub struct ChannelsResponse {
    pub channels: Vec<ChannelResponse>,
}

/// A token on a channel. All amounts are in units of the token.
#[cw_serde]
pub struct LaneResponse {
    pub channel: String,
    pub token: Addr,
    /// Held here for transfers that left and did not return.
    pub outstanding: Uint128,
    /// What can leave now, and per day. Recent returns and refunds can lift the level above the capacity.
    pub out: TokenBucket,
    /// What can return now, and per day. Recent arrivals can lift the level up to twice `home_floor`.
    pub home: TokenBucket,
    /// Minimum that can return per day, as set by the owner.
    pub home_floor: Uint128,
}

#[cw_serde]
pub struct LanesResponse {
    pub lanes: Vec<LaneResponse>,
}

#[cw_serde]
pub struct OwedEntry {
    pub owner: Addr,
    /// In units of the token.
    pub amount: Uint128,
}

#[cw_serde]
pub struct OwedResponse {
    /// Everything owed in this token.
    pub total: Uint128,
    pub owed: Vec<OwedEntry>,
}

#[cw_serde]
#[derive(Copy)]
pub struct TransferReceipt {
    /// In units of the token.
    pub amount: Uint128,
    /// Block time of the other chain, in seconds, from which the transfer can no longer arrive.
    pub timeout: u64,
    /// What can still leave over this lane now.
    pub left: Uint128,
}

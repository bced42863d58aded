//! The bridge: transfers USDM and XMS to and from other chains over IBC.
//!
//! It uses the cw20-ics20 packet format, which any chain's transfer module accepts. A *lane* is one
//! token on one channel. In field names, `out` means outbound and `home` means inbound.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Uint128};
use cw_ownable::Action;
use cw20::Cw20ReceiveMsg;

use crate::bucket::TokenBucket;
use crate::guardian::{Guardian, GuardianUnchecked};
use crate::refusal::InvalidInput;

/// Maximum number of lanes (token and channel pairs).
pub const MAX_LANES: usize = 40;
/// Time for a bridge rate limit to refill completely, in seconds.
pub const WINDOW: u64 = 86_400;
/// Upper bound on the daily rate limits per token and channel, in base units.
pub const MAX_LANE_LIMIT: Uint128 = Uint128::new(1_000_000_000_000_000);
/// Lower bound on the daily inbound limit, in base units, so that a limit can never block inbound
/// transfers entirely.
pub const MIN_HOME_LIMIT: Uint128 = Uint128::new(10_000_000_000);
/// Suggested daily rate limit for USDM on one channel, in uusdm.
pub const DEFAULT_USDM_LIMIT: Uint128 = Uint128::new(1_000_000_000_000);
/// Suggested daily rate limit for XMS on one channel, in uxms.
pub const DEFAULT_XMS_LIMIT: Uint128 = Uint128::new(4_000_000_000_000);
/// Maximum transfer amount in base units, as in cw20-ics20.
pub const MAX_AMOUNT: Uint128 = Uint128::new(18_446_744_073_709_551_615);
/// Maximum length of an address on another chain in bytes.
pub const MAX_ADDRESS: usize = 256;
/// Maximum length of a memo in bytes. Relayers ignore packets with very long memos.
pub const MAX_MEMO: usize = 4_096;
/// Default transfer timeout, in seconds.
pub const DEFAULT_TIMEOUT: u64 = 1_800;
/// Minimum transfer timeout, in seconds.
pub const MIN_TIMEOUT: u64 = 60;
/// Maximum transfer timeout, in seconds.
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
    /// Anyone: retries the failed refunds owed to `owner`, which defaults to the sender.
    Claim { token: String, owner: Option<String> },

    /// Owner: lists a token on a connected channel, or changes its limits. Only one channel per connection can be
    /// listed, because each channel creates a different token on the other chain.
    SetLane {
        channel: String,
        token: String,
        /// Daily limit on net outbound transfers, in base units: 0 to 10^15. Keep it at or below the inbound
        /// limit (`home`), or large round trips can exhaust that limit for other users.
        out: Uint128,
        /// Daily limit on net inbound transfers, in base units: 10^10 to 10^15. The effective limit
        /// is the greater of this and a quarter of the amount on the other chain.
        home: Uint128,
    },
    /// Owner or guardian: pauses one direction of a channel.
    Pause { switch: Switch },
    /// Owner: extends a guardian's pause until the owner lifts it.
    ConfirmPause { switch: Switch },
    /// Owner: lifts a pause. The guardian can end a time-limited pause, with an hour's delay.
    Unpause { switch: Switch },
    /// Owner: replaces or removes the guardian. Its expiry (`sunset`) can only be moved earlier.
    SetGuardian { guardian: Option<GuardianUnchecked> },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(Action),
}

/// Payload of a cw20 `Send` to the bridge, compatible with cw20-ics20.
#[cw_serde]
pub struct TransferMsg {
    /// Channel on this chain.
    pub channel: String,
    /// Recipient on the other chain: 1 to 256 visible ASCII characters.
    pub remote_address: String,
    /// Seconds until the transfer times out and is refunded: 60 to 604,800. Defaults to 1,800.
    pub timeout: Option<u64>,
    /// ICS-20 memo of up to 4,096 bytes, forwarded unchanged. The destination chain may act on it.
    pub memo: Option<String>,
}

impl TransferMsg {
    /// Validates the recipient, memo and timeout. Does not validate the channel.
    pub fn check(&self) -> Result<(), InvalidInput> {
        let address = &self.remote_address;
        InvalidInput::unless_within("remote_address length", address.len(), 1, MAX_ADDRESS)?;
        if !address.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(InvalidInput::new(
                "remote_address",
                address.escape_debug(),
                "visible ASCII characters",
            ));
        }
        InvalidInput::unless_within("memo length", self.memo.as_ref().map_or(0, String::len), 0, MAX_MEMO)?;
        InvalidInput::unless_within("timeout", self.seconds(), MIN_TIMEOUT, MAX_TIMEOUT)
    }

    /// Seconds until the transfer times out.
    pub fn seconds(&self) -> u64 {
        self.timeout.unwrap_or(DEFAULT_TIMEOUT)
    }
}

/// The bridge's pause switches. Refunds and claims cannot be paused.
#[cw_serde]
#[derive(Eq)]
pub enum Switch {
    /// Outbound transfers on this channel.
    Out(String),
    /// Inbound transfers on this channel.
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
    /// The USDM and XMS token addresses, and the guardian.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<String>)]
    Ownership {},
    /// The IBC port of this contract.
    #[returns(PortResponse)]
    Port {},
    /// Connected channels by id, whether listed or not. The page size defaults to 30, with a
    /// maximum of 100.
    #[returns(ChannelsResponse)]
    Channels { start_after: Option<String>, limit: Option<u32> },
    /// All lanes (token and channel pairs), with their current rate limits.
    #[returns(LanesResponse)]
    Lanes {},
    /// The escrow and current rate limits of one token on one channel.
    #[returns(LaneResponse)]
    Lane { channel: String, token: String },
    /// Unpaid refunds of a token, by owner. The page size defaults to 30, with a maximum of 100.
    #[returns(OwedResponse)]
    Owed { token: String, start_after: Option<String>, limit: Option<u32> },
    /// Simulates an outbound transfer. The chain can still reject the real one, for example if the
    /// IBC client has expired.
    #[returns(crate::refusal::Simulation<TransferReceipt>)]
    SimulateTransfer { token: String, amount: Uint128, transfer: TransferMsg },
    /// The pause state of every listed channel.
    #[returns(crate::pause::PausesResponse<Switch>)]
    Pauses {},
    /// Checks the contract's accounting invariants.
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
    /// Port on the counterparty chain.
    pub counterparty_port: String,
    /// Channel on the counterparty chain.
    pub counterparty_channel: String,
    /// Whether the counterparty has closed the channel.
    pub closed: bool,
}

#[cw_serde]
pub struct ChannelsResponse {
    pub channels: Vec<ChannelResponse>,
}

/// The escrow and rate limits of one token on one channel. Amounts are in base units.
#[cw_serde]
pub struct LaneResponse {
    pub channel: String,
    pub token: Addr,
    /// Amount in escrow: outbound transfers less inbound transfers and refunds, in base units.
    pub outstanding: Uint128,
    /// Outbound rate limit. Recent inbound transfers and refunds can raise its level above its
    /// capacity.
    pub out: TokenBucket,
    /// Inbound rate limit. Recently acknowledged outbound transfers can raise its level above its
    /// capacity.
    pub home: TokenBucket,
    /// Minimum daily inbound limit set by the owner, in base units.
    pub home_floor: Uint128,
}

#[cw_serde]
pub struct LanesResponse {
    pub lanes: Vec<LaneResponse>,
}

#[cw_serde]
pub struct OwedEntry {
    pub owner: Addr,
    /// Unpaid refund, in base units.
    pub amount: Uint128,
}

#[cw_serde]
pub struct OwedResponse {
    /// Total unpaid refunds of this token, in base units.
    pub total: Uint128,
    pub owed: Vec<OwedEntry>,
}

#[cw_serde]
#[derive(Copy)]
pub struct TransferReceipt {
    /// Amount transferred, in base units.
    pub amount: Uint128,
    /// Time at which the transfer times out on the destination chain, in Unix seconds.
    pub timeout: u64,
    /// Outbound capacity remaining after this transfer, in base units.
    pub left: Uint128,
}

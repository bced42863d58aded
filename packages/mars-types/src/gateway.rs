//! The gateway: mints or sells USDM for an ICS-20 transfer from another chain, as the transfer's [`Memo`] orders.

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, Uint128};
use cw_ownable::Action as OwnershipAction;

use crate::bridge::{MAX_ADDRESS, MAX_MEMO};
use crate::refusal::InvalidInput;
use crate::swap::Hop;

/// Default and bounds of [`Forward::timeout`], seconds.
pub const DEFAULT_TIMEOUT: u64 = 3_600;
pub const MIN_TIMEOUT: u64 = 1;
pub const MAX_TIMEOUT: u64 = 7 * 86_400;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    /// The USDM token. Orders are refused until its coins are open.
    pub usdm: String,
    pub treasury: String,
    pub swap: String,
    /// Code id of the outbox.
    pub outbox_code: u64,
}

#[cw_serde]
pub struct MigrateMsg {}

/// The memo of a transfer whose receiver is the gateway. If the order fails, the transfer is refunded.
#[cw_serde]
#[serde(deny_unknown_fields)]
pub struct Memo {
    /// Names the gateway, so that the chain calls it.
    pub dest_callback: Callback,
    pub mars: Order,
    /// For the sending chain; the gateway ignores it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub src_callback: Option<Callback>,
}

impl Memo {
    pub fn new(gateway: impl Into<String>, order: Order) -> Self {
        Self { dest_callback: Callback { address: gateway.into() }, mars: order, src_callback: None }
    }
}

/// The contract that a chain's callbacks middleware calls. Further fields are for the middleware.
#[cw_serde]
pub struct Callback {
    pub address: String,
}

#[cw_serde]
#[serde(deny_unknown_fields)]
pub struct Order {
    pub action: Action,
    /// Last block time at which this may be executed, Unix seconds.
    pub deadline: u64,
    /// Account on this chain that receives the result as coins, or the refund if forwarding it fails.
    pub owner: String,
    /// Sends the result to another chain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub forward: Option<Forward>,
}

#[cw_serde]
#[serde(deny_unknown_fields)]
pub enum Action {
    /// With a listed asset: mints USDM.
    Mint {
        /// Minimum USDM to receive, uusdm.
        min_out: Uint128,
    },
    /// With USDM: sells it on Mars Swap.
    Sell {
        /// Ends in a bank coin, or in XMS if its coins are open.
        route: Vec<Hop>,
        /// Minimum to receive of the route's last asset.
        min_out: Uint128,
    },
}

/// An ICS-20 transfer from the owner's outbox.
#[cw_serde]
#[serde(deny_unknown_fields)]
pub struct Forward {
    /// Account on the other chain.
    pub receiver: String,
    /// Channel on this chain. Default: the one on which the order arrived.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Seconds that the transfer has to arrive, at most 7 days. Default: an hour.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timeout: Option<u64>,
    /// Passed on byte for byte.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub memo: Option<String>,
}

impl Forward {
    pub fn check(&self) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("length of the receiver", self.receiver.len(), 1, MAX_ADDRESS)?;
        InvalidInput::unless_within(
            "length of the memo",
            self.memo.as_ref().map_or(0, String::len),
            0,
            MAX_MEMO,
        )?;
        InvalidInput::unless_within(
            "timeout",
            self.timeout.unwrap_or(DEFAULT_TIMEOUT),
            MIN_TIMEOUT,
            MAX_TIMEOUT,
        )
    }
}

#[cw_serde]
pub enum ExecuteMsg {
    /// The gateway itself: pays out what the current order has added to its balance.
    Deliver {},
    /// Owner: sends all coins of a denom to an account. Coins stay here only if a transfer did not call the gateway.
    Sweep { denom: String, recipient: String },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(OwnershipAction),
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The contracts that the gateway uses.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner, and a pending transfer of ownership.
    #[returns(cw_ownable::Ownership<Addr>)]
    Ownership {},
    /// The address that the outbox of an account has, or will have.
    #[returns(OutboxResponse)]
    Outbox { owner: String },
    /// Existing outboxes, by owner. Limit 30 by default, 100 at most.
    #[returns(OutboxesResponse)]
    Outboxes { start_after: Option<String>, limit: Option<u32> },
    /// Whether every order has been delivered.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub usdm: Addr,
    pub treasury: Addr,
    pub swap: Addr,
    pub outbox_code: u64,
}

#[cw_serde]
pub struct OutboxResponse {
    pub owner: Addr,
    pub address: Addr,
    /// An outbox is created by the first order that forwards for its owner.
    pub exists: bool,
}

#[cw_serde]
pub struct OutboxesResponse {
    pub outboxes: Vec<OutboxResponse>,
}

//! The gateway: mints, buys, sells or exits USDM, or pays an invoice, with one bank coin. The [`Order`] comes in the
//! [`Memo`] of an inbound ICS-20 transfer, or in [`ExecuteMsg::Order`].

use cosmwasm_schema::{QueryResponses, cw_serde};
use cosmwasm_std::{Addr, HexBinary, Uint128};
use cw_ownable::Action as OwnershipAction;

use crate::asset::AssetUnchecked;
use crate::bridge::{MAX_ADDRESS, MAX_MEMO};
use crate::payments::Invoice;
use crate::refusal::InvalidInput;
use crate::swap::Hop;

/// Default for [`Forward::timeout`], in seconds.
pub const DEFAULT_TIMEOUT: u64 = 3_600;
/// Minimum forwarding timeout, in seconds.
pub const MIN_TIMEOUT: u64 = 1;
/// Maximum forwarding timeout, in seconds.
pub const MAX_TIMEOUT: u64 = 7 * 86_400;

#[cw_serde]
pub struct InstantiateMsg {
    pub owner: String,
    /// The USDM token. Orders are rejected until its bank coin is enabled.
    pub usdm: String,
    pub treasury: String,
    pub swap: String,
    /// Code ID of the outbox contract.
    pub outbox_code: u64,
}

#[cw_serde]
pub struct MigrateMsg {}

/// The memo of a transfer whose receiver is the gateway. If the order fails, the transfer is refunded.
#[cw_serde]
#[serde(deny_unknown_fields)]
pub struct Memo {
    /// Destination callback. Its address must be the gateway's.
    pub dest_callback: Callback,
    pub mars: Order,
    /// Source callback, used by the sending chain. The gateway ignores it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub src_callback: Option<Callback>,
}

impl Memo {
    pub fn new(gateway: impl Into<String>, order: Order) -> Self {
        Self { dest_callback: Callback { address: gateway.into() }, mars: order, src_callback: None }
    }
}

/// The contract that a chain's callbacks middleware calls. The gateway ignores any additional fields.
#[cw_serde]
pub struct Callback {
    pub address: String,
}

#[cw_serde]
#[serde(deny_unknown_fields)]
pub struct Order {
    pub action: Action,
    /// Latest time at which the order may execute, in Unix seconds.
    pub deadline: u64,
    /// Account on this chain that receives the output as coins, or the refund if forwarding it
    /// fails.
    pub owner: String,
    /// Forwards the output to another chain.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub forward: Option<Forward>,
}

#[cw_serde]
#[serde(deny_unknown_fields)]
pub enum Action {
    /// Mints USDM against the transferred asset, which must be listed.
    Mint {
        /// Minimum USDM to receive, in uusdm.
        min_out: Uint128,
    },
    /// Sells the transferred USDM on Mars Swap.
    Sell {
        /// Swap route. It must end in a bank coin, or in XMS if its bank coin is enabled.
        route: Vec<Hop>,
        /// Minimum output, in base units of the route's last asset.
        min_out: Uint128,
    },
    /// Burns the transferred USDM for its share of one treasury asset. Its share of all other assets is
    /// forfeited, including any XMS that would cover a shortfall.
    Exit {
        /// A bank coin, or XMS if its bank coin is enabled.
        asset: AssetUnchecked,
        /// Minimum output, in base units of the asset. It must be positive.
        min_out: Uint128,
    },
    /// Pays an invoice with the transferred USDM, or with USDM minted against the transferred asset. The owner
    /// receives the change in USDM, and any refund from the merchant. The order cannot have a `forward`.
    Pay {
        invoice: Invoice,
        /// 64-byte invoice signature from one of the merchant's keys.
        signature: HexBinary,
    },
    /// Buys USDM on Mars Swap with the transferred coin.
    Buy {
        /// Swap route. It must end in the USDM token.
        route: Vec<Hop>,
        /// Minimum USDM to receive, in uusdm.
        min_out: Uint128,
    },
    /// Like `pay`, but first swaps all of the transferred coin for USDM. The swap must yield the invoice's amount.
    BuyAndPay {
        /// Swap route. It must end in the USDM token.
        route: Vec<Hop>,
        invoice: Invoice,
        /// 64-byte invoice signature from one of the merchant's keys.
        signature: HexBinary,
    },
}

/// An ICS-20 transfer from the owner's outbox.
#[cw_serde]
#[serde(deny_unknown_fields)]
pub struct Forward {
    /// Account on the other chain.
    pub receiver: String,
    /// Channel on this chain. Default: the one on which the order arrived. The `order` message requires it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Transfer timeout in seconds, at most 7 days. Defaults to one hour.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub timeout: Option<u64>,
    /// ICS-20 memo for the onward transfer, forwarded unchanged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub memo: Option<String>,
}

impl Forward {
    pub fn check(&self) -> Result<(), InvalidInput> {
        InvalidInput::unless_within("receiver length", self.receiver.len(), 1, MAX_ADDRESS)?;
        InvalidInput::unless_within("memo length", self.memo.as_ref().map_or(0, String::len), 0, MAX_MEMO)?;
        InvalidInput::unless_within(
            "timeout",
            self.timeout.unwrap_or(DEFAULT_TIMEOUT),
            MIN_TIMEOUT,
            MAX_TIMEOUT,
        )
    }
}

#[cw_serde]
#[allow(clippy::large_enum_variant, reason = "callers construct `Order(order)`, which a box would break")]
pub enum ExecuteMsg {
    /// Internal callback: pays out the current order's output.
    Deliver {},
    /// Owner: sends all coins of a denom to an account. Coins stay here only if a transfer did not call the gateway.
    Sweep { denom: String, recipient: String },
    /// Two-step transfer of ownership. Ownership cannot be renounced.
    UpdateOwnership(OwnershipAction),
    /// Anyone: executes an order with the one attached coin.
    Order(Order),
    /// Owner: sets the payments contract, through which orders pay invoices.
    SetPayments { contract: String },
}

#[cw_serde]
#[derive(QueryResponses)]
pub enum QueryMsg {
    /// The contracts that the gateway uses.
    #[returns(ConfigResponse)]
    Config {},
    /// The owner and the pending owner.
    #[returns(cw_ownable::Ownership<Addr>)]
    Ownership {},
    /// The address of an account's outbox, whether or not it exists yet.
    #[returns(OutboxResponse)]
    Outbox { owner: String },
    /// Existing outboxes, by owner. The page size defaults to 30, with a maximum of 100.
    #[returns(OutboxesResponse)]
    Outboxes { start_after: Option<String>, limit: Option<u32> },
    /// Checks that no order is awaiting delivery.
    #[returns(crate::InvariantsResponse)]
    Invariants {},
    /// The payments contract, through which orders pay invoices.
    #[returns(PaymentsResponse)]
    Payments {},
}

#[cw_serde]
pub struct ConfigResponse {
    pub usdm: Addr,
    pub treasury: Addr,
    pub swap: Addr,
    pub outbox_code: u64,
}

#[cw_serde]
pub struct PaymentsResponse {
    /// Null until the owner sets it. Until then, `pay` orders are rejected.
    pub contract: Option<Addr>,
}

#[cw_serde]
pub struct OutboxResponse {
    pub owner: Addr,
    pub address: Addr,
    /// Whether the outbox exists. The owner's first forwarding order creates it.
    pub exists: bool,
}

#[cw_serde]
pub struct OutboxesResponse {
    pub outboxes: Vec<OutboxResponse>,
}

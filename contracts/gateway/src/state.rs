use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, Uint128};
use cw_storage_plus::{Item, Map};
use mars_types::gateway::{ConfigResponse, Forward};
use mars_types::Asset;

/// An order in progress, awaiting delivery of its output.
#[cw_serde]
pub struct Delivery {
    /// The order's output asset.
    pub asset: Asset,
    /// Bank denom of the output asset.
    pub denom: String,
    /// The gateway's balance of `asset` before the action.
    pub before: Uint128,
    /// Whether the output is the change of a payment, which may be zero.
    pub is_change: bool,
    pub owner: Addr,
    /// Channel and sequence of the packet, as the order's event reports them.
    pub channel: String,
    pub sequence: u64,
    pub forward: Option<Forward>,
}

pub const CONFIG: Item<ConfigResponse> = Item::new("config");
pub const PAYMENTS: Item<Addr> = Item::new("payments");
/// The order in progress. Exists only within a transaction.
pub const DELIVERY: Item<Delivery> = Item::new("delivery");
/// Outbox contract addresses by owner.
pub const OUTBOXES: Map<&Addr, Addr> = Map::new("outboxes");

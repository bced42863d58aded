use cosmwasm_schema::cw_serde;
use cosmwasm_std::{Addr, StdResult, Storage};
use cw_storage_plus::{Item, Map};
use mars_storage::PackedMap;
use mars_types::payments::Merchant;
use mars_types::{Asset, Bps};
use serde::{Deserialize, Serialize};

/// Contract addresses, fixed at instantiation.
#[cw_serde]
pub struct Config {
    pub usdm: Addr,
    pub swap: Addr,
    pub fee_collector: Addr,
}

/// A merchant's running totals. Amounts are in uusdm.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Totals {
    /// Number of payments.
    pub payments: u64,
    /// Gross payment volume, including fees.
    pub paid: u128,
    pub refunded: u128,
    pub fees: u128,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Payment {
    pub invoice: String,
    pub payer: Addr,
    pub refund_to: Addr,
    /// Invoice amount, in uusdm.
    pub usdm: u128,
    pub fee: u128,
    pub refunded: u128,
    pub asset: Asset,
    /// Amount spent, in base units of the payment asset.
    pub amount: u128,
    /// Time of payment, in Unix seconds.
    pub time: u64,
}

/// What tells a paid invoice from others with the same id and amount.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Signed {
    pub key: Vec<u8>,
    pub expiry: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PaymentRecord {
    pub payment: Payment,
    pub signed: Option<Signed>,
}

/// Versions before 0.20.0 stored only the payment.
impl From<Payment> for PaymentRecord {
    fn from(payment: Payment) -> Self {
        Self { payment, signed: None }
    }
}

impl PaymentRecord {
    pub fn may_load(storage: &dyn Storage, merchant: u32, number: u64) -> StdResult<Option<Self>> {
        PAYMENTS.may_load_since::<Payment>(storage, (merchant, number))
    }
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Refund {
    /// Number of the refunded payment.
    pub payment: u64,
    pub usdm: u128,
    /// Total refunded on the payment up to and including this refund.
    pub refunded: u128,
    /// Time of the refund, in Unix seconds.
    pub time: u64,
}

pub const CONFIG: Item<Config> = Item::new("config");
pub const FEE: Item<Bps> = Item::new("fee");
/// Number of merchants; they are numbered from 1.
pub const COUNT: Item<u32> = Item::new("count");
pub const MERCHANTS: Map<u32, Merchant> = Map::new("merchant");
/// Pending owners, by merchant id.
pub const PROPOSED_OWNERS: Map<u32, Addr> = Map::new("proposed_owner");
pub const TOTALS: PackedMap<u32, Totals> = PackedMap::new("totals");
/// Payments, by merchant id and payment number (starting at 1). Read them with [`PaymentRecord::may_load`].
pub const PAYMENTS: PackedMap<(u32, u64), PaymentRecord> = PackedMap::new("payment");
/// Payment numbers, by merchant id and invoice id.
pub const PAID: PackedMap<(u32, &str), u64> = PackedMap::new("paid");
/// Refunds, by merchant id and refund number (starting at 1).
pub const REFUNDS: PackedMap<(u32, u64), Refund> = PackedMap::new("refund");

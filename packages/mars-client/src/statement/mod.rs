//! A merchant's payments and refunds in a period. `mars-sdk` follows the same rules:
//! `tests/vectors/statements.json`. [`account`] has the statement of any account.

pub mod account;
mod cell;
mod files;
mod ledger;
mod payment;
mod period;
#[cfg(test)]
mod tests;

use std::collections::HashMap;

use cosmwasm_std::{Int256, Uint128};
use jiff::Timestamp;
use jiff::civil::DateTime;
use serde::{Deserialize, Serialize, Serializer};

pub use self::files::Format;
use self::ledger::{Entry, Ledger};
pub use self::payment::Payment;
pub use self::period::{InvalidPeriod, Period, Zone};
use crate::checkout::LocalPrice;
use crate::{Error, Mars, Result};

#[derive(Debug, Clone)]
pub struct Request {
    pub merchant: u32,
    pub period: Period,
    pub time_zone: Zone,
    /// By invoice id. Without a sale, a row has no reference and no local price.
    pub sales: HashMap<String, Sale>,
}

/// What a till knows about an invoice, and the chain does not.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub struct Sale {
    /// The amount that it charged, in uusdm.
    pub usdm: Uint128,
    pub reference: Option<String>,
    pub price: Option<LocalPrice>,
}

#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct Statement {
    pub chain_id: String,
    pub merchant: u32,
    /// The first day, like `2026-01-01`.
    pub from: String,
    /// The last day.
    pub to: String,
    pub time_zone: String,
    pub status: Status,
    /// Oldest first.
    pub rows: Vec<Row>,
    pub totals: Totals,
    /// The chain's time, in Unix seconds. Files leave it out, so that a closed statement never changes.
    #[serde(skip)]
    pub read_at: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// The chain has no block after the period.
    Open,
    /// The statement never changes.
    Closed,
}

/// In uusdm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Totals {
    pub paid: Uint128,
    pub fee: Uint128,
    pub received: Uint128,
    pub refunded: Uint128,
    /// `received` less `refunded`.
    pub net: Int256,
}

/// A payment or a refund, with amounts in uusdm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Row {
    /// In the statement's zone. An undated refund has none.
    pub time: Option<String>,
    #[serde(rename = "type")]
    pub kind: RowKind,
    pub payment: u64,
    pub invoice: String,
    pub paid: Uint128,
    pub fee: Uint128,
    /// `paid` less `fee`.
    pub received: Uint128,
    pub refunded: Uint128,
    /// The payer, or the recipient of a refund.
    pub account: String,
    pub time_utc: Option<String>,
    pub reference: Option<String>,
    pub currency: Option<String>,
    /// A refund has none, because it is made in USDM.
    pub local_amount: Option<String>,
    pub rate: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RowKind {
    Payment,
    Refund,
    /// All refunds of a payment from before the contract recorded their times.
    UndatedRefund,
}

impl RowKind {
    /// The name used in files.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Payment => "payment",
            Self::Refund => "refund",
            Self::UndatedRefund => "undated_refund",
        }
    }
}

impl Serialize for RowKind {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(self.as_str())
    }
}

impl Statement {
    /// Reads a statement. It needs no key and no past block.
    ///
    /// # Errors
    /// `Config` if the network has no payments contract, and `Rejected` if that has no such merchant.
    pub async fn read(mars: &Mars, request: &Request) -> Result<Self> {
        let contract = mars.contract("payments")?;
        Self::of(&Ledger::read(mars.chain(), contract, request.merchant).await?, request)
    }

    fn of(ledger: &Ledger, request: &Request) -> Result<Self> {
        let (Period { from, to }, zone) = (request.period, &request.time_zone);
        let mut rows = Vec::new();
        for entry in ledger.entries() {
            let time = timestamp(entry.time)?;
            let local = zone.rules.to_datetime(time);
            if (from..=to).contains(&local.date()) {
                rows.push(Row::new(&entry, time, local, request.sales.get(&entry.payment.invoice)));
            }
        }
        let status = if zone.rules.to_datetime(timestamp(ledger.time)?).date() <= to {
            Status::Open
        } else {
            Status::Closed
        };
        Ok(Self {
            chain_id: ledger.chain_id.clone(),
            merchant: request.merchant,
            from: from.to_string(),
            to: to.to_string(),
            time_zone: zone.name.clone(),
            status,
            totals: Totals::of(&rows),
            rows,
            read_at: ledger.time,
        })
    }
}

impl Row {
    fn new(entry: &Entry<'_>, time: Timestamp, local: DateTime, sale: Option<&Sale>) -> Self {
        let Entry { kind, payment, usdm, .. } = *entry;
        let zero = Uint128::zero();
        let (paid, fee, refunded, account) = match kind {
            RowKind::Payment => (usdm, payment.fee, zero, &payment.payer),
            RowKind::Refund | RowKind::UndatedRefund => (zero, zero, usdm, &payment.refund_to),
        };
        let is_dated = kind != RowKind::UndatedRefund;
        // Any till of the merchant can sign the same id for another amount.
        let sale = sale.filter(|sale| sale.usdm == payment.usdm);
        let price = sale.and_then(|sale| sale.price.as_ref());
        Self {
            time: is_dated.then(|| format!("{} {}", local.date(), local.time())),
            kind,
            payment: payment.payment,
            invoice: payment.invoice.clone(),
            paid,
            fee,
            received: paid.saturating_sub(fee),
            refunded,
            account: account.to_string(),
            time_utc: is_dated.then(|| time.to_string()),
            reference: sale.and_then(|sale| sale.reference.clone()),
            currency: price.map(|price| price.currency.clone()),
            local_amount: price.filter(|_| kind == RowKind::Payment).map(|price| price.amount.clone()),
            rate: price.map(|price| price.rate.clone()),
        }
    }
}

impl Totals {
    fn of(rows: &[Row]) -> Self {
        let sum = |column: fn(&Row) -> Uint128| {
            rows.iter().map(column).fold(Uint128::zero(), Uint128::saturating_add)
        };
        let (received, refunded) = (sum(|row| row.received), sum(|row| row.refunded));
        let net = Int256::from(received) - Int256::from(refunded);
        Self { paid: sum(|row| row.paid), fee: sum(|row| row.fee), received, refunded, net }
    }
}

fn timestamp(seconds: u64) -> Result<Timestamp> {
    let time = seconds.try_into().ok().and_then(|seconds| Timestamp::from_second(seconds).ok());
    time.ok_or_else(|| Error::Internal(format!("the node reports the time {seconds}, after the year 9999")))
}

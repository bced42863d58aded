//! A period's rows and totals. `mars-sdk` writes the same bytes: `tests/vectors/statements.json`.

use cosmwasm_std::{Int256, Uint128};
use jiff::Timestamp;
use jiff::civil::DateTime;
use mars_client::amount::decimal_text;
use serde::Serialize;

use super::ledger::{Entry, Kind, Ledger};
use super::period::{Period, Zone};
use crate::failure::Failure;

const HEADER: &str = "time,type,payment,invoice,paid,fee,received,refunded,account,time_utc,reference,currency,local_amount,rate";

#[derive(Serialize)]
pub struct Report {
    chain_id: String,
    merchant: u32,
    pub from: String,
    pub to: String,
    pub time_zone: String,
    pub status: Status,
    rows: Vec<Row>,
    pub totals: Totals,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// The chain has no block after the period.
    Open,
    /// The contract does not date refunds, so a later one would count in this period.
    Provisional,
    Closed,
}

#[derive(Serialize)]
pub struct Totals {
    pub paid: Uint128,
    pub fee: Uint128,
    pub received: Uint128,
    pub refunded: Uint128,
    net: Int256,
}

#[derive(Serialize)]
struct Row {
    time: Option<String>,
    #[serde(rename = "type")]
    kind: Kind,
    payment: u64,
    invoice: String,
    paid: Uint128,
    fee: Uint128,
    received: Uint128,
    refunded: Uint128,
    account: String,
    time_utc: Option<String>,
    #[serde(flatten)]
    sale: UnknownSale,
}

/// The columns that only a till or a shop server can fill.
#[derive(Default, Serialize)]
struct UnknownSale {
    reference: (),
    currency: (),
    local_amount: (),
    rate: (),
}

impl Report {
    pub fn new(ledger: &Ledger, Period { from, to }: Period, zone: &Zone) -> Result<Self, Failure> {
        let mut rows = Vec::new();
        for entry in ledger.entries() {
            let time = timestamp(entry.time)?;
            let local = zone.rules.to_datetime(time);
            if (from..=to).contains(&local.date()) {
                rows.push(Row::new(&entry, time, local));
            }
        }
        let status = if zone.rules.to_datetime(timestamp(ledger.time)?).date() <= to {
            Status::Open
        } else if ledger.refunds.is_none() {
            Status::Provisional
        } else {
            Status::Closed
        };
        Ok(Self {
            chain_id: ledger.chain_id.clone(),
            merchant: ledger.merchant,
            from: from.to_string(),
            to: to.to_string(),
            time_zone: zone.name.clone(),
            status,
            totals: Totals::of(&rows),
            rows,
        })
    }

    pub fn csv(&self) -> Result<String, Failure> {
        let mut file = csv::WriterBuilder::new().has_headers(false).from_writer(Vec::new());
        file.write_record(HEADER.split(',')).map_err(Failure::internal)?;
        for row in &self.rows {
            let amounts = [row.paid, row.fee, row.received, row.refunded].map(|usdm| decimal_text(usdm, 6));
            let (invoice, account) = (inert(&row.invoice), inert(&row.account));
            let cells =
                (&row.time, row.kind, row.payment, invoice, amounts, account, &row.time_utc, &row.sale);
            file.serialize(cells).map_err(Failure::internal)?;
        }
        String::from_utf8(file.into_inner().map_err(Failure::internal)?).map_err(Failure::internal)
    }
}

impl Row {
    fn new(&Entry { kind, payment, usdm, .. }: &Entry<'_>, time: Timestamp, local: DateTime) -> Self {
        let zero = Uint128::zero();
        let (paid, fee, refunded, account) = match kind {
            Kind::Payment => (usdm, payment.fee, zero, &payment.payer),
            Kind::Refund | Kind::UndatedRefund => (zero, zero, usdm, &payment.refund_to),
        };
        let is_dated = kind != Kind::UndatedRefund;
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
            sale: UnknownSale::default(),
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

fn timestamp(seconds: u64) -> Result<Timestamp, Failure> {
    Timestamp::from_second(seconds.try_into().map_err(Failure::internal)?).map_err(Failure::internal)
}

/// Keeps a spreadsheet from running an invoice id such as `-A1` as a formula.
fn inert(text: &str) -> String {
    if text.starts_with(['=', '+', '-', '@']) { format!("'{text}") } else { text.into() }
}

//! A statement as a file, with the same bytes that `mars-sdk` writes.

use serde_json::json;

use super::cell::{as_text, cell, escape_controls};
use super::{Row, Statement};
use crate::network::amount::decimal_text;

const HEADER: &str = "time,type,payment,invoice,paid,fee,received,refunded,account,time_utc,reference,currency,local_amount,rate";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    Csv,
    /// CSV in which an invoice id or a reference like `00123` is marked as text.
    Excel,
    Json,
}

impl Statement {
    /// The content of its file.
    pub fn text(&self, format: Format) -> String {
        match format {
            Format::Csv => self.csv(str::to_owned),
            Format::Excel => self.csv(as_text),
            Format::Json => {
                format!("{:#}", json!(self)).lines().map(|line| escape_controls(line) + "\n").collect()
            }
        }
    }

    fn csv(&self, write_id: fn(&str) -> String) -> String {
        let rows = self.rows.iter().map(|row| line(row, write_id));
        std::iter::once(HEADER.to_owned()).chain(rows).map(|line| line + "\n").collect()
    }
}

fn line(row: &Row, write_id: fn(&str) -> String) -> String {
    let cells: [&str; 14] = [
        or_empty(&row.time),
        row.kind.as_str(),
        &row.payment.to_string(),
        &write_id(&row.invoice),
        &decimal_text(row.paid, 6),
        &decimal_text(row.fee, 6),
        &decimal_text(row.received, 6),
        &decimal_text(row.refunded, 6),
        &row.account,
        or_empty(&row.time_utc),
        &write_id(or_empty(&row.reference)),
        or_empty(&row.currency),
        or_empty(&row.local_amount),
        or_empty(&row.rate),
    ];
    cells.map(cell).join(",")
}

fn or_empty(text: &Option<String>) -> &str {
    text.as_deref().unwrap_or_default()
}

//! Which columns of a table a list was built from.

use mars_client::table::{Column, Table};
use serde_json::{Value, json};

/// `amount` formats the amount of an entry.
pub fn rows(table: &Table, amount: impl Fn(u128) -> String) -> [(&'static str, String); 2] {
    let amounts = match &table.amount_column {
        Some(column) => format!("{column}, in {}", table.unit),
        None => format!("{} each", amount(table.entries.first().map_or(0, |entry| entry.amount))),
    };
    [("addresses", table.address_column.to_string()), ("amounts", amounts)]
}

pub fn json(table: &Table) -> Value {
    json!({
        "address": column(&table.address_column),
        "amount": table.amount_column.as_ref().map(column),
        "unit": table.unit.to_string(),
    })
}

pub fn column(column: &Column) -> Value {
    json!({"number": column.index.saturating_add(1), "name": column.name})
}

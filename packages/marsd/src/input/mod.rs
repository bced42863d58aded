//! Reads messages and tables given by the user.

pub mod bytes;
pub mod page;
pub mod schedule;
pub mod table;

use mars_client::table::{Layout, Table};
use serde_json::value::RawValue;

use self::table::{ColumnArgs, TableArgs};
use crate::failure::Failure;

/// Reads the table of an airdrop or a drop, from the columns that `args` names.
pub fn table(args: TableArgs, prefix: &str, layout: Layout) -> Result<Table, Failure> {
    let TableArgs { table, columns: ColumnArgs { address_column, amount_column } } = args;
    let text = mars_client::io::text::read("table", &table)?;
    Table::parse(&text, prefix, &Layout { address_column, amount_column, ..layout })
        .map_err(|problems| Failure::usage(problems.to_string()))
}

/// Parses a contract message and keeps its exact text.
pub fn json_message(text: &str) -> Result<Box<RawValue>, Failure> {
    mars_client::io::json::message(text)
        .map_err(|e| Failure::usage(format!("the message {text:?} is not valid JSON: {e}")))
}

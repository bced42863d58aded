//! Reads messages and tables given by the user.

pub mod bytes;
pub mod page;
pub mod schedule;
pub mod table;

use mars_client::table::{Mark, Table, Unit};
use serde_json::value::RawValue;

use self::table::TableArgs;
use crate::context::Context;
use crate::failure::Failure;

/// Reads the table of an airdrop or a drop. For `each`, see [`Table::parse`].
pub fn table(
    context: &Context,
    args: &TableArgs,
    (unit, mark): (Unit, Option<Mark>),
    each: Option<u128>,
) -> Result<Table, Failure> {
    let text = mars_client::io::text::read("table", &args.table)?;
    let table =
        Table::parse(&text, context.prefix(), context.file_assets(), &args.columns.layout(mark), unit, each)
            .map_err(|problems| Failure::usage(problems.to_string()))?;
    table::note_skipped(context, &table.skipped);
    Ok(table)
}

/// Parses a contract message and keeps its exact text.
pub fn json_message(text: &str) -> Result<Box<RawValue>, Failure> {
    mars_client::io::json::message(text)
        .map_err(|e| Failure::usage(format!("the message {text:?} is not valid JSON: {e}")))
}

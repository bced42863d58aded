use std::path::PathBuf;

use clap::Args;
use mars_client::table::{Layout, Mark};
use mars_format::figures::{count, length};

use crate::context::Context;

/// The table from which a list is built.
#[derive(Debug, Args)]
pub struct TableArgs {
    /// CSV or JSON file of addresses and amounts, or - for standard input
    pub table: PathBuf,
    #[command(flatten)]
    pub columns: ColumnArgs,
}

#[derive(Debug, Default, PartialEq, Args)]
pub struct ColumnArgs {
    /// Address column, by name or by number starting at 1
    #[arg(long, value_name = "COLUMN")]
    pub address_column: Option<String>,
    /// Amount column, by name or by number starting at 1
    #[arg(long, value_name = "COLUMN")]
    pub amount_column: Option<String>,
}

impl ColumnArgs {
    pub fn layout(&self, mark: Option<Mark>) -> Layout {
        Layout {
            address_column: self.address_column.clone(),
            amount_column: self.amount_column.clone(),
            mark,
        }
    }
}

pub fn note_skipped(context: &Context, lines: &[usize]) {
    if let Some(first) = lines.first() {
        context.note(format!("skipped {} of 0, starting in line {first}", count(length(lines.len()), "row")));
    }
}

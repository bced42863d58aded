use std::path::PathBuf;

use clap::Args;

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

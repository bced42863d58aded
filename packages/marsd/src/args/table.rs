use std::path::PathBuf;

use clap::Args;

/// The table from which a list is built.
#[derive(Debug, Args)]
pub struct TableArgs {
    /// CSV or JSON file with addresses and what each gets, or - for standard input
    pub table: PathBuf,
    /// Column of the addresses: its name, or its number from 1
    #[arg(long, value_name = "COLUMN")]
    pub address_column: Option<String>,
    /// Column of the amounts: its name, or its number from 1
    #[arg(long, value_name = "COLUMN")]
    pub amount_column: Option<String>,
}

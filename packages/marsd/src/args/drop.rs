use std::path::PathBuf;

use clap::Subcommand;

use crate::args::table::TableArgs;

#[derive(Debug, Subcommand)]
pub enum Drop {
    /// Build a drop's allowlist from a table of addresses and mint limits
    Build {
        /// Drop id
        #[arg(long, value_name = "N")]
        drop: u32,
        /// File to write [default: drop-N.json]
        #[arg(long, value_name = "FILE")]
        file: Option<PathBuf>,
        #[command(flatten)]
        table: TableArgs,
        /// Let each address mint this many tokens; to ignore amounts in the table, add --address-column
        /// [default: 1 if the table has only addresses]
        #[arg(long, value_name = "N", conflicts_with = "amount_column")]
        each: Option<u32>,
        /// Overwrite the file
        #[arg(long)]
        replace: bool,
    },
}

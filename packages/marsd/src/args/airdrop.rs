use std::path::PathBuf;

use clap::{Args, Subcommand};
use mars_client::airdrop::{Mark, Unit};

use crate::args::table::TableArgs;
use crate::args::tx::terms::Gift;

#[derive(Debug, Subcommand)]
pub enum Airdrop {
    /// Turn a table of addresses and amounts into a list to publish, and the proposal that pays it
    Build(Build),
    /// Check every proof of a published list, and that its campaign or proposal pays all of it
    Verify(Verify),
}

#[derive(Debug, Args)]
pub struct Build {
    /// Label of the campaign, at most 32 bytes
    #[arg(long)]
    pub label: String,
    /// Folder to write [default: the label]
    #[arg(long, value_name = "DIR")]
    pub folder: Option<PathBuf>,
    #[command(flatten)]
    pub table: TableArgs,
    /// Unit of the amounts [default: XMS, if the table names no other]
    #[arg(long, value_name = "XMS|uxms")]
    pub unit: Option<Unit>,
    /// Decimal mark of the amounts [default: the one that they show]
    #[arg(long, value_name = "point|comma")]
    pub decimal: Option<Mark>,
    /// Give each address this amount, like 50XMS; to ignore amounts in the table, add --address-column
    #[arg(long, value_name = "AMOUNT", conflicts_with_all = ["amount_column", "unit", "decimal"])]
    pub each: Option<String>,
    /// Overwrite the list and the proposal in the folder
    #[arg(long)]
    pub replace: bool,
    #[command(flatten)]
    pub gift: Gift,
}

#[derive(Debug, Args)]
pub struct Verify {
    /// Folder that marsd airdrop build made
    pub list: PathBuf,
    /// Do not ask the chain
    #[arg(long)]
    pub offline: bool,
    /// Check the campaign as this proposal would leave it [default: all that would open it, until it exists]
    #[arg(long, value_name = "ID", conflicts_with = "offline")]
    pub proposal: Option<u64>,
}
